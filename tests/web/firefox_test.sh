#!/bin/bash
# Runs the web app tests in Firefox.
exec tests/web/run_in_browser "$1" firefox
