# Common set-up for tests of the command line. Source this file.
#
# Takes the path of raftarium from $1. Sets $program, and $folder, a temporary directory that is
# removed when the test ends.
. tests/skip.sh
export LC_ALL=C  # Tests compare English output.
# shellcheck disable=SC2034  # Used by the tests.
program=$(realpath "$1")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
failures=0
# fail MESSAGE : records a failure and continues. A test ends with `exit $((failures > 0))`.
fail() {
    echo "$*"
    failures=$((failures + 1))
}
