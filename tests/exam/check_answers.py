# Solves the questions of mock exams from their text and figure alone, without any of Raftarium's
# code, and compares them with their translation.
#
# Usage: check_answers.py EN.json ZH.json      both from dump_exams.cpp
import collections
import json
import re
import sys

# ---- The rules of the Raft paper ----


class Figure:
    def __init__(self, figure):
        rows = figure["rows"]
        self.log = {row["server"]: [cell["term"] for cell in row["log"]] for row in rows}
        self.commands = {row["server"]: [cell["command"] for cell in row["log"]] for row in rows}
        self.values = {row["server"]: dict(zip(figure["columns"], row["values"])) for row in rows}

    def number(self, server, column):
        return int(self.values[server][column])

    def up_to_date(self, candidate, voter):  # §5.4.1
        def rank(log):
            return log[-1:], len(log)
        return rank(self.log[candidate]) >= rank(self.log[voter])

    def electable(self):
        up = [server for server in self.log if self.values[server]["state"] != "Crashed"]
        return {server for server in up
                if 2 * sum(self.up_to_date(server, voter) for voter in up) > len(self.log)}


def find(pattern, text):
    return [int(part) if part.isdigit() else part for part in re.search(pattern, text).groups()]


def terms_in(text):
    return [int(term) for term in re.search(r"\[(.*?)\]", text)[1].split()]


def printed(log):
    return "[" + " ".join(map(str, log)) + "]"


def logs_match(a, b):  # Log Matching, Figure 3.
    return all(a[:i] == b[:i] for i, (x, y) in enumerate(zip(a, b)) if x == y)


# Each solver returns the texts of the correct choices.

def who_can_win(text, figure, choices):
    return figure.electable()


def whose_timer(text, figure, choices):
    candidate, term = find(r"(S\d) has just started an election for term (\d+)", text)

    def grants(voter):
        own = figure.number(voter, "currentTerm")
        free = own < term or own == term and figure.values[voter]["votedFor"] in ("none", candidate)
        return free and figure.up_to_date(candidate, voter)
    return {voter for voter in figure.log if voter != candidate and grants(voter)}


def can_this_log_exist(text, figure, choices):
    return {choice for choice in choices if terms_in(choice) == sorted(terms_in(choice))
            and all(logs_match(terms_in(choice), log) for log in figure.log.values())}


def what_does_it_answer(text, figure, choices):
    follower, term, index, prev_term = find(
        r"(S\d) receives .* term (\d+), prevLogIndex (\d+), prevLogTerm (\d+)", text)
    assert sum(choice.startswith("Success") for choice in choices) == 2 == len(choices) - 2
    log = list(figure.log[follower])
    if term < figure.number(follower, "currentTerm") or log[index - 1:index] != [prev_term]:
        return {"Failure; log " + printed(log)}
    for position, entry in enumerate([] if "no entries" in text else terms_in(text), index):
        if log[position:position + 1] != [entry]:
            log[position:] = [entry]
    return {"Success; log " + printed(log)}


def what_may_be_applied(text, figure, choices):
    leader, term, commit = find(r"(S\d) became the leader of term (\d+) with commitIndex (\d+)", text)
    commits = []
    for column in "matchIndex at moment 1", "matchIndex at moment 2":
        matches = [figure.number(server, column) for server in figure.log if server != leader]
        for index, entry in enumerate(figure.log[leader], 1):
            if entry == term and 2 * (1 + sum(m >= index for m in matches)) > len(figure.log):
                commit = max(commit, index)
        commits.append(commit)
    return {"{}, then {}".format(*commits)}


def what_survives(text, figure, choices):
    log = figure.log[text[:2]]
    return {str(max(index for index in range(len(log) + 1)
                    if all(figure.log[heir][:index] == log[:index] for heir in figure.electable())))}


def what_a_crash_loses(text, figure, choices):
    log = figure.log[text[:2]]
    if "neither written it to disk" in text:
        log = log[:find(r"entry (\d+)", text)[0] - 1]
    return {f"votedFor {figure.values[text[:2]]['votedFor']}, commitIndex 0, log {printed(log)}"}


def who_must_agree(text, figure, choices):
    old, new, index = find(r"C_old = {(.*?)} to C_new = {(.*?)}.* entry (\d+)", text)
    holders = {server for server, log in figure.log.items() if len(log) >= index}

    def commits(servers):
        return all(2 * len(servers & set(voters.split())) > len(voters.split())
                   for voters in (old, new))
    assert not commits(holders)
    return {server for server in figure.log if commits(holders | {server})}


def is_it_done(text, figure, choices):
    term, index = find(r"term (\d+), .* index (\d+)", text)
    has_it = {figure.log[heir][index - 1:index] == [term] for heir in figure.electable()}
    if len(has_it) == 2:
        return {"It depends on who is elected"}
    return {("Yes" if has_it.pop() else "No") + ", whoever is elected"}


def who_answers_old(text, figure, choices):
    commit = {server: figure.number(server, "commitIndex") for server in figure.log}
    value = {server: figure.commands[server][commit[server] - 1] for server in figure.log}
    latest = max(commit, key=commit.get)
    # No later entry may be committed without any server knowing it.
    later = collections.Counter(tuple(log[commit[latest]:][:1]) for log in figure.log.values())
    assert all(2 * count < len(figure.log) for entry, count in later.items() if entry)
    return {server for server in figure.log if value[server] != value[latest]}


def what_goes_wrong(text, _figure, choices):
    """Safety needs one vote per term, overlapping quorums, up-to-date leaders, matching logs and
    stable storage. Progress needs elections to end and entries to spread."""
    stalls = ("no periodic heartbeats|votes forever|lowest number|Heartbeats do not reset|"
              "not count its own vote|ignore leaderCommit|same election timeout|all voters|"
              "strictly longer|also reject a shorter|needs four|once four|same nextIndex|"
              "stops at the first")
    is_harmless = ("at most one entry|repeated request|persist commitIndex|RequestVote from an earlier|"
                   "nextIndex to 1|do not reply|its whole log|remains a candidate|also resets|"
                   "Granting a vote does not|every matchIndex")
    answer = ("It stays safe" if re.search(stalls, text)
              else "Neither" if re.search(is_harmless, text) else "It can violate")
    return {choice for choice in choices if choice.startswith(answer)}


# ---- Checks ----

def load(path):
    with open(path, encoding="utf-8") as file:
        return json.load(file)


def check_answers(questions):
    answers = collections.defaultdict(set)
    for question in questions:
        choices = [choice["text"] for choice in question["choices"]]
        figure = Figure(question["figure"])
        expected = globals()[question["topic"].replace("-", "_")](
            question["question"], figure, choices)
        key = {choice["text"] for choice in question["choices"] if choice["correct"]}
        where = question["exercise"]
        assert key == expected, f"{where}: the key has {key}, the paper gives {expected}"
        assert len(key) == 1 or question["multiple"], where
        assert len(set(choices)) == len(choices) >= 3 and len(key) < len(choices), where
        assert all(logs_match(a, b) for a in figure.log.values() for b in figure.log.values())
        assert not re.search(r"(?i)click|{\w+}", question["question"] + question["explanation"])
        assert figure.log or question["topic"] == "what-goes-wrong", where
        answers[question["topic"]].add(tuple(i for i, text in enumerate(choices) if text in key))
    assert len(answers) == 11 and all(len(seen) >= 3 for seen in answers.values()), answers


def check_translation(english, chinese):
    for one, other in zip(english, chinese, strict=True):
        assert one["exercise"] == other["exercise"]
        for field in "question", "explanation":
            assert not re.search(r"\b(the|is|has|and|of)\b|{\w+}", other[field]), other[field]
            assert set(re.findall(r"S\d", one[field])) == set(re.findall(r"S\d", other[field]))


check_answers(load(sys.argv[1]))
check_translation(load(sys.argv[1]), load(sys.argv[2]))
