#!/bin/bash
# Compares two builds of raftarium in the CPU time and the file size of the same videos.
#
# Usage: tests/bench/video_bench.sh OLD_PROGRAM NEW_PROGRAM [RUNS]
#
# Both programs render the same script at the same fixed speed, so the videos have the same size and
# number of frames. CPU time is user plus system time, and includes ffmpeg. Each result is the
# median of RUNS alternating runs (default: 3).
set -euo pipefail
export LC_ALL=C
[ $# -ge 2 ] || { sed -n 's/^# Usage/usage/p' "$0" >&2; exit 2; }
python3 - "$1" "$2" "${3:-3}" <<'END'
import os, statistics, subprocess, sys, tempfile
programs, runs = sys.argv[1:3], int(sys.argv[3])
# Six seconds of video: a leader crashes, another is elected, and it commits a command.
script = 'seed 9\ncluster 5\nrun until leader\nrun 100ms\ncrash S1\nrun until leader\nput x 2 no-session\nrun 1s\n'
options = ['--from', '250ms', '--to', '550ms', '--speed', '1/20', '--size', '1600x900']

def cost(command):
    child = subprocess.Popen(command, stdout=subprocess.DEVNULL)
    _, status, used = os.wait4(child.pid, 0)
    if status != 0: sys.exit('failed: ' + ' '.join(command))
    return used.ru_utime + used.ru_stime

def duration(path):
    return float(subprocess.check_output(['ffprobe', '-v', 'error', '-of', 'csv=p=0', '-show_entries', 'format=duration', path]))

with tempfile.TemporaryDirectory() as folder:
    with open(folder + '/failover.raft', 'w') as file: file.write(script)
    for kind, fps in ('gif', 20), ('mp4', 30):
        paths = [f'{folder}/{name}.{kind}' for name in ('old', 'new')]
        commands = [[program, 'render', file.name, '-o', path, '--fps', str(fps)] + options for program, path in zip(programs, paths)]
        old, new = map(statistics.median, zip(*[[cost(command) for command in commands] for _ in range(runs)]))
        frames = {round(duration(path) * fps) for path in paths}
        if len(frames) != 1: sys.exit(f'the numbers of frames differ: {frames}')
        count = frames.pop()
        old_size, new_size = (os.path.getsize(path) // 1000 for path in paths)
        print(f'{kind}: {count} frames; {1000 * old / count:.1f} -> {1000 * new / count:.1f} ms of CPU per frame, '
              f'{old / new:.1f} times as fast; {old_size} -> {new_size} kB', flush=True)
END
