# A complete Raft server for raftarium test, with optional bugs: small_raft.py [BUG]
#
# Six are what Jon Gjengset's "Students' Guide to Raft" (2016) reports from the labs of MIT's 6.824,
# https://thesquareplanet.com/blog/students-guide-to-raft/, under these headings:
#   heartbeat    a heartbeat gets a yes without any check            The importance of details
#   truncate     the log is cut after prevLogIndex, conflict or not  The importance of details
#   length       "up-to-date" compares only the lengths              Incorrect RPC handlers
#   old-term     a leader commits an entry of an earlier term        Failure to follow The Rules
#   old-reply    a reply of an earlier term counts                   Term confusion
#   match        matchIndex becomes the length of the leader's log   Term confusion
# The others try the later stages, and the check for repeatability:
#   vote-lost, old-snapshot, same-timeout, unseeded
import json
import random
import sys

BUGS = sys.argv[1:]


class Server:
    def __init__(self, start):
        self.id, self.peers, self.disk = start["id"], start["peers"], start["disk"]
        self.random = random.Random(None if "unseeded" in BUGS else start["seed"])
        self.term = self.disk.get("currentTerm", 0)
        self.voted_for = self.disk.get("votedFor")
        self.log = self.disk.get("log", [])  # Never changed in place: the disk holds it, too.
        self.snapshot = self.disk.get("snapshot", {"lastIncludedIndex": 0, "lastIncludedTerm": 0, "data": ""})
        self.commit = self.applied = self.base()
        self.majority = (len(self.peers) + 1) // 2 + 1
        self.role = "follower"

    def base(self):
        return self.snapshot["lastIncludedIndex"]

    def last(self):
        return self.base() + len(self.log)

    def term_at(self, index):
        if index == self.base():
            return self.snapshot["lastIncludedTerm"]
        return self.log[index - self.base() - 1]["term"] if self.base() < index <= self.last() else None

    def send(self, to, kind, **fields):
        self.out.setdefault("send", []).append({"type": kind, "to": to, "term": self.term, **fields})

    def restart_timer(self):
        self.timer = 200 if "same-timeout" in BUGS else self.random.randint(150, 300)

    def follow(self):
        self.role = "follower"
        self.restart_timer()

    def step(self, got):
        self.out = {}
        if got.get("term", 0) > self.term:
            if self.role != "follower":
                self.follow()
            self.term, self.voted_for = got["term"], None
        outdated = got["type"].endswith("Reply") and got["term"] < self.term
        if not outdated or "old-reply" in BUGS:
            getattr(self, "on_" + got["type"])(got)
        while self.applied < min(self.commit, self.last()):
            command = self.log[self.applied - self.base()]["command"]
            self.applied += 1
            self.out.setdefault("apply", []).append({"index": self.applied, "command": command})
        vote = None if "vote-lost" in BUGS else self.voted_for
        state = {"currentTerm": self.term, "votedFor": vote, "log": self.log, "snapshot": self.snapshot}
        if state != self.disk:
            self.out["keep"] = self.disk = state
        return {"role": self.role, "term": self.term, **self.out}

    def on_start(self, got):
        self.restart_timer()

    def on_tick(self, got):
        self.timer -= got["ms"]
        if self.timer > 0:
            return
        if self.role == "leader":
            return self.broadcast()
        self.role, self.term, self.voted_for, self.votes = "candidate", self.term + 1, self.id, set()
        self.restart_timer()
        for peer in self.peers:
            self.send(peer, "RequestVote", lastLogIndex=self.last(), lastLogTerm=self.term_at(self.last()))
        self.count_vote(self.id)

    def on_RequestVote(self, got):
        up_to_date = (got["lastLogTerm"], got["lastLogIndex"]) >= (self.term_at(self.last()), self.last())
        if "length" in BUGS:
            up_to_date = got["lastLogIndex"] >= self.last()
        granted = got["term"] == self.term and self.voted_for in (None, got["from"]) and up_to_date
        if granted:
            self.voted_for = got["from"]
            self.restart_timer()
        self.send(got["from"], "RequestVoteReply", voteGranted=granted)

    def on_RequestVoteReply(self, got):
        if self.role == "candidate" and got["voteGranted"]:
            self.count_vote(got["from"])

    def count_vote(self, voter):
        self.votes.add(voter)
        if len(self.votes) >= self.majority:
            self.role = "leader"
            self.next = {peer: self.last() + 1 for peer in self.peers}
            self.match = {peer: 0 for peer in self.peers}
            self.broadcast()

    def on_command(self, got):
        if self.role == "leader":
            self.log = self.log + [{"term": self.term, "command": got["command"]}]
            self.advance_commit()
            self.broadcast()

    def broadcast(self):
        self.timer = 50
        for peer in self.peers:
            self.replicate(peer)

    def replicate(self, peer):
        prev = self.next[peer] - 1
        if prev < self.base():
            return self.send(peer, "InstallSnapshot", **self.snapshot)
        self.send(peer, "AppendEntries", prevLogIndex=prev, prevLogTerm=self.term_at(prev),
                  entries=self.log[prev - self.base():], leaderCommit=self.commit)

    def on_AppendEntries(self, got):
        def reply(**fields):
            self.send(got["from"], "AppendEntriesReply", **fields)

        prev, entries = got["prevLogIndex"], got["entries"]
        if got["term"] < self.term:
            return reply(success=False, tryNext=self.last() + 1)
        self.follow()
        if prev < self.base():
            return reply(success=True, matchIndex=self.base())
        unchecked = "heartbeat" in BUGS and not entries
        if self.term_at(prev) != got["prevLogTerm"] and not unchecked:
            return reply(success=False, tryNext=min(prev, self.last() + 1))
        if "truncate" in BUGS:
            self.log = self.log[:prev - self.base()]
        for index, entry in enumerate(entries, prev + 1):
            if self.term_at(index) != entry["term"]:
                self.log = self.log[:index - self.base() - 1] + [entry]
        self.commit = max(self.commit, min(got["leaderCommit"], prev + len(entries)))
        reply(success=True, matchIndex=prev + len(entries))

    def on_AppendEntriesReply(self, got):
        peer = got["from"]
        if self.role != "leader":
            return
        if got["success"]:
            self.match[peer] = self.last() if "match" in BUGS else max(self.match[peer], got["matchIndex"])
            self.next[peer] = self.match[peer] + 1
            self.advance_commit()
        elif got["tryNext"] < self.next[peer]:
            self.next[peer] = got["tryNext"]
            self.replicate(peer)

    def advance_commit(self):
        index = sorted([self.last(), *self.match.values()])[-self.majority]
        if index > self.commit and (self.term_at(index) == self.term or "old-term" in BUGS):
            self.commit = index

    def compact(self, index, term, data):
        self.log = self.log[index - self.base():] if self.term_at(index) == term else []
        self.snapshot = {"lastIncludedIndex": index, "lastIncludedTerm": term, "data": data}

    def on_snapshot(self, got):
        self.compact(got["index"], self.term_at(got["index"]), got["data"])

    def on_InstallSnapshot(self, got):
        index = got["lastIncludedIndex"]
        if got["term"] < self.term:
            return self.send(got["from"], "InstallSnapshotReply", success=False, tryNext=self.last() + 1)
        self.follow()
        if index > self.commit or "old-snapshot" in BUGS:
            self.compact(index, got["lastIncludedTerm"], got["data"])
            self.commit = self.applied = index
            self.out["apply"] = [{"index": index, "data": got["data"]}]
        self.send(got["from"], "InstallSnapshotReply", success=True, matchIndex=index)

    on_InstallSnapshotReply = on_AppendEntriesReply


for line in sys.stdin:
    got = json.loads(line)
    if got["type"] == "start":
        server = Server(got)
    sys.stdout.write(json.dumps(server.step(got)) + "\n")
    sys.stdout.flush()
