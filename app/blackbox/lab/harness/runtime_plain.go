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

// stop calls Kill, if this year's lab has it. The goroutines cannot be frozen: one that then waits
// for a mutex would stop the virtual clock.
func (in *instance) stop() {
	go func() {
		<-in.made
		if r, ok := in.raft.(interface{ Kill() }); ok {
			r.Kill()
		}
	}()
}

// stayCrashed ends a Call of a crashed instance.
func stayCrashed() { time.Sleep(100 * time.Millisecond) }
