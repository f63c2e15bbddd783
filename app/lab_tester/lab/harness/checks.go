//go:build go1.25

// The verdicts about leaders, progress and floods. Like those in service.go, they rest only on what
// the lab's interface returns, and never on a guess about the solution's types.

package harness

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// leaders has the event in which each term's leader was first seen.
var leaders = map[int]sentence{}

func highestTerm() int {
	term := 0
	for _, in := range instances {
		term = max(term, in.term)
	}
	return term
}

// checkLeader is called whenever GetState says that the instance leads the term.
func (in *instance) checkLeader(term int) {
	first, known := leaders[term]
	if known && first.Server == in.id {
		return
	}
	event := say(sentence{Say: "leader", Server: in.id, Term: term})
	in.checkVotes(term)
	if known {
		fail(failure{Kind: "election-safety", Cited: []sentence{first, event}, Detail: sentence{
			Say: "two-leaders", Server: in.id, Other: first.Server, Term: term}}, causeOfTwoLeaders(term))
	}
	leaders[term] = event
	result.Leaders++
	close(in.reelected)
	in.reelected = make(chan struct{})
	if term >= highestTerm() {
		latestLeader = in.id
		select {
		case elected <- struct{}{}:
		default:
		}
	}
}

// checkDeadlock fails the run if a server has long stopped answering. It is called only when the
// run fails anyway, because a solution may hold its lock during a slow RPC.
func checkDeadlock(limit time.Duration) {
	for _, s := range servers {
		in := s.running
		if in == nil || in.pending == "" || now()-in.pendingSince < limit {
			continue
		}
		fail(failure{Kind: "deadlock", Cited: in.recent, Stacks: in.stacks(), LastLock: in.lastLockPlace(),
			Detail: sentence{Say: "no-return", Server: s.id, Text: in.pending, Count: int((now() - in.pendingSince).Seconds())}}, nil)
	}
}

func failWithoutProgress(connected []*server, firstCommand, firstTerm int) {
	checkDeadlock(recoveryLimit / 2)
	f := failure{Kind: "liveness"}
	newLeaders := 0
	for _, event := range leaders {
		if event.At > recoveryAt.Seconds() {
			newLeaders++
		}
	}
	behind := laggard(connected, firstCommand)
	someApplied := slices.ContainsFunc(connected, func(s *server) bool { return laggard([]*server{s}, firstCommand) == nil })
	switch {
	case newLeaders == 0 && !slices.ContainsFunc(connected, (*server).leads):
		f.Detail = sentence{Say: "no-leader", Index: firstTerm, Term: highestTerm()}
	case request.Stage == stageElections && newLeaders <= 1:
		var states []string
		for _, s := range connected {
			states = append(states, fmt.Sprintf("S%d (%d, %t)", s.id, s.running.term, s.running.leader))
		}
		f.Detail = sentence{Say: "no-agreement", Text: strings.Join(states, ", ")}
	case request.Stage == stageElections:
		f.Detail = sentence{Say: "no-stable-leader", Index: newLeaders}
	case someApplied:
		f.Detail = sentence{Say: "left-behind", Server: behind.id, Index: behind.running.applied}
		f.Cited = behind.running.recent
	default:
		f.Detail = sentence{Say: "no-commit", Index: newLeaders}
		f.Cited = servers[latestLeader].running.recent
	}
	f.Detail.Count = int(recoveryLimit.Seconds())
	fail(f, causeOfNoProgress(f.Detail.Say))
}

var flood struct {
	second   time.Duration
	requests int // In that second.
}

// checkFlood counts a request. The limits are over a hundred times what a solution needs.
func checkFlood(m *message) {
	const perSecondMax, perRunMax = 20_000, 200_000
	if second := now().Truncate(time.Second); second != flood.second {
		flood.second, flood.requests = second, 0
	}
	flood.requests++
	result.Inputs++
	count, seconds := flood.requests, 1
	if result.Inputs >= perRunMax {
		count, seconds = result.Inputs, int(now().Seconds())+1
	} else if count < perSecondMax {
		return
	}
	fail(failure{Kind: "flood", Stacks: ownStack(), Detail: sentence{
		Say: "many-requests", Server: m.from, Count: count, Index: seconds, Text: m.method.name}}, causeOfFlood())
}

// tick is the virtual time between two increments of progress.
const tick = 50 * time.Millisecond

var progress uint32

// supervise tells the watchdog that the virtual clock advances, and limits the run's resources.
func supervise() {
	const goroutinesMax, cpuMax = 30_000, 20 * time.Second
	for {
		time.Sleep(tick)
		mu.Lock()
		for _, s := range servers {
			if s.running != nil {
				s.running.mayHaveChanged()
			}
		}
		if count := runtime.NumGoroutine(); count > goroutinesMax {
			if liveGoroutines(count) < count/2 {
				giveUp(sentence{Say: "leftover-goroutines"}, nil)
			}
			checkDeadlock(recoveryLimit / 6)
			fail(failure{Kind: "flood", Detail: sentence{Say: "many-goroutines", Count: count}, Stacks: allStacks(nil)}, nil)
		}
		if atomic.AddUint32(&progress, 1)%20 == 0 && cpuTime() > cpuMax {
			giveUp(sentence{Say: "too-slow", Count: int(cpuMax.Seconds())}, nil)
		}
		mu.Unlock()
	}
}
