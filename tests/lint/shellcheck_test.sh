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
# ShellCheck accepts this, but under pipefail it fails whenever the writer has not finished yet.
if grep -nE '(^|[^|])\| *grep -[a-zA-Z]*q' "${scripts[@]}"; then
    echo "With -q, grep closes its pipe at the first match. Send its output to /dev/null instead."
    exit 1
fi
echo "${#scripts[@]} scripts passed"
