#!/bin/bash
# Tests screenshots and recording in the real window.
#
# The video must show what the window shows, without the indicator, and last as long as the recording.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
require ffmpeg ffprobe import compare
mkdir "$folder/here"
cd "$folder/here" || exit 1
size=960x540
printf '# title: Short\n# lesson: 99\ncluster 3\nsay "One."\nsay "Two."\nsay "Three."\nsay "Four."\n' >../short.raft
# With an ffmpeg that lacks libx264, as an LGPL build does, a recording is a GIF.
mkdir ../lgpl
printf '#!/bin/sh\necho " V....D libopenh264  H.264"\n' >../lgpl/ffmpeg
printf '#!/bin/sh\nPATH="%s" exec "%s" "$@"\n' "$folder/lgpl" "$program" >../without-x264
chmod +x ../without-x264 ../lgpl/ffmpeg
shot() { import -window "$(xdotool search --onlyvisible --name 'Raftarium$' | head -1)" "$1"; }
# The number of pixels in which two pictures clearly differ.
difference() { compare -metric AE -fuzz 35% "$1" "$2" null: 2>&1; }
for format in gif mp4; do
    if [ $format = gif ]; then
        # This half also covers the renderer that is used with a GPU.
        program=../without-x264 open_window --renderer opengl ../short.raft
    else
        kill_window
        open_window --new ../short.raft
    fi
    xdotool mousemove 1900 1000
    video=raftarium-short-1.$format
    began=$SECONDS
    palette "Record the window"
    say Next
    sleep 3
    shot ../recording.png
    picture "recording-$format"
    if [ $format = gif ]; then
        say F9
    else
        # The indicator is in the bottom right corner.
        xdotool mousemove --window "$(xdotool search --onlyvisible --name 'Raftarium$' | head -1)" 930 530
        sleep 0.5
        xdotool click 1
        sleep 0.5
        xdotool mousemove 1900 1000
    fi
    took=$((SECONDS - began))
    wait_for "$video" test -s "$video"
    sleep 1
    say Escape
    shot ../after.png
    [ "$(difference ../recording.png ../after.png)" -gt 1000 ] || fail "there is no indicator"
    ffmpeg -v error -y -i "$video" -update 1 ../last.png
    different=$(difference ../last.png ../after.png)
    [ "$different" -lt 30 ] || fail "$video differs from the window in $different pixels"
    length=$(ffprobe -v error -of csv=p=0 -show_entries format=duration "$video")
    [ "${length%.*}" -ge 3 ] && [ "${length%.*}" -le $took ] || fail "$video lasts $length s"
done
# A screenshot has neither the palette nor the toast of the previous one.
palette "Take a screenshot"
say F8
for number in 1 2; do
    wait_for "screenshot $number" test -s raftarium-short-$number.png
    different=$(difference raftarium-short-$number.png ../after.png)
    [ "$different" -lt 30 ] || fail "screenshot $number differs from the window in $different pixels"
done
# Quitting saves a running recording.
palette "Record the window"
sleep 1
say ctrl+q
wait_for "the recording of a closed window" test -s raftarium-short-2.mp4
# A file that appears under the recording's name in the meantime stays.
open_window --new ../short.raft
palette "Record the window"
sleep 3
echo other >raftarium-short-3.mp4
say F9
wait_for "the recording under another name" test -s raftarium-recording-1.mp4
[ "$(cat raftarium-short-3.mp4)" = other ] || fail "the recording has replaced another file"
