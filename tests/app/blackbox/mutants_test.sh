#!/bin/bash
# Tests `raftarium test` on the variants and bugs of mutants.py, and on the TCP-like network.
#
# Ordinarily it checks a few variants, and bugs that the first seeds find. With RAFTARIUM_FULL=1 it
# checks all of them.
set -uo pipefail
. tests/app/program.sh
python=$(python3 -c 'import sys; print(sys.executable)')
source_folder=$PWD/tests/app/blackbox
cd "$folder" || exit 1
mutants() { "$python" -S "$source_folder/mutants.py" "$@"; }
# run_test MUTANT OPTION...
run_test() {
    mutants "$1" >server.py || exit 1
    "$program" test --jobs 1 "${@:2}" -- "$python" -S server.py >said 2>&1 </dev/null
}
says() { grep -qF -- "$1" said || fail "$name: it does not say '$1': $(cat said)"; }
says_not() { ! grep -qF -- "$1" said || fail "$name: it says '$1': $(cat said)"; }

variants=(pre-vote-flag+check-quorum+no-op pre-vote-as-candidate+parallel-write
    send-at-tick+apply-at-tick+vote-for-leader+follower-commits)
options=(--stage snapshots --seeds 3..4)
if [ -n "${RAFTARIUM_FULL:-}" ]; then
    mapfile -t -O "${#variants[@]}" variants < <(mutants --variants)
    options=(--seeds 1..60)
fi
for name in "${variants[@]}"; do
    run_test "$name" "${options[@]}"
    says "snapshots: passed"
    says_not deviated
done

quick=" stale-vote-reply half-of-the-votes half-of-the-replicas majority-is-all-but-one "
# These rarely lead to a violation. The summary must at least name the deviation.
rare=" conflict-drops-term install-keeps-log "
while read -r name stage text; do
    [[ -n ${RAFTARIUM_FULL:-} || $quick == *" $name "* ]] || continue
    run_test "$name" --stage "$stage"
    [[ $rare == *" $name "* ]] || says FAILED
    says "$text"
done < <(mutants --bugs)

# A follower compacts an entry that it has acknowledged, and the leader then commits that entry.
name=compact-one-too-many
{
    echo '# test-plan: snapshots 1 3 tcp'
    printf '%s\n' 'wait 3' 'deliver 1 3 RequestVote 0 0' 'deliver 3 1 RequestVoteReply 0 0' \
        'command 3' 'deliver 1 3 AppendEntries 0 0' 'deliver 3 1 AppendEntriesReply 0 0' \
        'command 3' 'deliver 1 3 AppendEntries 0 0' 'snapshot 1' 'deliver 3 1 AppendEntriesReply 0 0' \
        'wait 1' 'deliver 2 1 RequestVote 0 0' 'deliver 1 2 RequestVoteReply 0 0' |
        awk '{ print "# step:", NR, $0 }'
} >compact.raft
run_test $name --replay compact.raft
says "where S1 deviated from the rule in §7"

# A server that relies on TCP's guarantees passes only with that network.
name=needs-tcp
run_test $name --stage persistence --seeds 1..4 --network tcp
says "persistence: passed"
run_test $name --stage persistence --seeds 1..4
says "exited with status 7"
says "use --network tcp"

# The network survives shrinking and replaying, unless the command line names another.
name=own-vote-lost
run_test $name --stage persistence --network tcp -o tcp.raft
says "reproduce the failure"
says "has not persisted the vote"
says_not "use --network tcp"
run_test $name --replay tcp.raft
says "The network is TCP-like"
says FAILED
name=duplicate-votes
run_test $name --stage elections -o udp.raft
says FAILED
run_test $name --replay udp.raft --network tcp
says "no longer fail"
sed 's/^\(# test-plan:.*\) udp$/\1 tcp/' udp.raft >edited.raft
run_test $name --replay edited.raft
says "no longer fail"

exit $((failures > 0))
