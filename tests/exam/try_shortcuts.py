# Answers mock exams as a student would who does not know the rules of Raft, and fails if that
# does much better than guessing.
#
# Usage: try_shortcuts.py EN.json      reads the output of dump_exams.cpp, and prints the best shortcuts
#
# A shortcut returns the texts of the choices that it favors. It picks one of them at random, or
# selects them all if the question is "all that apply". Only exactly the right answer counts.
import collections
import json
import math
import os
import re
import statistics
import sys

# A shortcut may beat guessing by this share of the questions, plus the sampling error.
MARGIN = 0.2
# These topics have so many possible answers that no case of the rule explains a good score.
OWN_MARGINS = {"whose-timer": 0.1, "who-can-win": 0.1, "who-answers-old": 0.1}
STANDARD_ERRORS = 3
# A known weakness: half of the questions on this topic have the answer 3, which is their fourth choice.
KNOWN_SHORTCUTS = {"what-survives": ["always '3'", "choice 4"]}
# What separates the parts of a choice, in the topics that ask for several things at once.
SEPARATORS = {"what-does-it-answer": "; ", "what-may-be-applied": ", then ",
              "what-a-crash-loses": ", "}


class Question:
    def __init__(self, data):
        figure = data["figure"]
        rows, columns = figure["rows"], figure["columns"]
        self.text, self.multiple = data["question"], data["multiple"]
        self.choices = [choice["text"] for choice in data["choices"]]
        self.answer = {c["text"] for c in data["choices"] if c["correct"]}
        self.log = {row["server"]: [cell["term"] for cell in row["log"]] for row in rows}
        self.values = {row["server"]: dict(zip(columns, row["values"])) for row in rows}
        self.up = [s for s in self.log if self.values[s].get("state") != "Crashed"]
        self.subject = (re.findall(r"S\d", self.text) or [None])[0]  # The first server named.

    def score(self, favored):
        if self.multiple:
            return float(set(favored) == self.answer)
        favored = set(favored) & set(self.choices) or set(self.choices)
        return len(favored & self.answer) / len(favored)

    def guessing_score(self):
        return 1 / (2 ** len(self.choices) - 2 if self.multiple else len(self.choices))

    def number(self, pattern):
        return int(re.search(pattern + r" (\d+)", self.text)[1])

    def term(self, server):
        return int(self.values[server]["currentTerm"])

    def starting(self, prefix):
        return [choice for choice in self.choices if choice.startswith(prefix)]


def terms_in(text):
    return [int(term) for term in re.search(r"\[(.*?)\]", text)[1].split()]


def shared_prefix(a, b):
    return len(os.path.commonprefix([a, b]))


def equal_places(a, b):
    return sum(x == y for x, y in zip(a, b))


def words(text):
    return set(re.findall(r"\w+", text.lower()))


def extremes(name, candidates, measure):
    """Yields the shortcuts that rank `candidates` by `measure`."""
    values = {candidate: measure(candidate) for candidate in candidates}
    ranked = sorted(values.values())
    yield f"{name}: highest", [c for c in values if values[c] == ranked[-1]]
    yield f"{name}: lowest", [c for c in values if values[c] == ranked[0]]
    yield f"{name}: all but the highest", [c for c in values if values[c] < ranked[-1]]
    yield f"{name}: all but the lowest", [c for c in values if values[c] > ranked[0]]
    yield f"{name}: the median or more", [c for c in values if values[c] >= ranked[len(ranked) // 2]]
    most = max(map(ranked.count, ranked))
    yield f"{name}: the most common", [c for c in values if ranked.count(values[c]) == most]
    yield f"{name}: the odd one out", [c for c in values if ranked.count(values[c]) == 1]


def any_topic(q):
    for i, choice in enumerate(q.choices):
        yield f"choice {i + 1}", [choice]
        yield f"choice {i + 1} from the end", [q.choices[-1 - i]]
        yield f"all but choice {i + 1}", [other for other in q.choices if other != choice]
        yield f"always '{choice}'", [choice]
    yield from extremes("length of the text", q.choices, len)
    yield from extremes("words shared with the question", q.choices,
                        lambda c: len(words(c) & words(q.text)))
    yield from extremes("likeness to the other choices", q.choices, lambda c: sum(
        equal_places(re.findall(r"\w+", c), re.findall(r"\w+", other)) for other in q.choices))
    if q.multiple:
        servers = [server for server in q.choices if server in q.up]
        yield "all running servers", servers
        yield from extremes("log length", servers, lambda s: len(q.log[s]))
        for column in {"state", "currentTerm", "votedFor"} & set(q.values[servers[0]]):
            yield from extremes(column, servers, lambda s: q.values[s][column])
    elif "[" in q.choices[0]:
        shown = list(q.log.values())
        for name, measure in {
            "length of the log": len, "sum of terms": sum, "last term": lambda log: log[-1:],
            "first term": lambda log: log[:1], "distinct terms": lambda log: len(set(log)),
            "prefix shared with a shown log": lambda log: max(shared_prefix(log, s) for s in shown),
            "entries shared with shown logs": lambda log: sum(equal_places(log, s) for s in shown),
            "last entry is shown": lambda log: any(s[len(log) - 1:len(log)] == log[-1:] for s in shown),
            "terms in no shown log": lambda log: len(set(log) - set(sum(shown, []))),
        }.items():
            yield from extremes(name, q.choices, lambda c: measure(terms_in(c)))


def whose_timer(q):
    term, length = q.term(q.subject), len(q.log[q.subject])
    for name, grants in {
        "a lower term": lambda s: q.term(s) < term,
        "no higher term": lambda s: q.term(s) <= term,
        "votedFor is none": lambda s: q.values[s]["votedFor"] == "none",
        "no longer log": lambda s: len(q.log[s]) <= length,
        "a lower term and no longer log": lambda s: q.term(s) < term and len(q.log[s]) <= length,
        "a lower term and no later last term":
            lambda s: q.term(s) < term and q.log[s][-1] <= q.log[q.subject][-1],
        "a lower term, and length before last term": lambda s: q.term(s) < term and (
            len(q.log[s]), q.log[s][-1]) <= (length, q.log[q.subject][-1]),
        "the same log": lambda s: q.log[s] == q.log[q.subject],
        "a prefix of the log": lambda s: q.log[s] == q.log[q.subject][:len(q.log[s])],
    }.items():
        yield name, filter(grants, q.choices)


def who_can_win(q):
    lengths = [len(q.log[s]) for s in q.up]
    yield "neither longest nor shortest", [s for s in q.up if min(lengths) < len(q.log[s]) < max(lengths)]
    yield from extremes("last term alone", q.up, lambda s: q.log[s][-1])
    yield "the most up-to-date log alone", dict(
        extremes("", q.up, lambda s: (q.log[s][-1], len(q.log[s]))))[": highest"]
    for name, measure in {"log length": lambda s: len(q.log[s]), "currentTerm": q.term,
                          "length before last term": lambda s: (len(q.log[s]), q.log[s][-1])}.items():
        yield f"a majority by {name}", [
            s for s in q.up if 2 * sum(measure(s) >= measure(v) for v in q.up) > len(q.log)]


def what_does_it_answer(q):
    log = q.log[q.subject]
    unchanged = [choice for choice in q.choices if terms_in(choice) == log]
    for reply in "Success", "Failure":
        yield f"always {reply}", q.starting(reply)
        yield from extremes(f"{reply}, by length", q.starting(reply), len)
    yield "the log is unchanged", unchanged
    yield "Failure, and the log is unchanged", set(unchanged) & set(q.starting("Failure"))
    yield "Success if there are entries", q.starting("Failure" if "no entries" in q.text else "Success")
    yield "the longer Success if there are entries, else the longer Failure", [
        max(q.starting("Failure" if "no entries" in q.text else "Success"), key=len)]


def median(values):
    return sorted(values)[len(values) // 2]


def what_may_be_applied(q):
    old, last = q.number("commitIndex"), len(q.log[q.subject])
    first, second = ([last] + [int(q.values[s][f"matchIndex at moment {moment}"]) for s in q.log if s != q.subject]
                     for moment in (1, 2))
    for name, count in {"the median": median, "the lowest": min, "the mode": statistics.mode,
                        "the best follower": lambda matches: max(matches[1:])}.items():
        yield f"counting replicas: {name}", [f"{count(first)}, then {count(second)}"]
        yield f"no change, then {name}", [f"{old}, then {count(second)}"]
    yield "no change", [f"{old}, then {old}"]
    yield "no change if a follower has nothing", [
        f"{old}, then {old if 0 in second else median(second)}"]
    for i in 0, 1:
        yield from extremes(f"number {i + 1}", q.choices, lambda c: int(c.split(", then ")[i]))


def what_survives(q):
    log = q.log[q.subject]
    shared = {server: shared_prefix(q.log[server], log) for server in q.up}
    lengths = list(shared.values())
    for name, index in {
        "the least on any server": min(lengths), "the most on any follower": max(lengths),
        "the second least": sorted(lengths)[1],
        "counting replicas": median(lengths + [len(log)]),
        "one below counting replicas": median(lengths + [len(log)]) - 1,
        "the most common length": statistics.mode(lengths),
        "the last entry of an earlier term": sum(term < q.number("term") for term in log),
        "the first entry of the last term": log.index(log[-1]) + 1,
        "the last entry of the first term": log.count(log[0]),
        "what the longest log has": shared[max(q.up, key=lambda s: len(q.log[s]))],
        "what the most up-to-date log has":
            shared[max(q.up, key=lambda s: (q.log[s][-1:], len(q.log[s])))],
    }.items():
        yield name, [str(index)]


def what_a_crash_loses(q):
    values = q.values[q.subject]
    shown = [values["votedFor"], values["commitIndex"], q.log[q.subject]]
    yield from extremes("values kept from the figure", q.choices, lambda c: equal_places(
        shown, [*re.search(r"votedFor (\w+), commitIndex (\d+)", c).groups(), terms_in(c)]))


def who_must_agree(q):
    old, new = (set(voters.split()) for voters in re.findall(r"{(.*?)}", q.text))
    for name, servers in {"C_old": old, "C_new": new, "both": old & new, "one only": old ^ new,
                          "C_old only": old - new, "C_new only": new - old}.items():
        yield f"the members of {name}", servers & set(q.choices)
    holders = set(q.log) - set(q.choices)
    for name, voters in {"C_old": old, "C_new": new, "all servers": old | new}.items():
        yield f"a majority of {name} alone", [
            s for s in q.choices if 2 * len((holders | {s}) & voters) > len(voters)]


def is_it_done(q):
    log = q.log[q.subject]
    replicas = sum(other[:len(log)] == log for other in q.log.values())
    running = sum(q.log[server][:len(log)] == log for server in q.up)
    majority = 2 * replicas > len(q.log)
    yield "Yes on a majority, else No", q.starting("Yes" if majority else "No")
    yield "Yes on a majority, else it depends", q.starting("Yes" if majority else "It")
    yield "Yes on a majority, No on no running server", q.starting(
        "Yes" if majority else "It" if running else "No")
    yield "Yes on all running servers, No on none", q.starting(
        "Yes" if running == len(q.up) else "It" if running else "No")
    yield "No after a later term, else Yes", q.starting(
        "No" if max(sum(q.log.values(), [])) > log[-1] else "Yes")
    yield "Yes after two crashes, else it depends", q.starting("Yes" if len(q.up) == 3 else "It")
    yield "Yes on any running server", q.starting("Yes" if running else "No")


def who_answers_old(q):
    newest = max(q.log, key=lambda s: (q.values[s]["state"] == "Leader", q.term(s)))
    yield "all but the newest leader", set(q.log) - {newest}
    yield "the followers", [s for s in q.log if q.values[s]["state"] == "Follower"]
    yield "another log than the newest leader's", [s for s in q.log if q.log[s] != q.log[newest]]
    yield "not all entries applied", [
        s for s in q.log if int(q.values[s]["commitIndex"]) < len(q.log[s])]


def needless_parts(group, separator):
    """Yields the numbers of the parts of the answer that always follow from its other parts."""
    def is_needed(q, i):
        def others(choice):
            parts = choice.split(separator)
            return parts[:i] + parts[i + 1:]
        return sum(others(choice) == others(min(q.answer)) for choice in q.choices) > 1
    for i in range(len(group[0].choices[0].split(separator))):
        if not any(is_needed(q, i) for q in group):
            yield i + 1


def main(path):
    questions = collections.defaultdict(list)
    with open(path, encoding="utf-8") as file:
        for data in json.load(file):
            questions[data["topic"]].append(Question(data))
    failed = False
    for topic, group in questions.items():
        own_shortcuts = globals().get(topic.replace("-", "_"), lambda q: [])
        gains = collections.Counter()  # Where a shortcut does not apply, the student guesses.
        for q in group:
            for shortcuts in any_topic(q), own_shortcuts(q):
                for name, favored in shortcuts:
                    gains[name] += (q.score(favored) - q.guessing_score()) / len(group)
        for name in KNOWN_SHORTCUTS.get(topic, []):
            del gains[name]
        guessing = statistics.mean(q.guessing_score() for q in group)
        expected = guessing + OWN_MARGINS.get(topic, MARGIN)
        limit = expected + STANDARD_ERRORS * math.sqrt(expected * (1 - expected) / len(group))
        print(f"{topic}: {len(group)} questions, guessing {guessing:.0%}, limit {limit:.0%}")
        for name, gain in gains.most_common(3):
            print(f"  {guessing + gain:4.0%}  {name}{'  TOO GOOD' * (guessing + gain > limit)}")
            failed = failed or guessing + gain > limit
        for part in needless_parts(group, SEPARATORS[topic]) if topic in SEPARATORS else ():
            print(f"  no question needs part {part} of the answer")
            failed = True
    return failed


sys.exit(main(sys.argv[1]))
