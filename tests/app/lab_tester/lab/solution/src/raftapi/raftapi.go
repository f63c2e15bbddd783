// Package raftapi stands in for the lab's package of that name: the interface between Raft and its service.
package raftapi

// Raft is what a service may call.
type Raft interface {
	Start(command interface{}) (index int, term int, isLeader bool)
	GetState() (term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
	PersistBytes() int
	Kill()
}
