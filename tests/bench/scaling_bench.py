#!/usr/bin/env python3
"""Checks that time and memory grow no faster than the input.

Usage: tests/bench/scaling_bench.py PROGRAM [NAME...]

Each case runs once on an ordinary input, and once on an input ten times as large. Where a limit
(docs/reference/scripts.md) forbids that, the large input is at the limit. A NAME selects cases, and
may be a pattern such as 'open-*'. The searches (explore, fuzz, test, reconstruct) have no case.

CPU time is user plus system time, and includes ffmpeg and pandoc. Memory is the peak resident size
of the largest process; Linux reports at least this script's own, about 17 MB. A row is marked if
either grows more than twelvefold. The "start-up" cases show the cost that every other row includes.

The "open" cases start the real window, and end it as soon as the input is on screen. Needs Linux,
ffmpeg, pandoc, Xvfb, xdotool and xclip.

Exit status: 0 all cases ran, 1 a case failed or exceeded the time limit, 2 usage error.
"""

import contextlib
import fnmatch
import json
import multiprocessing
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

PROGRAM = os.path.abspath(sys.argv[1]) if len(sys.argv) > 1 else ""
FACTOR = 10
RATIO_MAX = 12
SECONDS_MAX = 120  # Of real time, for one run.
SETTINGS = Path("config/raftarium/settings.json")
NEW_CLUSTER = "cluster 5\ntimeout S1\nrun until leader S1"

# ---- The inputs. Each function writes its files, and returns the arguments that name them. ----


def write(name: str | Path, lines: Iterable[str]) -> list[str]:
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    with open(name, "w", encoding="utf-8") as file:
        file.writelines(line + "\n" for line in lines)
    return [str(name)]


def nothing(_: int) -> list[str]:
    return []


def session(writes: int, fault: str = "isolate S{}", repair: str = "heal") -> Iterator[str]:
    """A client writes and reads. After every 20 writes, the leader fails and is replaced."""
    yield NEW_CLUSTER
    for i in range(1, writes + 1):
        yield f"put k{i % 10} {i}\nrun 40ms"
        if i % 5 == 0:
            yield f"get k{i % 10}\nrun 40ms"
        if i % 20 == 0:
            old, new = (i // 20 - 1) % 5 + 1, i // 20 % 5 + 1
            yield f"{fault.format(old)}\ntimeout S{new}\nrun 100ms\n{repair.format(old)}\nrun 100ms"


def script(writes: int) -> list[str]:
    return write("in.raft", session(writes))


def restarts(writes: int) -> list[str]:
    """There are no snapshots, so Raft itself applies the whole log again after each restart."""
    return write("in.raft", session(writes, "crash S{}", "restart S{}"))


def random_faults(seconds: int) -> list[str]:
    return write("in.raft", ["cluster 5", "random-faults", f"run {seconds}s"])


def load(seconds: int) -> list[str]:
    return write("in.raft", [NEW_CLUSTER, "load 200/s", f"run {seconds}s"])


def panels(count: int) -> list[str]:
    steps = (f'put x {i}\nrun 40ms\nbookmark "Write {i}"' for i in range(count))
    return write("in.raft", [NEW_CLUSTER, *steps])


def render_lines(count: int) -> list[str]:
    steps = (f'put x {i}\nrun 40ms\nrender "{i}.svg --figure ring,logs"' for i in range(count))
    return write("in.raft", [NEW_CLUSTER, *steps])


def slide_lines(count: int, slides_per_cluster: int) -> Iterator[str]:
    for i in range(count):
        if i % slides_per_cluster == 0:
            yield NEW_CLUSTER
        yield f'put x {i}\nrun 30ms\nslide "Slide {i}"'
        yield f'say "The leader has replicated write number {i}."'


def lecture(slides: int) -> list[str]:
    return write("in.raft", slide_lines(slides, 5))


def lecture_of_one_cluster(slides: int) -> list[str]:
    return write("in.raft", slide_lines(slides, slides))


def lecture_of_many_layouts(slides: int) -> list[str]:
    """Slides of text alternate with pictures, while the cluster keeps running."""
    points = ["", 'point "A point."\n']
    pages = (f'run 300ms\nslide "Slide {i}"\n{points[i % 2]}say "A text."' for i in range(slides))
    return write("in.raft", [NEW_CLUSTER, *pages])


def lesson(pages: int) -> list[str]:
    """Each five pages have three texts, a question with a scene, and a task."""
    lines = ["# title: Lesson", "# lesson: X", NEW_CLUSTER]
    for i in range(pages // 5):
        lines += [
            f'say "The client sends write {i}."\nput x {i}\nrun 40ms\nsay "It is committed."',
            f'run 10ms\nask "S5 crashes. Can S1 commit write {i}?"',
            f'choice "Yes" right\nchoice "No" wrong shows "Scene {i}"',
            'task "Crash S5." until S5 crashed\nhint "Click S5."\ncrash S5\ndone',
            'restart S5\nrun 100ms\nsay "S5 is back."\nrun 10ms',
        ]
    for i in range(pages // 5):
        lines.append(f'scene "Scene {i}"\ncrash S5\nput y {i}\nrun 40ms\nsay "Four are enough."')
    return write("in.raft", lines)


def challenge(writes: int) -> list[str]:
    return write("in.raft", [*session(writes), 'goal "Crash S3." until S3 crashed'])


def submissions(count: int) -> list[str]:
    solution = Path(__file__).parents[1] / "app/cli/submissions/figure-6-mouse-play.raft"
    start, rest = solution.read_text(encoding="utf-8").split("\nput ", 1)
    waits = (f"run {i * 24989 % 5000 + 1}ms" for i in range(count))
    return [write(f"{i}.raft", [start, wait, "put " + rest])[0] for i, wait in enumerate(waits)]


def long_submission(writes: int) -> list[str]:
    start = "cluster 5\nhold election timers"
    goal = f'goal "Commit {writes} entries." until S1 commit {writes}'
    steps = (f"put x {i} to S1 at-once\nrun 40ms" for i in range(writes))
    attempt = [start, "timeout S1\nrun 100ms", *steps]
    return write("homework.raft", [start, goal]) + write("in.raft", attempt)


def as_saved(lines: Iterable[str]) -> list[str]:
    """Returns the lines as Save writes them, after their checksum (FNV-1a)."""
    text = "\n".join(["# format: 1", "# open: complete", "seed 1", *lines])
    checksum = 0xCBF29CE484222325
    for byte in (text + "\n").encode():
        checksum = (checksum ^ byte) * 0x100000001B3 % 2**64
    return [f"# Saved by Raftarium, checksum {checksum}", text]


def saved_run(writes: int) -> list[str]:
    return write("in.raft", as_saved(session(writes)))


def saved_branches(count: int) -> list[str]:
    """At each step, the user has tried a crash on a branch, and has then gone on with the run."""
    steps = (
        f'put x {i}\nrun 40ms\nbookmark "Write {i}"\n'
        f"branch what-if-{i}\ncrash S1\nrun 400ms\nswitch main"
        for i in range(count - 1)
    )
    return write("in.raft", as_saved([NEW_CLUSTER, *steps]))


def autosave(writes: int) -> list[str]:
    record = "# autosave: " + json.dumps({"saved-at-ms": 1, "from-course": False})
    write("state/raftarium/runs/1.raft", [record, *as_saved(session(writes))])
    point = json.dumps({"kind": "sandbox", "autosave": 1, "saved-at-ms": 1, "first-autosave": 1})
    write(SETTINGS, [json.dumps({"format": 2, "sandbox": point})])
    return ["#open=sandbox"]


def story_link(slides: int) -> list[str]:
    write("in.raft", ["# title: Talk", *slide_lines(slides, 5)])
    return [tool(PROGRAM, "link", "in.raft").strip() + "&page=" + str(slides)]


def action_link(writes: int) -> list[str]:
    return ["#do=run+until+leader;" + ";".join(f"put+x+{i};40ms" for i in range(writes))]


def trace_lines(writes: int, has_messages: bool = False) -> Iterator[dict[str, object]]:
    """Three servers print what changes, as in docs/traces.md. A term lasts for 20 writes."""
    yield {"at": 0, "members": [0, 1, 2]}
    for i in range(writes):
        term, leader, at = i // 20 + 1, i // 20 % 3, i / 20
        servers = [leader, (leader + 1) % 3, (leader + 2) % 3]
        if i % 20 == 0:
            for server in servers:
                role = "candidate" if server == leader else "follower"
                yield {"at": at, "server": server, "term": term, "role": role, "vote": leader}
            yield {"at": at, "server": leader, "role": "leader"}
        for server in servers:
            if has_messages and server != leader:
                message = {"id": 3 * i + server, "to": server, "type": "AppendEntries"}
                yield {"at": at + 0.01, "server": leader, "send": message}
                yield {"at": at + 0.01, "server": server, "receive": message["id"]}
            yield {"at": at + 0.01, "server": server, "from": i + 1, "log": [[term, f"x={i}"]]}
        for server in servers:
            yield {"at": at + 0.02, "server": server, "commit": i + 1}


def trace(writes: int) -> list[str]:
    return write("in.jsonl", map(json.dumps, trace_lines(writes)))


def trace_with_messages(writes: int) -> list[str]:
    return write("in.jsonl", map(json.dumps, trace_lines(writes, has_messages=True)))


def trace_array(writes: int) -> list[str]:
    return write("in.json", ["[" + ",\n".join(map(json.dumps, trace_lines(writes))) + "]"])


def trace_per_server(writes: int) -> list[str]:
    names = []
    for server in range(3):
        lines = (line for line in trace_lines(writes) if line.get("server", 0) == server)
        names += write(f"{server}.jsonl", map(json.dumps, lines))
    return names


def trace_of_tests(tests: int) -> list[str]:
    """The output of `go test -v`."""
    run = "\n".join(map(json.dumps, trace_lines(50)))
    texts = (f"=== RUN   Test{i}\n{run}\n--- PASS: Test{i} (2.50s)" for i in range(tests))
    return write("in.txt", texts)


def trace_script(writes: int) -> list[str]:
    """The replay of a trace, which is also the form in which `raftarium test` saves a failure."""
    tool(PROGRAM, "run", *trace_with_messages(writes), "-o", "in.raft")
    return ["in.raft"]


def progress(count: int) -> list[str]:
    results = [
        {"id": f"practice:who-can-win:{i}:2", "time": i + 1, "day": i // 10, "correct": True}
        for i in range(count)
    ]
    places = [{"lesson": f"file {i}.raft", "time": i + 1, "page": 3} for i in range(count // 5)]
    stored = {"clock": count, "results": results, "places": places}
    return write("in.json", [json.dumps({"format": 2, "progress": stored})])


def table(rows: int, entries: int) -> list[str]:
    """Writes the text to paste, and a script that opens the state editor."""
    terms = [str(i // 4 + 1) for i in range(entries)]
    logs = ("\t".join([f"S{row + 1}", *terms[: entries - row % 3]]) for row in range(rows))
    write("clipboard.txt", logs)
    return write("in.raft", ["cluster 3", "given S1 log [1]", "reconstruct"])


def long_table(entries: int) -> list[str]:
    return table(7, entries)


def wide_table(servers: int) -> list[str]:
    return table(servers, 200)


def query(words: int) -> list[str]:
    question = "why can a leader not commit an entry from earlier terms "
    return (question * words).split()[:words]


def runs(count: int) -> list[str]:
    return ["runs", str(count)]


# ---- The cases ----


class Case(NamedTuple):
    name: str
    size: int  # Of the ordinary input.
    unit: str
    make_input: Callable[[int], list[str]]
    # Comes before the input's arguments. "{n}" is the size, and "<" redirects standard input.
    command: str = ""
    title: str = ""  # Of the window, once the input is open. Empty for a subcommand.
    # The settings file has this text only after a successful opening.
    saved_text: str = '"resume-point": "{'


FILE_TITLE = "in.raft – Raftarium"
PASTED_LOG = '"1 1 1 1 2 2 2 2 3'
VIDEO = "render --size 960x540 --speed 1/10 -o out"
EXPERIMENT = "experiment failover --jobs 1"

CASES = [
    Case("start-up", 0, "", nothing, "--version"),
    Case("list", 20, "words", query, "list"),
    Case("run", 2000, "writes", script, "run"),
    Case("run-all", 1000, "writes", script, "run --all"),
    Case("run-json", 500, "writes", script, "run --json"),
    Case("run-summary", 500, "writes", script, "run --summary"),
    Case("run-rounds", 150, "writes", script, "run --rounds"),
    Case("run-restarts", 1000, "writes", restarts, "run"),
    Case("run-load", 30, "seconds", load, "run"),
    Case("run-random-faults", 100, "seconds", random_faults, "run"),
    Case("run-branches", 100, "branches", saved_branches, "run"),
    Case("run-lesson", 100, "pages", lesson, "run"),
    Case("run-lecture", 500, "slides", lecture, "run"),
    Case("run-link", 45, "writes", action_link, "run"),
    Case("mark-class", 100, "files", submissions, "run challenge-figure-6"),
    Case("mark-long-run", 500, "writes", long_submission, "run"),
    Case("trace", 900, "writes", trace, "run"),
    Case("trace-messages", 900, "writes", trace_with_messages, "run --all"),
    Case("trace-array", 900, "writes", trace_array, "run"),
    Case("trace-files", 900, "writes", trace_per_server, "run"),
    Case("trace-tests", 50, "tests", trace_of_tests, "run"),
    Case("trace-to-script", 900, "writes", trace, "run -o out.raft"),
    Case("drive", 500, "writes", script, "drive <"),
    Case("export", 5000, "slides", lecture, "export --lang en"),
    Case("link", 50, "slides", lecture, "link"),
    Case("experiment", 1000, "runs", runs, EXPERIMENT),
    *(
        Case(f"experiment-{kind}", 1000, "runs", runs, f"{EXPERIMENT} -o out.{kind}")
        for kind in ("csv", "json", "svg", "pdf", "png", "raft")
    ),
    Case("screenshot", 1000, "writes", script, "render -o out.png"),
    Case("screenshot-page", 50, "pages", lesson, "render -o out.png --page {n}"),
    *(
        Case(f"figure-{kind}", 1000, "writes", script, f"render --figure ring,logs -o out.{kind}")
        for kind in ("svg", "pdf", "png")
    ),
    Case("figure-diagram", 2, "writes", script, "render --figure diagram --from 0s -o out.svg"),
    Case("figure-clients", 200, "writes", script, "render --figure clients --from 0s -o out.svg"),
    Case("figure-terms", 1000, "writes", script, "render --figure terms -o out.svg"),
    Case("figure-panels", 2, "panels", panels, "render --figure logs --at bookmarks -o out.svg"),
    Case("figure-lines", 20, "figures", render_lines, "render --out-dir out"),
    Case("summary-svg", 20, "writes", script, "render --summary -o out.svg"),
    Case("summary-raft", 200, "writes", script, "render --summary -o out.raft"),
    *(Case(kind, 5, "writes", script, f"{VIDEO}.{kind}") for kind in ("gif", "mp4", "webm")),
    Case("gif-captions", 3, "writes", script, "render --size 960x540 -o out.gif"),
    Case("slides-pdf", 50, "slides", lecture, "slides -o out.pdf"),
    Case("slides-pptx", 50, "slides", lecture, "slides -o out.pptx"),
    Case("slides-pdf-one-cluster", 50, "slides", lecture_of_one_cluster, "slides -o out.pdf"),
    Case("slides-pdf-many-layouts", 50, "slides", lecture_of_many_layouts, "slides -o out.pdf"),
    Case("slides-pptx-one-cluster", 50, "slides", lecture_of_one_cluster, "slides -o out.pptx"),
    Case("open-start-up", 0, "", nothing, title="Raftarium", saved_text=""),
    Case("open-script", 2000, "writes", script, title=FILE_TITLE),
    Case("open-saved-run", 2000, "writes", saved_run, title=FILE_TITLE),
    Case("open-branches", 100, "branches", saved_branches, title=FILE_TITLE),
    Case("open-autosave", 2000, "writes", autosave, title="Sandbox – Raftarium"),
    Case("open-lesson", 500, "pages", lesson, title=FILE_TITLE),
    Case("open-lecture", 500, "slides", lecture, title=FILE_TITLE),
    Case("open-challenge", 50, "writes", challenge, title=FILE_TITLE),
    Case("open-trace", 900, "writes", trace, title="in.jsonl – Raftarium"),
    Case("open-trace-script", 900, "writes", trace_script, title=FILE_TITLE),
    Case("open-story-link", 50, "slides", story_link, title="Talk – Raftarium"),
    Case("open-action-link", 45, "writes", action_link, title="Shared run – Raftarium"),
    Case("open-progress", 100, "results", progress, title="Raftarium", saved_text="who-can-win"),
    Case("open-table-long", 20, "entries", long_table, "", FILE_TITLE, PASTED_LOG),
    Case("open-table-wide", 9, "servers", wide_table, "", FILE_TITLE, PASTED_LOG),
]

# ---- The measurement ----


class Failure(Exception):
    pass


class Cost(NamedTuple):
    seconds: float
    megabytes: float


def tool(*command: str) -> str:
    """Runs a command that is not measured, and returns its output."""
    done = subprocess.run(command, capture_output=True, text=True, timeout=SECONDS_MAX, check=True)
    return done.stdout


@contextlib.contextmanager
def display() -> Iterator[None]:
    """Starts an X server, and names it in the environment."""
    command = ["Xvfb", "-noreset", "-displayfd", "1", "-screen", "0", "1600x900x24"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as server:
        try:
            number = server.stdout.readline().decode().strip() if server.stdout else ""
            if not number:
                raise Failure("Xvfb does not start")
            os.environ["DISPLAY"] = ":" + number
            yield
        finally:
            server.terminate()


def has_saved(text: str) -> bool:
    return SETTINGS.exists() and text in SETTINGS.read_text(encoding="utf-8")


def use_window(case: Case, pid: int) -> Iterator[None]:
    """Ends the program once its input is open. Yields whenever it has to wait."""
    search = ["xdotool", "search", "--onlyvisible", "--name", f"^{case.title}$"]
    while not (window := subprocess.run(search, capture_output=True, check=False).stdout.strip()):
        yield
    if Path("clipboard.txt").exists():
        # xclip stays in the background until the X server ends.
        copy = ["xclip", "-selection", "clipboard", "clipboard.txt"]
        subprocess.run(copy, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
        tool("xdotool", "windowfocus", window.decode(), "sleep", "1", "key", "ctrl+v")
        while not has_saved(case.saved_text):
            yield
    os.kill(pid, signal.SIGTERM)


def run(case: Case, size: int) -> Cost:
    """Runs a case in the current folder, which is empty."""
    # Another process makes the input, because the program inherits this one's peak memory.
    with multiprocessing.get_context("fork").Pool(1) as pool:
        arguments = case.command.format(n=size).split() + pool.apply(case.make_input, [size])
    source = os.devnull
    if "<" in arguments:
        *arguments, _, source = arguments
    with open(source, "rb") as stdin, open("output", "wb") as output:
        child = subprocess.Popen(
            [PROGRAM, *arguments], stdin=stdin, stdout=output, stderr=output, process_group=0
        )
    steps = use_window(case, child.pid) if case.title else iter(())
    deadline = time.monotonic() + SECONDS_MAX
    try:
        while (ended := os.wait4(child.pid, os.WNOHANG))[0] == 0:
            if time.monotonic() > deadline:
                raise Failure(f"not finished after {SECONDS_MAX} s")
            next(steps, None)
            time.sleep(0.02)
    except BaseException:
        os.killpg(child.pid, signal.SIGKILL)
        child.wait()
        raise
    _, status, used = ended
    child.returncode = os.waitstatus_to_exitcode(status)
    last_line = ""
    with open("output", encoding="utf-8", errors="replace") as lines:
        for last_line in lines:
            # drive reports a rejected command only in its answer.
            if '"ok":false' in last_line[:100]:
                raise Failure(last_line.strip()[:200])
    if child.returncode != 0:
        raise Failure(f"exit status {child.returncode}: {last_line.strip()[:200]}")
    if case.title and case.saved_text and not has_saved(case.saved_text):
        raise Failure("the window has not opened the input")
    return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss / 1024)


def measure(case: Case, size: int) -> Cost:
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        os.environ["HOME"] = folder
        for name in "config", "state", "cache", "data":
            os.environ[f"XDG_{name.upper()}_HOME"] = f"{folder}/{name}"
        with display() if case.title else contextlib.nullcontext():
            return run(case, size)


def report(case: Case) -> bool:
    """Prints the row of a case. Returns whether both runs have succeeded."""
    sizes = case.size, case.size * FACTOR
    print(f"{case.name:24}{sizes[0]:6}{sizes[1]:7} {case.unit:9}", end="", flush=True)
    costs = []
    for size in sizes:
        try:
            costs.append(measure(case, size))
        except (Failure, OSError, subprocess.SubprocessError) as error:
            print(f"FAILED at size {size}: {error}", flush=True)
            return False
    small, large = costs
    ratio = large.seconds / small.seconds
    is_marked = max(ratio, large.megabytes / small.megabytes) > RATIO_MAX
    print(
        f"{small.seconds:7.2f}{large.seconds:8.2f}{ratio:7.1f}"
        f"{small.megabytes:7.0f}{large.megabytes:8.0f}{'  superlinear' if is_marked else ''}",
        flush=True,
    )
    return True


def main() -> int:
    names = [case.name for case in CASES]
    selections = [fnmatch.filter(names, pattern) for pattern in sys.argv[2:] or ["*"]]
    if not os.access(PROGRAM, os.X_OK) or not all(selections):
        print(f"usage: {sys.argv[0]} PROGRAM [NAME...]\nnames:", *names, file=sys.stderr)
        return 2
    os.environ["LC_ALL"] = "C.UTF-8"
    for name in "DISPLAY", "WAYLAND_DISPLAY", "LANGUAGE":
        os.environ.pop(name, None)
    print(f"{'case':24}{'size':>6}{'x10':>7} {'':9}  CPU s     x10  ratio     MB     x10")
    results = [report(case) for case in CASES if any(case.name in each for each in selections)]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
