#!/bin/bash
# Tests that output files are written atomically, that write errors are reported, and that a
# subcommand that fails leaves existing files alone.
#
# Links, file modes and devices must be preserved. Uses real links, pipes and /dev/full.
# privileged_test.sh covers full disks and device nodes.
set -uo pipefail
. tests/app/program.sh
. tests/app/cli/keeps.sh
cd "$folder" || exit 1
printf 'run 1ms\n' >script.raft
echo '{"at": 1, "server": "S1", "term": 1, "role": "leader"}' >a.log
is_script() { grep -q '^run 1ms$' "$1"; }

# ---- The type and mode of the target are preserved ----

echo old >named.raft
chmod 600 named.raft
ln -s named.raft link.raft
ln -s link.raft link-to-link.raft
"$program" run a.log -o link-to-link.raft >/dev/null || fail "no output through links"
[ -L link-to-link.raft ] && [ -L link.raft ] || fail "a link became a plain file"
grep -q '^seen S1' named.raft || fail "the file that the link names was not written"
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

# ---- A subcommand that fails leaves every file as it was ----

mkdir kept kept/empty && cd kept || exit 1
printf 'cluster 3\nsay "One."\nrun 1ms\n' >a.raft
printf 'cluster 3\nsay "One."\nrun 1ms\nexpect leader\n' >fails.raft
printf 'cluster 3\nrnu 1ms\n' >typo.raft
cp ../a.log .
echo '{"at": 2, "server": "S1", "term": "two"}' | cat a.log - >damaged.log
# `export` writes only new files.
for input in missing.raft typo.raft; do keeps 2 export $input -o new.raft; done
problems=$(trap '' XFSZ && ulimit -f 0 && keeps 2 export a.raft -o new.raft)
[ -z "$problems" ] || fail "after a failed write: $problems"
# `test` needs Go, and is in tests/app/lab_tester/lab/flags_test.sh. For the others, a row has the
# subcommand, its output, an input that the output could replace, arguments that succeed, and then
# the exit status and the arguments of each failure.
tested=" test export "
while IFS=';' read -r -u 3 command output input good failing; do
    tested+=" $command "
    read -ra words <<<"$good"
    echo "an earlier result" >"$output"
    IFS=';' read -ra calls <<<"$failing;2 $good --no-such-flag"
    for call in "${calls[@]}"; do
        read -ra bad <<<"$call"
        keeps "${bad[0]}" "$command" "${bad[@]:1}" -o "$output"
    done
    # As on a full disk.
    problems=$(trap '' XFSZ && ulimit -f 0 && keeps 2 "$command" "${words[@]}" -o "$output")
    [ -z "$problems" ] || fail "after a failed write: $problems"
    if [ -n "$input" ]; then
        ln -f "$input" "input-$output"
        keeps 2 "$command" "${words[@]}" -o "input-$output"
        keeps 2 "$command" "${words[@]/#$input/-}" -o "input-$output" <"$input"
        rm "input-$output"
    fi
    "$program" "$command" "${words[@]}" -o "$output" >/dev/null 2>&1
    grep -q "an earlier result" "$output" && fail "$command $good: $output was not replaced"
done 3<<'END'
experiment;e.csv;;failover runs 1;2 failovr
explore;e.raft;a.raft;a.raft --for leader;2 missing.raft;2 fails.raft;2 --for nonsense
fuzz;f.raft;;--seeds 1..50 --jobs 1 --break vote-for-all;2 --break nothing
link;l.txt;a.raft;a.raft;2 missing.raft;2 typo.raft
list;l.txt;;election;1 xyzzy
render;r.svg;a.raft;a.raft --figure logs;2 missing.raft;2 a.raft --select S9;1 fails.raft --figure logs
render;r.png;;a.raft --size 320x240;1 fails.raft --size 320x240
render;r.gif;;a.raft --size 320x240 --length 1s --fps 1;1 fails.raft --size 320x240 --length 1s --fps 1
run;r.txt;a.raft;a.raft;2 missing.raft;2 typo.raft;1 fails.raft
run;r.raft;a.log;a.log;2 missing.log;2 a.log missing.log;2 empty;2 damaged.log
slides;s.pdf;a.raft;a.raft;2 a.raft missing.raft;2 a.raft fails.raft
END
for command in $("$program" --help | sed -n 's/^  raftarium \([a-z]\+\) .*/\1/p'); do
    ! "$program" "$command" --help | grep -- '-o,--output' >/dev/null || [[ $tested = *" $command "* ]] ||
        fail "$command writes files, but has no row"
done

# A new file gets the output up to the failure.
"$program" run fails.raft -o new.txt 2>/dev/null
grep -q One new.txt || fail "the output of a failed run was not saved"
exit $((failures > 0))
