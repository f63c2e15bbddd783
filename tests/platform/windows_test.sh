#!/bin/bash
# Cross-compiles the Windows program, and checks it under Wine: its DLLs, the smoke test,
# and that every built-in scenario gives the same events as on Linux.
#
# `tests/run --windows --unit` runs the unit tests for Windows as well.
set -euo pipefail
. tests/skip.sh
linux=$1
windows=${RAFTARIUM_WINDOWS:-build/ci-windows/raftarium.exe}
[ "${RAFTARIUM_FULL:-}" = 1 ] || skip "only tests/run --full builds for Windows"
require wine x86_64-w64-mingw32-g++-posix

if [ -z "${RAFTARIUM_WINDOWS:-}" ]; then
    third_party/windows
    third_party/configure ci-windows
    third_party/build ci-windows raftarium
    bytes=$(stat -c %s "$windows")
    echo "raftarium.exe has $bytes bytes."
fi

system='ADVAPI32|dbghelp|GDI32|IPHLPAPI|KERNEL32|MSIMG32|msvcrt|ole32|SHELL32|USER32|USERENV|WS2_32'
dlls=$(x86_64-w64-mingw32-objdump -p "$windows" | sed -n 's/.*DLL Name: //p')
if grep -viE "^($system)\.dll$" <<<"$dlls"; then
    echo "These DLLs are not known to be part of Windows."
    exit 1
fi

tests/platform/smoke third_party/wine "$windows"

count=0
while read -r script; do
    # The messages and the exit status must agree too.
    diff <(LC_ALL=C "$linux" run "$script" --json </dev/null 2>&1 || echo "exit status $?") \
        <(third_party/wine "$windows" run "$script" --json </dev/null 2>&1 || echo "exit status $?") |
        head -n 20 || { echo "$script differs." && exit 1; }
    count=$((count + 1))
done < <(find assets -name '*.raft' | sort)
echo "$count scripts give the same events on Windows and on Linux."
[ $count -gt 0 ]
