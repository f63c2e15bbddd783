//go:build go1.25

// Generates fault plans. A plan is a list of steps, any of which the shrinker may remove.

package harness

import (
	"fmt"
	"math/rand/v2"
	"time"
)

// A step is an action or a setting (see steps.go), with one number. Its text is "wait 120".
type step struct {
	verb string
	n    int
}

func (s step) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "%s %d", s.verb, s.n), nil }

func (s *step) UnmarshalText(text []byte) error {
	_, err := fmt.Sscan(string(text), &s.verb, &s.n)
	return err
}

// Each purpose has its own stream of random numbers, so that removing a step changes little else.
const (
	runtimeStream = iota
	pauseStream
	serverStream // Plus the server's number.
	linkStream   = serverStream + 16
)

type random struct{ *rand.Rand }

func seeded(words ...uint64) random {
	var seed [32]byte
	for i := range 8 * len(words) {
		seed[i] = byte(words[i/8] >> (i % 8 * 8))
	}
	mixer := rand.NewChaCha8(seed)
	return random{rand.New(rand.NewPCG(mixer.Uint64(), mixer.Uint64()))}
}

func newRandom(stream int) random {
	return seeded(request.Seed, uint64(request.Stage), request.Timing, uint64(stream)+1)
}

func (r random) chance(percent int) bool { return percent > 0 && r.IntN(100) < percent }
func (r random) pick(choices ...int) int { return choices[r.IntN(len(choices))] }

func (r random) between(low, high time.Duration) time.Duration {
	return low + time.Duration(r.Int64N(int64(high-low)+1))
}

// completePlan draws whatever the request leaves to the seed.
func completePlan() {
	p := planner{random: seeded(request.Seed, uint64(request.Stage)), steps: []step{}}
	if request.Steps != nil {
		return
	}
	p.freeSize = request.Servers == 0
	p.preferSize(p.pick(3, 3, 3, 3, 3, 4, 5, 5))
	themes := []func(){p.mixedFaults, p.contestedElections}
	if request.Stage >= stageLog {
		themes = append(themes, p.shortLeaderships, p.shortLeaderships, p.returningLeaders, p.laggingFollowers)
	}
	if request.Stage >= stagePersistence {
		themes = append(themes, p.frequentCrashes, p.contestedElections)
	}
	if request.Stage >= stageSnapshots {
		themes = append(themes, p.laggingFollowers, p.laggingFollowers)
		p.add("snapshots", p.pick(2, 3, 5, 10))
	}
	p.maybe(30, "long-timeouts", 1)
	p.maybe(25, "minority", 1)
	themes[p.IntN(len(themes))]()
	request.Steps = &p.steps
}

type planner struct {
	random
	steps    []step
	commands int
	freeSize bool // Whether the user has left the number of servers open.
}

func (p *planner) preferSize(servers int) {
	if p.freeSize {
		request.Servers = servers
	}
}

// add appends a step, unless it belongs to a later stage.
func (p *planner) add(verb string, n int) {
	// A solution that backs up by one entry per heartbeat must still recover in time.
	const commandsMax = 80
	if verb == "command" {
		n = min(n, commandsMax-p.commands)
		p.commands += n
	}
	if verbs[verb].stage <= request.Stage && (verb != "command" || n > 0) {
		p.steps = append(p.steps, step{verb, n})
	}
}

func (p *planner) maybe(percent int, verb string, n int) {
	if p.chance(percent) {
		p.add(verb, n)
	}
}

func (p *planner) anyServer() int   { return p.IntN(request.Servers) }
func (p *planner) anyFollower() int { return 1 + p.IntN(max(request.Servers-1, 1)) }

// leaderAndMinority returns a set of servers that includes the leader and is not a majority.
func (p *planner) leaderAndMinority() int {
	set := 1
	for range request.Servers/2 - 1 {
		set |= 1 << p.anyServer()
	}
	return set
}

// disturb turns on each kind of disturbance with the given probability.
func (p *planner) disturb(percent int) {
	p.maybe(percent, "latency", p.pick(10, 30, 100))
	p.maybe(percent, "loss", p.pick(5, 10, 30))
	p.maybe(percent, "late-requests", p.pick(5, 20))
	p.maybe(percent, "late-replies", p.pick(10, 30, 60))
	p.maybe(percent/2, "duplicates", p.pick(5, 20))
	p.maybe(percent, "slow-service", p.pick(5, 50))
	p.maybe(50, "pauses", p.pick(2, 10, 30))
}

func (p *planner) mixedFaults() {
	p.disturb(50)
	p.add("elect", 0)
	for range 10 + p.IntN(20) {
		p.maybe(60, "command", p.pick(1, 1, 2, 5))
		p.maybe(50, "wait", p.pick(1, 5, 30, 120))
		switch p.IntN(8) {
		case 0, 1:
			p.add("partition", p.leaderAndMinority())
		case 2:
			p.add("partition", 1+p.IntN(1<<request.Servers-1))
		case 3:
			p.add("heal", 0)
		case 4:
			p.add("crash", p.anyServer())
		case 5:
			p.add("restart", 0)
		case 6:
			p.add("reboot-after-save", p.anyServer())
		}
		p.add("wait", p.pick(10, 100, 300, 700))
		p.maybe(30, "elect", 0)
	}
}

// contestedElections makes several candidates compete in one term, and voters crash in between.
func (p *planner) contestedElections() {
	p.add("latency", p.pick(30, 100, 200, 400))
	p.maybe(50, "late-replies", p.pick(20, 50))
	p.maybe(30, "late-requests", 20)
	p.maybe(30, "loss", 20)
	p.maybe(30, "pauses", p.pick(10, 30))
	p.maybe(60, "reboots-after-votes", p.pick(50, 100))
	p.maybe(40, "reboots-after-saves", p.pick(10, 30))
	leaderReboots := p.pick(0, 50, 100)
	for range 6 + p.IntN(10) {
		p.add("elect", 0)
		if request.Stage >= stagePersistence && p.chance(leaderReboots) {
			p.add("reboot", 0) // A rival's request for its vote may still be on the way.
			continue
		}
		p.maybe(30, "command", 1)
		p.add("partition", p.leaderAndMinority())
		p.maybe(50, "wait", p.pick(100, 300, 600))
		p.maybe(30, "heal", 0)
	}
}

// shortLeaderships aims at Figure 8 of the paper: leaders lose their majority before they have
// replicated their own entries, or just after they have replicated those of earlier terms.
func (p *planner) shortLeaderships() {
	p.disturb(15)
	for range 8 + p.IntN(12) {
		p.add("elect", 0)
		switch p.IntN(5) {
		case 0, 1:
			p.add("partition", p.leaderAndMinority())
			p.add("command", p.pick(1, 1, 3))
			continue
		case 2:
			p.maybe(50, "heal", 0)
			p.add("command", p.pick(1, 3))
		}
		p.add("wait", p.pick(3, 20, 150, 350))
		p.maybe(30, "command", 1)
		p.add("partition", p.leaderAndMinority())
		p.maybe(15, "reboot", 0)
	}
}

// returningLeaders lets leaders replicate entries to a minority, lose them, and lead again. What
// they remember of their followers, or hear from them late, is then out of date. This takes five
// servers: among three, an entry on two of them is never lost.
func (p *planner) returningLeaders() {
	p.preferSize(5)
	p.maybe(70, "held-replies", p.pick(20, 50))
	for range 6 + p.IntN(4) {
		p.add("elect", 0)
		p.add("partition", 1|1<<p.anyFollower())
		p.add("command", p.pick(3, 5, 8))
		p.add("wait", 150)
		p.add("elect", 0)
		p.add("heal", 0)
		p.add("command", 1)
		p.add("wait", 250)
		p.add("partition", 1)
	}
}

// laggingFollowers makes followers catch up while new commands arrive.
func (p *planner) laggingFollowers() {
	p.disturb(40)
	for range 3 + p.IntN(4) {
		p.add("elect", 0)
		p.add("partition", 1<<p.pick(0, p.anyFollower(), p.anyFollower()))
		for range 1 + p.IntN(3) {
			p.add("command", p.pick(1, 3, 6))
			p.add("wait", p.pick(10, 60, 150))
			p.add("elect", 0)
		}
		p.add("heal", 0)
		for range 1 + p.IntN(4) {
			p.add("command", p.pick(1, 2))
			p.add("wait", p.pick(2, 20, 120))
		}
		p.maybe(30, "reboot", p.anyServer())
		p.maybe(20, "reboot-after-save", p.anyFollower())
	}
}

// frequentCrashes crashes servers right after they have saved or acknowledged something.
func (p *planner) frequentCrashes() {
	p.disturb(15)
	p.maybe(50, "reboots-after-saves", p.pick(3, 10))
	for range 6 + p.IntN(8) {
		p.add("elect", 0)
		p.maybe(50, "partition", 1<<p.anyFollower())
		p.maybe(30, "reboot-after-save", p.anyServer())
		p.add("command", p.pick(1, 2, 4))
		p.add("wait", p.pick(3, 20, 120, 250))
		for server := range request.Servers {
			p.maybe(60, "reboot", server)
		}
		p.add("partition", p.pick(0, 1, 1))
	}
}
