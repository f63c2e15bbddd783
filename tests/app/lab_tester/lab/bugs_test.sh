#!/bin/bash
# Tests that `raftarium test` finds the bugs of bugs.txt, names the property, and blames no wrong rule.
#
# Prints the CPU time that each takes, including the build and the shrinking. An ordinary run tries
# two bugs; with RAFTARIUM_FULL=1 it tries all, or those that are given after the program.
set -uo pipefail
. "$(dirname "$0")/common.sh"
chosen=${*:2}
is_full || chosen="votes-twice commits-old-term"

# rule_of BUG : prints a pattern for the rule that is named. It matches "" if the rule may be unknown.
rule_of() {
    case $1 in
        votes-twice | vote-cleared-by-heartbeat) echo 'Figure 2, RequestVote, §5.2' ;;
        stale-vote-counted | half-elects) echo 'Figure 2, Candidates, votes' ;;
        leader-never-steps-down) echo 'Figure 2, All Servers, terms' ;;
        no-election-restriction | longer-log-wins) echo 'Figure 2, RequestVote, §5.4.1' ;;
        stale-leader-accepted) echo 'Figure 2, rule 1 of both RPCs' ;;
        prev-term-not-checked) echo 'Figure 2, AppendEntries, rule 2' ;;
        always-truncates | never-truncates) echo '(Figure 2, AppendEntries, rules 3 and 4)?' ;;
        commit-past-new-entries) echo 'Figure 2, AppendEntries, rule 5' ;;
        commits-old-term) echo 'Figure 2, Leaders, and Figure 8' ;;
        minority-commits | stale-append-reply-used | match-index-*) echo '(Figure 2, Leaders, matchIndex)?' ;;
        wrong-conflict-term | next-index-not-reset) echo '(Figure 2, Leaders, nextIndex)?' ;;
        applies-concurrently) echo 'Figure 2, All Servers, lastApplied' ;;
        snapshot-term-not-saved | vote-kept-in-new-term) echo '' ;;
        *-not-saved | term-saved-before-self-vote | saves-in-background) echo 'Figure 2, persistent state( and RequestVote)?' ;;
        snapshot-races-commit | entry-after-snapshot | stale-snapshot-installed) echo '§7 and Figure 13' ;;
        snapshot-*) echo '(§7)?' ;;
    esac
}

field() { head -1 said | python3 -c 'import json, sys; print(json.load(sys.stdin)[sys.argv[1]] or "")' "$1"; }

TIMEFORMAT='%U %S'
while IFS='|' read -r bug _ stage symptoms _; do
    [[ -z $chosen || " $chosen " == *" $bug "* ]] || continue
    { time RAFT_BUG=$bug run_test --json --stage "$stage" --seeds 1..1500 -o "$bug.raft" "$lab"; } 2>cpu
    [ $? = 1 ] || { fail "$bug was not found: $(cat said)" && continue; }
    name=$(field name) rule=$(field rule) expected=$(rule_of "$bug")
    printf '%-28s %5.1f s  seed %-4s %2d steps  %-21s %s\n' "$bug" "$(awk '{ print $1 + $2 }' cpu)" \
        "$(field seed)" "$(field steps)" "$name" "${rule:-unknown}"
    symptom=$(tr 'A-Z ' 'a-z-' <<<"$name" | sed 's/contents/content/; s/flood/message-flood/')
    [[ " $symptoms " == *" $symptom "* ]] || fail "$bug cannot cause $name"
    [[ $rule =~ ^$expected$ ]] || fail "$bug is blamed on '$rule'"
    [ "$(field reproducible)" = True ] || fail "$bug does not repeat"
    [[ $bug != snapshot-races-commit && $bug != entry-after-snapshot ]] || says 'Likely cause, [^:]*: S. (sent|saved) a snapshot'
    detail=$(field detail)

    # The saved file plays to the same verdict, and fails again.
    "$program" run "$bug.raft" >said 2>&1
    grep -qF -- "$detail" said || fail "$bug.raft does not show '$detail': $(tail -3 said)"
    [[ $name == *Safety ]] || continue
    "$program" render "$bug.raft" --size 1280x720 -o "$bug.png" >said 2>&1
    [ -s "$bug.png" ] || fail "the window does not show $bug.raft: $(cat said)"
    RAFT_BUG=$bug run_test --replay "$bug.raft" "$lab"
    grep -qF -- "FAILED. $name: $detail" said || fail "$bug is not replayed: $(cat said)"
done < <(variants harmful)

if [ -e votes-twice.raft ]; then
    RAFT_BUG=votes-twice run_test --replay votes-twice.raft "$lab"
    says '^>> .* receives from S[0-4]: RequestVote \{Term:[0-9]+ CandidateId:'
    says '^Likely cause, at [0-9.]+ s: S[0-4] voted for both'
    RAFT_BUG=votes-twice run_test --lang zh --replay votes-twice.raft "$lab"
    says '可能的原因'
fi
if is_full && [ -e votes-twice.raft ]; then
    run_test --replay votes-twice.raft "$lab" || fail "after the fix: $(cat said)"
    says 'no longer fail, with 300 different timings'
    # A RequestVote with an unknown flag could be a pre-vote, which may be granted twice.
    package=$("$tests/make_layout" 2025 flagged)
    sed -i 's/^type RequestVoteArgs struct {/&\n\tTrial bool/' "$package"/*.go
    RAFT_BUG=votes-twice run_test --replay votes-twice.raft "$package"
    says 'does not show which rule'
fi

if is_full; then
    # If its goroutine is slow, later entries overtake the snapshot.
    package=$("$tests/make_layout" 2025 slow)
    sed -i 's/^import .*/&\nimport "time"/; s/go func() { rf.applyCh/go func() { time.Sleep(time.Second); rf.applyCh/' "$package/apply.go"
    RAFT_BUG=snapshot-races-commit ends 1 '^Likely cause, .* without that snapshot before it' --stage snapshots "$package"
fi

# A warning does not fail the stage, but has a timeline, and shows again in the window and in a replay.
RAFT_BUG=votes-twice ends 0 '^>> .* RequestVote' --stage elections --seed 4 "$lab"
warning=$(grep '^Warning: S[0-4] voted for both' said) || fail "there is no warning: $(cat said)"
"$program" run test-elections-4.raft >said 2>&1
says "The test passed.* $warning"
RAFT_BUG=votes-twice ends 0 "^$warning" --replay test-elections-4.raft "$lab"
! grep 'no longer fail' said || fail "a warning that repeats is called fixed"

# A server's own RequestVote can be the only evidence of its second vote, here because it reads its term late.
package=$("$tests/make_layout" 2026 late-term)
sed -i 's/^\tvar reply RequestVoteReply$/\ttime.Sleep(time.Duration(peer) * 60 * time.Millisecond)\n\trf.mu.Lock()\n\targs.Term = rf.currentTerm\n\trf.mu.Unlock()\n&/' "$package/election.go"
run_test --stage elections --seeds 1..300 "$package"
says '^>> .* S([0-4]) sends to S[0-4]: RequestVote \{Term:[0-9]+ CandidateId:\1 '

# -o ends up with one run. Both seeds warn in the first stage, and 14 fails in a later one.
RAFT_BUG=votes-twice ends 1 '^Warning: ' --seed 14 -o last.raft "$lab"
head -1 last.raft | grep -v Warning >/dev/null || fail "a failure does not replace a warning"
if is_full; then
    for seed in 7 14; do
        RAFT_BUG=votes-twice run_test --seed $seed -o $seed.raft "$lab"
        RAFT_BUG=votes-twice "$program" test --seed $seed -o - "$lab" >printed.raft 2>said
        cmp $seed.raft printed.raft || fail "-o - and -o FILE differ for seed $seed"
    done
    # Either run may finish first.
    for _ in 1 2 3 4; do
        RAFT_BUG=votes-twice "$program" test --stage elections --seeds 7..8 --jobs 2 "$lab" >said 2>&1
        says 'With seed 7:'
        says 'test-elections-7.raft'
    done
fi

# Every sentence that the harness can say has a text.
sources=$tests/../../../../app/lab_tester
while read -r key; do
    grep -q "{\"$key\"," "$sources/lab_report.cpp" || fail "lab_report.cpp has no text for $key"
done < <(grep -ohE '(Say:|Say =|Kind:|Rule:|deviate\(|crash\(|reboot\() ?"[a-z-]*[a-z]"' "$sources"/lab/harness/*.go | cut -d'"' -f2 | sort -u)
exit $((failures > 0))
