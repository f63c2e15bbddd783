#!/bin/bash
# Compares the CPU time of `explain` with that of `grep -c` for the same patterns and file.
#
# Usage: tests/bench/explain_bench.sh build/release/raftarium [MEGABYTES]
#
# In "busy", one line in twenty is from a real etcd incident; "incidents" has only such lines. Each
# result is the median of five runs.
set -euo pipefail
export LC_ALL=C
python3 - "$1" "${2:-1000}" "$(dirname "$0")/../.." <<'END'
import glob, gzip, os, re, statistics, subprocess, sys, tempfile
program, size, root = sys.argv[1], int(sys.argv[2]) * 10**6, sys.argv[3]
tables = ''.join(open(f).read() for f in glob.glob(root + '/raft/log_analysis/systems/*.cpp'))
rows = [raw or plain.replace('\\"', '"') for raw, plain in re.findall(r'LogEventKind::\w+,\s+(?:R"\((.*)\)"|"(.*)")[,}]', tables)]
keys = [max(re.split(r'\{\w*\}|=', row.split('|')[0]), key=len) for row in rows]
incident = gzip.open(root + '/tests/app/cli/logs/etcd/s1.log.gz').read()
chatter = (b'{"level":"warn","ts":"2026-12-25T11:00:00.000Z","caller":"etcdserver/util.go:163",'
           b'"msg":"apply request took too long","took":"218.5ms","expected-duration":"100ms"}\n')

def cost(command):
    child = subprocess.Popen(command, stdout=tempfile.TemporaryFile(), stderr=subprocess.DEVNULL)
    used = os.wait4(child.pid, 0)[2]
    return used.ru_utime + used.ru_stime, used.ru_maxrss // 1000

for name, between in ('busy', 19 * incident.count(b'\n')), ('incidents', 0):
    with tempfile.NamedTemporaryFile() as log:
        while log.tell() < size: log.write(incident + chatter * between)
        log.flush()
        commands = [program, 'explain', log.name], ['grep', '-c', '-e', '\n'.join(re.sub(r'[\[.]', r'\\\g<0>', k) for k in keys), log.name]
        rounds = [[cost(command) for command in commands] for _ in range(5)]
        ours, theirs = (statistics.median(one[i][0] for one in rounds) for i in (0, 1))
        print(f'{name}: explain {ours:.2f} s in {rounds[0][0][1]} MB, grep with {len(keys)} patterns {theirs:.2f} s, ratio {ours / theirs:.2f}')
END
