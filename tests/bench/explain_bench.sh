#!/bin/bash
# CPU seconds of `explain` beside `grep -c` with the keys of as many patterns, on the same file.
#
# Usage: tests/bench/explain_bench.sh build/release/raftarium [MEGABYTES]
#
# "busy" is a real accident of etcd among its usual chatter, one line in twenty; "accidents" is
# nothing but accidents, one behind the other. Each figure is the median of five.
set -euo pipefail
export LC_ALL=C
python3 - "$1" "${2:-1000}" "$(dirname "$0")/../.." <<'END'
import glob, gzip, os, re, statistics, subprocess, sys, tempfile
program, size, root = sys.argv[1], int(sys.argv[2]) * 10**6, sys.argv[3]
tables = ''.join(open(f).read() for f in glob.glob(root + '/raft/logs/systems/*.cpp'))
rows = [raw or plain for raw, plain in re.findall(r'Says::\w+,\s+(?:R"\((.*)\)"|"(.*)")\}', tables)]
keys = [max(re.split(r'\{\w*\}', row.split('|')[0]), key=len) for row in rows]
accident = gzip.open(root + '/tests/app/logs/etcd/s1.log.gz').read()
chatter = (b'{"level":"warn","ts":"2026-12-25T11:00:00.000Z","caller":"etcdserver/util.go:163",'
           b'"msg":"apply request took too long","took":"218.5ms","expected-duration":"100ms"}\n')

def cost(command):
    child = subprocess.Popen(command, stdout=tempfile.TemporaryFile(), stderr=subprocess.DEVNULL)
    used = os.wait4(child.pid, 0)[2]
    return used.ru_utime + used.ru_stime, used.ru_maxrss // 1000

for name, between in ('busy', 19 * accident.count(b'\n')), ('accidents', 0):
    with tempfile.NamedTemporaryFile() as log:
        while log.tell() < size: log.write(accident + chatter * between)
        log.flush()
        commands = [program, 'explain', log.name], ['grep', '-c', '\n'.join(re.sub(r'[\[.]', r'\\\g<0>', k) for k in keys), log.name]
        rounds = [[cost(command) for command in commands] for _ in range(5)]
        ours, theirs = (statistics.median(one[i][0] for one in rounds) for i in (0, 1))
        print(f'{name}: explain {ours:.2f} s in {rounds[0][0][1]} MB, grep with {len(keys)} patterns {theirs:.2f} s, ratio {ours / theirs:.2f}')
END
