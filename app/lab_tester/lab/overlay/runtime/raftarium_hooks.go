// The additions to the runtime that edits.txt refers to, and their interface to the harness. They
// assume GOMAXPROCS=1.

package runtime

import (
	"internal/runtime/atomic"
	"unsafe"
)

// Separate streams of random numbers, so that a draw for one purpose does not shift the others.
const (
	raftariumSchedulerStream = iota
	raftariumProgramStream
	raftariumOtherStream
)

var (
	raftariumSeed    uint64 // Zero until RaftariumStart.
	raftariumStreams [3]uint64

	raftariumOnReach  func(owner int32, lock, pc uintptr, acquired bool)
	raftariumOnEnding func(owner int32, panicValue any)

	raftariumProgress   *uint32
	raftariumLastSeen   uint32
	raftariumIdleRounds int
	raftariumPreempts   bool
	raftariumWatchdog   atomic.Uintptr // The goroutine that waits in RaftariumAwaitStall.
)

// RaftariumStart makes the rest of the process deterministic. The run has stalled when *progress
// stops changing. The hooks are called only on goroutines that have an owner: onReach before a
// channel send (lock is 0) and both before and after a Lock, and onEnding before an unrecovered
// panic or os.Exit (panicValue is nil).
func RaftariumStart(seed uint64, progress *uint32,
	onReach func(owner int32, lock, pc uintptr, acquired bool),
	onEnding func(owner int32, panicValue any)) {
	for i := range raftariumStreams {
		raftariumStreams[i] = seed + uint64(i)<<62
	}
	raftariumSeed = raftariumNext(raftariumOtherStream) | 1<<63
	startingStackSize = max(startingStackSize, 8192) // Normally adapted by the garbage collector.
	raftariumProgress, raftariumOnReach, raftariumOnEnding = progress, onReach, onEnding
}

// raftariumNext is the SplitMix64 generator.
//
//go:nosplit
func raftariumNext(stream int) uint64 {
	raftariumStreams[stream] += 0x9e3779b97f4a7c15
	x := raftariumStreams[stream]
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// raftariumChoose orders the cases of a select, and timers that are due at the same time.
func raftariumChoose(n uint32) uint32 {
	return uint32(raftariumNext(raftariumSchedulerStream) % uint64(n))
}

// raftariumLate delays a timer by 1 to 20 µs, unless its goroutine has a negative owner.
func raftariumLate(when int64) int64 {
	if getg().raftariumOwner < 0 || when > 1<<62 {
		return when
	}
	return when + 1000 + int64(raftariumChoose(19_000))
}

// RaftariumRand is the source of math/rand and crypto/rand.
//
//go:linkname RaftariumRand
func RaftariumRand() uint64 { return raftariumNext(raftariumProgramStream) }

// raftariumInitTime returns a time in the last second before the bubble's clock starts.
func raftariumInitTime() (sec int64, nsec int32, mono int64) {
	const year2000 = 946684800
	return year2000 - 1, int32(raftariumNext(raftariumOtherStream) % 1e9), 0
}

// RaftariumSetOwner marks the calling goroutine and all that it starts from now on.
func RaftariumSetOwner(owner int32) { getg().raftariumOwner = owner }

// RaftariumOwners returns the owner of each goroutine, by goroutine id.
func RaftariumOwners() map[uint64]int32 {
	owners := map[uint64]int32{}
	for _, gp := range allGsSnapshot() {
		owners[gp.goid] = gp.raftariumOwner
	}
	return owners
}

// RaftariumReach calls the hook onReach.
func RaftariumReach(lock unsafe.Pointer, pc uintptr, acquired bool) {
	if owner := getg().raftariumOwner; owner != 0 {
		raftariumOnReach(owner, uintptr(lock), pc, acquired)
	}
}

func raftariumEnding(panicValue any) {
	if owner := getg().raftariumOwner; owner != 0 {
		raftariumOnEnding(owner, panicValue)
	}
}

// RaftariumAwaitStall blocks until the run has stalled. Unlike a real timer, it does not disturb
// the order of the other goroutines before then.
func RaftariumAwaitStall() {
	gopark(func(gp *g, _ unsafe.Pointer) bool {
		raftariumWatchdog.Store(uintptr(unsafe.Pointer(gp)))
		return true
	}, nil, waitReasonSleep, traceBlockSleep, 1)
}

// raftariumStalled is called by the system monitor, about every 10 ms. It returns true from the
// time when the run has made no progress for about a second, or has reached its memory limit.
func raftariumStalled() bool {
	if raftariumProgress != nil && *raftariumProgress != raftariumLastSeen {
		raftariumLastSeen, raftariumIdleRounds = *raftariumProgress, 0
	}
	raftariumIdleRounds++
	raftariumPreempts = raftariumPreempts || raftariumIdleRounds > 150 || memstats.numgc > 0
	if !raftariumPreempts {
		return false
	}
	if watchdog := guintptr(raftariumWatchdog.Swap(0)); watchdog != 0 {
		var list gList
		list.push(watchdog.ptr())
		injectglist(&list)
	}
	return true
}
