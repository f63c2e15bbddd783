# Prints small_raft.py with patches applied: correct variants, and bugs that students make.
#
# Usage: mutants.py NAME[+NAME...]   prints the patched server
#        mutants.py --variants       lists the correct variants
#        mutants.py --bugs           lists the bugs: name, stage, expected text
import pathlib
import sys

MAIN = "for line in sys.stdin:"
MAJORITY = "(len(self.peers) + 1) // 2 + 1"
OUTDATED = 'outdated = got["type"].endswith("Reply")'
UP_TO_DATE = '(got["lastLogTerm"], got["lastLogIndex"]) >= (self.term_at(self.last()), self.last())'
MATCHES = "sorted([self.last(), *self.match.values()])"
NEW_MATCH = 'max(self.match[peer], got["matchIndex"])'
ACKNOWLEDGE = "reply(success=True, matchIndex=prev + len(entries))"
REJECT = "return reply(success=False, tryNext=min(prev, self.last() + 1))"


# A patch is a list of pairs: a text of small_raft.py, and its replacement.
def before(anchor, line, indent=8):
    return [(anchor, line + "\n" + " " * indent + anchor)]


def after(anchor, line, indent=8):
    return [(anchor, anchor + "\n" + " " * indent + line)]


def subclass(body):
    return [(MAIN, f"class Server(Server):{body}\n\n{MAIN}")]


# `flag` holds the extra fields of both messages. The request carries the term plus `ahead`.
def pre_vote(request, flag, ahead=1, role="follower"):
    return subclass(f'''
    pre_votes = None

    def step(self, got):
        self.out, flag = {{}}, {flag!r}
        is_pre_vote = got["type"].startswith({request!r}) and flag.items() <= got.items()
        if got["type"] == "tick" and self.role != "leader" and self.timer <= got["ms"]:
            self.follow()
            self.pre_votes = {{self.id}}
            for peer in self.peers:
                self.send(peer, {request!r}, term=self.term + {ahead}, lastLogIndex=self.last(),
                          lastLogTerm=self.term_at(self.last()), **flag)
        elif not is_pre_vote or got.get("voteGranted") is False:
            from_leader = got["type"] in ("AppendEntries", "InstallSnapshot")
            if got.get("term", -1) + from_leader > self.term:
                self.pre_votes = None
            super().step(dict(got, type="RequestVoteReply") if is_pre_vote else got)
        elif got["type"] == {request!r}:
            granted = got["term"] + {1 - ahead} > self.term and {UP_TO_DATE}
            self.send(got["from"], {request + "Reply"!r}, voteGranted=granted,
                      term=got["term"] if granted else self.term, **flag)
        elif self.pre_votes and got["term"] == self.term + {ahead}:
            self.pre_votes.add(got["from"])
            if len(self.pre_votes) >= self.majority:
                self.pre_votes = None
                super().step({{"type": "tick", "ms": 1000}})
        return {{"role": {role!r} if self.pre_votes else self.role, "term": self.term, **self.out}}''')


VARIANTS = {
    "pre-vote-flag": pre_vote("RequestVote", {"preVote": True}),
    "pre-vote-type": pre_vote("PreVote", {}),
    "pre-vote-as-candidate": pre_vote("RequestVote", {"dryRun": True}, 0, "candidate"),
    "no-op": after("self.match = {peer: 0 for peer in self.peers}",
                   'self.log = self.log + [{"term": self.term, "command": None}]', 12),
    "one-entry": [("entries=self.log[prev - self.base():]", "entries=self.log[prev - self.base():][:1]")],
    "retry-at-heartbeat": [('self.next[peer] = got["tryNext"]\n            self.replicate(peer)', 'self.next[peer] = got["tryNext"]')],
    "empty-heartbeats": subclass('''
    def replicate(self, peer):
        super().replicate(peer)
        if self.match[peer] + 1 != self.next[peer] and "entries" in self.out["send"][-1]:
            self.out["send"][-1]["entries"] = []'''),
    "check-quorum": subclass('''
    silence, age, heard = 0, 0, frozenset()

    def step(self, got):
        if got["type"] == "tick":
            self.silence += got["ms"]
            self.age = self.age + got["ms"] if self.role == "leader" else 0
            if self.age >= 300:
                if len(self.heard) + 1 < self.majority:
                    self.follow()
                self.age, self.heard = 0, frozenset()
        if got["type"].endswith("Reply") and got["term"] == self.term:
            self.heard |= {got["from"]}
        if got["type"] in ("AppendEntries", "InstallSnapshot") and got["term"] >= self.term:
            self.silence = 0
        if got["type"] == "RequestVote" and (self.role == "leader" or self.silence < 150):
            return {"role": self.role, "term": self.term}
        return super().step(got)'''),
    "apply-at-tick": [("while self.applied <", 'while got["type"] == "tick" and self.applied <')],
    "send-at-tick": subclass('''
    queue = ()

    def step(self, got):
        out = super().step(got)
        self.queue = [*self.queue, *out.pop("send", [])]
        if got["type"] == "tick":
            out["send"], self.queue = self.queue, ()
        return out'''),
    "parallel-write": [(MATCHES + "[-self.majority]",
                        "min(self.durable, sorted([self.durable, *self.match.values()])[-self.majority])"),
                       ("if state != self.disk:", 'if state != self.disk and got["type"] != "command":')]
    + after('self.out["keep"] = self.disk = state', "self.durable = self.last()", 12)
    + after("self.commit = self.applied = self.base()", "self.durable = self.last()"),
    "commit-if-on-all": after("self.commit = index", f"self.commit = max(self.commit, {MATCHES}[0])"),
    "follower-commits": before(ACKNOWLEDGE, "if self.majority == 2 and self.term_at(prev + len(entries)) == self.term: "
                                            "self.commit = max(self.commit, prev + len(entries))"),
    "vote-for-leader": before("unchecked =", 'self.voted_for = got["from"]'),
    "truncate-on-reject": before(REJECT, "self.log = self.log[:prev - self.base() - 1]", 12),
    "new-term-resets-timer": [('if self.role != "follower":', "if True:")],
}

# Correct over TCP: exits if a message is repeated, is out of order, or has outlived a process.
NEEDS_TCP = subclass('''
    def step(self, got):
        now = __import__("time").monotonic_ns()
        if got["type"] == "start":
            self.latest = {}
            with open(f"started-{self.id}", "w") as file:
                file.write(str(now))
        if "from" in got:
            starts = [int(open(f"started-{id}").read()) for id in (self.id, got["from"])]
            if got["sent"] <= max(self.latest.get(got["from"], 0), *starts):
                sys.exit(7)
            self.latest[got["from"]] = got["sent"]
        out = super().step(got)
        for i, message in enumerate(out.get("send", []), 1):
            message["sent"] = now + i
        return out''')

# What the report must say at ">>".
WINS = "(§5.2): A candidate wins"
ONE_VOTE = "(§5.2): In each term, a server votes only"
PERSISTS = "(§5.2): A server persists"
REPLICAS = "(§5.3): A leader commits only"
REMOVES = "(§5.3): A server removes entries"
VOTER = "(§5.4.1): A server votes only"
FIGURE_8 = "(§5.4.2): A leader commits by counting"
APPLIES = "(§5.3): A server applies only"
COMPACTS = "(§7): If the log contains"

OLD_TERM = [('"old-term" in BUGS', "True")]

BUGS = {
    # Messages from earlier terms.
    "stale-vote-reply": ("elections", WINS, [(OUTDATED, OUTDATED + ' and "Vote" not in got["type"]')]),
    "stale-append-reply": ("log", REPLICAS, [(OUTDATED, 'outdated = got["type"] == "RequestVoteReply"')]),
    "stale-snapshot-reply": ("snapshots", REPLICAS, [(OUTDATED, OUTDATED + ' and "Snapshot" not in got["type"]')] + subclass('''
    def on_InstallSnapshotReply(self, got):
        if self.role == "leader" and got["success"] and got["term"] < self.term:
            got = dict(got, matchIndex=self.last())
        self.on_AppendEntriesReply(got)''')),
    "stale-append": ("log", "(§5.1): A server rejects",
                     [('if got["term"] < self.term:\n            return reply', "if False:\n            return reply")]),
    "votes-kept": ("elections", WINS, [("self.id, set()", 'self.id, self.votes if self.role == "candidate" else set()')]),
    # The log may have been truncated below a kept matchIndex. nextIndex stays within the log, or an
    # invalid request would end the run before a wrong commit.
    "match-kept": ("log", REPLICAS, [("{peer: 0 for peer in self.peers}", 'getattr(self, "match", {peer: 0 for peer in self.peers})'),
                                     ("self.match[peer] + 1", "min(self.match[peer], self.last()) + 1")]),
    "leader-keeps-role": ("elections", "(§5.1): A server that sees", [
        ('if self.role != "follower":', 'if self.role != "follower" and not got["type"].endswith("Reply"):')]),
    # Majorities.
    "half-of-the-votes": ("elections", WINS, [("len(self.votes) >= self.majority", "len(self.votes) > len(self.peers) // 2")]),
    "half-of-the-replicas": ("log", REPLICAS, [("[-self.majority]", "[-max(1, (len(self.peers) + 1) // 2)]")]),
    "majority-is-two": ("elections", WINS, [(MAJORITY, "2")]),
    "majority-is-all-but-one": ("elections", WINS, [(MAJORITY, "max(2, len(self.peers))")]),
    "leader-not-counted": ("log", "FAILED. No progress", [(MATCHES, "sorted([0, *self.match.values()])")]),
    "duplicate-votes": ("elections", WINS, [("self.votes.add(voter)", "self.votes.add(len(self.votes))")]),
    "duplicate-replies": ("log", REPLICAS, [(ACKNOWLEDGE, ACKNOWLEDGE[:-1] + ", count=len(entries))"),
                                               (NEW_MATCH, 'min(self.last(), self.next[peer] - 1 + got.get("count", 0))')]),
    # Votes.
    "vote-cleared": ("elections", ONE_VOTE, before("unchecked =", "self.voted_for = None")),
    "newer-or-longer": ("log", VOTER, [(UP_TO_DATE, 'got["lastLogTerm"] > self.term_at(self.last()) or got["lastLogIndex"] >= self.last()')]),
    "last-term-only": ("log", VOTER, [(UP_TO_DATE, 'got["lastLogTerm"] >= self.term_at(self.last())')]),
    "length-with-pre-vote": ("log", VOTER, VARIANTS["pre-vote-flag"] + [(UP_TO_DATE, 'got["lastLogIndex"] >= self.last()')]),
    # Commitment.
    "term-of-last-entry": ("log", FIGURE_8, [("(self.term_at(index) == self.term", "(self.term_at(self.last()) == self.term")]),
    "old-term-at-tick": ("log", FIGURE_8, VARIANTS["apply-at-tick"] + OLD_TERM),
    "old-term-at-heartbeat": ("log", FIGURE_8, VARIANTS["retry-at-heartbeat"] + OLD_TERM),
    "old-term-with-no-op": ("log", FIGURE_8, VARIANTS["no-op"] + VARIANTS["one-entry"] + OLD_TERM),
    "commit-whole-log": ("log", "(§5.3): A follower commits",
                         VARIANTS["empty-heartbeats"] + [('got["leaderCommit"], prev + len(entries)', 'got["leaderCommit"], self.last()')]),
    "commit-before-check": ("log", APPLIES, before("unchecked =", 'self.commit = max(self.commit, min(got["leaderCommit"], self.last()))')),
    "acknowledge-whole-log": ("log", "(§5.3): A success reply",
                              [("matchIndex=prev + len(entries)", "matchIndex=self.last()"), (NEW_MATCH, f"min(self.last(), {NEW_MATCH})")]),
    # Acknowledged entries that a follower loses.
    "new-term-truncates": ("log", REMOVES, after('self.term, self.voted_for = got["term"], None',
                                                    "self.log = self.log[:self.commit - self.base()]", 12)),
    "conflict-drops-term": ("log", REMOVES, before(REJECT, "self.log = [entry for i, entry in enumerate(self.log, self.base() + 1) "
                                                              'if i <= self.commit or entry["term"] != self.term_at(prev)]', 12)),
    "restart-drops-entry": ("persistence", PERSISTS, [('self.disk.get("log", [])', 'self.disk.get("log", [])[:-1]')]),
    "compact-one-too-many": ("snapshots", COMPACTS, [("self.log[index - self.base():] if", "self.log[index - self.base() + 1:] if")]),
    "install-discards-log": ("snapshots", COMPACTS, before('self.compact(index, got["last', "self.log = []", 12)),
    # Persistence and snapshots.
    "term-only-with-vote": ("persistence", PERSISTS, [('"currentTerm": self.term, "votedFor": vote,',
                                                   '"currentTerm": self.term if vote else self.disk.get("currentTerm", 0), '
                                                   '"votedFor": vote or self.disk.get("votedFor"),')]),
    "own-vote-lost": ("persistence", PERSISTS, [('"vote-lost" in BUGS', "self.voted_for == self.id")]),
    "vote-not-loaded": ("persistence", ONE_VOTE, [('self.disk.get("votedFor")', "None")]),
    "restart-commits-log": ("persistence", APPLIES, [("self.commit = self.applied = self.base()", "self.commit, self.applied = self.last(), self.base()")]),
    "install-keeps-log": ("snapshots", COMPACTS, [(" if self.term_at(index) == term else []", "")]),
    "empty-log-has-term-0": ("snapshots", VOTER, [("(self.term_at(self.last()), self.last())", '(self.log[-1]["term"] if self.log else 0, self.last())')]),
}

if sys.argv[1] == "--variants":
    print(*VARIANTS, sep="\n")
elif sys.argv[1] == "--bugs":
    for name, (stage, text, _) in BUGS.items():
        print(name, stage, text)
else:
    patches = {**VARIANTS, **{name: bug[-1] for name, bug in BUGS.items()}, "needs-tcp": NEEDS_TCP}
    source = pathlib.Path(__file__).with_name("small_raft.py").read_text(encoding="utf-8")
    for name in sys.argv[1].split("+"):
        for old, new in patches[name]:
            assert old in source, f"{name}: small_raft.py lacks {old}"
            source = source.replace(old, new)
    print(source)
