//go:build go1.25

// The output of a run. Each line is a word and a JSON value:
//
//	plan    the number of servers and the steps; always first
//	trace   a line of Raftarium's JSON trace
//	say     a sentence for the timeline of the report
//	result  the outcome; last, unless the process dies
//
// Lines are not buffered, so that they survive a fatal error.

package harness

import (
	"encoding/json"
	"math"
	"os"
	"sync/atomic"
	"time"
)

type object = map[string]any

// A sentence names a text of lab_report.cpp, which translates it, and has its arguments.
type sentence struct {
	Say       string  `json:"say"`
	At        float64 `json:"at"`
	Order     int     `json:"order"` // Orders the events of a run.
	Server    int     `json:"server"`
	Other     int     `json:"other"`
	Term      int     `json:"term"`
	Index     int     `json:"index"`
	Count     int     `json:"count"`
	Text      string  `json:"text"`
	OtherText string  `json:"other_text"`
}

type failure struct {
	Kind     string     `json:"kind"`
	Detail   sentence   `json:"detail"`
	Cited    []sentence `json:"cited,omitempty"` // Events that belong in the timeline.
	Stacks   []stack    `json:"stacks,omitempty"`
	LastLock string     `json:"last_lock,omitempty"`
	Cause    *deviation `json:"cause,omitempty"`
}

var result struct {
	Leaders      int `json:"leaders"`
	Commits      int `json:"commits"`
	Crashes      int `json:"crashes"`
	Inputs       int `json:"inputs"` // The number of RPCs.
	Milliseconds int `json:"milliseconds"`

	Failure   *failure  `json:"failure,omitempty"`
	Warning   *sentence `json:"warning,omitempty"`
	Undecided *sentence `json:"undecided,omitempty"` // Why the run has no verdict.
	Stacks    []stack   `json:"stacks,omitempty"`    // For Undecided.
}

var (
	output = os.Stdout
	epoch  time.Time
	events int
	ended  atomic.Bool
)

// now returns the virtual time since the run began.
func now() time.Duration { return time.Since(epoch) }

func writeLine(word string, value any) {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	_, _ = output.WriteString(word + " " + string(text) + "\n") // The reader notices what is missing.
}

func stamp(s sentence) sentence {
	events++
	s.At, s.Order = now().Seconds(), events
	return s
}

// say adds an event to the timeline.
func say(s sentence) sentence {
	s = stamp(s)
	if request.Trace {
		writeLine("say", s)
	}
	return s
}

// remember keeps an event that enters the timeline only if a failure cites it.
func (in *instance) remember(s sentence) sentence {
	const recentMax = 4
	s = stamp(s)
	if request.Trace {
		in.recent = append(in.recent[max(len(in.recent)+1-recentMax, 0):], s)
	}
	return s
}

func trace(line object) {
	if request.Trace {
		line["at"] = math.Round(now().Seconds()*1e6) / 1e6
		writeLine("trace", line)
	}
}

// traceMessage omits the later messages of a flood.
func traceMessage(line object) {
	if lastMessageID < 20_000 {
		trace(line)
	}
}

// warn reports the run's first finding that is not a failure. The cause may be nil.
func warn(s sentence, cause *deviation, cited ...sentence) {
	if s.Say == request.Warning {
		fail(failure{Kind: "warning", Detail: s, Cited: cited}, cause)
	}
	if result.Warning == nil {
		result.Warning = &s
	}
}

// end lets its first caller complete the result, and ends the process.
func end(complete func()) {
	if ended.Swap(true) {
		select {}
	}
	complete()
	result.Milliseconds = int(atomic.LoadUint32(&progress)) * int(tick.Milliseconds())
	writeLine("result", &result)
	os.Exit(0)
}

func finish() { end(func() {}) }

// fail ends the run. The cause may be nil.
func fail(f failure, cause *deviation) {
	end(func() {
		f.Detail, f.Cause = stamp(f.Detail), cause
		result.Failure = &f
	})
}

// giveUp ends the run without a verdict.
func giveUp(why sentence, stacks []stack) {
	end(func() { result.Undecided, result.Stacks = &why, stacks })
}
