// Delivery of committed entries and snapshots to the service.

package raft

import "6.5840/raftapi"

func (rf *Raft) commitThrough(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.applyReady.Signal()
	}
}

// runApplier is the only sender on applyCh, which keeps the messages in order. It releases rf.mu while it
// sends, because the service may call Snapshot before it receives again.
func (rf *Raft) runApplier() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	for !rf.killed() {
		if rf.lastApplied >= rf.commitIndex || rf.snapshotsInFlight > 0 {
			rf.applyReady.Wait()
			continue
		}
		batch := rf.takeUnapplied()
		switch {
		case appliesHoldingMutex:
			rf.deliver(batch)
		case appliesConcurrently:
			go rf.deliver(batch)
		default:
			rf.mu.Unlock()
			rf.deliver(batch)
			rf.mu.Lock()
		}
	}
}

// takeUnapplied advances lastApplied to commitIndex and returns the messages for that range.
func (rf *Raft) takeUnapplied() []raftapi.ApplyMsg {
	var batch []raftapi.ApplyMsg
	if rf.lastApplied < rf.snapshotIndex {
		batch = append(batch, rf.takeSnapshot())
	}
	for rf.lastApplied < rf.commitIndex {
		rf.lastApplied++
		command := rf.log[rf.offset(rf.lastApplied)].Command
		batch = append(batch, raftapi.ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied})
	}
	return batch
}

// takeSnapshot sets lastApplied to snapshotIndex and returns the message for the snapshot.
func (rf *Raft) takeSnapshot() raftapi.ApplyMsg {
	rf.lastApplied = rf.snapshotIndex
	return raftapi.ApplyMsg{
		SnapshotValid: true,
		Snapshot:      rf.snapshot,
		SnapshotTerm:  rf.snapshotTerm,
		SnapshotIndex: rf.snapshotIndex,
	}
}

// deliver blocks until the service has received the batch. It does not need rf.mu.
func (rf *Raft) deliver(batch []raftapi.ApplyMsg) {
	for _, message := range batch {
		rf.applyCh <- message
	}
}

// bypassApplier sends the snapshot from a second goroutine, which is a bug. With snapshotRacesCommit, later
// entries can overtake the snapshot. With entryAfterSnapshot they wait, but the snapshot can still overtake
// the batch that the applier is sending.
func (rf *Raft) bypassApplier() {
	message := rf.takeSnapshot()
	if snapshotRacesCommit {
		go func() { rf.applyCh <- message }()
		return
	}
	rf.snapshotsInFlight++
	go func() {
		rf.applyCh <- message
		rf.mu.Lock()
		defer rf.mu.Unlock()
		rf.snapshotsInFlight--
		rf.applyReady.Signal()
	}()
}
