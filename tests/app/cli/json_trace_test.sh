#!/bin/bash
# Tests `raftarium run` on JSON traces: its input, its exit status, and the examples of the guide.
. tests/app/program.sh
require go
guide=$PWD/docs/traces.md
cd "$folder" || exit 1

says() {
    local text=$1
    shift
    "$program" "$@" >said 2>&1
    grep -qF -- "$text" said || fail "$*: no \"$text\" in: $(head -c 600 said)"
}

# The Python example from the guide.
{
    sed -n '/^```python/,/^```$/{/```/!p}' "$guide"
    echo 'from types import SimpleNamespace as S'
    echo 'for me in 0, 1: tell(S(me=me, instance=1, term=1, role="leader", voted_for=me, log=[(1, "x")], commit=0))'
} | python3 | "$program" run - >said
[ $? = 1 ] && grep -q "Election Safety is violated.*stdin:2" said || fail "two leaders: $(cat said)"

# The exit status reports a violation in every output format.
printf '%s\n' '{"at":1,"server":"S1","term":1,"role":"leader"}' \
    '{"at":2,"server":"S2","term":1,"role":"leader"}' >two-leaders.log
for flags in "" --json --all "-o a.raft" "-o a.txt" "-o -"; do
    read -ra words <<<"$flags"
    "$program" run two-leaders.log "${words[@]}" >/dev/null 2>&1
    [ $? = 1 ] || fail "run $flags does not exit with status 1"
done

says "S2 won the election for term 1 (two-leaders.log:2)" run two-leaders.log --all
! grep -q timer said || fail "--all prints events that are not in the trace: $(cat said)"

# The output of a test that prints no trace is not mistaken for a script.
for output in '=== RUN   TestAgree' '--- PASS: TestAgree (1.16s)' 'PASS' $'ok  \t6.5840/raft1\t1.2s'; do
    echo "$output" >untraced.log
    says "no line of a JSON trace" run untraced.log
done

# The replay is a script, and the other subcommands take either.
says "Election Safety" run a.raft
"$program" export two-leaders.log >exported.raft && grep -q '^seen S2 leader' exported.raft ||
    fail "export does not take a trace"
"$program" render two-leaders.log --figure diagram -o a.svg >/dev/null || fail "render does not take a trace"
"$program" render two-leaders.log --size 320x240 --length 1s --fps 1 -o a.gif >/dev/null ||
    fail "render makes no video of a trace"
says "does not contain the data for this view" render two-leaders.log --figure logs -o logs.svg
says "does not contain enough" drive < <(cat a.raft; echo why not leader)
says "cannot change a JSON trace" run two-leaders.log --seed 2
says "only for a JSON trace" run a.raft --test TestA

# Each server may write its own file.
mkdir files
for s in 1 2; do sed -n ${s}p two-leaders.log >files/s$s.jsonl; done
"$program" run files/s2.jsonl files/s1.jsonl >said
[ $? = 1 ] && grep -qF "(s2.jsonl:1)" said || fail "one file per server: $(cat said)"
says "cannot read nothing.jsonl" run files/s1.jsonl nothing.jsonl

# A trace may be larger than a script.
{
    sed -n 1p two-leaders.log
    python3 -c 'print(("x" * 99999 + "\n") * 700, end="")'
    sed -n 2p two-leaders.log
} | "$program" run - >said 2>&1
[ $? = 1 ] && grep -qF "(stdin:702)" said || fail "a large trace: $(cat said)"

# The exit status reports a piped test's failure too, and its message is shown, even if another run is selected.
printf '%s\n' '=== RUN   TestA' '{"at":1,"server":0,"term":1,"role":"leader"}' '--- PASS: TestA' \
    '=== RUN   TestB' '{"at":2,"server":1,"term":1,"role":"leader"}' 'panic: boom' >failed.txt
for flags in "" --json "-o a.raft" "-o -" "--test TestA" "--test TestA --json"; do
    read -ra words <<<"$flags"
    "$program" run - "${words[@]}" <failed.txt >said 2>&1
    [ $? = 1 ] && grep -q "panic: boom" said || fail "run $flags hides a panic: $(cat said)"
done
"$program" run failed.txt --test TestA -o a.raft >/dev/null
grep -qx '# title: TestA' a.raft || fail "--test does not select the replay"
says "no run has this name" run failed.txt --test TestC
printf 'FAIL\tlab/raft [build failed]\n' | "$program" run - >said 2>&1
[ $? = 2 ] && grep -q "build failed" said || fail "a failed build: $(cat said)"

# A trace that was not checked completely is no pass, even if another run is selected.
leads='{"at":1,"server":0,"instance":1,"term":1,"role":"leader"}'
unchecked() {
    for flags in "" --json "-o -" "--test TestA"; do
        read -ra words <<<"$flags"
        printf '%s\n' '=== RUN   TestA' '{"at":0,"server":1,"term":1,"role":"leader"}' '--- PASS: TestA' \
            '=== RUN   TestB' "$leads" "${@:2}" | "$program" run - "${words[@]}" >said 2>&1
        [ $? = "$1" ] || fail "run $flags does not exit with status $1 after ${*:2}: $(cat said)"
    done
}
unchecked 0 '--- PASS: TestB'
unchecked 2
unchecked 2 '{"at":2,"server":0,"term":"x"}' '--- PASS: TestB'
unchecked 2 '{"at":2,"server":0,"fault":"crash"}' '{"at":3,"server":0,"term":2}' '--- PASS: TestB'
unchecked 1 '{"at":2,"server":0,"term":"x"}' '--- FAIL: TestB'

# The Go example from the guide, in a module as old as the lab's. A server compacts its log and is
# replaced, and its old instance goes on.
mkdir lab
sed -n '/^```go/,/^```$/{/```/!p}' "$guide" | sed 's/^package raft/package main/' >lab/trace.go
printf 'module lab\n\ngo 1.15\n' >lab/go.mod
cat >lab/main.go <<'END'
package main

const Follower, Candidate, Leader = 0, 1, 2

type Entry struct{ Term, Command int }
type Raft struct {
	mu  tracedMutex
	log []Entry

	me, state, currentTerm, votedFor, commitIndex, lastIncludedIndex int
}

func (rf *Raft) killed() bool { return false }

func start(rf *Raft) *Raft { rf.mu.startTrace(rf); return rf }

func (rf *Raft) set(state, term, snapshot, commit int, entries ...Entry) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.state, rf.currentTerm, rf.lastIncludedIndex, rf.commitIndex = state, term, snapshot, commit
	rf.log = append([]Entry{{}}, entries...)
}

func main() {
	old, other := start(&Raft{log: []Entry{{}}}), start(&Raft{me: 1, log: []Entry{{}}})
	old.set(Leader, 1, 0, 2, Entry{1, 7}, Entry{1, 8})
	old.set(Leader, 1, 1, 2, Entry{1, 8})
	other.set(Follower, 1, 2, 2)
	start(&Raft{currentTerm: 1, lastIncludedIndex: 1, log: []Entry{{}, {1, 8}}})
	other.set(Leader, 2, 2, 3, Entry{2, 9})
	old.set(Leader, 1, 1, 3, Entry{1, 8}, Entry{1, 10})
}
END
(cd lab && go run .) | "$program" run - --all >said 2>&1
# The last line is from the replaced instance.
grep -q "No violation was found, but some lines" said && grep -q "(this line was ignored)" said &&
    grep -q "S1 won the election for term 2" said ||
    fail "the Go example: $(cat said)"

[ $failures = 0 ]
