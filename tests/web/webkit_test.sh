#!/bin/bash
# Runs the web app tests in WebKit.
exec tests/web/run_in_browser "$1" webkit
