#!/bin/bash
# Monkey testing: random input must not crash, freeze or bloat the program, or corrupt a lesson.
#
# Most of it runs without a window (see monkey.cpp), where it is fast and reproducible; some runs in
# the real window. RAFTARIUM_MONKEY sets the number of inputs, and RAFTARIUM_MONKEY_SEED the first
# seed.
set -uo pipefail
program=$1
inputs=${RAFTARIUM_MONKEY:-480} seed=${RAFTARIUM_MONKEY_SEED:-1}
. "$(dirname "$0")/window.sh"
monkey=$(dirname "$program")/monkey
here=$folder/here
mkdir "$here"
cd "$here" || exit 1
echo "$inputs inputs from seed $seed"
"$monkey" "$inputs" "$seed" || exit 1
# Lesson users, who answer, go back, act unprompted and leave at any time.
"$monkey" read "$((inputs * 10))" "$seed" || exit 1

# An eighth as many inputs in the real window, without Ctrl+Q, which would quit.
at_random() {
    awk -v seed="$seed" -v count="$((inputs / 8))" '
        function of(n) { return int(rand() * n) }
        BEGIN {
            srand(seed)
            keys = "F1 F2 F5 F8 F9 F10 F11 Escape Return Tab space Left Right Up Down Home End Delete"
            keys = keys " BackSpace slash question plus minus ctrl+k ctrl+o ctrl+z ctrl+y ctrl+s ctrl+c"
            keys = keys " ctrl+v ctrl+a ctrl+comma ctrl+plus ctrl+0 alt+2 alt+1 1 2 3 4 5"
            n = split(keys " a b c d e f g h i j k l m n o p r s t u v w x y z", key, " ")
            m = split("crash S1,put x 1,run 500ms,undo,cluster 7,goto start,back", text, ",")
            for (i = 0; i < count; i++) {
                print "mousemove", of(1600), of(900)
                what = of(10)
                if (what < 4) print "click", 1 + 2 * (of(4) == 0)
                else if (what < 5) print "mousedown 1 mousemove", of(1600), of(900), "mouseup 1"
                else if (what < 6) print "click", 4 + of(2)
                else if (what < 9) print "key", key[1 + of(n)]
                else print "key slash type --delay 5 \"" text[1 + of(m)] "\" key Return"
            }
        }'
}

echo '{"start-page": false}' >"$settings"
open_window first-election
at_random >"$folder/inputs"
timeout 300 xdotool - <"$folder/inputs" || fail "xdotool does not come to an end"
for _ in 1 2 3 4 5 6 7 8; do xdotool key Escape; done
xdotool key ctrl+r key slash type 'put monkey 1'
xdotool key Return
wait_for "a command after all that" kept '^put monkey 1$'
kill -0 "$window" || fail "the program has ended by itself"
size_now=$(awk '/^VmRSS/ {print int($2 / 1024)}' "/proc/$window/status")
[ "$size_now" -lt 1500 ] || fail "the program takes $size_now MB"
