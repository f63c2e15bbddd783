#!/bin/bash
# Every shell script passes ShellCheck, with the settings in .shellcheckrc.
set -euo pipefail
. tests/skip.sh
require shellcheck

folders=(.ci app assets findings tests third_party)
mapfile -t scripts < <({
    find "${folders[@]}" -name '*.sh' -o -name '*.bash'
    grep -rlIE '^#!/bin/(ba)?sh$' "${folders[@]}"
} | sort -u)
shellcheck "${scripts[@]}"
echo "${#scripts[@]} scripts passed"
