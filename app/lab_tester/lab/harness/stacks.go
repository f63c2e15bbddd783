//go:build go1.25

// Finds the solution's files and lines in the stacks of goroutines.

package harness

import (
	"cmp"
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
)

// A stack describes Count goroutines that are in the same state at the same place.
type stack struct {
	State  string   `json:"state"` // As Go prints it, such as "chan send".
	Count  int      `json:"count"`
	Frames []string `json:"frames"` // Only the solution's, innermost first.
}

type goroutine struct {
	id     uint64
	header string // Such as "goroutine 7 [chan send (durable), synctest bubble 1]:".
	stack
}

func (g goroutine) durablyBlocked() bool { return strings.Contains(g.header, "(durable)") }

func (g goroutine) canRun() bool {
	return g.State == "running" || g.State == "runnable" || g.State == "syscall"
}

// isSolutionFile excludes the Go library, other modules, the harness and the lab's own packages.
func isSolutionFile(file string) bool {
	rest, inModule := strings.CutPrefix(file, request.Module+"/")
	folder, _, _ := strings.Cut(rest, "/")
	return inModule && path.Base(rest) != "persister.go" &&
		!slices.Contains([]string{"raftarium_harness", "labrpc", "labgob", "tester1", "vendor"}, folder)
}

// place formats a frame as "raft/raft.go:120 (*Raft).ticker".
func place(fileAndLine, function string) string {
	_, function, _ = strings.Cut(path.Base(function), ".")
	return strings.TrimPrefix(fileAndLine, request.Module+"/") + " " + function
}

func placeOf(pc uintptr) string {
	frame, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	return place(fmt.Sprint(frame.File, ":", frame.Line), frame.Function)
}

// goroutines parses the output of runtime.Stack. The calling goroutine comes first.
func goroutines(all bool) []goroutine {
	const framesMax = 4
	text := make([]byte, 4<<20)
	var found []goroutine
	for block := range strings.SplitSeq(string(text[:runtime.Stack(text, all)]), "\n\n") {
		lines := strings.Split(block, "\n")
		g := goroutine{header: lines[0], stack: stack{Count: 1}}
		_, _ = fmt.Sscanf(g.header, "goroutine %d", &g.id)
		_, state, _ := strings.Cut(g.header, "[")
		g.State = strings.TrimSpace(state[:max(strings.IndexAny(state, ",(]"), 0)])
		for i := 2; i < len(lines) && len(g.Frames) < framesMax; i++ {
			location, indented := strings.CutPrefix(lines[i], "\t")
			location, _, _ = strings.Cut(location, " +0x")
			file, call := location[:max(strings.LastIndex(location, ":"), 0)], lines[i-1]
			if indented && isSolutionFile(file) && strings.HasSuffix(call, ")") { // Not "created by".
				g.Frames = append(g.Frames, place(location, call[:strings.LastIndex(call, "(")]))
			}
		}
		found = append(found, g)
	}
	return found
}

func anyGoroutineCanRun() bool { return slices.ContainsFunc(goroutines(true)[1:], goroutine.canRun) }

// ownStack returns the stack of the calling goroutine, or nothing if the solution is not in it.
func ownStack() []stack {
	if own := goroutines(false)[0]; len(own.Frames) > 0 {
		return []stack{own.stack}
	}
	return nil
}

// allStacks groups the solution's goroutines that are wanted (nil: all). Those that wait for a mutex
// come last, because they are usually the victims of another.
func allStacks(wanted func(goroutine) bool) []stack {
	const stacksMax = 8
	var groups []stack
	for _, g := range goroutines(true) {
		if len(g.Frames) == 0 || (wanted != nil && !wanted(g)) {
			continue
		}
		same := func(s stack) bool { return s.State == g.State && slices.Equal(s.Frames, g.Frames) }
		if i := slices.IndexFunc(groups, same); i >= 0 {
			groups[i].Count++
		} else {
			groups = append(groups, g.stack)
		}
	}
	rank := func(s stack) int { return strings.Count(s.State, "Mutex") }
	slices.SortFunc(groups, func(a, b stack) int {
		return cmp.Or(rank(a)-rank(b), len(b.Frames)-len(a.Frames), slices.Compare(a.Frames, b.Frames))
	})
	return groups[:min(len(groups), stacksMax)]
}
