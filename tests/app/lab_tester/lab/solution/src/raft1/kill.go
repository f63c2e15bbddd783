// Kill, which the lab has until 2025.

package raft

import "sync/atomic"

// Kill asks the server's goroutines to end. It does not wait for them.
func (rf *Raft) Kill() { atomic.StoreInt32(&rf.dead, 1) }
