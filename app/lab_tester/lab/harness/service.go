//go:build go1.25

// The service above Raft: reads the apply channel, checks what arrives, and takes snapshots.

package harness

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"time"
)

// An application is the first time that any server applied an index.
type application struct {
	command any
	event   sentence
}

var (
	committed  = map[int]application{} // By index.
	startIndex = map[int]int{}         // The index that Start returned for each command.
	snapshots  = map[int][]byte{}      // By last index.
)

func (in *instance) serve(applyCh reflect.Value) {
	setOwner(in.owner)
	for {
		message, open := applyCh.Recv()
		if !open {
			return
		}
		field := func(name string) any {
			if value := reflect.Indirect(message).FieldByName(name); value.IsValid() {
				return value.Interface()
			}
			return nil
		}
		if field("SnapshotValid") == true {
			index, _ := field("SnapshotIndex").(int)
			term, _ := field("SnapshotTerm").(int)
			data, _ := field("Snapshot").([]byte)
			in.install(index, term, data)
		} else if field("CommandValid") == true {
			index, _ := field("CommandIndex").(int)
			in.apply(index, field("Command"))
		}
		mu.Lock()
		if limit := settings["slow-service"]; limit > 0 && !in.dead {
			sleep(in.random.between(0, time.Duration(limit)*time.Millisecond))
		}
		mu.Unlock()
	}
}

func (in *instance) apply(index int, command any) {
	mu.Lock()
	interval := settings["snapshots"]
	if in.dead || !in.accept(index, command) || interval == 0 || (index+1)%interval != 0 {
		mu.Unlock()
		return
	}
	data := snapshotAt(index)
	in.remember(sentence{Say: "snapshot", Server: in.id, Index: index})
	mu.Unlock()
	<-in.made
	if r, ok := in.raft.(interface{ Snapshot(int, []byte) }); ok {
		r.Snapshot(index, data)
		return
	}
	mu.Lock()
	giveUp(sentence{Say: "no-method", Text: "Raft.Snapshot"}, nil)
}

// accept checks a command from the apply channel. It returns false if the service skips it.
func (in *instance) accept(index int, command any) bool {
	number, ours := command.(int)
	if index == 0 && in.applied == 0 && (!ours || number == 0) {
		return false // The placeholder at the start of the log.
	}
	event := in.remember(sentence{Say: "apply", Server: in.id, Index: index, Text: fmt.Sprint(command)})
	trace(object{"server": in.id, "apply": index, "command": event.Text})
	in.checkCommit(entry{index: index, command: number})

	// Some of the lab's tests let a restarted server continue where its predecessor stopped.
	resumes := !in.hasApplied && index > in.applied && index <= in.everApplied+1 &&
		(request.Stage < stageSnapshots || request.SkipsRepeats)
	if index != in.applied+1 && !resumes {
		detail := sentence{Say: "out-of-order", Server: in.id, Index: index, Count: in.applied + 1}
		if index > in.applied || !request.SkipsRepeats {
			fail(failure{Kind: "apply-order", Detail: detail, Cited: in.recent}, in.causeOfMisplacedEntry(index))
		}
		warn(detail, in.causeOfMisplacedEntry(index), in.recent...)
		return false
	}
	if index != in.applied+1 && in.applied == 0 && request.Stage < stageSnapshots {
		warn(sentence{Say: "resumes", Server: in.id, Index: index}, nil, event)
	}
	first, known := committed[index]
	if known && !reflect.DeepEqual(first.command, command) {
		fail(failure{Kind: "state-machine-safety", Cited: []sentence{first.event, event}, Detail: sentence{
			Say: "different-commands", Server: in.id, Index: index, Text: event.Text,
			Other: first.event.Server, OtherText: first.event.Text}}, causeOfDivergence(index))
	}
	if promised, started := startIndex[number]; started && promised != index {
		fail(failure{Kind: "start-index", Cited: []sentence{event}, Detail: sentence{
			Say: "other-index", Server: in.id, Index: index, Text: event.Text, Count: promised}},
			causeOfDivergence(max(index, promised)))
	}
	if !known {
		committed[index] = application{command, event}
		result.Commits++
	}
	in.advanceTo(index)
	return true
}

func (in *instance) advanceTo(index int) {
	in.applied, in.hasApplied, in.everApplied = index, true, max(in.everApplied, index)
}

// install checks a snapshot from the apply channel.
func (in *instance) install(index, term int, data []byte) {
	if request.CallsCondInstall {
		<-in.made
		r, ok := in.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool })
		if ok && !r.CondInstallSnapshot(term, index, data) {
			return
		}
	}
	mu.Lock()
	defer mu.Unlock()
	if in.dead || (index <= 0 && len(data) == 0 && in.applied == 0) {
		return
	}
	event := in.remember(sentence{Say: "install", Server: in.id, Index: index})
	trace(object{"server": in.id, "restore": index})
	if actual := indexOfSnapshot(data); actual != index {
		detail := sentence{Say: "other-snapshot", Server: in.id, Index: index, Count: actual}
		if actual == 0 {
			detail = sentence{Say: "unknown-snapshot", Server: in.id, Index: index, Count: len(data)}
		}
		fail(failure{Kind: "snapshot", Detail: detail, Cited: in.recent}, causeOfBadSnapshot())
	}
	if index < in.applied {
		fail(failure{Kind: "apply-order", Cited: in.recent, Detail: sentence{
			Say: "old-snapshot", Server: in.id, Index: index, Count: in.applied}}, in.causeOfOldSnapshot(index))
	}
	in.installed = event
	delete(in.undelivered, index)
	in.advanceTo(index)
}

// snapshotAt returns a snapshot in the format of the lab's tester, since some solutions decode it.
func snapshotAt(index int) []byte {
	if snapshots[index] == nil {
		commands := make([]any, index+1)
		for i := range commands {
			commands[i] = committed[i].command
		}
		var data bytes.Buffer
		encoder := gob.NewEncoder(&data)
		// The index alone identifies the snapshot, so it does not matter if a command of the
		// solution's own cannot be encoded.
		_, _ = encoder.Encode(index), encoder.Encode(commands)
		snapshots[index] = data.Bytes()
	}
	return bytes.Clone(snapshots[index])
}

// indexOfSnapshot returns the last index of a snapshot, or 0 if no service has made it.
func indexOfSnapshot(data []byte) int {
	for index, known := range snapshots {
		if bytes.HasPrefix(data, known) {
			return index
		}
	}
	return 0
}

func (s *server) readSnapshot() []byte {
	if persister, ok := s.persister.(interface{ ReadSnapshot() []byte }); ok && len(snapshots) > 0 {
		return persister.ReadSnapshot()
	}
	return nil
}

// restoreSavedSnapshot starts the service from the snapshot in the persister.
func (in *instance) restoreSavedSnapshot() {
	data := in.readSnapshot()
	in.applied = indexOfSnapshot(data)
	if in.applied > 0 {
		in.remember(sentence{Say: "restore", Server: in.id, Index: in.applied})
		trace(object{"server": in.id, "restore": in.applied})
	} else if len(data) > 0 && !request.SkipsRepeats { // That year's tester does not read it.
		fail(failure{Kind: "snapshot", Detail: sentence{Say: "unknown-saved-snapshot", Server: in.id, Count: len(data)}}, nil)
	}
}
