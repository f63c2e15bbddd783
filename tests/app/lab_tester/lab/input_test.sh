#!/bin/bash
# Tests `raftarium test` on unfinished lab solutions, broken folders and unsuitable versions of Go.
set -uo pipefail
. "$(dirname "$0")/common.sh"

# unfinished VARIANT VERDICT [PLACE]
unfinished() {
    RAFT_BUG=$1 ends 1 "^FAILED\. $2" --stage "$(variants unfinished | grep "^$1|" | cut -d'|' -f3)" "$lab"
    [ $# = 2 ] || says "^    raft1/[a-z]+\.go:[0-9]+ .*$3"
}
unfinished does-nothing 'Liveness: no leader was elected'
says 'no server has sent any RPC'
unfinished deadlocks 'Deadlock: GetState on S[0-4] has not returned' becomeLeader
says 'last successful Lock was at raft1/'
unfinished panics 'Panic: S[0-4] panicked: runtime error: index out of range' becomeLeader
unfinished loops-forever 'Busy loop' becomeLeader
RAFT_BUG=spins ends 0 'the loop at raft1/election.go:[0-9]+ .*runElectionTimer runs without' --stage log --seed 1 "$lab"
if is_full; then
    unfinished floods-rpcs 'Flood: the servers sent' sendAppendEntries
    unfinished exits 'Program exit: S[0-4] ended the program' becomeLeader
    says '^Its last output: '
    unfinished make-never-returns 'Deadlock: Make on S0' Make
    unfinished applies-holding-mutex Deadlock Snapshot
    unfinished floods-output 'Busy loop'
    [ "$(cat ./*.log | wc -c)" -lt 2000000 ] || fail "the saved output is not bounded"
    unfinished leaks-memory '(Memory limit|Busy loop)' becomeLeader
    unfinished leaks-goroutines '(Memory limit|Busy loop)'
fi

# A run that could not be completed does not count as passed. This solution dies in its first run.
package=$("$tests/make_layout" 2025 killed)
cat >"$package/killed.go" <<END
package raft

import "os"

func init() {
	if self, _ := os.FindProcess(os.Getpid()); os.Mkdir("$folder/was-killed", 0o700) == nil {
		_ = self.Kill()
	}
}
END
ends 0 '^elections: 2 of 3 runs passed, and the others were not checked' --stage elections --seeds 1..3 killed
says '^Not checked: .*whether snapshots shorten the log'

package=$("$tests/make_layout" 2025 broken)
echo 'func unfinished() { return 1 }' >>"$package/raft.go"
ends 2 "^raft1/raft\.go:$(wc -l <"$package/raft.go"):[0-9]+: too many return values" broken
rm broken/src/go.mod
ends 2 'broken is not in a Go module' broken
ends 2 'tmp is not a folder with a Raft lab' tmp
ends 2 'missing is not a folder with a Raft lab' missing
printf '# format: 2\n# lab-plan: log 1 3 0\n' >saved.raft
ends 2 'has format 2' --replay saved.raft "$lab"
echo 'cluster 3' >saved.raft
ends 2 'takes a file written by raftarium test' --replay saved.raft "$lab"
printf '# lab-plan: log 1 3 0\n# lab-step: wait soon\n' >saved.raft
ends 2 'line 2 of the saved run is damaged' --replay saved.raft "$lab"
printf '# lab-plan: log 1 3 0\n# lab-step: dance 1\n' >saved.raft
ends 2 'unknown step dance' --replay saved.raft "$lab"

mkdir bin
PATH=$folder/bin "$program" test "$lab" >said 2>&1
[ "$? $(wc -l <said)" = "2 1" ] || fail "without Go: $(cat said)"
says 'go is not on the PATH; install it from https://go.dev/dl'
printf '#!/bin/sh\necho go1.22.5; echo /usr/lib/go\n' >bin/go
chmod +x bin/go
PATH=$folder/bin:$PATH ends 2 'needs Go 1.25 or newer, but go is go1.22.5' "$lab"

# A Go in which one anchor is ambiguous. This compiles the Go library a second time.
if is_full; then
    cp -Rs "$(go env GOROOT)" other-go
    anchored=src/crypto/internal/sysrand/rand.go
    rm "other-go/$anchored"
    { cat "$(go env GOROOT)/$anchored" && echo '// func Read(b []byte) {'; } >"other-go/$anchored"
    export GOROOT=$folder/other-go
    ends 0 'cannot make this Go \(go1\.[0-9.]+\) deterministic' --seeds 1..5 "$lab"
    RAFT_BUG=votes-twice ends 1 'recorded as it happened, and may not repeat' --stage elections "$lab"
    says '^Likely cause'
    unfinished panics 'Panic: Go ended the program with "panic: runtime error' becomeLeader
    RAFT_BUG=deadlocks ends 2 'elections: no verdict' "$lab"
    says 'becomeLeader'
    unset GOROOT
fi

# leaves_nothing WHEN
leaves_nothing() {
    ! pgrep -f "^$TMPDIR/raftarium-lab" || fail "$1, a process remains"
    [ -z "$(ls "$TMPDIR")" ] || fail "$1, temporary files remain: $(ls "$TMPDIR")"
}

set -m  # Gives each job a process group, and does not make it ignore SIGINT and SIGQUIT.
for signal in INT TERM; do
    RAFT_BUG=loops-forever "$program" test "$lab" >said 2>&1 &
    tester=$!
    until pgrep -f "^$TMPDIR/raftarium-lab" >/dev/null || ! kill -0 $tester 2>/dev/null; do sleep 0.1; done
    kill -s $signal $tester
    wait $tester
    [ $? = 130 ] || fail "SIG$signal: $(cat said)"
    says 'interrupted'
    leaves_nothing "after SIG$signal"
done
RAFT_BUG=panics "$program" test --jobs 2 --failures 0 --seeds 1..200 --out-dir piped "$lab" 2>/dev/null | true
leaves_nothing "after the reader closed the pipe"

# The death of the tester ends its subprocesses, even a grandchild that has left its process group or
# has cleared its environment.
cat >bin/go <<END
#!/bin/sh
env -i sleep 100 & first=\$!
setsid sleep 100 & printf '%s\n' \$\$ \$first \$! >"$folder/pids"
wait
END
running() { while read -r pid; do ! grep -qs '^State:.[RSD]' "/proc/$pid/status" || echo "$pid"; done <pids; }
ulimit -c 0
for signal in QUIT KILL SEGV; do
    : >pids
    PATH=$folder/bin:$PATH "$program" test "$lab" >said 2>&1 &
    for _ in {1..300}; do [ -s pids ] || sleep 0.1; done
    [ "$(running | wc -l)" = 3 ] || fail "the subprocess did not start: $(cat said)"
    kill -s "$signal" -- -$!
    wait $! 2>/dev/null
    for _ in {1..100}; do [ -z "$(running)" ] && break || sleep 0.1; done
    [ -z "$(running)" ] || fail "after SIG$signal, processes are left: $(running)"
done
exit $((failures > 0))
