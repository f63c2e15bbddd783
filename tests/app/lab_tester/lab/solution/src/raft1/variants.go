// The switches for bugs and other variants. tests/app/lab_tester/lab/bugs.txt describes each of them.

package raft

import (
	"fmt"
	"os"
)

var (
	selectedVariant = os.Getenv("RAFT_BUG")
	isKnownVariant  bool
)

func variant(name string) bool {
	isKnownVariant = isKnownVariant || name == selectedVariant
	return name == selectedVariant
}

// A misspelled name must not pass as the correct Raft.
func init() {
	if selectedVariant != "" && !isKnownVariant {
		panic(fmt.Sprintf("RAFT_BUG=%s is not listed in tests/app/lab_tester/lab/bugs.txt", selectedVariant))
	}
}

// Harmful bugs.
var (
	votesTwice              = variant("votes-twice")
	voteClearedByHeartbeat  = variant("vote-cleared-by-heartbeat")
	voteKeptInNewTerm       = variant("vote-kept-in-new-term")
	staleVoteCounted        = variant("stale-vote-counted")
	halfElects              = variant("half-elects")
	leaderNeverStepsDown    = variant("leader-never-steps-down")
	noElectionRestriction   = variant("no-election-restriction")
	longerLogWins           = variant("longer-log-wins")
	staleLeaderAccepted     = variant("stale-leader-accepted")
	prevTermNotChecked      = variant("prev-term-not-checked")
	alwaysTruncates         = variant("always-truncates")
	neverTruncates          = variant("never-truncates")
	commitPastNewEntries    = variant("commit-past-new-entries")
	commitsOldTerm          = variant("commits-old-term")
	minorityCommits         = variant("minority-commits")
	staleAppendReplyUsed    = variant("stale-append-reply-used")
	matchIndexFromOwnLog    = variant("match-index-from-own-log")
	matchIndexNotReset      = variant("match-index-not-reset")
	nextIndexNotReset       = variant("next-index-not-reset")
	wrongConflictTerm       = variant("wrong-conflict-term")
	appliesConcurrently     = variant("applies-concurrently")
	voteNotSaved            = variant("vote-not-saved")
	termSavedBeforeSelfVote = variant("term-saved-before-self-vote")
	termNotSaved            = variant("term-not-saved")
	followerLogNotSaved     = variant("follower-log-not-saved")
	leaderLogNotSaved       = variant("leader-log-not-saved")
	savesInBackground       = variant("saves-in-background")
	snapshotRacesCommit     = variant("snapshot-races-commit")
	entryAfterSnapshot      = variant("entry-after-snapshot")
	staleSnapshotInstalled  = variant("stale-snapshot-installed")
	snapshotSavedSeparately = variant("snapshot-saved-separately")
	snapshotErasedBySave    = variant("snapshot-erased-by-save")
	snapshotNotRestored     = variant("snapshot-not-restored")
	snapshotTermNotSaved    = variant("snapshot-term-not-saved")
)

// Harmless variants.
var (
	eagerHeartbeat          = variant("eager-heartbeat")
	oversleeps              = variant("oversleeps")
	longTimeouts            = variant("long-timeouts")
	ignoresKill             = variant("ignores-kill")
	slowBacktracking        = variant("slow-backtracking")
	emptyProbes             = variant("empty-probes")
	redundantSaves          = variant("redundant-saves")
	snapshotResentOnRestart = variant("snapshot-resent-on-restart")
)

// Unfinished solutions.
var (
	doesNothing         = variant("does-nothing")
	makeNeverReturns    = variant("make-never-returns")
	deadlocks           = variant("deadlocks")
	appliesHoldingMutex = variant("applies-holding-mutex")
	spins               = variant("spins")
	loopsForever        = variant("loops-forever")
	panics              = variant("panics")
	exits               = variant("exits")
	floodsRPCs          = variant("floods-rpcs")
	floodsOutput        = variant("floods-output")
	leaksGoroutines     = variant("leaks-goroutines")
	leaksMemory         = variant("leaks-memory")
)
