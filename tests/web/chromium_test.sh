#!/bin/bash
# Runs the web app tests in Chromium.
exec tests/web/run_in_browser "$1" chromium
