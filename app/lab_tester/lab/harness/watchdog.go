//go:build go1.25

// Watches the run from outside the bubble. Its limits are in CPU time, so that they hold on a busy
// machine.

package harness

import (
	"runtime"
	"sync/atomic"
	"time"
)

func startWatchdog() {
	time.AfterFunc(time.Hour, func() {}) // Disables Go's own report that all goroutines are asleep.
	go func() {
		awaitStall()
		watch()
	}()
}

func watch() {
	const spinLimit, memoryLimit, idleRoundsMax = time.Second, 768 << 20, 5
	seen, cpuThen, idleRounds := atomic.LoadUint32(&progress), cpuTime(), 0
	for ; ; time.Sleep(20 * time.Millisecond) {
		var memory runtime.MemStats
		runtime.ReadMemStats(&memory)
		if memory.HeapAlloc+memory.StackInuse > memoryLimit {
			failFromOutside("memory", sentence{Say: "much-memory", Count: memoryLimit >> 20})
		}
		if current := atomic.LoadUint32(&progress); current != seen {
			seen, cpuThen, idleRounds = current, cpuTime(), 0
			continue
		}
		if cpuTime()-cpuThen > spinLimit {
			failFromOutside("spin", sentence{Say: "spin"})
		}
		if idleRounds++; anyGoroutineCanRun() {
			idleRounds = 0
		} else if idleRounds >= idleRoundsMax {
			// The goroutines wait for something that synctest does not know to be blocked. Whether
			// they would go on with a real clock is unknown.
			end(func() {
				result.Undecided = &sentence{Say: "clock-stopped"}
				result.Stacks = allStacks(func(g goroutine) bool { return !g.durablyBlocked() })
			})
		}
	}
}

func failFromOutside(kind string, detail sentence) {
	end(func() {
		detail.At = (time.Duration(atomic.LoadUint32(&progress)+1) * tick).Seconds()
		result.Failure = &failure{Kind: kind, Detail: detail, Stacks: allStacks(goroutine.canRun)}
	})
}
