# Checks exported exams without any of Raftarium's code.
#
# Usage: exam_check.py answers EXAM.json...      solves each question from its text and figure alone
#        exam_check.py translation EN.json ZH.json
#        exam_check.py moodle|qti1|qti2|pdf|source EXAM.json FILE [KEY]     compares another format with the JSON
import base64
import collections
import html
import itertools
import json
import os
import re
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
import zipfile

# ---- The rules of the Raft paper ----


class Figure:
    def __init__(self, figure):
        rows = figure["rows"] if figure else []
        self.log = {row["server"]: [cell["term"] for cell in row["log"]] for row in rows}
        self.commands = {row["server"]: [cell.get("command") for cell in row["log"]] for row in rows}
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


# ---- Checks ----

def questions_of(exam):
    return [question for variant in exam["variants"] for question in variant["questions"]]


def what_goes_wrong(text, _figure, choices):
    """Safety needs one vote per term, overlapping quorums, up-to-date leaders, matching logs and
    stable storage. Progress needs elections to end and entries to spread."""
    stalls = ("no periodic heartbeats|votes forever|lowest number|Heartbeats do not reset|"
              "not count its own vote|ignore leaderCommit|same election timeout|all voters|"
              "strictly longer|needs four|once four|same nextIndex|stops at the first")
    is_harmless = ("at most one entry|repeated request|persist commitIndex|RequestVote from an earlier|"
                   "nextIndex to 1|do not reply|its whole log|remains a candidate|also resets|"
                   "Granting a vote does not|every matchIndex")
    answer = ("It stays safe" if re.search(stalls, text)
              else "Neither" if re.search(is_harmless, text) else "It can violate")
    return {choice for choice in choices if choice.startswith(answer)}


def load(path):
    with open(path, encoding="utf-8") as file:
        return json.load(file)


def conclusion_of(question):
    return {c["text"] for c in question["choices"] if c["label"] in question["answer"]}


def check_answers(*paths):
    answers = collections.defaultdict(set)
    for exam in map(load, paths):
        for variant in exam["variants"]:
            distinct = {(q["question"], str(q["figure"])) for q in variant["questions"]}
            assert len(distinct) == len(variant["questions"]), "a question is repeated"
        for group in zip(*(variant["questions"] for variant in exam["variants"])):
            for one, other in zip(group, group[1:]):
                assert (one["topic"], one["points"]) == (other["topic"], other["points"])
                assert conclusion_of(one) != conclusion_of(other), one["exercise"]
        for question in questions_of(exam):
            choices = [choice["text"] for choice in question["choices"]]
            figure = Figure(question["figure"])
            expected = globals()[question["topic"].replace("-", "_")](
                question["question"], figure, choices)
            key = conclusion_of(question)
            where = question["exercise"]
            assert key == expected, f"{where}: the key has {key}, the paper gives {expected}"
            assert len(key) == 1 or question["multiple"], where
            assert len(set(choices)) == len(choices) >= 3 and len(key) < len(choices), where
            assert all(logs_match(a, b) for a in figure.log.values() for b in figure.log.values())
            assert not re.search(r"(?i)click|{\w+}", question["question"] + question["explanation"])
            if question["topic"] != "what-goes-wrong":
                ElementTree.fromstring(question["figure"]["svg"])
            answers[question["topic"]].add(tuple(question["answer"]))
    assert len(answers) == 11 and all(len(seen) >= 3 for seen in answers.values()), answers


def check_translation(english, chinese):
    for one, other in zip(questions_of(load(english)), questions_of(load(chinese)), strict=True):
        assert (one["exercise"], one["answer"]) == (other["exercise"], other["answer"])
        for field in ("question", "explanation") if one["topic"] != "own" else ():
            assert not re.search(r"\b(the|is|has|and|of)\b|{\w+}", other[field]), other[field]
            assert set(re.findall(r"S\d", one[field])) == set(re.findall(r"S\d", other[field]))


def paragraph(exam, text):
    return f'<p lang="{exam["language"]}">{text}</p>'


def check_moodle(data, path):
    exam = load(data)
    found = ElementTree.parse(path).findall("question[@type='multichoice']")
    in_order = [q for group in zip(*(v["questions"] for v in exam["variants"])) for q in group]
    for question, element in zip(in_order, found, strict=True):
        body = ElementTree.fromstring(f"<div>{element.findtext('questiontext/text')}</div>")
        assert body.findtext("p") == question["question"]
        assert all(p.get("lang") == exam["language"] for p in body)
        assert element.findtext("defaultgrade") == str(question["points"])
        file = element.find("questiontext/file")
        assert (file is None) == (body.find("p/img") is None) == (question["figure"] is None)
        assert ("[1 1 3]" in body.findtext("p/small")) == bool(question["figure"])
        if question["figure"]:
            assert body.find("p/img").get("class") == "img-fluid"
            assert body.find("p/img").get("src") == "@@PLUGINFILE@@/" + file.get("name")
            png = base64.b64decode(file.text, validate=True)
            assert png.startswith(b"\x89PNG") and png.endswith(b"IEND\xaeB`\x82")
        assert question["explanation"] in html.unescape(element.findtext("generalfeedback/text"))
        assert (element.findtext("single") == "false") == question["multiple"]
        shares = [float(answer.get("fraction")) / 100 for answer in element.findall("answer")]
        for choice, answer, share in zip(question["choices"], element.findall("answer"), shares):
            assert html.unescape(answer.findtext("text")) == paragraph(exam, choice["text"])
            assert (share > 0) == (choice["label"] in question["answer"])
            # Moodle rejects the whole file if a share is further than this from one on its list.
            assert any(abs(abs(share) - known) < 1e-5 for known in (0, 1, 1/2, 1/3, 1/4, 1/5))
        assert round(sum(share for share in shares if share > 0), 2) == 1
        assert round(sum(shares), 2) == (0 if question["multiple"] else 1)


def open_package(path):
    """Returns the archive, a function that parses one of its files, and the manifest."""
    archive = zipfile.ZipFile(path)
    assert archive.testzip() is None

    def read(name):
        return ElementTree.fromstring(archive.read(name))
    manifest = read("imsmanifest.xml")
    listed = [file.get("href") for file in manifest.findall(".//{*}file")]
    assert sorted(listed + ["imsmanifest.xml"]) == sorted(set(archive.namelist()))
    return archive, read, manifest


def check_images(question, archive, element):
    signatures = [archive.read(image.get("src"))[:4] for image in element.findall(".//{*}img")]
    assert signatures == ([b"\x89PNG"] if question["figure"] else [])


def holds(condition, selected):
    """Evaluates a condition of QTI 1.2."""
    if condition.tag.endswith("}varequal"):
        return condition.text in selected
    return all(holds(part, selected) for part in condition) != condition.tag.endswith("}not")


def check_qti1(data, path):
    exam = load(data)
    archive, read, manifest = open_package(path)
    items = [item for test in manifest.findall(".//{*}resource[@type='imsqti_xmlv1p2']")
             for item in read(test.get("href")).findall(".//{*}item")]
    for question, item in zip(questions_of(exam), items, strict=True):
        def html_in(parent):
            return [text.text for text in item.findall(f".//{{*}}{parent}/{{*}}material/{{*}}mattext")]
        body = ElementTree.fromstring(f"<div>{html_in('presentation')[0]}</div>")
        assert body.findtext("p") == question["question"]
        check_images(question, archive, body)
        assert [html.unescape(text) for text in html_in("response_label") + html_in("flow_mat")] == [
            paragraph(exam, text)
            for text in [choice["text"] for choice in question["choices"]] + [question["explanation"]]]
        fields = {field[0].text: field[1].text for field in item.findall(".//{*}qtimetadatafield")}
        kind = "answers" if question["multiple"] else "choice"
        assert fields["question_type"] == f"multiple_{kind}_question"
        assert fields["points_possible"] == str(question["points"])
        labels = [label.get("ident") for label in item.findall(".//{*}response_label")]
        condition = item.find(".//{*}respcondition[{*}setvar]/{*}conditionvar")
        assert [list(selected) for size in (range(len(labels) + 1) if question["multiple"] else [1])
                for selected in itertools.combinations(labels, size)
                if holds(condition, selected)] == [question["answer"]]


def check_qti2(data, path):
    archive, read, manifest = open_package(path)
    tests = manifest.findall(".//{*}resource[@type='imsqti_test_xmlv2p1']")
    references = [reference for test in tests
                  for reference in read(test.get("href")).findall(".//{*}assessmentItemRef")]
    for question, reference in zip(questions_of(load(data)), references, strict=True):
        item = read(reference.get("href"))
        assert item.get("identifier") == reference.get("identifier")
        assert all(outcome.find("{*}defaultValue") is not None
                   for outcome in item.findall("{*}outcomeDeclaration"))
        assert item.findtext("{*}itemBody/{*}p") == question["question"]
        check_images(question, archive, item)
        assert item.find("{*}outcomeDeclaration").get("normalMaximum") == str(question["points"])
        assert item.findtext(".//{*}responseIf//{*}baseValue") == str(question["points"])
        assert [{"label": choice.get("identifier"), "text": choice.text}
                for choice in item.findall(".//{*}simpleChoice")] == question["choices"]
        assert [v.text for v in item.findall(".//{*}correctResponse/{*}value")] == question["answer"]
        assert (item.find(".//{*}choiceInteraction").get("maxChoices") != "1") == question["multiple"]
        assert item.findtext("{*}modalFeedback/{*}p") == question["explanation"]


def squeezed(text):
    return re.sub(r"\s", "", text)


def points_text(exam, points):
    return f"{points}分" if exam["language"] == "zh" else f"{points}point" + "s" * (points > 1)


def check_print(exam, pages, key):
    """Checks the text, without whitespace, of the students' pages and of the key."""
    assert exam["seed"] in key and exam["seed"] not in pages and "practice:" not in pages
    for variant in exam["variants"]:
        total = points_text(exam, sum(question["points"] for question in variant["questions"]))
        assert total in pages and total in key
        for question in variant["questions"]:
            points = f"({points_text(exam, question['points'])})"
            assert points + squeezed(question["question"]) in pages, question["question"]
            choices = {c["label"]: squeezed(f"{c['label']}){c['text']}") for c in question["choices"]}
            assert "".join(choices.values()) in pages, choices
            explanation = squeezed(question["explanation"])
            answer = ";".join(choices[label] for label in question["answer"])
            assert points + answer + explanation in key, (answer, explanation)
            assert not explanation or explanation not in pages


# Pandoc cannot follow the layout commands of the real preamble.
PANDOC_PREAMBLE = r"""
\newcommand{\variant}[1]{\section{#1}} \newenvironment{question}[1]{(#1)}{}
\newcommand{\questionfigure}[1]{\includegraphics{#1}} \newcommand{\choice}[2]{#2)}
\newcommand{\textquotedbl}{\verb|"|} \newcommand{\textasciigrave}{\verb|`|}
"""


def check_source(data, path, key_path):
    """Reads LaTeX or Markdown with Pandoc, so that a missing escape changes the text."""
    exam = load(data)

    def read(name):
        with open(name, encoding="utf-8") as file:
            source = file.read()
        is_latex = name.endswith(".tex")
        if is_latex:
            source = PANDOC_PREAMBLE + source[source.index(r"\begin{document}"):]
        return subprocess.check_output(
            ["pandoc", "-f", "latex-smart" if is_latex else "markdown-smart", "--wrap=none"],
            input=source, encoding="utf-8").replace("’", "'")  # LaTeX typesets apostrophes so.
    pages, key = read(path), read(key_path)
    figures = set(re.findall(r'src="(.*?)"', pages))
    assert len(figures) == sum(bool(question["figure"]) for question in questions_of(exam))
    assert all(os.path.getsize(figure) > 0 for figure in figures)
    check_print(exam, *(squeezed(html.unescape(re.sub(r"<.*?>|[○□]", "", text)))
                        for text in (pages, key)))


def check_pdf(data, path, key_path):
    exam = load(data)
    pages, key = (subprocess.check_output(["pdftotext", "-raw", name, "-"], encoding="utf-8")
                  for name in (path, key_path))
    starts = [i for i, page in enumerate(pages.split("\f")) if exam["title"] in page]
    assert len(starts) == len(exam["variants"]) and all(i % 2 == 0 for i in starts), starts
    check_print(exam, squeezed(pages), squeezed(key))
    for variant in exam["variants"]:
        questions = enumerate(variant["questions"], 1)
        assert "".join(f"{n}." + "".join(q["answer"]) for n, q in questions) in squeezed(key)


globals()["check_" + sys.argv[1]](*sys.argv[2:])
