#!/bin/bash
# Tests that each answer of the mock exam follows from the question's text and figure, and from no
# shortcut, and that the Chinese questions are the same.
set -uo pipefail
. tests/app/program.sh
dump_exams=$(dirname "$program")/dump_exams

count=50
[ "${RAFTARIUM_FULL:-0}" = 0 ] || count=220
for language in en zh; do
    "$dump_exams" $count $language >"$folder/$language.json" || fail "no exams in $language"
done
python3 tests/exam/check_answers.py "$folder"/{en,zh}.json || fail "a question is wrong"
python3 tests/exam/try_shortcuts.py "$folder/en.json" >"$folder/said" ||
    fail "a shortcut does too well: $(cat "$folder/said")"
exit $((failures > 0))
