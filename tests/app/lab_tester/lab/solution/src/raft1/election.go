// Leader election (§5.2) and the election restriction (§5.4.1).

package raft

import (
	"math/rand"
	"time"
)

const minElectionTimeout = 300 * time.Millisecond // The maximum is twice as long.

type RequestVoteArgs struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) resetElectionTimer() {
	timeout := minElectionTimeout + time.Duration(rand.Int63n(int64(minElectionTimeout)))
	if longTimeouts {
		timeout *= 3
	}
	rf.electionDeadline = time.Now().Add(timeout)
}

func (rf *Raft) runElectionTimer() {
	for !rf.killed() {
		rf.mu.Lock()
		if time.Now().After(rf.electionDeadline) || (!oversleeps && time.Now().Equal(rf.electionDeadline)) {
			rf.resetElectionTimer()
			if rf.role != leader {
				rf.startElection()
			}
		}
		deadline := rf.electionDeadline
		rf.mu.Unlock()
		if !spins {
			time.Sleep(time.Until(deadline))
		}
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.applyReady.Signal() // Lets the applier end.
}

func (rf *Raft) startElection() {
	rf.role = candidate
	rf.currentTerm++
	if termSavedBeforeSelfVote {
		rf.votedFor = nobody
		rf.persist()
		rf.votedFor = rf.me
	} else {
		rf.votedFor = rf.me
		rf.persist()
	}
	votes := 0
	countVote := func() {
		votes++
		if rf.isMajority(votes) || halfElects && 2*votes == len(rf.peers) {
			rf.becomeLeader()
		}
	}
	args := RequestVoteArgs{
		Term:         rf.currentTerm,
		CandidateId:  rf.me,
		LastLogIndex: rf.lastIndex(),
		LastLogTerm:  rf.termAt(rf.lastIndex()),
	}
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.sendRequestVote(peer, args, countVote)
		}
	}
	countVote()
}

// sendRequestVote calls countVote, with rf.mu held, if peer grants its vote while the election lasts.
func (rf *Raft) sendRequestVote(peer int, args RequestVoteArgs, countVote func()) {
	var reply RequestVoteReply
	if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if args.Term != rf.currentTerm && !staleVoteCounted {
		return
	}
	if rf.role == candidate && reply.VoteGranted {
		countVote()
	}
}

// RequestVote implements the receiver in Figure 2.
func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(args.Term)
	reply.Term = rf.currentTerm
	mayVote := rf.votedFor == nobody || rf.votedFor == args.CandidateId || votesTwice
	if args.Term < rf.currentTerm || !mayVote || !rf.isUpToDate(args) {
		return
	}
	rf.votedFor = args.CandidateId
	rf.persist()
	rf.resetElectionTimer()
	reply.VoteGranted = true
}

// isUpToDate reports whether the candidate's log is at least as up-to-date as this server's.
func (rf *Raft) isUpToDate(args *RequestVoteArgs) bool {
	if noElectionRestriction {
		return true
	}
	lastTerm := rf.termAt(rf.lastIndex())
	if args.LastLogTerm != lastTerm && !longerLogWins {
		return args.LastLogTerm > lastTerm
	}
	return args.LastLogIndex >= rf.lastIndex()
}

func (rf *Raft) becomeLeader() {
	rf.role = leader
	if !nextIndexNotReset {
		rf.resetNextIndex()
	}
	if !matchIndexNotReset {
		rf.matchIndex = make([]int, len(rf.peers))
	}
	rf.runUnfinishedLeaderCode()
	go rf.runHeartbeats(rf.currentTerm)
}

func (rf *Raft) resetNextIndex() {
	rf.nextIndex = make([]int, len(rf.peers))
	for peer := range rf.nextIndex {
		rf.nextIndex[peer] = rf.lastIndex() + 1
	}
}
