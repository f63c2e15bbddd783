// A Raft server that answers and votes, but never stands for election. See ../README.md.
package main

import (
	"encoding/json"
	"math/rand"
	"os"
)

type object = map[string]any

type input struct {
	Type                     string
	ID, Seed, Ms, From, Term int
	Peers                    []int
}

type server struct {
	id, term, votedFor int // votedFor 0: nobody.
	peers              []int
	role               string
	random             *rand.Rand
}

func (s *server) step(got input) object {
	var send []object
	if got.Term > s.term {
		s.role, s.term, s.votedFor = "follower", got.Term, 0
	}
	switch got.Type {
	case "start":
		*s = server{id: got.ID, peers: got.Peers, role: "follower", random: rand.New(rand.NewSource(int64(got.Seed)))}
	case "RequestVote":
		granted := got.Term == s.term && (s.votedFor == 0 || s.votedFor == got.From)
		if granted {
			s.votedFor = got.From
		}
		send = append(send, object{"type": "RequestVoteReply", "to": got.From, "term": s.term, "voteGranted": granted})
	case "tick": // Begin here: got.Ms have passed. Is it time for an election?
	}
	return object{"role": s.role, "term": s.term, "send": send}
}

func main() {
	s, in, out := server{}, json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for got := (input{}); in.Decode(&got) == nil; got = (input{}) {
		out.Encode(s.step(got))
	}
}
