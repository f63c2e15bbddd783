// Saving and restoring the persistent state.

package raft

import (
	"bytes"
	"time"

	"6.5840/labgob"
)

// Since 2022, the lab's service reads the saved snapshot itself when it restarts.
const serviceRestoresSnapshot = true

type savedState struct {
	CurrentTerm   int
	VotedFor      int
	Log           []Entry
	SnapshotIndex int
	SnapshotTerm  int
}

// PersistBytes returns the size of the saved state, without the snapshot.
func (rf *Raft) PersistBytes() int { return rf.persister.RaftStateSize() }

// persist must follow every change to the persistent state before rf.mu is released.
func (rf *Raft) persist() {
	if !savesInBackground {
		rf.save()
		return
	}
	go func() {
		time.Sleep(heartbeatInterval)
		rf.mu.Lock()
		defer rf.mu.Unlock()
		rf.save()
	}()
}

func (rf *Raft) save() {
	state := savedState{rf.currentTerm, rf.votedFor, rf.log, rf.snapshotIndex, rf.snapshotTerm}
	snapshot := rf.snapshot
	switch {
	case voteNotSaved:
		state.VotedFor = nobody
	case termNotSaved:
		state.CurrentTerm = 0
	case snapshotTermNotSaved:
		state.SnapshotTerm = 0
	case snapshotErasedBySave && rf.snapshotIndex == rf.readState().SnapshotIndex:
		snapshot = nil
	}
	var buffer bytes.Buffer
	if err := labgob.NewEncoder(&buffer).Encode(state); err != nil {
		panic(err)
	}
	rf.persister.Save(buffer.Bytes(), snapshot)
}

// readState returns the saved state, or that of a new server.
func (rf *Raft) readState() savedState {
	data := rf.persister.ReadRaftState()
	if len(data) == 0 {
		return savedState{VotedFor: nobody}
	}
	var state savedState // gob omits zero fields, so this must start as the zero value.
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&state); err != nil {
		panic(err)
	}
	return state
}

func (rf *Raft) restore() {
	state := rf.readState()
	rf.currentTerm, rf.votedFor, rf.log = state.CurrentTerm, state.VotedFor, state.Log
	rf.snapshotIndex, rf.snapshotTerm = state.SnapshotIndex, state.SnapshotTerm
	if !snapshotNotRestored {
		rf.snapshot = rf.persister.ReadSnapshot()
	}
	rf.commitIndex = rf.snapshotIndex
	if serviceRestoresSnapshot && !snapshotResentOnRestart {
		rf.lastApplied = rf.snapshotIndex
	}
}
