#!/bin/bash
# A test that cannot run is reported as skipped, with the reason, and fails the suite under CI=true.
#
# Runs CTest on real tests from which ImageMagick or Go is hidden, and passes its report to report_skips.
set -uo pipefail
. tests/app/program.sh

mkdir "$folder/no-tools"
for tool in dirname realpath mktemp rm; do ln -s "$(command -v $tool)" "$folder/no-tools"; done

# run_test NAME COMMAND : runs one test under CTest and writes its report.
run_test() {
    printf 'add_test(%s %s)\nset_tests_properties(%s PROPERTIES %s)\n' "$1" "$2" "$1" \
        "SKIP_RETURN_CODE 77 WORKING_DIRECTORY \"$PWD\"" >"$folder/CTestTestfile.cmake"
    ctest --test-dir "$folder" --output-junit "$folder/report.xml" >"$folder/ctest.log"
}
# expect_skip NAME REASON STATUS_UNDER_CI COMMAND
expect_skip() {
    run_test "$1" "$4"
    CI='' tests/report_skips "$folder/report.xml" >"$folder/out" || fail "$1: fails outside CI"
    grep -q "^Skipped $1: .*$2" "$folder/out" || fail "$1: $(cat "$folder/ctest.log" "$folder/out")"
    CI=true tests/report_skips "$folder/report.xml" >/dev/null 2>&1
    [ $? = "$3" ] || fail "$1: the exit status under CI=true is not $3"
}

expect_skip app/video "identify is not installed" 1 \
    "env \"PATH=$folder/no-tools\" $BASH tests/app/export/video/video_test.sh \"$program\""
expect_skip app/cli/privileged "no permission" 0 'bash -c ". tests/skip.sh && skip no permission"'

run_test partial 'echo "NOTE: one file was left out"'
[ "$(CI=true tests/report_skips "$folder/report.xml")" = "Note from partial: one file was left out" ] ||
    fail "the note of a passed test is not shown"

run_test passes true
[ -z "$(CI=true tests/report_skips "$folder/report.xml" 2>&1)" ] || fail "a passed test is listed"
exit $((failures > 0))
