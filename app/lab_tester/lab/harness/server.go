//go:build go1.25

// Starts, observes and crashes the solution's servers.

package harness

import (
	"reflect"
	"time"
)

// raft is the part of the lab's interface that all years and stages have in common.
type raft interface {
	GetState() (term int, isLeader bool)
	Start(command any) (index, term int, isLeader bool)
}

// A server is a member of the cluster, with everything that survives a crash.
type server struct {
	id              int
	random          random
	running         *instance // Nil while the server is down.
	persister       any       // The lab's own *Persister.
	apart           bool      // The server's side of the partition.
	rebootAfterSave bool
	savedSnapshot   int // The last index of the snapshot in the persister.
	everApplied     int // The highest index applied, in any instance.
	serverEvidence
}

// An instance is one Raft object, from Make until the crash.
type instance struct {
	*server
	owner   int32         // Its position in instances, from 1. Marks its goroutines.
	raft    raft          // Nil until Make has returned.
	made    chan struct{} // Closed when Make has returned.
	crashed chan struct{} // Closed by the crash.
	dead    bool
	// Closed and replaced whenever the instance becomes the leader.
	reelected chan struct{}
	changed   chan struct{} // Asks for a call of GetState.

	term   int // The latest results of GetState.
	leader bool
	// The method that the harness is waiting for (Make or GetState) and since when, if any.
	pending      string
	pendingSince time.Duration
	applied      int
	hasApplied   bool
	recent       []sentence // Its last few inputs and outputs, if the run is traced.
	installed    sentence   // The last snapshot that the service received from the apply channel.
	// The saves of snapshots that were ahead of the service and have not reached it, by last index.
	undelivered map[int]sentence
	lockState
}

var instances []*instance

func newServer(id int) *server {
	return &server{id: id, random: newRandom(serverStream + id), persister: MakePersister()}
}

func majority() int { return len(servers)/2 + 1 }

func (s *server) leads() bool { return s.running != nil && s.running.leader }

func (s *server) start() {
	in := &instance{server: s, owner: int32(len(instances) + 1), pending: "Make", pendingSince: now(),
		made: make(chan struct{}), crashed: make(chan struct{}), changed: make(chan struct{}, 1),
		reelected: make(chan struct{})}
	restarts := len(instances) >= len(servers)
	s.running, instances = in, append(instances, in)
	if restarts {
		say(sentence{Say: "restart", Server: s.id})
		trace(object{"server": s.id, "fault": "restart"})
	} else {
		trace(object{"server": s.id, "term": 0, "role": "follower"})
	}
	in.restoreSavedSnapshot()

	peersType, channelType := makeRaft.Type().In(0), makeRaft.Type().In(3)
	peers := reflect.MakeSlice(peersType, len(servers), len(servers))
	for _, to := range servers {
		// The spare byte gives each ClientEnd its own address, even if the type is empty.
		padded := reflect.StructOf([]reflect.StructField{
			{Name: "End", Type: peersType.Elem().Elem()}, {Name: "Spare", Type: reflect.TypeFor[byte]()}})
		peers.Index(to.id).Set(reflect.New(padded).Elem().Field(0).Addr())
		links[peers.Index(to.id).Interface()] = newLink(in, to)
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, channelType.Elem()), 0)
	arguments := []reflect.Value{peers, reflect.ValueOf(s.id), reflect.ValueOf(s.persister), applyCh}
	// Servers start at different times, because many solutions seed a generator with the time.
	delay := s.random.between(time.Microsecond, time.Millisecond)
	go in.serve(applyCh)
	go func() {
		setOwner(in.owner)
		time.Sleep(delay)
		in.observe(makeRaft.Call(arguments)[0].Interface().(raft))
	}()
}

// observe calls GetState whenever the state may have changed, until the crash.
func (in *instance) observe(r raft) {
	setOwner(-in.owner) // No pauses, so that GetState is atomic even if it locks twice.
	mu.Lock()
	in.raft = r
	in.noteAddress()
	close(in.made)
	in.checkRestoredLog()
	for first := true; !in.dead; first = false {
		in.pending, in.pendingSince = "GetState", now()
		mu.Unlock()
		term, leader := r.GetState()
		mu.Lock()
		in.pending = ""
		if in.dead {
			break
		}
		if first {
			in.checkRestoredTerm(term)
		}
		in.setState(term, leader)
		mu.Unlock()
		<-in.changed
		time.Sleep(time.Microsecond) // Lets the solution's goroutines finish what they are doing.
		mu.Lock()
	}
	mu.Unlock()
}

func (in *instance) mayHaveChanged() {
	select {
	case in.changed <- struct{}{}:
	default:
	}
}

func (in *instance) setState(term int, leader bool) {
	if term != in.term || leader != in.leader {
		role := "follower"
		if leader {
			role = "leader"
		} else if in.campaigned(term) && !(in.leader && term == in.term) {
			role = "candidate"
		}
		trace(object{"server": in.id, "term": term, "role": role})
	}
	if leader {
		in.checkLeader(term)
	} else if in.leader {
		say(sentence{Say: "step-down", Server: in.id, Term: term})
	}
	in.term, in.leader = term, leader
	in.look()
}

// submit calls Start with count consecutive commands.
func (in *instance) submit(first, count int) {
	setOwner(in.owner)
	for command := first; command < first+count; command++ {
		index, term, leader := in.raft.Start(command)
		mu.Lock()
		if leader && !in.dead {
			say(sentence{Say: "start", Server: in.id, Count: command, Index: index, Term: term})
			startIndex[command] = index
			in.noteStart(entry{index, term, command})
		}
		dead := in.dead
		mu.Unlock()
		if dead || !leader {
			return
		}
	}
}

// crash disconnects the instance and gives the server a copy of its persister, as the lab does.
func (s *server) crash(reason string) {
	in := s.running
	if in == nil {
		return
	}
	in.look()
	say(sentence{Say: reason, Server: s.id})
	trace(object{"server": s.id, "fault": "crash"})
	result.Crashes++
	s.running, s.rebootAfterSave, in.dead = nil, false, true
	close(in.crashed)
	switch persister := reflect.ValueOf(s.persister); {
	case persister.MethodByName("Copy").IsValid():
		s.persister = persister.MethodByName("Copy").Call(nil)[0].Interface()
	case persister.MethodByName("Checkpoint").IsValid():
		s.persister = persister.MethodByName("Checkpoint").Call(nil)[0].Interface()
	default:
		giveUp(sentence{Say: "no-method", Text: "Persister.Copy"}, nil)
	}
	go func() {
		setOwner(-in.owner)
		<-in.made
		if r, ok := in.raft.(interface{ Kill() }); ok { // The lab of 2026 has none.
			r.Kill()
		}
	}()
}

func (s *server) reboot(reason string) {
	s.crash(reason)
	s.start()
}

// Saving is called at the start of each of the Persister's Save methods, and its result at the end.
func Saving(persister any) func() {
	pause()
	return func() {
		mu.Lock()
		defer mu.Unlock()
		for _, s := range servers {
			if s.running == nil || s.persister != persister {
				continue
			}
			s.running.noteSavedSnapshot()
			s.running.look()
			// A crash in Make would repeat at once.
			if s.running.raft != nil && (s.rebootAfterSave || s.random.chance(settings["reboots-after-saves"])) {
				s.reboot("crash-after-save")
			}
		}
	}
}
