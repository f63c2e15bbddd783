//go:build go1.25

// The network, which replaces the Call method of labrpc.

package harness

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"strings"
	"time"
)

// A link is what a ClientEnd stands for.
type link struct {
	from   *instance
	to     *server
	random random
}

var links = map[any]*link{}

func newLink(from *instance, to *server) *link {
	return &link{from, to, newRandom(linkStream + 16*int(from.owner) + to.id)}
}

// A message is a request or a reply.
type message struct {
	id       int
	from, to int
	method   *method
	body     reflect.Value // A pointer to the student's struct.
	request  *message      // Nil in a request.
	messageEvidence
}

// A method is an RPC handler of the solution.
type method struct {
	name        string
	function    reflect.Value
	args, reply *shape
	kind        string // The RPC of the paper that it implements, or "".
	uncertain   bool   // Whether kind is too doubtful for a diagnosis.
}

var methods = map[string]*method{}

// Call is the body of ClientEnd.Call. As in the lab, it returns false after a delay if the request
// or the reply is lost, and waits for as long as the handler runs.
func Call(end any, name string, args, reply any) bool {
	mu.Lock()
	l := links[end]
	if l == nil {
		giveUp(sentence{Say: "foreign-end"}, ownStack())
	}
	answer := l.exchange(name, args)
	if answer != nil && !l.from.dead {
		l.from.receive(answer)
		l.from.noteReply(answer)
		l.from.transfer(answer.body.Interface(), reply)
	}
	dead := l.from.dead
	mu.Unlock()
	if dead {
		stayCrashed()
	}
	return answer != nil && !dead
}

// exchange returns the reply when it arrives, or nil when the call fails.
func (l *link) exchange(name string, args any) *message {
	if !l.from.isMade() {
		return nil
	}
	method := l.from.findMethod(name)
	m := l.from.send(&message{to: l.to.id, method: method}, args, method.args)
	l.from.noteRequest(m)
	checkFlood(m)
	if l.random.chance(settings["duplicates"]) && l.connected() {
		go func() {
			mu.Lock()
			sleep(l.random.between(time.Millisecond, time.Second))
			if l.connected() {
				l.deliver(m)
			}
			mu.Unlock()
		}()
	}
	if l.travel(m, "late-requests") {
		if answer := l.deliver(m); answer != nil && l.travel(answer, "late-replies") {
			return answer
		}
	}
	timeout := 100 * time.Millisecond
	if settings["long-timeouts"] > 0 && !l.connected() {
		timeout = 7 * time.Second
	}
	sleep(l.random.between(time.Millisecond, timeout))
	return nil
}

// isMade waits for Make, whose result has the handlers. It returns false after a crash.
func (in *instance) isMade() bool {
	for deadline := now() + time.Second; in.raft == nil && !in.dead && now() < deadline; {
		sleep(time.Millisecond)
	}
	return in.raft != nil && !in.dead
}

func (l *link) connected() bool { return l.from.apart == l.to.apart }

// travel waits for the message's latency, and returns whether it arrives.
func (l *link) travel(m *message, lateness string) bool {
	const shortest = 200 * time.Microsecond
	latency := l.random.between(shortest, time.Duration(max(settings["latency"], 1))*time.Millisecond)
	lost := !l.connected() || l.random.chance(settings["loss"])
	if !lost && l.random.chance(settings[lateness]) {
		latency += l.random.between(0, l.random.between(200*time.Millisecond, 2200*time.Millisecond))
	}
	sleep(latency)
	if !lost && m.request != nil && l.from.leader && l.random.chance(settings["held-replies"]) {
		reelected := l.from.reelected
		mu.Unlock()
		select {
		case <-reelected:
		case <-time.After(3 * time.Second):
		}
		mu.Lock()
	}
	receiver := l.to.running
	if m.request != nil {
		receiver = l.from
	}
	if lost || !l.connected() || receiver == nil || receiver.dead || receiver.raft == nil {
		traceMessage(object{"lost": m.id})
		return false
	}
	return true
}

// deliver runs the handler and returns its reply, or nil if the server is down or crashes.
func (l *link) deliver(m *message) *message {
	in := l.to.running
	if in == nil || in.raft == nil {
		return nil
	}
	in.receive(m)
	// The handler gets its own copy, which it may keep or change.
	args, reply := reflect.New(m.method.args.structType), reflect.New(m.method.reply.structType)
	l.from.transfer(m.body.Interface(), args.Interface())
	if m.method.function.Type().In(1).Kind() != reflect.Pointer {
		args = args.Elem()
	}
	done, before := make(chan *message, 1), in.beginHandler()
	go func() {
		setOwner(in.owner)
		m.method.function.Call([]reflect.Value{reflect.ValueOf(in.raft), args, reply})
		mu.Lock()
		defer mu.Unlock()
		if in.dead {
			return
		}
		in.look()
		answer := in.send(&message{to: m.from, method: m.method, request: m}, reply.Interface(), m.method.reply)
		in.endHandler(answer, before)
		done <- answer
	}()
	var answer *message
	mu.Unlock()
	select {
	case answer = <-done:
	case <-in.crashed:
	}
	mu.Lock()
	if answer != nil && answer.grantsVote() && !in.dead && in.random.chance(settings["reboots-after-votes"]) {
		in.reboot("crash-after-vote")
	}
	return answer
}

var lastMessageID int

// send completes m with a copy of body.
func (in *instance) send(m *message, body any, shape *shape) *message {
	lastMessageID++
	m.id, m.from, m.body = lastMessageID, in.id, reflect.New(shape.structType)
	in.transfer(body, m.body.Interface())
	in.mayHaveChanged()
	if request.Trace {
		in.look()
		traceMessage(object{"server": in.id, "send": m.describe()})
	}
	return m
}

func (in *instance) receive(m *message) {
	in.mayHaveChanged()
	if !request.Trace {
		return
	}
	event := sentence{Say: "request", Server: in.id, Other: m.from, Text: m.method.name + " " + format(m.body)}
	if m.request != nil {
		event.Say, event.Text = "reply", format(m.body)
		event.OtherText = m.method.name + " " + format(m.request.body)
	}
	m.arrival = in.remember(event)
	traceMessage(object{"server": in.id, "receive": m.id})
}

func isHandler(m reflect.Method) bool {
	return m.Type.NumIn() == 3 && m.Type.NumOut() == 0 && m.Type.In(2).Kind() == reflect.Pointer
}

func (in *instance) findMethod(name string) *method {
	if m := methods[name]; m != nil {
		return m
	}
	short := name[strings.LastIndex(name, ".")+1:]
	found, ok := reflect.TypeOf(in.raft).MethodByName(short)
	if !ok || !isHandler(found) {
		fail(failure{Kind: "rpc", Detail: sentence{Say: "no-handler", Server: in.id, Text: name}, Stacks: ownStack()}, nil)
	}
	m := &method{name: short, function: found.Func, args: shapeOf(found.Type.In(1)), reply: shapeOf(found.Type.In(2))}
	m.kind = kindOf(m)
	m.uncertain = m.kind == "RequestVote" && mayBePreVote(m, reflect.TypeOf(in.raft))
	methods[name] = m
	return m
}

// One gob stream serves the whole run, because describing the types is most of gob's work.
var (
	wire    bytes.Buffer
	encoder = gob.NewEncoder(&wire)
	decoder = gob.NewDecoder(&wire)
)

// transfer copies a value as labrpc does: unexported fields are dropped, and a field with its zero
// value does not overwrite the destination's.
func (in *instance) transfer(from, to any) {
	var err error
	defer func() {
		if value := recover(); value != nil {
			err = fmt.Errorf("%v", value)
		}
		if err != nil {
			fail(failure{Kind: "rpc", Stacks: ownStack(), Detail: sentence{
				Say: "not-encodable", Server: in.id, Text: fmt.Sprintf("%T", from), OtherText: err.Error()}}, nil)
		}
	}()
	if err = encoder.Encode(from); err == nil {
		err = decoder.Decode(to)
	}
}
