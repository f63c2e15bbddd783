#!/usr/bin/env python3
"""Measures the CPU time that `raftarium fuzz` needs, on one core, to find and shrink a bug.

Without MUTATIONS, it measures each injectable bug. Otherwise it links a program with each mutation
in the given files. NAME.txt changes raft/protocol/NAME.cpp, in the format of
tests/raft/protocol/mutations.sh, except that one mutation may have several replacements.

Each row gives the median over disjoint seed ranges, and how the ranges ended. A bug counts as found
if the failure occurs within the limit, even if shrinking it takes longer. So does a crash, which is
usually a failed RAFT_CHECK. Needs Linux and a finished release build.

Examples:
  tests/bench/find_bugs.py
  tests/bench/find_bugs.py tests/bench/snapshot_bug/compaction.txt --limit 30
  tests/bench/find_bugs.py tests/raft/protocol/mutations/{reads,leases}.txt --ranges 1
"""
import argparse
import collections
import json
import math
import os
import pathlib
import re
import resource
import shlex
import signal
import statistics
import subprocess
import tempfile
import time

SEEDS_PER_RANGE = 10**9
SHRINKING_SECONDS_MAX = 60


def cpu_seconds_of(process):
    fields = pathlib.Path(f"/proc/{process.pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def fuzz(command, number, limit):
    """Fuzzes seed range `number`. Returns (CPU seconds or infinity, name of the outcome)."""
    seeds = f"{number * SEEDS_PER_RANGE + 1}..{(number + 1) * SEEDS_PER_RANGE}"
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    with tempfile.TemporaryFile("w+") as output:
        process = subprocess.Popen(
            [*command, "--seeds", seeds, "--jobs", "1", "--json"], stdout=output, stderr=output
        )
        # The option --time would count the time that other processes take.
        interrupted = False
        while process.poll() is None:
            used = cpu_seconds_of(process)
            if used > limit + SHRINKING_SECONDS_MAX:
                process.kill()
                process.wait()
                return math.inf, "did not end"
            if used > limit and not interrupted:
                process.send_signal(signal.SIGTERM)
                interrupted = True
            time.sleep(0.02)
        output.seek(0)
        first_line = output.readline()
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    seconds = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    if -process.returncode in (signal.SIGABRT, signal.SIGSEGV, signal.SIGFPE):
        return seconds, "crash"
    if process.returncode == 1:
        return seconds, json.loads(first_line)["name"]
    if process.returncode != 0:
        raise SystemExit(f"{shlex.join(command)} failed: {first_line}")
    return math.inf, "not found"


def measure(name, command, args):
    """Prints one row. Returns whether the median range found the bug."""
    results = [fuzz(command, number, args.limit) for number in range(args.ranges)]
    median = statistics.median(seconds for seconds, _ in results)
    outcomes = collections.Counter(outcome for _, outcome in results).most_common()
    shown = f"{median:.2f}" if median < math.inf else f">{args.limit:g}"
    print(f"{shown:>6} s  {name}  ({', '.join(f'{n} {o}' for o, n in outcomes)})", flush=True)
    return median < math.inf


def read_mutations(path):
    """Yields (name, [(old text, new text), ...])."""
    text = re.sub(r"^#.*\n", "", path.read_text(), flags=re.M)
    for name, body in re.findall(r"^([^-+\n].*)\n((?:[-+].*\n?)+)", text, re.M):
        hunks = re.findall(r"((?:^-.*\n)+)((?:^\+.*\n?)+)", body, re.M)
        yield name, [
            ["\n".join(line[2:] for line in side.splitlines()) for side in hunk] for hunk in hunks
        ]


def mutants(args, folder):
    """Yields (name, command) for a program with each mutation."""
    build = args.root / "build/release"
    link = subprocess.check_output(["ninja", "-t", "commands", "-s", "raftarium"], cwd=build)
    link = shlex.split(link.decode().split("&&")[1])
    link[link.index("-o") + 1] = str(folder / "raftarium")

    def compile_to(source, stem):
        subprocess.run(
            ["ccache", link[0], "-std=c++20", "-O2", "-fno-exceptions", "-w", f"-I{args.root}"]
            + ["-c", source, "-o", folder / f"{stem}.o"],
            check=True,
        )
        return folder / f"{stem}.o"

    sources = {source.stem: source for source in args.root.glob("raft/protocol/*.cpp")}
    objects = {stem: compile_to(source, stem) for stem, source in sources.items()}
    for path in args.mutations:
        for name, hunks in read_mutations(path):
            text = sources[path.stem].read_text()
            for old, new in hunks:
                if text.count(old) != 1:
                    raise SystemExit(f"{path}: {name}: the original text must occur exactly once")
                text = text.replace(old, new)
            (folder / "mutant.cpp").write_text(text)
            mutated = {**objects, path.stem: compile_to(folder / "mutant.cpp", "mutant")}
            others = [word for word in link[1:] if "raft_protocol" not in word]
            subprocess.run([link[0], *mutated.values(), *others], cwd=build, check=True)
            yield f"{path.stem}: {name}", [str(folder / "raftarium"), "fuzz"]


def injectable_bugs(args):
    """Yields (name, command) for each injectable bug that does harm."""
    for name, bug in json.loads((args.root / "assets/data/bugs.json").read_text()).items():
        if "harmless" in bug:
            continue
        yield name, [str(args.root / "build/release/raftarium"), "fuzz", "--break", name]


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("mutations", nargs="*", type=pathlib.Path, metavar="MUTATIONS")
    parser.add_argument("--ranges", type=int, default=10, help="seed ranges (default: 10)")
    parser.add_argument("--limit", type=float, default=10, help="CPU s per range (default: 10)")
    parser.add_argument(
        "--root",
        type=lambda path: pathlib.Path(path).resolve(),
        default=pathlib.Path(__file__).resolve().parents[2],
        help="the checkout to measure (default: this one)",
    )
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        cases = mutants(args, pathlib.Path(folder)) if args.mutations else injectable_bugs(args)
        found = [measure(name, command, args) for name, command in cases]
    print(f"{sum(found)} of {len(found)} found")


if __name__ == "__main__":
    main()
