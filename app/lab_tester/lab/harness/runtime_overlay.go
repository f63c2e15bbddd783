//go:build go1.25 && raftarium_overlay

// Uses the hooks of the runtime overlay: to pause goroutines, to freeze those of a crashed server,
// and to report a panic.

package harness

import (
	"fmt"
	"math"
	"reflect"
	"runtime"
	"sync"
	"time"
	"unsafe"
)

const deterministic = true

// lockState is the part of an instance that the hooks use.
type lockState struct {
	begin, end uintptr // The memory of the Raft struct.
	lastLock   uintptr // The program counter of the last Lock that succeeded.
}

// A site is a place in the program that locks a mutex or sends on a channel.
type site struct {
	inSolution bool
	owner      int32 // Who has made the latest visits, and at which instant.
	instant    time.Time
	visits     int
	busy       bool
}

// The hooks also run while mu is held, so they have their own lock.
var hooks struct {
	sync.Mutex
	sites        map[uintptr]*site
	random       random
	pausePercent int
}

func controlRuntime(seed uint64) {
	runtime.RaftariumStart(seed, &progress, onReach, onEnding)
	hooks.sites, hooks.random = map[uintptr]*site{}, newRandom(pauseStream)
}

func awaitStall()           { runtime.RaftariumAwaitStall() }
func setPauses(percent int) { hooks.pausePercent = percent }

// setOwner marks the goroutine with an instance. A negative owner exempts it from pauses.
func setOwner(owner int32) { runtime.RaftariumSetOwner(owner) }

func instanceOf(owner int32) *instance { return instances[max(owner, -owner)-1] }

func (in *instance) noteAddress() {
	if value := reflect.ValueOf(in.raft); value.Kind() == reflect.Pointer {
		in.begin, in.end = value.Pointer(), value.Pointer()+value.Type().Elem().Size()
	}
}

// liveGoroutines counts those that certainly belong to a running server.
func liveGoroutines(int) (count int) {
	for _, owner := range runtime.RaftariumOwners() {
		if owner != 0 && !instanceOf(owner).dead {
			count++
		}
	}
	return count
}

// stayCrashed freezes a goroutine of a crashed instance, at its next Lock or Call.
func stayCrashed() { select {} }

func onReach(owner int32, lock, pc uintptr, acquired bool) {
	if lock == uintptr(unsafe.Pointer(&hooks.Mutex)) || lock == uintptr(unsafe.Pointer(&mu)) {
		return
	}
	in := instanceOf(owner)
	inSolution, busy := visit(pc, owner, acquired)
	switch {
	case !inSolution:
	case acquired:
		in.lastLock = pc
	case in.dead && in.begin <= lock && lock < in.end: // Other servers may need any other mutex.
		stayCrashed()
	case owner < 0:
	case busy:
		time.Sleep(5 * time.Millisecond)
	default:
		pause()
	}
}

// visit counts a visit to a site. A loop that polls without sleeping works on a real clock, but
// would stop the virtual one, so its site is marked as busy. From then on, it sleeps after a few
// visits at one instant.
func visit(pc uintptr, owner int32, acquired bool) (inSolution, busy bool) {
	const visitsMax, busyVisitsMax = 10_000, 20
	hooks.Lock()
	s := hooks.sites[pc]
	if s == nil {
		frame, _ := runtime.CallersFrames([]uintptr{pc}).Next()
		s = &site{inSolution: isSolutionFile(frame.File)}
		hooks.sites[pc] = s
	}
	if s.inSolution && !acquired {
		if instant := time.Now(); s.owner != owner || s.instant != instant {
			s.owner, s.instant, s.visits = owner, instant, 0
		}
		s.visits++
	}
	becomesBusy := s.inSolution && !s.busy && s.visits > visitsMax
	s.busy = s.busy || becomesBusy
	hooks.Unlock()
	if becomesBusy {
		mu.Lock()
		warn(sentence{Say: "busy-loop", Text: placeOf(pc)}, nil)
		mu.Unlock()
	}
	return s.inSolution, s.busy && s.visits > busyVisitsMax
}

// pause sometimes delays the goroutine, by 1 µs to 50 ms, as a busy machine could.
func pause() {
	if hooks.random.chance(hooks.pausePercent) {
		time.Sleep(time.Duration(1e3 * math.Pow(50e3, hooks.random.Float64())))
	}
}

func onEnding(owner int32, panicValue any) {
	if ended.Load() {
		return
	}
	in, stacks := instanceOf(owner), ownStack()
	if len(stacks) == 0 {
		return // Not the solution's fault. Go reports it.
	}
	if in.dead {
		stayCrashed()
	}
	f := failure{Kind: "exit", Detail: sentence{Say: "exit", Server: in.id}, Cited: in.recent, Stacks: stacks}
	if panicValue != nil {
		f.Kind, f.Detail.Say, f.Detail.Text = "panic", "panic", fmt.Sprintf("%.300s", fmt.Sprint(panicValue))
	}
	fail(f, nil)
}

func (in *instance) lastLockPlace() string {
	if in.lastLock == 0 {
		return ""
	}
	return placeOf(in.lastLock)
}

// stacks returns those of the instance's goroutines.
func (in *instance) stacks() []stack {
	owners := runtime.RaftariumOwners()
	return allStacks(func(g goroutine) bool { return owners[g.id] == in.owner || owners[g.id] == -in.owner })
}
