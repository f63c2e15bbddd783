// Ways in which an unfinished solution fails as soon as it has elected a leader.

package raft

import (
	"fmt"
	"log"
	"time"
)

func (rf *Raft) runUnfinishedLeaderCode() {
	switch {
	case deadlocks:
		rf.GetState() // Locks rf.mu a second time.
	case loopsForever:
		for rf.commitIndex == 0 {
		}
	case panics:
		rf.nextIndex[len(rf.peers)] = 1
	case exits:
		log.Fatalf("server %d: replication is not implemented", rf.me)
	case floodsOutput:
		go func() {
			for {
				fmt.Printf("server %d is waiting for a command\n", rf.me)
			}
		}()
	case leaksGoroutines:
		go func() {
			for {
				go time.Sleep(time.Hour)
			}
		}()
	case leaksMemory:
		for {
			rf.log = append(rf.log, Entry{Term: rf.currentTerm})
		}
	}
}
