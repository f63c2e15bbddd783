// Package raft is a Raft in the shape of a solution to the MIT 6.5840 lab, written from the extended Raft
// paper. It is correct unless the environment variable RAFT_BUG selects a variant; see variants.go.
//
// Methods with lower-case names expect the caller to hold rf.mu, unless they run as goroutines.
package raft

import (
	"sync"
	"sync/atomic"
	"time"

	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type role int

const (
	follower role = iota
	candidate
	leader
)

const nobody = -1

// Entry is a log entry. Its index follows from its position.
type Entry struct {
	Term    int
	Command interface{}
}

// Raft is one server.
type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *tester.Persister
	applyCh   chan raftapi.ApplyMsg
	dead      int32 // Accessed atomically.

	// Persistent state.
	currentTerm   int
	votedFor      int
	log           []Entry // log[0] has index snapshotIndex+1.
	snapshotIndex int
	snapshotTerm  int
	snapshot      []byte

	// Volatile state.
	role              role
	electionDeadline  time.Time
	commitIndex       int
	lastApplied       int // The last index that was sent on applyCh or is about to be.
	applyReady        *sync.Cond
	snapshotsInFlight int // Used only by the variant entryAfterSnapshot.

	// Volatile state of a leader.
	nextIndex  []int
	matchIndex []int
}

// Make starts server number me from the state in persister. peers includes the server itself.
func Make(peers []*labrpc.ClientEnd, me int,
	persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh, votedFor: nobody}
	rf.applyReady = sync.NewCond(&rf.mu)
	rf.restore()
	rf.resetNextIndex()
	rf.matchIndex = make([]int, len(peers))
	rf.resetElectionTimer()
	if doesNothing {
		return rf
	}
	go rf.runApplier()
	if makeNeverReturns {
		rf.runElectionTimer()
	}
	go rf.runElectionTimer()
	return rf
}

// GetState returns currentTerm and whether this server is the leader of that term.
func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == leader
}

// Start appends command to a leader's log and returns its index and term. Other servers return false.
func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return -1, rf.currentTerm, false
	}
	rf.log = append(rf.log, Entry{Term: rf.currentTerm, Command: command})
	if !leaderLogNotSaved {
		rf.persist()
	}
	rf.advanceLeaderCommit() // The leader alone is a majority of a cluster of one.
	rf.replicateToAll()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) killed() bool { return atomic.LoadInt32(&rf.dead) != 0 && !ignoresKill }

func (rf *Raft) lastIndex() int { return rf.snapshotIndex + len(rf.log) }

// offset returns the position of an index in rf.log.
func (rf *Raft) offset(index int) int { return index - rf.snapshotIndex - 1 }

// termAt requires snapshotIndex <= index <= lastIndex().
func (rf *Raft) termAt(index int) int {
	if index == rf.snapshotIndex {
		return rf.snapshotTerm
	}
	return rf.log[rf.offset(index)].Term
}

// observeTerm implements Figure 2, All Servers, rule 2.
func (rf *Raft) observeTerm(term int) {
	if term <= rf.currentTerm {
		return
	}
	rf.currentTerm = term
	if !voteKeptInNewTerm {
		rf.votedFor = nobody
	}
	rf.becomeFollower()
	rf.persist()
}

func (rf *Raft) becomeFollower() {
	if rf.role == leader && leaderNeverStepsDown {
		return
	}
	rf.role = follower
}

// followLeader handles the term of a leader's request and reports whether that leader is current.
func (rf *Raft) followLeader(term int) bool {
	if term < rf.currentTerm && !staleLeaderAccepted {
		return false
	}
	rf.observeTerm(term)
	rf.becomeFollower()
	if voteClearedByHeartbeat {
		rf.votedFor = nobody
	}
	if redundantSaves {
		rf.persist()
	}
	rf.resetElectionTimer()
	return true
}

func (rf *Raft) isMajority(count int) bool { return 2*count > len(rf.peers) }
