#!/bin/bash
# Tests that a video recorded in a lesson shows each text for its reading time.
#
# Records two texts in the real window; the video must end like that of `render --page`.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
mkdir "$folder/here"
cd "$folder/here" || exit 1
size=1280x720
lesson=$folder/short.raft
printf '# title: Short\n# lesson: 99\ncluster 3\nsay "One."\nsay "Two."\nsay "Three."\nsay "Four."\n' >"$lesson"
open_window "$lesson"
say Next
palette "stop recording"
picture lesson-video
say Next
palette "stop recording"
"$program" render "$lesson" --page 2..3 --size $size -o ../wanted.gif >/dev/null ||
    fail "no video of two texts"
is_there() { cmp ./*.gif ../wanted.gif; }
wait_for "the video of the second and the third text" is_there
# 1.5 seconds for each text.
hundredths=$(identify -format '%T\n' ../wanted.gif | awk '{ sum += $1 } END { print sum }')
[ "$hundredths" = 300 ] || fail "two short texts take $hundredths hundredths of a second"
