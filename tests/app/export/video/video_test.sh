#!/bin/bash
# Tests exported videos with third-party tools: identify and ffprobe.
#
# Content and length must depend only on virtual time. The existing file must survive if ffmpeg is
# missing or dies, or if the program is interrupted.
set -uo pipefail
. tests/app/program.sh
require identify compare ffmpeg ffprobe
cd "$folder" || exit 1
# In hundredths of a second.
lasts() { identify -format '%T\n' "$1" | awk '{ sum += $1 } END { print sum }'; }
# video OUT OPTIONS... : two seconds.
video() {
    local out=$1
    shift
    "$program" render first-election -o "$out" --from 200ms --to 300ms --speed 1/20 --size 321x241 "$@" \
        >/dev/null 2>err
}

video a.gif || fail "no GIF: $(cat err)"
[ ! -s err ] || fail "it says something where nobody has a terminal: $(cat err)"

# ---- Videos are valid, have the right length, and include the first and the last frame ----

video b.gif && cmp a.gif b.gif || fail "the same call gives another GIF"
[ "$(od -An -c -N4 a.png | tr -d ' ')" = '211PNG' ] || fail "no last picture beside the video"
[ "$(lasts a.gif)" = 205 ] || fail "a GIF of $(lasts a.gif) hundredths of a second"
for kind in mp4 webm; do
    video "a.$kind" || fail "no .$kind: $(cat err)"
    shown=$(ffprobe -v error -count_frames -of csv=p=0 \
        -show_entries stream=width,height,pix_fmt,nb_read_frames "a.$kind")
    [ "$shown" = 320,240,yuv420p,61 ] || fail ".$kind: $shown"
done
"$program" render first-election -o texts.gif --page 1..2 --fps 2 --size 320x240 >/dev/null ||
    fail "no video with texts"
"$program" render leader-crash -o long.gif --from election:2 --to election:2 --length 3s \
    --size 320x240 >said
[ "$(lasts long.gif)" = 300 ] || fail "--length 3s lasts $(lasts long.gif) hundredths"
grep -q "S2 is the leader of term 2" said || fail "the video of an election ends so: $(cat said)"
# A later caption replaces an earlier one.
video one.gif --fps 2 --caption Later
video two.gif --fps 2 --caption Sooner --caption '@250ms Later'
cmp -s one.png two.png && ! cmp -s one.gif two.gif || fail "captions do not follow each other"

# A script's text does not bring back a caption that is switched off.
printf '%s\n' 'cluster 3' 'say "Hello there"' >said.raft
for state in on off; do
    "$program" render said.raft -o said-$state.gif --fps 1 --size 320x240 --panel caption=$state >/dev/null 2>&1 ||
        fail "a narrated video with caption=$state"
done
! cmp -s said-on.png said-off.png || fail "--panel caption=off has no effect on a narrated video"

# ---- A still picture is encoded once a second, and the video keeps its length ----

printf 'cluster 3\nsay "one two three four five six seven eight nine ten eleven twelve"\n' >still.raft
for kind in mp4 webm; do
    "$program" render still.raft -o "still.$kind" --size 320x240 >/dev/null
    shown=$(ffprobe -v error -of csv=p=0 -show_entries packet=pts_time:format=duration "still.$kind" |
        xargs printf '%.2f ')
    [ "$shown" = "0.00 1.00 2.00 3.00 3.97 4.00 " ] || fail "frames and length of .$kind: $shown"
done

# ---- MP4 shows the colors of the poster, and ffmpeg reads its WebVTT captions ----

"$program" render leader-crash -o failover.mp4 --from crash:1 --to election:2 --length 4s --fps 10 \
    --size 640x360 >/dev/null
ffmpeg -v error -sseof -0.2 -i failover.mp4 -update 1 decoded.png
psnr=$(compare -metric PSNR decoded.png failover.png null: 2>&1)
[ "${psnr%.*}" -ge 33 ] || fail "the last frame of the MP4 differs from the poster: $psnr dB"
ffmpeg -v warning -i failover.vtt failover.srt 2>err && [ ! -s err ] || fail "WebVTT: $(cat err)"
[ "$(grep -c -- '-->' failover.srt)" = "$(grep -c -- '-->' failover.vtt)" ] || fail "cues were lost"
# The first half second shows the crash. So short a clip has no time to stop for its caption.
grep -A1 '^00:00:00,500' failover.srt | grep 'There is no leader' >/dev/null || fail "first cue: $(cat failover.srt)"
grep -A1 -- '--> 00:00:04,000' failover.srt | grep 'S2 is the leader of term 2' >/dev/null ||
    fail "last cue: $(cat failover.srt)"
[ ! -e long.vtt ] || fail "a GIF got WebVTT captions"

# ---- Output is atomic ----

# refuses MESSAGE COMMAND... : fails with one error message and changes no file.
refuses() {
    local says=$1 before
    shift
    echo old >old.mp4
    before=$(ls -A)
    "$@"
    [ $? = 2 ] && [ "$(wc -l <err)" = 1 ] && grep -q "$says" err || fail "$*: $(cat err)"
    [ "$(cat old.mp4)" = old ] && [ "$(ls -A)" = "$before" ] || fail "$*: something was changed"
}
mkdir programs temporary
export TMPDIR=$folder/temporary
refuse_without() { PATH=$folder/programs video old.mp4; }
refuses "require ffmpeg, which is not installed" refuse_without
# libx264 needs --enable-gpl (ffmpeg's LICENSE.md), so an LGPL build does not list it.
printf '#!/bin/sh\necho " V....D libx264rgb  RGB"; echo " V....D libopenh264  H.264"\n' >programs/ffmpeg
chmod +x programs/ffmpeg
refuses "without the encoder libx264; install a full build" refuse_without
# ffmpeg's error message is passed on.
printf '#!/bin/sh\n/usr/bin/head -c 999999 >/dev/null\necho "it: is broken" >&2\nexit 1\n' >programs/ffmpeg
chmod +x programs/ffmpeg
refuses "could not encode the video: it: is broken" refuse_without
# A killed ffmpeg leaves no partial video.
printf '#!/bin/sh\n/usr/bin/head -c 999999 >/dev/null\nkill -9 $$\n' >programs/ffmpeg
refuses "exited before the video was complete" refuse_without
[ -z "$(ls -A temporary)" ] || fail "temporary files were left: $(ls -A temporary)"
refuses "a lesson chooses its own views" "$program" render lesson-04-log-replication -o old.mp4 \
    --view terms 2>err
refuses "before the caption" video old.mp4 --caption '@9s Never'
refuses "No such file" video none/a.gif
# The PNG of the last frame overwrites only an earlier such PNG.
video a.gif && [ ! -s err ] || fail "a video in place of itself: $(cat err)"
echo mine >a.png
video a.gif && grep -q "a.png was not overwritten" err || fail "it says: $(cat err)"
[ "$(cat a.png)" = mine ] || fail "a video has replaced a picture that was not its own"
refuses "the script ends at or before" "$program" render first-election -o old.mp4 --from 100s 2>err
printf 'run 1s\n' >mute.raft
refuses "there is no narration" "$program" render mute.raft -o old.mp4 --captions 2>err

# An interrupted export prints no error and leaves no partial video.
echo old >old.gif
before=$(ls -A)
"$program" render first-election -o old.gif --to 900s --speed 1 --size 1920x1080 2>err &
sleep 1
kill -TERM $!
wait $!
[ $? = 130 ] && [ ! -s err ] || fail "ended in the middle, it says: $(cat err)"
[ "$(cat old.gif)" = old ] && [ "$(ls -A)" = "$before" ] || fail "half a video was left: $(ls -A)"
exit $((failures > 0))
