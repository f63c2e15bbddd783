#!/bin/bash
# Compares two builds of raftarium in the CPU time and the file size of the same videos.
#
# Usage: tests/bench/video_bench.sh OLD_PROGRAM NEW_PROGRAM [RUNS]
#
# "gif" and "mp4" are one script at a fixed speed, so both videos have the same length and no still
# pictures. "figure-8" is `render figure-8 -o f8.mp4`, whose length depends on the program; compare
# the cost per second of video too. CPU time is user plus system time, and includes ffmpeg. Each
# result is the median of RUNS alternating runs (default: 3).
set -euo pipefail
export LC_ALL=C
[ $# -ge 2 ] || { sed -n 's/^# Usage/usage/p' "$0" >&2; exit 2; }
python3 - "$1" "$2" "${3:-3}" <<'END'
import os, statistics, subprocess, sys, tempfile
programs, runs = sys.argv[1:3], int(sys.argv[3])
# Six seconds of video: a leader crashes, another is elected, and it commits a command.
script = 'seed 9\ncluster 5 extended\nrun until leader\nrun 100ms\ncrash S1\nrun until leader\nput x 2 no-session\nrun 1s\n'
options = ['--from', '250ms', '--to', '550ms', '--speed', '1/20', '--size', '1600x900']

def cost(command):
    child = subprocess.Popen(command, stdout=subprocess.DEVNULL)
    _, status, used = os.wait4(child.pid, 0)
    if status != 0: sys.exit('failed: ' + ' '.join(command))
    return used.ru_utime + used.ru_stime

def probe(path, entry):
    return float(subprocess.check_output(['ffprobe', '-v', 'error', '-count_packets', '-of', 'csv=p=0', '-show_entries', entry, path]))

with tempfile.TemporaryDirectory() as folder:
    with open(folder + '/failover.raft', 'w') as file: file.write(script)
    for name, kind, arguments in ('gif', 'gif', [file.name] + options), ('mp4', 'mp4', [file.name] + options), ('figure-8', 'mp4', ['figure-8']):
        paths = [f'{folder}/{name}-{which}.{kind}' for which in ('old', 'new')]
        commands = [[program, 'render', '-o', path] + arguments for program, path in zip(programs, paths)]
        costs = list(map(statistics.median, zip(*[[cost(command) for command in commands] for _ in range(runs)])))
        for which, path, seconds in zip(('old', 'new'), paths, costs):
            length = probe(path, 'format=duration')
            print(f'{name} {which}: {seconds:.1f} s of CPU for {length:.1f} s of video, {seconds / length:.3f} s per second; '
                  f'{probe(path, "stream=nb_read_packets"):.0f} encoded frames, {os.path.getsize(path) // 1000} kB')
        print(f'{name}: {100 * costs[1] / costs[0]:.0f}% of the old CPU time', flush=True)
END
