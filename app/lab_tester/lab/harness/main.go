//go:build go1.25

// Package harness runs a solution of the MIT 6.5840 Raft lab through one fault plan, on the virtual
// clock of testing/synctest.
//
// Raftarium adds this package to the student's module with `go build -overlay`, and starts one
// process for each run, because a solution's goroutines cannot be stopped. The process reads a
// request from standard input and writes the lines that output.go describes. The build constraint in
// each file raises the language version above that of the lab's go.mod.
package harness

import (
	"bufio"
	"encoding/json"
	"os"
	"reflect"
	"runtime/debug"
	"sync"
	"testing"
	"testing/synctest"
)

// The stages, in the order of TestStage in lab_run.h.
const (
	stageElections = iota
	stageLog
	stagePersistence
	stageSnapshots
)

// request is the one line of JSON on standard input.
var request struct {
	Stage   int
	Seed    uint64
	Timing  uint64  // Varies all random choices other than the plan.
	Servers int     // Zero: chosen by the seed.
	Steps   *[]step // Absent: generated from the seed.
	Trace   bool    // Write the trace and the timeline, and look for the cause of a failure.
	Warning string  // The name of a warning that ends the run as a failure would, if any.

	Module string // The folder of go.mod, with forward slashes.
	// How the lab's tester of that year treats the apply channel.
	CallsCondInstall bool
	SkipsRepeats     bool
}

// mu guards all state of the harness. It is never held while a goroutine waits or runs Raft code.
var mu sync.Mutex

// The solution's constructors. Raftarium's copy of persister.go sets MakePersister.
var (
	MakePersister func() any
	makeRaft      reflect.Value
)

// This package is initialized before the solution, which imports it through labrpc.
func init() {
	line, _ := bufio.NewReader(os.Stdin).ReadBytes('\n')
	if err := json.Unmarshal(line, &request); err != nil {
		panic(err)
	}
	os.Stdout = os.Stderr // Keeps the solution's debug output apart from ours.
	debug.SetMaxStack(64 << 20)
	defineVerbs()
	completePlan()
	writeLine("plan", map[string]any{"servers": request.Servers, "steps": request.Steps})
	controlRuntime(newRandom(runtimeStream).Uint64())
	startWatchdog()
}

// Main runs the plan against the solution whose Make function is given. It does not return.
func Main(make any) {
	makeRaft = reflect.ValueOf(make)
	test := func(t *testing.T) { synctest.Test(t, func(*testing.T) { runPlan() }) }
	matchAll := func(_, _ string) (bool, error) { return true, nil }
	testing.Main(matchAll, []testing.InternalTest{{Name: "Raft", F: test}}, nil, nil)
}
