# Lets a shell test report that it cannot run here. Source this file.
#
# CTest reports exit status 77 as "skipped"; tests/report_skips lists the reasons afterwards.

# skip REASON
skip() {
    echo "SKIPPED: $*"
    exit 77
}

# require_static PROGRAM : skips the test unless PROGRAM's build links as the Linux package does.
# REQUIRES: the working directory is the root of the source tree.
require_static() {
    app/packaging/is_static "$(dirname "$1")" ||
        skip "this build links shared libraries, unlike the package and the build of .ci/run"
}

# require PROGRAM... : skips the test unless every program is on PATH.
require() {
    local tool
    for tool in "$@"; do
        command -v "$tool" >/dev/null || skip "$tool is not installed"
    done
}
