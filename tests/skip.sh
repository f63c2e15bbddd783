# Lets a shell test report that it cannot run here. Source this file.
#
# CTest reports exit status 77 as "skipped"; tests/report_skips lists the reasons afterwards.

# skip REASON
skip() {
    echo "SKIPPED: $*"
    exit 77
}

# require PROGRAM... : skips the test unless every program is on PATH.
require() {
    local tool
    for tool in "$@"; do
        command -v "$tool" >/dev/null || skip "$tool is not installed"
    done
}

# require_egl RAFTARIUM : skips the test unless the program can render without a display.
require_egl() {
    local scratch error
    scratch=$(mktemp -d)
    error=$(LC_ALL=C "$1" render first-election -o "$scratch/a.png" --size 320x240 2>&1) || true
    rm -r "$scratch"
    [[ $error != *"cannot render without a display"* ]] || skip "$error"
}
