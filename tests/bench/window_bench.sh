#!/bin/bash
# Compares two builds of raftarium in the CPU time of a frame in the real window, without a GPU.
#
# Usage: tests/bench/window_bench.sh OLD_PROGRAM NEW_PROGRAM     (from the root of the source tree)
#
# The programs take turns, each in an X server of its own. The time is that of all threads of the
# program, which includes Mesa's. A frame is a call of XShmPutImage, with which Mesa shows it.
set -uo pipefail
[ $# = 2 ] || { sed -n 's/^# Usage/usage/p' "$0" >&2; exit 2; }
readonly seconds=6

# ---- The cases. Each opens a window, and may leave a job that sends input to it. ----

# Moves the pointer from side to side. Its last move fails, because the X server is gone.
sway_pointer() {
    while :; do
        for step in 4 -4; do
            for _ in $(seq 30); do xdotool mousemove_relative -- $step 0 sleep 0.016; done
        done
    done 2>/dev/null
}

start_page() { open_window; }

# A busy sandbox, so that Play does not run out of events.
open_sandbox() {
    printf 'cluster 5\nrun until leader\nload 20/s\n' >"$folder/sandbox.raft"
    open_window "$folder/sandbox.raft" "$@"
}
play() { open_sandbox --speed 1/20; }

drag() {
    open_sandbox
    say space
    xdotool mousemove 430 200 sleep 0.5 mousedown 1
    sway_pointer &
}

# Under the pointer's zoom, each move of the pointer moves the whole picture.
full_repaint() {
    size=1920x1080
    open_sandbox
    palette Magnifier
    sway_pointer &
}

# ---- The measurement ----

# measure CASE PROGRAM : prints the CPU time of a frame in milliseconds, and the frames per second.
measure() (
    program=$2
    . tests/screen/window.sh
    size=1440x810
    cc -shared -fPIC -o "$folder/count.so" -x c - <<'END'
#define _GNU_SOURCE
#include <dlfcn.h>
#include <unistd.h>
typedef int PutImage(void*, long, void*, void*, int, int, int, int, int, int, int);
int XShmPutImage(void* display, long window, void* gc, void* image, int x, int y, int to_x, int to_y,
                 int width, int height, int notifies) {
    PutImage* put = (PutImage*)dlsym(dlopen("libXext.so.6", RTLD_LAZY), "XShmPutImage");
    write(STDERR_FILENO, "frame\n", 6);
    return put(display, window, gc, image, x, y, to_x, to_y, width, height, notifies);
}
END
    LD_PRELOAD=$folder/count.so $1
    sample() { echo "$(awk '{ print $14 + $15 }' "/proc/$window/stat") $(grep -c '^frame$' "$folder/err")"; }
    before=$(sample)
    sleep $seconds
    echo "$before $(sample)" | awk -v ticks="$(getconf CLK_TCK)" -v seconds=$seconds \
        '{ printf "%.1f %.0f\n", ($3 - $1) * 1000 / ticks / ($4 - $2), ($4 - $2) / seconds }'
    picture "$1"
    jobs -p | xargs kill
)

for case in start_page play drag full_repaint; do
    echo "$case $(measure $case "$1") $(measure $case "$2")" | awk '{
        printf "%-13s old %6.1f ms (%2d frames/s)   new %5.1f ms (%2d frames/s)   ratio %.2f\n",
            $1, $2, $3, $4, $5, $4 / $2 }'
done
