# A Raft server that answers and votes, but never stands for election. See ../README.md.
import json
import random
import sys


class Server:
    def __init__(self, start):
        self.id, self.peers = start["id"], start["peers"]
        self.random = random.Random(start["seed"])
        self.role, self.term, self.voted_for = "follower", 0, None

    def step(self, got):
        send = []
        if got.get("term", 0) > self.term:
            self.role, self.term, self.voted_for = "follower", got["term"], None
        if got["type"] == "RequestVote":
            granted = got["term"] == self.term and self.voted_for in (None, got["from"])
            if granted:
                self.voted_for = got["from"]
            send.append({"type": "RequestVoteReply", "to": got["from"], "term": self.term, "voteGranted": granted})
        elif got["type"] == "tick":
            pass  # Begin here: got["ms"] have passed. Is it time for an election?
        return {"role": self.role, "term": self.term, "send": send}


for line in sys.stdin:
    got = json.loads(line)
    if got["type"] == "start":
        server = Server(got)
    print(json.dumps(server.step(got)), flush=True)
