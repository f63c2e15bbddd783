#!/bin/bash
# Runs the web app tests in WebKit.
exec tests/web/in_browser "$1" webkit
