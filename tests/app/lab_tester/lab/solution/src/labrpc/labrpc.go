// Package labrpc stands in for the lab's package of that name, so that the solution compiles on its own.
// It has no network: Raftarium replaces this package when it builds a lab folder.
package labrpc

// ClientEnd is one server's connection to another.
type ClientEnd struct{}

// Call invokes a method such as "Raft.RequestVote" and reports whether a reply arrived. Here none does.
func (end *ClientEnd) Call(method string, args interface{}, reply interface{}) bool { return false }
