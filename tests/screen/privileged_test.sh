#!/bin/bash
# The window on a full disk. Mounting the disk needs root.
#
# The window reports that it cannot save, and resumes saving when there is space again. It also
# reports a settings path that is a directory, and still saves the run.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
require import
small=$folder/small
mkdir "$small"
mount -t tmpfs -o size=64k tmpfs "$small" 2>/dev/null || skip "no permission to mount a tmpfs"
trap 'kill $window $server 2>/dev/null; umount -l "$small"; rm -rf "$folder"' EXIT
export XDG_STATE_HOME=$small
runs=$small/raftarium/runs
mkdir "$settings"
printf 'cluster 5\npause-here\n' >"$folder/five.raft"
# The colour of an alarm in the top row.
alarm() { import -window root -crop 1600x1+0+20 -depth 8 txt:- | grep '#FDEBEA'; }
no_alarm() { ! alarm >/dev/null; }
full() {
    cat /dev/zero >>"$small/fill"
    alarm
}
open_window "$folder/five.raft"
say 3 c
wait_for "a crash" kept '^crash S3$'
wait_for "the screen to say that the settings are not saved" alarm
rmdir "$settings"
wait_for "no alarm before the disk is full" no_alarm
cat /dev/zero >"$small/fill" 2>/dev/null
say 5 c
wait_for "the screen to say that nothing is saved" full
picture unsaved
kept '^crash S5$' && fail "the disk was not full"
rm "$small/fill"
wait_for "saving to go on" kept '^crash S5$'
wait_for "the alarm to disappear" no_alarm
end_by TERM
