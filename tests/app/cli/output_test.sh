#!/bin/bash
# Tests that output files are written atomically and that write errors are reported.
#
# Links, file modes and devices must be preserved. Uses real links, pipes and /dev/full.
# privileged_test.sh covers full disks and device nodes.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1
printf 'run 1ms\n' >script.raft
is_script() { grep -q '^run 1ms$' "$1"; }

# ---- The type and mode of the target are preserved ----

echo old >named.raft
chmod 600 named.raft
ln -s named.raft link.raft
ln -s link.raft link-to-link.raft
"$program" export script.raft -o link-to-link.raft || fail "no export through links"
[ -L link-to-link.raft ] && [ -L link.raft ] || fail "a link became a plain file"
is_script named.raft || fail "the file that the link names was not written"
[ "$(stat -c %a named.raft)" = 600 ] || fail "mode 600 became $(stat -c %a named.raft)"
ln -s new.raft before.raft
"$program" export script.raft -o before.raft && [ -L before.raft ] && is_script new.raft ||
    fail "no export through a link to a file that is still to be"
[ "$(stat -c %a new.raft)" = "$(printf %o $((0666 & ~$(umask))))" ] || fail "a strange new mode"

# A link like /dev/stdout must be written through, not replaced.
ln -s /proc/self/fd/1 output
{ echo "# first" && "$program" export script.raft -o output && echo "# last"; } >all
[ -L output ] || fail "the link to standard output became a plain file"
[ "$(sed -n '1p;$p' all | tr '\n' ' ')" = '# first # last ' ] && is_script all ||
    fail "standard output did not get the script in its turn: $(cat all)"

mkfifo pipe
timeout 10 cat pipe >piped &
"$program" export script.raft -o pipe
[ -p pipe ] || fail "a pipe became a plain file"
wait $!
is_script piped || fail "nothing came through the pipe"

[ -z "$(find . -name '.raftarium*')" ] || fail "left behind: $(find . -name '.raftarium*')"

# ---- Standard output cannot be written ----

for call in "--help" "--version" "run --help" "list" "list --json" "run script.raft --all" \
    "run script.raft --json" "run leader-crash --all" "drive" "fuzz --seeds 1 --jobs 1"; do
    # shellcheck disable=SC2086  # Several words.
    echo "run 1ms" | "$program" $call >/dev/full 2>err
    code=$?
    [ $code = 2 ] && [ "$(wc -l <err)" = 1 ] && grep -q 'standard output' err ||
        fail "$call >/dev/full: ended with $code and said: $(cat err)"
done

# A closed pipe is not reported as an error.
(trap '' PIPE && "$program" run leader-crash --all 2>err) | head -n 1 >out
[ -s out ] && [ ! -s err ] || fail "head has had enough, and it said: $(cat err)"
exit $((failures > 0))
