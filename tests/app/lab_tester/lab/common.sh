# Common set-up for the tests of `raftarium test` on a lab folder. Source this file.
#
# Adds to tests/app/program.sh: Go on the PATH, $tests (this folder) and $lab (our own solution).
# The working directory is $folder.
. tests/app/program.sh
tests=$PWD/tests/app/lab_tester/lab
lab=$tests/solution/src/raft1
PATH=$PWD/build/third_party/go/bin:$PATH
[[ $(go env GOVERSION 2>/dev/null) =~ ^go1\.(2[5-9]|[3-9][0-9]) ]] || skip "Go 1.25 or newer is not installed"
cd "$folder" || exit 1
export TMPDIR=$folder/tmp
mkdir "$TMPDIR"

is_full() { [ "${RAFTARIUM_FULL:-}" = 1 ]; }
run_test() { "$program" test --jobs 1 "$@" >said 2>&1; }
says() { grep -qE -- "$1" said || fail "it does not say '$1': $(cat said)"; }

# ends STATUS PATTERN ARGUMENT...
ends() {
    run_test "${@:3}"
    local status=$?
    [ $status = "$1" ] || fail "${RAFT_BUG:-} ${*:3} ends with $status: $(cat said)"
    says "$2"
}

# variants KIND : prints those rows of bugs.txt, with the columns separated by "|" alone.
variants() { sed -n "s/ | /|/g; /^[^#|]*|$1|/p" "$tests/bugs.txt"; }

# Tests that run in parallel would otherwise each compile the Go library.
flock "$tests" "$program" test --stage elections --seed 1 "$lab" >said 2>&1 || fail "$(cat said)"
