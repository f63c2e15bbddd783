#!/bin/bash
# Checks that the release binary links only libc and libm, and prints its size.
#
# Graphics driver libraries are loaded at run time, so the one file runs on any machine.
set -euo pipefail
. tests/skip.sh
program=$1
require_static "$program"

needed=$(readelf -d "$program" | sed -n 's/.*(NEEDED).*\[\(.*\)\].*/\1/p')
others=$(grep -v -E '^(libc|libm|ld-linux.*)\.so' <<<"$needed" || true)
if [ -n "$others" ]; then
    echo "Needed beside libc and libm: ${others//$'\n'/ }"
    exit 1
fi
bytes=$(stat -c %s "$program")
echo "Needs only: ${needed//$'\n'/ } ($bytes bytes)"
