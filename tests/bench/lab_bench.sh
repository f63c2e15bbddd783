#!/bin/bash
# Compares the waiting time of a Raft lab's own tests with that of `raftarium test` for as much
# cluster time.
#
# Usage: tests/bench/lab_bench.sh build/release/raftarium LAB_FOLDER [SECONDS]
#
# LAB_FOLDER is the folder of raft.go, with the lab's tests; it must pass Raftarium's. The lab's
# tests run in real time, for five to ten minutes, so their cluster time is their waiting time. To
# skip them, give the SECONDS that they took earlier. Both sides are compiled once beforehand, so
# that Go's build cache is warm. Raftarium's times include its own `go build`; the lab's do not.
set -euo pipefail
python3 - "$@" <<'END'
import json, os, subprocess, sys, tempfile, time
program, lab = os.path.abspath(sys.argv[1]), sys.argv[2]

def measure(*command, may_fail=False, **options):
    """Returns the waiting time, the CPU time and the output."""
    before = os.times()
    start = time.monotonic()
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, errors='replace', **options)
    if done.returncode != 0 and not may_fail: sys.exit(f'{" ".join(command)} failed:\n{done.stdout[-2000:]}')
    return time.monotonic() - start, sum(os.times()[2:4]) - sum(before[2:4]), done.stdout

if len(sys.argv) > 3:
    theirs = float(sys.argv[3])
else:
    with tempfile.TemporaryDirectory() as folder:
        measure('go', 'test', '-c', '-vet=off', '-o', folder + '/tests', cwd=lab)
        theirs, cpu, output = measure(folder + '/tests', may_fail=True, cwd=lab, stderr=subprocess.STDOUT)
    print(f"the lab's tests: {theirs:.0f} s of waiting, {cpu:.1f} s of CPU time, {output.count('--- FAIL')} failed", flush=True)

def simulate(seeds):
    waiting, cpu, output = measure(program, 'test', '--json', '--seeds', f'1..{seeds}', lab)
    return waiting, cpu, sum(json.loads(line).get('milliseconds', 0) for line in output.splitlines()) / 1000

seeds, simulated = 1, simulate(1)[2]
while simulated < theirs:
    seeds = max(seeds + 1, int(seeds * min(theirs / simulated, 4)))
    simulated = simulate(seeds)[2]
waiting, cpu, _ = sorted(simulate(seeds) for _ in range(3))[1]
print(f'raftarium test, {4 * seeds} runs on {os.cpu_count()} cores: {simulated:.0f} s of cluster time in '
      f'{waiting:.2f} s of waiting, {cpu:.2f} s of CPU time (median of three)')
print(f'ratio of waiting times: 1 to {theirs / waiting:.0f}; with one idle core: 1 to {theirs / cpu:.0f}')
END
