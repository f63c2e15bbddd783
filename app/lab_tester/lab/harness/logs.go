//go:build go1.25

// Reads a server's log from its Raft struct, in traced runs. No verdict depends on it.

package harness

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// An entry's command is 0 unless the harness has submitted it.
type entry struct{ index, term, command int }

// String returns "index/term".
func (e entry) String() string { return fmt.Sprint(e.index, "/", e.term) }

// A view is a log at one moment. Its entries have consecutive indices.
type view struct {
	snapshot int // The last index of the saved snapshot.
	entries  []entry
}

// logsKnown becomes false if the log is not found, or contradicts the results of Start.
var logsKnown = true

func (v view) at(index int) (entry, bool) {
	if len(v.entries) == 0 || index < v.entries[0].index || index > v.last().index {
		return entry{}, false
	}
	return v.entries[index-v.entries[0].index], true
}

// last returns the zero entry if there is none.
func (v view) last() entry {
	if len(v.entries) == 0 {
		return entry{}
	}
	return v.entries[len(v.entries)-1]
}

// lacks returns whether the entry is certainly in neither the log nor the snapshot.
func (v view) lacks(e entry) bool {
	held, ok := v.at(e.index)
	compacted := e.index <= v.snapshot || (len(v.entries) > 0 && e.index < v.entries[0].index)
	return !compacted && (!ok || held != e)
}

func entryFields(t reflect.Type) (term, command int) {
	term = onlyField(t, func(name string, t reflect.Type) bool { return isInteger(t) && containsAny(name, "term") })
	command = onlyField(t, func(_ string, t reflect.Type) bool { return t.Kind() == reflect.Interface })
	return term, command
}

// isLog returns whether t is a slice of structs with a term and a command, other than ApplyMsg.
func isLog(t reflect.Type) bool {
	if t.Kind() != reflect.Slice {
		return false
	}
	term, command := entryFields(pointee(t.Elem()))
	return term >= 0 && command >= 0 && pointee(t.Elem()).Name() != "ApplyMsg"
}

func readEntries(log reflect.Value) []entry {
	term, command := entryFields(pointee(log.Type().Elem()))
	entries := make([]entry, log.Len())
	for i := range entries {
		if e := reflect.Indirect(log.Index(i)); e.IsValid() {
			entries[i].term = integer(e.Field(term))
			if c := e.Field(command).Elem(); c.Kind() == reflect.Int && c.Int() > 100 {
				entries[i].command = int(c.Int())
			}
		}
	}
	return entries
}

// findLogs returns the paths of the fields of t that could be a log, up to the given depth.
func findLogs(t reflect.Type, depth int) (paths [][]int) {
	for i := 0; t.Kind() == reflect.Struct && depth > 0 && i < t.NumField(); i++ {
		field := pointee(t.Field(i).Type)
		if isLog(field) && !containsAny(strings.ToLower(t.Field(i).Name), "appl", "commit", "pending") {
			paths = append(paths, []int{i})
		}
		for _, rest := range findLogs(field, depth-1) {
			paths = append(paths, append([]int{i}, rest...))
		}
	}
	return paths
}

var logPath []int

func (in *instance) readLog() (v view, ok bool) {
	raft := reflect.Indirect(reflect.ValueOf(in.raft))
	for depth := 1; logPath == nil && depth <= 3; depth++ {
		if paths := findLogs(raft.Type(), depth); len(paths) == 1 {
			logPath = paths[0]
		}
	}
	if logPath == nil {
		return v, false
	}
	log, err := raft.FieldByIndexErr(logPath)
	if log = reflect.Indirect(log); err != nil || !log.IsValid() {
		return v, false
	}
	v = view{in.savedSnapshot, readEntries(log)}
	// Most logs begin with a placeholder. After a snapshot, a known command tells the indices.
	if len(v.entries) > 0 && v.entries[0].command == 0 {
		v.entries = v.entries[1:]
	}
	first := v.snapshot + 1
	known := slices.IndexFunc(v.entries, func(e entry) bool { return startIndex[e.command] > 0 })
	if known >= 0 && len(snapshots) > 0 {
		first = max(startIndex[v.entries[known].command]-known, 1)
	}
	for i := range v.entries {
		v.entries[i].index = first + i
	}
	return v, true
}

// look updates the server's view of its log, and traces the change.
func (in *instance) look() {
	if !request.Trace || !logsKnown || in.dead || in.raft == nil {
		return
	}
	old := in.log
	if in.log, logsKnown = in.readLog(); !logsKnown {
		return
	}
	if old.snapshot == in.log.snapshot && slices.Equal(old.entries, in.log.entries) {
		return
	}
	in.noteLog()
	shown, next := [][2]int{}, in.log.snapshot+1
	for _, e := range in.log.entries {
		if e.index > next {
			return // The log has been compacted, but the snapshot is not saved.
		} else if e.index == next {
			shown, next = append(shown, [2]int{e.term, e.command}), next+1
		}
	}
	trace(object{"server": in.id, "snapshot": in.log.snapshot, "log": shown})
}
