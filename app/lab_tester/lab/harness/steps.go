//go:build go1.25

// Executes a plan, and then checks that the cluster recovers.

package harness

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// recoveryLimit is far more than the 5 to 10 seconds that the lab's own tests allow.
const recoveryLimit = 30 * time.Second

// A verb without an action is a setting, which holds until the recovery phase.
type verb struct {
	stage  int // The first stage that uses it.
	action func(n int)
}

// Actions name servers relative to the latest leader: 0 is the leader, 1 the next server, and so
// on. A step thus keeps its meaning when the shrinker's changes lead to another leader.
var verbs map[string]verb

// defineVerbs is not an initializer, because the actions refer to verbs.
func defineVerbs() {
	verbs = map[string]verb{
		"latency":             {},                        // The maximum, in milliseconds.
		"loss":                {},                        // Percent of requests and of replies.
		"late-requests":       {},                        // Percent.
		"late-replies":        {},                        // Percent.
		"held-replies":        {},                        // Percent. They wait for the caller's next leadership.
		"duplicates":          {},                        // Percent of requests.
		"long-timeouts":       {},                        // A failed Call takes up to 7 s.
		"pauses":              {},                        // Percent of Locks, sends and saves.
		"minority":            {},                        // Recovery begins without the leader.
		"slow-service":        {stage: stageLog},         // The maximum, in milliseconds.
		"reboots-after-votes": {stage: stagePersistence}, // Percent.
		"reboots-after-saves": {stage: stagePersistence}, // Percent.
		"snapshots":           {stage: stageSnapshots},   // The interval, in entries.

		"wait":      {stageElections, func(ms int) { sleep(time.Duration(ms) * time.Millisecond) }},
		"elect":     {stageElections, func(int) { awaitLeader() }},
		"partition": {stageElections, partition},
		"heal":      {stageElections, func(int) { partition(0) }},
		"command":   {stageLog, submit},
		"crash":     {stagePersistence, func(n int) { relative(n).crash("crash") }},
		"restart":   {stagePersistence, func(int) { restartAll() }},
		"reboot":    {stagePersistence, func(n int) { relative(n).reboot("crash") }},

		"reboot-after-save": {stagePersistence, func(n int) { relative(n).rebootAfterSave = true }},
	}
}

var (
	servers      []*server
	settings     = map[string]int{}
	latestLeader int                // The server that leads the highest term so far.
	elected      chan struct{}      // Signals a new leader.
	recoveryAt   time.Duration = -1 // When the current part of the recovery phase began.
	lastCommand                = 100
)

func recovering() bool { return recoveryAt >= 0 }

// sleep releases mu while it waits.
func sleep(d time.Duration) {
	mu.Unlock()
	time.Sleep(d)
	mu.Lock()
}

func runPlan() {
	mu.Lock()
	epoch, elected = time.Now(), make(chan struct{}, 1)
	for id := range request.Servers {
		servers = append(servers, newServer(id))
	}
	go supervise()
	for _, s := range *request.Steps {
		if verb, known := verbs[s.verb]; !known || s.n < 0 {
			giveUp(sentence{Say: "bad-step", Text: s.verb}, nil)
		} else if verb.action == nil && s.n > 0 && (s.verb != "pauses" || deterministic) {
			settings[s.verb] = s.n
			say(sentence{Say: "set-" + s.verb, Count: s.n})
		}
	}
	setPauses(settings["pauses"])
	for _, s := range servers {
		s.start()
	}
	for _, s := range *request.Steps {
		if action := verbs[s.verb].action; action != nil {
			action(s.n)
			sleep(10 * time.Microsecond)
		}
	}
	recoverCluster()
	finish()
}

func relative(n int) *server { return servers[(latestLeader+n%len(servers))%len(servers)] }

// partition separates a set of servers (bit n for relative(n)) from the rest.
func partition(set int) {
	changed := false
	for n := range servers {
		apart := set>>n&1 == 1
		changed = changed || relative(n).apart != apart
		relative(n).apart = apart
	}
	if !changed {
		return
	}
	groups, names := map[bool][]int{}, map[bool][]string{}
	for _, s := range servers {
		groups[s.apart] = append(groups[s.apart], s.id)
		names[s.apart] = append(names[s.apart], fmt.Sprint("S", s.id))
	}
	if len(groups) == 1 {
		say(sentence{Say: "heal"})
		trace(object{"fault": "heal"})
		return
	}
	say(sentence{Say: "partition", Text: strings.Join(names[true], ", "), OtherText: strings.Join(names[false], ", ")})
	trace(object{"fault": "partition", "groups": [][]int{groups[true], groups[false]}})
}

func restartAll() {
	for _, s := range servers {
		if s.running == nil {
			s.start()
		}
	}
}

// awaitLeader returns as soon as the latest leader can reach a majority, or after three seconds.
func awaitLeader() {
	timeout := time.After(3 * time.Second)
	for {
		leader, reached := servers[latestLeader], 0
		for _, s := range servers {
			if s.running != nil && s.apart == leader.apart {
				reached++
			}
		}
		if leader.leads() && reached >= majority() {
			return
		}
		mu.Unlock()
		select {
		case <-elected:
			mu.Lock()
		case <-timeout:
			mu.Lock()
			return
		}
	}
}

// submit gives count new commands to each server that claims to be the leader.
func submit(count int) {
	count = min(count, 1000)
	for _, s := range servers {
		if s.leads() && !(recovering() && s.apart) {
			go s.running.submit(lastCommand+1, count)
			lastCommand += count
		}
	}
}

// recoverCluster ends all faults and fails the run unless the cluster makes progress.
func recoverCluster() {
	minority := settings["minority"] > 0 && len(servers) >= 3
	settings = map[string]int{"snapshots": settings["snapshots"]}
	setPauses(0)
	for _, s := range servers {
		s.rebootAfterSave = false
	}
	restartAll()
	if minority {
		partition(1)
		say(sentence{Say: "recovery-without", Server: latestLeader})
		awaitProgress()
	}
	partition(0)
	say(sentence{Say: "recovery"})
	awaitProgress()
}

// awaitProgress waits until the connected servers have kept one leader for a second (in the first
// stage), or have all applied a new command. Like the lab's tester, it submits further commands
// meanwhile, because a leader may lose one.
func awaitProgress() {
	const poll = 50 * time.Millisecond
	recoveryAt = now()
	clear(rejections)
	connected := slices.DeleteFunc(slices.Clone(servers), func(s *server) bool { return s.apart })
	firstCommand, firstTerm := lastCommand+1, highestTerm()
	agreedTerm, agreedAt, submittedAt := 0, now(), -time.Hour
	for ; now() < recoveryAt+recoveryLimit; sleep(poll) {
		if term := commonLeaderTerm(connected); term != agreedTerm || term == 0 {
			agreedTerm, agreedAt = term, now()
		}
		if request.Stage == stageElections {
			if now() >= agreedAt+time.Second {
				return
			}
			continue
		}
		if laggard(connected, firstCommand) == nil {
			return
		}
		if now() >= submittedAt+time.Second && slices.ContainsFunc(connected, (*server).leads) {
			submit(1)
			submittedAt = now()
		}
	}
	failWithoutProgress(connected, firstCommand, firstTerm)
}

// commonLeaderTerm returns the term of the group if it has one term and a leader, and otherwise 0.
func commonLeaderTerm(group []*server) int {
	term := group[0].running.term
	differs := func(s *server) bool {
		return s.running.term != term || (s.running.pending != "" && now() > s.running.pendingSince+tick)
	}
	if slices.ContainsFunc(group, differs) || !slices.ContainsFunc(group, (*server).leads) {
		return 0
	}
	return term
}

// laggard returns a server that has applied no command from firstCommand on, or nil.
func laggard(group []*server, firstCommand int) *server {
	needed := math.MaxInt
	for index, first := range committed {
		if command, _ := first.command.(int); command >= firstCommand {
			needed = min(needed, index)
		}
	}
	for _, s := range group {
		if s.running.applied < needed {
			return s
		}
	}
	return nil
}
