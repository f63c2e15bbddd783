#!/bin/bash
# Tests that a flag that several subcommands share means the same in all of them.
#
# `test` needs Go, so tests/app/lab_tester/lab/flags_test.sh runs it.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1

printf '%s\n' 'cluster 3' 'set prevote off' 'run 400ms' >a.raft
echo '{"at": 1, "server": "S1", "term": 1, "role": "leader"}' >a.log

# ---- Which subcommands have which flags ----

commands=$("$program" --help | sed -n 's/^  raftarium \([a-z]\+\) .*/\1/p' | sort)
for command in $commands; do "$program" "$command" --help >"$command.help"; done
while read -r flag expected; do
    found=
    for command in $commands; do
        grep -qE -- "^  (-.,)?$flag " "$command.help" && found+=" $command"
    done
    [ "$found" = " $expected" ] || fail "$flag is a flag of:$found"
done <<'END'
--output   experiment explore export fuzz link list render run slides test
--out-dir  fuzz render test
--json     experiment explore fuzz link list run test
--jobs     experiment explore fuzz test
--shard    fuzz test
--seeds    experiment fuzz test
--seed     drive experiment explore fuzz render run test
--set      drive experiment explore fuzz render run
END

# ---- -o FILE writes a file, -o - prints exactly that file, and --json prints only JSON ----

while read -r file arguments; do
    read -ra words <<<"$arguments"
    "$program" "${words[@]}" -o "$file" >/dev/null 2>err
    [ -f "$file" ] && [ -s "$file" ] || fail "$arguments -o $file wrote no file: $(cat err)"
    "$program" "${words[@]}" -o - >printed 2>/dev/null
    cmp -s printed "$file" || fail "$arguments -o - differs"
    [ ! -e ./- ] || fail "$arguments -o - created ./-"
    [[ ${words[0]} =~ ^(export|render|slides)$ ]] && continue
    "$program" "${words[@]}" --json >json
    # Python 3.13.5 closes a named file before it reads the lines.
    [ -s json ] && python3 -m json.tool --json-lines <json >/dev/null || fail "$arguments --json"
done <<'END'
run.txt       run a.raft
list.txt      list
link.txt      link a.raft
export.raft   export a.raft
render.png    render a.raft --figure logs
slides.pdf    slides a.raft
runs.csv      experiment failover runs 2
explore.raft  explore --break vote-for-all
trace.txt     run a.log
fuzz.raft     fuzz --seeds 1..50 --jobs 1 --break vote-for-all
END

# ---- --out-dir is a directory, and --output is not ----

"$program" fuzz --seeds 1..50 --jobs 1 --break vote-for-all --out-dir fuzz-failures >/dev/null
ls fuzz-failures/*.raft >/dev/null || fail "--out-dir is not a directory"
"$program" fuzz --seed 1 -o fuzz-failures 2>err
grep -q 'use --out-dir' err || fail "-o takes a directory"

# ---- Equivalent commands ----

# Each line has two shell commands that must print the same, without a usage error.
r() { "$program" "$@" 2>err; [ $? != 2 ] || echo "$* failed: $(cat err)"; }
untimed() { sed -E 's/"(seconds|cpu_ms)":[0-9.e-]+//; s/"title[^,]*//; s/# title: [a-z]*//'; }
while IFS=';' read -r one other; do
    [ "$(eval "$one" </dev/null | untimed)" = "$(eval "$other" </dev/null | untimed)" ] ||
        fail "these differ: $one;$other"
done <<'END'
cat a.raft | r run -; r run a.raft
cat a.raft | r link -; r link a.raft
cat a.raft | r export -; r export a.raft -o -
cat a.raft | r render - -o - --figure logs | wc -c; r render a.raft -o - --figure logs | wc -c
cat a.raft | r explore - --steps 1 --json; r explore a.raft --steps 1 --json
cat a.log | r export - | grep -c .; r export a.log | grep -c .
r fuzz --seed 3 --json; r fuzz --seeds 3..3 --json
r experiment failover --seed 2 --csv; r experiment failover runs 2 --csv | grep -v ',,1,'
r experiment failover --seeds 1..4 --jobs 1 --csv; r experiment failover runs 4 --jobs 2 --csv
r run a.raft --seed 5; sed '1a seed 5' a.raft | r run -
r run a.raft --set noop=on --set loss=9%; sed '2a set noop on\nset loss 9%' a.raft | r run -
r run a.raft --set prevote=on; sed '2a set prevote on' a.raft | r run -
echo state | r drive --seed 5 --set heartbeat=20ms; printf 'seed 5\nset heartbeat 20ms\nstate\n' | r drive | tail -n 1
r explore --set backoff=naive --set noop=off --for 'S1 leads' -o - | grep -c '^set backoff naive\|^set noop off'; echo 2
r fuzz --seeds 1..50 --set apply=manual | grep -c '^set apply manual'; echo 1
r link --base= a.raft; r link --base '' a.raft
(ulimit -s 1000000 -v 1500000 && r fuzz --seeds 1..9 --jobs 9 --json); r fuzz --seeds 1..9 --json
sed 's/$/ peers={2 3}/' a.log | r export - | grep -c .; r export a.log | grep -c .
END
"$program" render a.raft -o a.svg --at bookmark:a,typo >/dev/null 2>&1 && fail "a figure ignored --at"
exit $((failures > 0))
