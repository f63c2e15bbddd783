#!/bin/bash
# Runs the web app tests in Chromium.
exec tests/web/in_browser "$1" chromium
