// Log replication (§5.3) and commitment (§5.4.2).

package raft

import "time"

const heartbeatInterval = 100 * time.Millisecond

type AppendEntriesArgs struct {
	Term         int
	LeaderId     int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []Entry
	LeaderCommit int
}

type AppendEntriesReply struct {
	Term    int
	Success bool

	// After a failed consistency check: the follower's term at PrevLogIndex and its first index of that
	// term. If its log is too short: 0 and the index after its last.
	ConflictTerm  int
	ConflictIndex int
}

func (rf *Raft) leads(term int) bool { return rf.role == leader && rf.currentTerm == term }

// runHeartbeats also retransmits: a heartbeat carries all entries from nextIndex on.
func (rf *Raft) runHeartbeats(term int) {
	for !rf.killed() {
		rf.mu.Lock()
		if !rf.leads(term) {
			rf.mu.Unlock()
			return
		}
		rf.replicateToAll()
		rf.mu.Unlock()
		if floodsRPCs {
			time.Sleep(100 * time.Microsecond)
		} else {
			time.Sleep(heartbeatInterval)
		}
	}
}

func (rf *Raft) replicateToAll() {
	for peer := range rf.peers {
		if peer != rf.me {
			rf.replicateTo(peer)
		}
	}
}

func (rf *Raft) replicateTo(peer int) {
	prev := rf.nextIndex[peer] - 1
	if prev < rf.snapshotIndex {
		go rf.sendInstallSnapshot(peer, rf.installSnapshotArgs())
		return
	}
	args := AppendEntriesArgs{
		Term:         rf.currentTerm,
		LeaderId:     rf.me,
		PrevLogIndex: prev,
		PrevLogTerm:  rf.termAt(prev),
		LeaderCommit: rf.commitIndex,
	}
	// commitPastNewEntries can violate safety only if a request can end before the leader's log does.
	isProbe := (emptyProbes || commitPastNewEntries) && prev > rf.matchIndex[peer]
	if !isProbe {
		args.Entries = append(args.Entries, rf.log[rf.offset(prev+1):]...)
	}
	go rf.sendAppendEntries(peer, args)
}

func (rf *Raft) sendAppendEntries(peer int, args AppendEntriesArgs) {
	var reply AppendEntriesReply
	if !rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if rf.killed() || rf.role != leader || args.Term != rf.currentTerm && !staleAppendReplyUsed {
		return
	}
	switch {
	case reply.Success && matchIndexFromOwnLog:
		rf.recordMatch(peer, rf.lastIndex())
	case reply.Success:
		rf.recordMatch(peer, args.PrevLogIndex+len(args.Entries))
	case args.Term == rf.currentTerm && args.PrevLogIndex == rf.nextIndex[peer]-1:
		rf.nextIndex[peer] = rf.nextIndexAfterConflict(args.PrevLogIndex, reply)
		rf.replicateTo(peer)
	}
}

// recordMatch notes that peer's log matches through index. A late reply moves nothing backward.
func (rf *Raft) recordMatch(peer int, index int) {
	if index <= rf.matchIndex[peer] && index < rf.nextIndex[peer] {
		return
	}
	if index > rf.matchIndex[peer] {
		rf.matchIndex[peer] = index
	}
	if index >= rf.nextIndex[peer] {
		rf.nextIndex[peer] = index + 1
	}
	rf.advanceLeaderCommit()
	if rf.nextIndex[peer] <= rf.lastIndex() {
		rf.replicateTo(peer)
	}
}

// nextIndexAfterConflict skips a whole term of the follower's log at a time (end of §5.3).
func (rf *Raft) nextIndexAfterConflict(prev int, reply AppendEntriesReply) int {
	if slowBacktracking {
		return prev
	}
	for index := prev; index > rf.snapshotIndex; index-- {
		if rf.termAt(index) == reply.ConflictTerm {
			return index + 1
		}
	}
	return reply.ConflictIndex
}

// advanceLeaderCommit implements Figure 2, Leaders, last rule.
func (rf *Raft) advanceLeaderCommit() {
	for index := rf.lastIndex(); index > rf.commitIndex; index-- {
		if rf.termAt(index) != rf.currentTerm && !commitsOldTerm {
			return
		}
		replicas := 1
		for peer, match := range rf.matchIndex {
			if peer != rf.me && match >= index {
				replicas++
			}
		}
		if rf.isMajority(replicas) || minorityCommits && replicas >= len(rf.peers)/2 {
			rf.commitThrough(index)
			if eagerHeartbeat {
				rf.replicateToAll()
			}
			return
		}
	}
}

// AppendEntries implements the receiver in Figure 2.
func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent := rf.followLeader(args.Term)
	reply.Term = rf.currentTerm
	if !isCurrent || !rf.checkConsistency(args, reply) {
		return
	}
	if rf.mergeEntries(args) && !followerLogNotSaved {
		rf.persist()
	}
	commit := args.PrevLogIndex + len(args.Entries)
	if commitPastNewEntries {
		commit = rf.lastIndex()
	}
	if args.LeaderCommit < commit {
		commit = args.LeaderCommit
	}
	rf.commitThrough(commit)
	reply.Success = true
}

// checkConsistency reports whether the log matches at PrevLogIndex, and describes the conflict if not.
func (rf *Raft) checkConsistency(args *AppendEntriesArgs, reply *AppendEntriesReply) bool {
	prev := args.PrevLogIndex
	if prev > rf.lastIndex() {
		reply.ConflictIndex = rf.lastIndex() + 1
		return false
	}
	// The entries in a snapshot are committed, so they match those of the current leader.
	if prev < rf.snapshotIndex || rf.termAt(prev) == args.PrevLogTerm || prevTermNotChecked {
		return true
	}
	first := prev
	for first-1 > rf.snapshotIndex && rf.termAt(first-1) == rf.termAt(prev) {
		first--
	}
	reply.ConflictTerm, reply.ConflictIndex = rf.termAt(prev), first
	if wrongConflictTerm {
		reply.ConflictTerm = args.PrevLogTerm
	}
	return false
}

// mergeEntries implements the receiver's rules 3 and 4 and reports whether the log changed.
func (rf *Raft) mergeEntries(args *AppendEntriesArgs) bool {
	if alwaysTruncates && args.PrevLogIndex >= rf.snapshotIndex {
		rf.log = append(rf.log[:rf.offset(args.PrevLogIndex+1)], args.Entries...)
		return true
	}
	for i, entry := range args.Entries {
		index := args.PrevLogIndex + 1 + i
		if index <= rf.snapshotIndex {
			continue
		}
		if index > rf.lastIndex() || rf.termAt(index) != entry.Term && !neverTruncates {
			rf.log = append(rf.log[:rf.offset(index)], args.Entries[i:]...)
			return true
		}
	}
	return false
}
