#!/bin/bash
# Checks that no test checks for the absence of a text that nothing produces.
set -euo pipefail
python3 tests/lint/check_absent_texts.py
