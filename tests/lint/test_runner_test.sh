#!/bin/bash
# Tests that tests/run builds only what the chosen tests need, and that .ci/run keeps to its builds.
#
# The scripts run in a copy, with the list of tests of this build. Fake commands record the calls.
set -uo pipefail
build=$(cd "$(dirname "$1")" && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cp -r .ci tests "$folder"
cd "$folder" || exit 1
mkdir -p app/web bin third_party build/{ci,dev,release}
for preset in ci dev release; do
    cp "$build"/{test_needs.txt,tests/CTestTestfile.cmake} build/$preset
    echo RAFTARIUM_ASAN_PRESET:STRING=$preset-asan >build/$preset/CMakeCache.txt
done

fake() {
    printf '#!/bin/bash\n%s\n' "$2" >"$1"
    chmod +x "$1"
}
fake third_party/environment 'dependencies=apt conda='
for script in third_party/{configure,emscripten,install} app/web/build; do fake "$script" :; done
fake third_party/build 'echo "$1: ${*:2};" >>calls'
fake bin/cmake :
fake bin/ctest "[[ \$* != *--show-only* ]] || exec '$(command -v ctest)' \"\$@\"
echo \"\$RAFTARIUM_TEST_FILES\" >files
[ ! -e fails ]"
export PATH=$folder/bin:$PATH LC_ALL=C

status=0
# expect "BUILDS STATUS" COMMAND...
expect() {
    : >calls
    "${@:2}" >output 2>&1
    echo $? >>calls
    [ "$(xargs <calls)" != "$1" ] || return 0
    echo "${*:2}: expected '$1', got '$(xargs <calls)'"
    cat output
    status=1
}

expect "dev: render_tests; 0" tests/run --dev tests/render/picture/ring/ring_test.cpp
grep -qF '*tests/render/picture/ring/ring_test.cpp' files || { echo "The file was not selected." && status=1; }
expect "release: base_tests sim_tests; 0" tests/run tests/raft/sim/cluster/ ./tests/raft/base
expect "release: raftarium; 0" tests/run --slow -R export/video
expect "release: locate_text raftarium; 0" tests/run tests/screen/quit_test.sh
expect "0" tests/run tests/lint/format_test.sh
expect "ci-asan: protocol_tests; 0" .ci/run -R asan/protocol
expect "ci: raftarium; web: page; 0" .ci/run slow -R chromium

expect "release: base_tests; 0" tests/run tests/web tests/raft/base
grep -q "Left out without --slow: web/chromium" output || { cat output && status=1; }
expect "release: base_tests lint_tests paper_tests protocol_tests raftarium regression_tests released_tests verify_tests; 0" tests/run
grep -qF ".ci/run full" output || { cat output && status=1; }
expect 0 tests/run --unit -N
mv output unit_tests
for whole in tests ./tests/; do
    expect 0 tests/run -N $whole tests/raft/base
    diff unit_tests output || status=1
done

expect 2 tests/run -R no-such-test
expect 2 tests/run tests/no-such-folder
expect 2 tests/run tests/harness.h
expect 2 tests/run --dev render
expect 2 tests/run tests/render -R screen

# The stages of .ci/run leave out no test of the level --all.
for stage in lint unit slow; do .ci/run $stage -N; done | sort | diff - <(tests/run --all -N | sort) || status=1

# A failure of the first stage is reported before any of our code is compiled.
touch fails
expect "ci: glad; 1" .ci/run
grep -q "Not run: unit slow" output || { cat output && status=1; }
exit $status
