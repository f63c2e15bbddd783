#!/bin/bash
# etcd calls a cluster unhealthy whose members all report health.
#
# Version:   etcd 3.4.23, Debian 12's package 3.4.23-4+b4.
# Expected:  once every /health says true, a learner can be added: it changes no majority.
# Behaviour: that is refused until all members have been connected for some seconds.
# Seen:      3 times {"health":"true"}, then "etcdserver: unhealthy cluster"; 7 s later it is added.
# For us:    docs/real-systems.md; `add` is never refused for that.
#
# Needs apt-get's lists, curl, and the ports named below.
set -euo pipefail
folder=$(mktemp -d)
trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait 2>/dev/null; rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq etcd-server=3.4.23-4+b4 2>/dev/null
dpkg-deb -x ./*.deb root

peers=s1=http://127.0.0.1:24311,s2=http://127.0.0.1:24312,s3=http://127.0.0.1:24313
start() {
    local peer=http://127.0.0.1:2431$1 client=http://127.0.0.1:2430$1
    root/usr/bin/etcd --name "s$1" --initial-cluster "$peers" --listen-peer-urls "$peer" \
        --initial-advertise-peer-urls "$peer" --listen-client-urls "$client" \
        --advertise-client-urls "$client" "${@:2}" >>"s$1.log" 2>&1 &
    pid[$1]=$!
}
ask() { curl -s --noproxy '*' -m 10 -d "$3" "http://127.0.0.1:2430$1/v3/$2" || true; }
status() { ask "$1" maintenance/status {} | sed -n "s/.*\"$2\":\"\([0-9]*\)\".*/\1/p"; }
leader() {
    for i; do [ "$(status "$i" leader)" != "$(status "$i" member_id)" ] || echo "$i"; done
}
healthy() { curl -s --noproxy '*' -m 2 http://127.0.0.1:2430{1,2,3}/health | grep -o true | wc -l; }
add() { ask "$first" cluster/member/add '{"peerURLs":["http://127.0.0.1:24314"],"isLearner":true}'; }

start 1; start 2; start 3; sleep 12
first=$(leader 1 2 3)
follower=$((first % 3 + 1))
kill "${pid[follower]}"; wait "${pid[follower]}" || true
start "$follower"; sleep 2.5
count=$(healthy)
soon=$(add)
sleep 7
later=$(add)
printf '%s\n' "$count healthy: $soon" "later: ${later:0:200}"
[[ $count = 3 && $soon = *"unhealthy cluster"* && $later = *isLearner* ]]
