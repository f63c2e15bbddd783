//go:build go1.25 && !raftarium_overlay

// What remains of runtime_overlay.go on an unchanged Go runtime.

package harness

import "time"

const deterministic = false

type lockState struct{}

func controlRuntime(uint64) {}
func awaitStall()           {}
func setOwner(int32)        {}
func setPauses(int)         {}
func pause()                {}

func (in *instance) noteAddress()          {}
func (in *instance) lastLockPlace() string { return "" }
func (in *instance) stacks() []stack       { return allStacks(nil) }

// liveGoroutines cannot tell the goroutines of crashed servers from the others.
func liveGoroutines(all int) int {
	if result.Crashes > 0 {
		return 0
	}
	return all
}

// stayCrashed ends a Call of a crashed instance. The goroutine cannot be frozen: another one that
// then waits for its mutex would stop the virtual clock.
func stayCrashed() { time.Sleep(100 * time.Millisecond) }
