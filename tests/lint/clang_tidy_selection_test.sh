#!/bin/bash
# Tests which files tests/lint/clang_tidy checks, in a small repository of its own.
set -euo pipefail
. tests/skip.sh
require clang-tidy-14 git
script=$PWD/tests/lint/clang_tidy
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
unset RAFTARIUM_BASE RAFTARIUM_FULL

commit() {
    git add .clang-tidy raft
    git -c user.name=Test -c user.email=test@example.org -c commit.gpgsign=false commit -qm Change --allow-empty
}
# expect STATUS TEXT
expect() {
    local status=0
    "$script" build >output 2>&1 || status=$?
    [ $status = "$1" ] && grep -qF "$2" output || { echo "Expected status $1 and: $2" && cat output && exit 1; }
}

git init -q -b main
mkdir -p raft/protocol build/Unity
echo "{Checks: '-*,modernize-use-nullptr', WarningsAsErrors: '*', HeaderFilterRegex: '.*'}" >.clang-tidy
commit
touch raft/protocol/vote.cpp raft/{10..59}.cpp
unit=$PWD/build/Unity/unit.cpp
printf '#include "%s"\n' "$PWD"/raft/{protocol/vote,*}.cpp >"$unit"
printf '[{"directory": "%s", "file": "%s", "command": "c++ -c %s"}]' "$PWD" "$unit" "$unit" >build/compile_commands.json

# A finding in the last of many files stays until it is fixed.
echo 'int* pointer = 0;' >raft/59.cpp
commit
expect 1 raft/59.cpp
commit
RAFTARIUM_BASE=HEAD expect 0 "checked 1 of 51"
expect 1 raft/59.cpp
: >raft/59.cpp
commit
expect 0 "checked 51 of 51"
expect 0 "checked 1 of 51"

# A base that was written by hand ends with a newline.
git rev-parse HEAD >build/clang-tidy-base
expect 0 "checked 1 of 51"

# A commit that is made during a run is checked by the next run.
mkdir bin
printf '%s\n' '#!/bin/bash' "$(declare -f commit)" "echo 'int* pointer = 0;' >raft/58.cpp" commit >bin/clang-tidy-14
chmod +x bin/clang-tidy-14
PATH=$PWD/bin:$PATH expect 0 "checked 1 of 51"
expect 1 raft/58.cpp
: >raft/58.cpp

touch raft/elsewhere.cpp
expect 0 "NOTE: did not check raft/elsewhere.cpp"
