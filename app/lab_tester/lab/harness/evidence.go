//go:build go1.25

// Records deviations from the rules of the paper's Figure 2. A deviation does not fail a run;
// causes.go chooses one to explain a failure. Each check is silent unless it has all that it needs.

package harness

import (
	"math/bits"
	"slices"
	"strings"
)

type deviation struct {
	Rule   string     `json:"rule"` // Names a rule of lab_report.cpp.
	What   *sentence  `json:"what,omitempty"`
	Cited  []sentence `json:"cited,omitempty"`
	Fields string     `json:"fields,omitempty"` // The fields of the solution's RPCs that it relies on.
}

var deviations []*deviation

// deviate records a deviation that the given requests or replies show. It cites the sending of the
// deviating server's own requests, and the arrival of the others.
func deviate(rule string, what sentence, messages ...*message) *deviation {
	const deviationsMax = 2000
	what = stamp(what)
	d := &deviation{Rule: rule, What: &what}
	for _, m := range messages {
		if m.request == nil && m.from == what.Server {
			departure := m.departure
			departure.Text = m.method.name + " " + format(m.body)
			d.Cited = append(d.Cited, departure)
		} else if m.arrival.Say != "" {
			d.Cited = append(d.Cited, m.arrival)
		}
		d.Fields = strings.Join(m.method.fieldNames(), ", ")
	}
	if len(deviations) < deviationsMax {
		deviations = append(deviations, d)
	}
	return d
}

type serverEvidence struct {
	log         view
	ballots     map[int]ballot     // By term.
	votes       map[int][]*message // The granted votes that have arrived, by the term of the request.
	campaigns   map[int]bool       // The terms in which it has asked for votes.
	lastVote    *message           // The last granted vote that has arrived.
	votesUnread bool               // Whether a reply may have been a vote that was not understood.
	newest      *message           // The first request of the highest term that it has sent or accepted.
	promised    map[entry]bool     // Entries of its log that it has acknowledged or applied.
	accepted    *message           // The last AppendEntries that it accepted.
	confirmed   int                // The last index that any AppendEntries of that term has covered.
	handlers    struct{ begun, ended int }
}

type messageEvidence struct {
	departure sentence // Of a request, without its text.
	arrival   sentence
	senderLog view
}

// A ballot is a server's vote in one term.
type ballot struct {
	candidate int
	voter     *instance
	request   *message
}

// holders has the set of servers that have ever stored or acknowledged each entry, and
// timelyHolders those that did so in the entry's own term. Only the latter commit it (§5.4.2).
var holders, timelyHolders = map[entry]uint{}, map[entry]uint{}

// indicesAgree becomes false if the solution's RPCs number entries differently from Start.
var indicesAgree = true

func (s *server) campaigned(term int) bool { return s.campaigns[term] }

func put[K comparable, V any](m *map[K]V, key K, value V) {
	if *m == nil {
		*m = map[K]V{}
	}
	(*m)[key] = value
}

// ---- Elections ----

func (in *instance) noteRequest(m *message) {
	m.senderLog = in.log
	m.departure = stamp(sentence{Say: "send", Server: in.id, Other: m.to})
	if m.term() < 0 || m.kind() == "PreVote" || m.kind() == "" {
		return
	}
	in.noteTerm(m)
	if m.kind() == "RequestVote" {
		put(&in.campaigns, m.term(), true)
		in.noteBallot(m)
	} else if m.kind() == "AppendEntries" && request.Trace {
		if entries := m.entries(); len(entries) > 0 && startIndex[entries[0].command] > 0 {
			indicesAgree = indicesAgree && startIndex[entries[0].command] == m.number(m.shape().prevIndex)+1
		}
	}
}

func (in *instance) noteTerm(m *message) {
	if in.newest == nil || m.term() > in.newest.term() {
		in.newest = m
	}
}

// noteBallot records that the instance has sent or granted a RequestVote.
func (in *instance) noteBallot(m *message) {
	first, voted := in.ballots[m.term()]
	put(&in.ballots, m.term(), ballot{m.from, in, m})
	if m.term() >= in.term && (!voted || first.candidate != m.from) {
		line := object{"server": in.id, "term": m.term(), "vote": m.from}
		if m.from == in.id && !(in.leader && in.term == m.term()) {
			line["role"] = "candidate"
		}
		trace(line)
	}
	if !voted || first.candidate == m.from {
		return
	}
	rule, what := "one-vote", sentence{Say: "two-votes", Server: in.id, Term: m.term(), Other: first.candidate, Count: m.from}
	if first.voter != in {
		rule, what.Say = "persist-vote", "two-votes-restart"
	}
	cause := *deviate(rule, what, first.request, m)
	cause.What = nil // It would repeat the warning.
	warn(what, &cause)
}

func (in *instance) noteReply(m *message) {
	if m.grantsVote() {
		put(&in.votes, m.request.term(), append(in.votes[m.request.term()], m))
		in.lastVote = m
	}
	if m.kind() == "" || (m.kind() == "RequestVote" && (m.shape().ok < 0 || m.request.term() < 0)) {
		in.votesUnread = true
	}
}

// checkVotes is called when the instance is first seen as the leader of the term.
func (in *instance) checkVotes(term int) {
	voters := uint(1) << in.id
	for _, m := range in.votes[term] {
		voters |= 1 << m.from
	}
	count := bits.OnesCount(voters)
	if in.votesUnread || count >= majority() {
		return
	}
	if in.leader && !in.campaigned(term) {
		deviate("higher-term", sentence{Say: "leads-on", Server: in.id, Term: term, Count: in.term})
		return
	}
	cited := in.votes[term]
	if in.lastVote != nil {
		cited = append(slices.Clone(cited), in.lastVote)
	}
	deviate("majority-vote", sentence{Say: "few-votes", Server: in.id, Term: term, Count: count, Index: majority()}, cited...)
}

// ---- Handlers ----

// handlerStart is a server's state when a request arrives.
type handlerStart struct {
	log   view
	term  int
	begun int
	alone bool // Whether no other handler was running.
}

func (in *instance) beginHandler() handlerStart {
	in.look()
	alone := in.handlers.begun == in.handlers.ended
	in.handlers.begun++
	return handlerStart{in.log, in.term, in.handlers.begun, alone}
}

func (in *instance) endHandler(reply *message, before handlerStart) {
	in.handlers.ended++
	m := reply.request
	if m.term() < 0 || (m.kind() != "RequestVote" && m.kind() != "AppendEntries") {
		return
	}
	// With overlapping handlers, a change of the log cannot be attributed to one request.
	comparable := request.Trace && logsKnown && before.alone && in.handlers.begun == before.begun
	if !reply.succeeds() {
		if comparable && m.kind() == "AppendEntries" && reply.shape().ok >= 0 && m.term() >= before.term {
			in.noteRejection(m)
		}
		return
	}
	in.noteTerm(m)
	if m.term() < before.term {
		deviate("stale-term", sentence{Say: "accepts-stale", Server: in.id, Term: m.term(), Count: before.term, Text: m.method.name}, m)
	}
	if m.kind() == "RequestVote" {
		in.noteBallot(m)
		if comparable {
			in.checkUpToDate(m)
		}
	} else if request.Trace && logsKnown {
		in.noteAcknowledgment(m)
		if comparable && indicesAgree && m.shape().prevIndex >= 0 && m.shape().prevTerm >= 0 {
			in.checkAppend(m, before.log)
		}
	}
}

func (in *instance) checkUpToDate(m *message) {
	ours, theirs := in.log.last(), m.senderLog.last()
	if theirs.index == 0 && (m.senderLog.snapshot > 0 || len(snapshots) > 0) {
		return // The term of the candidate's last entry is unknown.
	}
	if ours.term > theirs.term || (ours.term == theirs.term && ours.index > theirs.index) {
		deviate("up-to-date", sentence{Say: "votes-for-stale-log", Server: in.id, Other: m.from, Term: m.term(),
			Text: ours.String(), OtherText: theirs.String()}, m)
	}
}

// mismatches returns whether the log certainly fails the consistency check of an AppendEntries.
func (v view) mismatches(m *message) bool {
	prev := m.number(m.shape().prevIndex)
	held, ok := v.at(prev)
	if ok {
		return prev > v.snapshot && held.term != m.number(m.shape().prevTerm)
	}
	return prev > max(v.snapshot, v.last().index)
}

func (in *instance) checkAppend(m *message, before view) {
	prev, entries := m.number(m.shape().prevIndex), m.entries()
	if before.mismatches(m) {
		deviate("consistency-check", sentence{Say: "accepts-mismatch", Server: in.id, Index: prev, Term: m.number(m.shape().prevTerm)}, m)
		return
	}
	conflicts := false
	for i, e := range entries {
		e.index = prev + 1 + i
		if in.log.lacks(e) {
			deviate("append", sentence{Say: "does-not-store", Server: in.id, Index: e.index, Term: e.term}, m)
			return
		}
		held, ok := before.at(e.index)
		conflicts = conflicts || (ok && held.term != e.term)
	}
	// Deleting entries of an earlier term that the leader does not have is unusual, but safe.
	for _, e := range before.entries {
		if !conflicts && in.log.lacks(e) && (e.term == m.term() || !m.senderLog.lacks(e)) {
			deviate("append", sentence{Say: "truncates", Server: in.id, Index: e.index}, m)
			return
		}
	}
}

// ---- Commitment ----

func (in *instance) noteStart(e entry) {
	in.look()
	if request.Trace && in.log.lacks(e) && slices.ContainsFunc(in.log.entries, func(held entry) bool { return held.command == e.command }) {
		logsKnown = false
	}
}

func (in *instance) noteLog() {
	for _, e := range in.log.entries {
		holders[e] |= 1 << in.id
		if leader, known := leaders[e.term]; !known || leader.Server == in.id {
			timelyHolders[e] |= 1 << in.id
		}
	}
	if in.pending == "Make" {
		return // checkRestoredLog needs the promises.
	}
	for e := range in.promised {
		if in.log.lacks(e) {
			delete(in.promised, e)
		}
	}
}

func (in *instance) noteAcknowledgment(m *message) {
	last := m.number(m.shape().prevIndex) + len(m.entries())
	if in.accepted == nil || in.accepted.term() != m.term() {
		in.confirmed = 0
	}
	in.accepted, in.confirmed = m, max(in.confirmed, last)
	for _, e := range m.senderLog.entries {
		// What the follower claims counts as well, so that the leader is not blamed for trusting it.
		if e.index > last && indicesAgree && m.shape().prevIndex >= 0 {
			break
		}
		holders[e] |= 1 << in.id
		if e.term == m.term() {
			timelyHolders[e] |= 1 << in.id
		}
		if e.index <= last && indicesAgree && !in.log.lacks(e) {
			put(&in.promised, e, true)
		}
	}
}

// checkCommit is called when the instance applies an entry, whose term is not given.
func (in *instance) checkCommit(applied entry) {
	in.look()
	e, ok := in.log.at(applied.index)
	if !request.Trace || !logsKnown || !ok || e.command != applied.command || e.command == 0 {
		return
	}
	put(&in.promised, e, true)
	what := sentence{Server: in.id, Index: e.index, Term: e.term, Count: bits.OnesCount(holders[e])}
	// GetState may not have been called since the server accepted a new leader.
	term, leader := in.term, in.leader
	if in.accepted != nil && in.accepted.term() > term {
		term, leader = in.accepted.term(), false
	}
	if m := in.accepted; !leader && m != nil && m.term() == term && m.senderLog.lacks(e) {
		if indicesAgree && m.shape().prevIndex >= 0 && e.index > in.confirmed && in.handlers.begun == in.handlers.ended {
			what.Say, what.Other = "applies-unconfirmed", m.from
			deviate("follower-commit", what, m)
		}
		return
	}
	for later, set := range timelyHolders {
		if later.index >= e.index && bits.OnesCount(set) >= majority() {
			return
		}
	}
	// A follower may only be passing on its leader's decision.
	if !leader && (in.accepted == nil || in.accepted.senderLog.lacks(e)) {
		return
	}
	leaderLog := in.log
	if !leader {
		leaderLog = in.accepted.senderLog
	}
	if what.Count < majority() && leader {
		what.Say = "applies-minority"
		deviate("majority-commit", what)
	} else if what.Count >= majority() && leaderLog.last().term < term {
		// If the leader has an entry of its own term, it may instead have miscounted that one.
		what.Say = "applies-old-term"
		deviate("commit-term", what)
	}
}

// ---- Persistence ----

func (in *instance) checkRestoredTerm(term int) {
	if m := in.newest; m != nil && term < m.term() {
		deviate("persist", sentence{Say: "forgets-term", Server: in.id, Term: m.term(), Count: term}, m)
	}
}

func (in *instance) checkRestoredLog() {
	in.handlers.ended = in.handlers.begun
	before := in.log
	in.look()
	for _, e := range before.entries {
		if logsKnown && in.promised[e] && in.log.lacks(e) {
			deviate("persist", sentence{Say: "forgets-entry", Server: in.id, Index: e.index, Term: e.term})
			break
		}
	}
}

func (in *instance) noteSavedSnapshot() {
	data := in.readSnapshot()
	if len(data) == 0 && in.savedSnapshot > 0 {
		deviate("keep-snapshot", sentence{Say: "erases-snapshot", Server: in.id, Index: in.savedSnapshot})
	}
	in.savedSnapshot = indexOfSnapshot(data)
	if _, known := in.undelivered[in.savedSnapshot]; !known && in.savedSnapshot > in.applied {
		put(&in.undelivered, in.savedSnapshot, stamp(sentence{Say: "save-snapshot", Server: in.id, Index: in.savedSnapshot}))
	}
}

// ---- The recovery phase ----

// A leader is stuck after this many equal retries: in the recovery phase, or at any time.
const stuckRetries, floodRetries = 20, 1000

// rejections counts failed AppendEntries by sender, receiver, term and prevLogIndex.
var rejections = map[[4]int]int{}

func (in *instance) noteRejection(m *message) {
	if !indicesAgree || m.shape().prevIndex < 0 || m.shape().prevTerm < 0 || !in.log.mismatches(m) {
		return
	}
	key := [4]int{m.from, in.id, m.term(), m.number(m.shape().prevIndex)}
	if rejections[key]++; (rejections[key] == stuckRetries && recovering()) || rejections[key] == floodRetries {
		deviate("retry", sentence{Say: "same-retry", Server: m.from, Other: in.id, Index: key[3], Count: rejections[key]}, m)
	}
}
