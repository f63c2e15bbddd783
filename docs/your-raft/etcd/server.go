// etcd's Raft library behind the lines of raftarium test: RawNode in, Ready out.
package main

import (
	"encoding/json"
	"io"
	"log"
	"math"
	"math/rand"
	"os"
	"sync"
	"unsafe"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// The library seeds its timeouts from the clock, and offers no way to say otherwise.
//
//go:linkname timeouts go.etcd.io/etcd/raft.globalRand
var timeouts unsafe.Pointer

type lockedRand struct {
	sync.Mutex
	random *rand.Rand
}

const tickMs = 10

type object = map[string]any

type entry struct {
	Term    uint64 `json:"term"`
	Command string `json:"command,omitempty"`
}

type snapshot struct {
	LastIncludedIndex uint64 `json:"lastIncludedIndex"`
	LastIncludedTerm  uint64 `json:"lastIncludedTerm"`
	Data              string `json:"data"`
}

type input struct {
	snapshot
	Type, Command                           string
	ID, Seed, Ms, Index, From, To, Term     uint64
	LastLogIndex, LastLogTerm               uint64
	PrevLogIndex, PrevLogTerm, LeaderCommit uint64
	MatchIndex, Hint                        uint64
	VoteGranted, Success                    bool
	Peers                                   []uint64
	Entries                                 []entry
	Disk                                    struct {
		CurrentTerm, VotedFor uint64
		Log                   []entry
		Snapshot              snapshot
	}
}

// A server is also the library's storage, with members that never change.
type server struct {
	*raft.MemoryStorage
	node    *raft.RawNode
	members pb.ConfState
}

func (s *server) InitialState() (pb.HardState, pb.ConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, s.members, err
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func entriesIn(after uint64, entries []entry) (all []pb.Entry) {
	for i, e := range entries {
		all = append(all, pb.Entry{Index: after + 1 + uint64(i), Term: e.Term, Data: []byte(e.Command)})
	}
	return all
}

func entriesOut(entries []pb.Entry) (all []entry) {
	for _, e := range entries {
		all = append(all, entry{e.Term, string(e.Data)})
	}
	return all
}

func (s *server) snapshotIn(got snapshot) pb.Snapshot {
	return pb.Snapshot{Data: []byte(got.Data),
		Metadata: pb.SnapshotMetadata{Index: got.LastIncludedIndex, Term: got.LastIncludedTerm, ConfState: s.members}}
}

func (s *server) messageIn(got input) pb.Message {
	m := pb.Message{From: got.From, To: got.To, Term: got.Term, Commit: got.LeaderCommit}
	switch got.Type {
	case "RequestVote":
		m.Type, m.Index, m.LogTerm = pb.MsgVote, got.LastLogIndex, got.LastLogTerm
	case "RequestVoteReply":
		m.Type, m.Reject = pb.MsgVoteResp, !got.VoteGranted
	case "AppendEntries":
		m.Type, m.Index, m.LogTerm = pb.MsgApp, got.PrevLogIndex, got.PrevLogTerm
		m.Entries = entriesIn(m.Index, got.Entries)
	case "AppendEntriesReply":
		m.Type, m.Reject, m.Index, m.RejectHint = pb.MsgAppResp, !got.Success, got.MatchIndex, got.Hint
	case "InstallSnapshot":
		m.Type, m.Snapshot = pb.MsgSnap, s.snapshotIn(got.snapshot)
	default:
		m.Type = pb.MessageType(pb.MessageType_value[got.Type])
	}
	return m
}

func messageOut(m pb.Message) (out object) {
	switch m.Type {
	case pb.MsgVote:
		out = object{"type": "RequestVote", "lastLogIndex": m.Index, "lastLogTerm": m.LogTerm}
	case pb.MsgVoteResp:
		out = object{"type": "RequestVoteReply", "voteGranted": !m.Reject}
	case pb.MsgApp:
		out = object{"type": "AppendEntries", "prevLogIndex": m.Index, "prevLogTerm": m.LogTerm,
			"entries": entriesOut(m.Entries), "leaderCommit": m.Commit}
	case pb.MsgAppResp:
		out = object{"type": "AppendEntriesReply", "success": !m.Reject, "matchIndex": m.Index, "hint": m.RejectHint}
	case pb.MsgSnap:
		out = object{"type": "InstallSnapshot", "lastIncludedIndex": m.Snapshot.Metadata.Index,
			"lastIncludedTerm": m.Snapshot.Metadata.Term, "data": string(m.Snapshot.Data)}
	default: // Its heartbeats are not the paper's, and travel under their own names.
		out = object{"type": m.Type.String(), "leaderCommit": m.Commit}
	}
	out["to"], out["term"] = m.To, m.Term
	return out
}

func (s *server) start(got input) {
	(*lockedRand)(timeouts).random.Seed(int64(got.Seed))
	*s = server{MemoryStorage: raft.NewMemoryStorage(), members: pb.ConfState{Voters: append(got.Peers, got.ID)}}
	base := got.Disk.Snapshot.LastIncludedIndex
	if base > 0 {
		check(s.ApplySnapshot(s.snapshotIn(got.Disk.Snapshot)))
	}
	check(s.Append(entriesIn(base, got.Disk.Log)))
	check(s.SetHardState(pb.HardState{Term: got.Disk.CurrentTerm, Vote: got.Disk.VotedFor, Commit: base}))
	s.node = must(raft.NewRawNode(&raft.Config{ID: got.ID, Storage: s, ElectionTick: 150 / tickMs, HeartbeatTick: 50 / tickMs,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16, DisableProposalForwarding: true,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}}))
}

func (s *server) keepLog(keep object) {
	base := must(s.Snapshot())
	keep["snapshot"] = snapshot{base.Metadata.Index, base.Metadata.Term, string(base.Data)}
	keep["log"] = nil
	if last := must(s.LastIndex()); last > base.Metadata.Index {
		keep["log"] = entriesOut(must(s.Entries(base.Metadata.Index+1, last+1, math.MaxUint64)))
	}
}

type output struct {
	Role  string   `json:"role"`
	Term  uint64   `json:"term"`
	Keep  object   `json:"keep,omitempty"`
	Send  []object `json:"send,omitempty"`
	Apply []object `json:"apply,omitempty"`
}

func (s *server) carryOut(ready raft.Ready, out *output) {
	if !raft.IsEmptyHardState(ready.HardState) {
		out.Keep["currentTerm"], out.Keep["votedFor"] = ready.Term, ready.Vote
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		check(s.ApplySnapshot(ready.Snapshot))
		s.keepLog(out.Keep)
		out.Apply = append(out.Apply, object{"index": ready.Snapshot.Metadata.Index, "data": string(ready.Snapshot.Data)})
	}
	if len(ready.Entries) > 0 {
		check(s.Append(ready.Entries))
		s.keepLog(out.Keep)
	}
	for _, e := range ready.CommittedEntries {
		out.Apply = append(out.Apply, object{"index": e.Index, "command": string(e.Data)})
	}
	s.node.Advance(ready)
	for _, m := range ready.Messages {
		out.Send = append(out.Send, messageOut(m))
		if m.Type == pb.MsgSnap { // Else it waits for ever if this one is lost.
			s.node.ReportSnapshot(m.To, raft.SnapshotFinish)
		}
	}
}

var roles = map[raft.StateType]string{raft.StateFollower: "follower", raft.StateCandidate: "candidate", raft.StateLeader: "leader"}

func (s *server) step(got input) output {
	out := output{Keep: object{}}
	switch got.Type {
	case "start":
		s.start(got)
	case "tick":
		for i := got.Ms / tickMs; i > 0; i-- {
			s.node.Tick()
		}
	case "command":
		_ = s.node.Propose([]byte(got.Command)) // Only a leader takes it.
	case "snapshot":
		must(s.CreateSnapshot(got.Index, &s.members, []byte(got.Data)))
		check(s.Compact(got.Index))
		s.keepLog(out.Keep)
	default:
		check(s.node.Step(s.messageIn(got)))
	}
	for s.node.HasReady() {
		s.carryOut(s.node.Ready(), &out)
	}
	status := s.node.BasicStatus()
	out.Role, out.Term = roles[status.RaftState], status.Term
	return out
}

func main() {
	s, in, out := server{}, json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for got := (input{}); in.Decode(&got) == nil; got = (input{}) {
		check(out.Encode(s.step(got)))
	}
}
