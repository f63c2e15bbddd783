#!/bin/bash
# Output to a full disk, a read-only disk and a device node. Mounting and mknod need root.
#
# A failed write must give one error message and leave the existing file and its folder unchanged.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1
mkdir disk
mount -t tmpfs -o size=64k tmpfs disk 2>/dev/null || skip "no permission to mount a tmpfs"
trap 'umount "$folder/disk"; rm -rf "$folder"' EXIT
printf 'run 1ms\n' >script.raft

# expect_unchanged REASON FILE ARGUMENT... : `raftarium ARGUMENT... -o FILE` fails for that reason.
expect_unchanged() {
    local reason=$1 file=$2 before status
    shift 2
    before=$(ls -A disk)
    "$program" "$@" -o "$file" >/dev/null 2>err
    status=$?
    [ $status = 2 ] && [ "$(wc -l <err)" = 1 ] && grep -q "cannot write $file: $reason" err ||
        fail "$*: exit status $status: $(cat err)"
    [ "$(cat "$file")" = old ] || fail "$*: $file has changed"
    [ "$(ls -A disk)" = "$before" ] || fail "$*: left a file behind: $(ls -A disk)"
}
expect_all_unchanged() {
    expect_unchanged "$1" disk/a.txt link script.raft
    expect_unchanged "$1" disk/a.png render script.raft --size 320x240
    expect_unchanged "$1" disk/b.gif render first-election --from 200ms --to 300ms --length 1s
    expect_unchanged "$1" disk/a.svg render figure-8 --at 100ms,200ms --figure logs
}

for name in a.txt a.png b.gif a.svg; do echo old >disk/$name; done
echo spare >disk/spare
cat /dev/zero >disk/filler 2>/dev/null
expect_all_unchanged "No space"
"$program" fuzz --seeds 1..500 --break apply-when-appended --out-dir disk >out 2>err
[ $? = 2 ] && grep -q '^expect violation' out ||
    fail "a failure that cannot be written is not printed either: $(cat out err)"
rm disk/spare  # With one free block, large files fail in the middle of the write.
expect_unchanged "No space" disk/b.gif render first-election --from 200ms --to 300ms --length 1s
expect_unchanged "No space" disk/a.svg render figure-8 --at 100ms,200ms --figure logs
mount -o remount,ro disk
expect_all_unchanged "Read-only"

if mknod null c 1 3 2>/dev/null && : 2>/dev/null >null; then
    "$program" export script.raft -o null || fail "cannot export to a device"
    [ -c null ] || fail "the device node became a regular file"
elif [ "$failures" = 0 ]; then
    skip "no permission to create a device node"
fi
exit $((failures > 0))
