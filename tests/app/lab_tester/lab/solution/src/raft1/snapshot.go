// Log compaction (§7, Figure 13). A snapshot is sent in one piece.

package raft

type InstallSnapshotArgs struct {
	Term              int
	LeaderId          int
	LastIncludedIndex int
	LastIncludedTerm  int
	Data              []byte
}

type InstallSnapshotReply struct {
	Term int
}

// Snapshot replaces the log through index, which the service has applied, with the service's snapshot.
func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.snapshotIndex {
		rf.compact(index, rf.termAt(index), snapshot)
	}
}

// compact saves a snapshot. It keeps the entries after index only if the log matches the snapshot there.
func (rf *Raft) compact(index int, term int, snapshot []byte) {
	var rest []Entry
	if index > rf.snapshotIndex && index < rf.lastIndex() && rf.termAt(index) == term {
		rest = append(rest, rf.log[rf.offset(index+1):]...)
	}
	rf.log, rf.snapshotIndex, rf.snapshotTerm = rest, index, term
	if snapshotSavedSeparately {
		rf.persist()
	}
	rf.snapshot = append([]byte{}, snapshot...)
	rf.persist()
}

func (rf *Raft) installSnapshotArgs() InstallSnapshotArgs {
	return InstallSnapshotArgs{
		Term:              rf.currentTerm,
		LeaderId:          rf.me,
		LastIncludedIndex: rf.snapshotIndex,
		LastIncludedTerm:  rf.snapshotTerm,
		Data:              rf.snapshot,
	}
}

func (rf *Raft) sendInstallSnapshot(peer int, args InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if !rf.peers[peer].Call("Raft.InstallSnapshot", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.observeTerm(reply.Term)
	if rf.leads(args.Term) && !rf.killed() {
		rf.recordMatch(peer, args.LastIncludedIndex)
	}
}

// InstallSnapshot implements the receiver in Figure 13.
func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent := rf.followLeader(args.Term)
	reply.Term = rf.currentTerm
	if !isCurrent {
		return
	}
	if staleSnapshotInstalled {
		rf.commitIndex, rf.lastApplied = 0, 0
	}
	if args.LastIncludedIndex <= rf.commitIndex {
		return
	}
	rf.compact(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
	if snapshotRacesCommit || entryAfterSnapshot {
		rf.bypassApplier()
	}
	rf.commitThrough(args.LastIncludedIndex)
}
