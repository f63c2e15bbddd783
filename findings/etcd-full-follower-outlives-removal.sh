#!/bin/bash
# One etcd follower without space stops all writes, also after it was removed.
#
# Version:   etcd 3.4.23, Debian 12's package 3.4.23-4+b4.
# Expected:  the other two are a majority, and go on; at the latest once it is no member.
# Behaviour: its NOSPACE alarm holds for the whole cluster, and stays when the member goes.
# Seen:      "database space exceeded" before and after the removal; a revision once disarmed.
# For us:    docs/real-systems.md; Raftarium has no space quota.
#
# Needs apt-get's lists, curl, and the ports named below.
set -euo pipefail
folder=$(mktemp -d)
trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait 2>/dev/null; rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq etcd-server=3.4.23-4+b4 2>/dev/null
dpkg-deb -x ./*.deb root

peers=s1=http://127.0.0.1:24111,s2=http://127.0.0.1:24112,s3=http://127.0.0.1:24113
start() {
    local peer=http://127.0.0.1:2411$1 client=http://127.0.0.1:2410$1
    root/usr/bin/etcd --name "s$1" --initial-cluster "$peers" --listen-peer-urls "$peer" \
        --initial-advertise-peer-urls "$peer" --listen-client-urls "$client" \
        --advertise-client-urls "$client" "${@:2}" >>"s$1.log" 2>&1 &
}
ask() { curl -s --noproxy '*' -m 10 -d "$3" "http://127.0.0.1:2410$1/v3/$2" || true; }
status() { ask "$1" maintenance/status {} | sed -n "s/.*\"$2\":\"\([0-9]*\)\".*/\1/p"; }

start 1; start 2; sleep 6
start 3 --quota-backend-bytes 1000000; sleep 6
full=$(status 3 member_id)
value=$(head -c 50000 /dev/zero | base64 -w0)
for _ in {1..40}; do
    before=$(ask 1 kv/put "{\"key\":\"YQ==\",\"value\":\"$value\"}")
    sleep 0.15
done
members=$(ask 1 cluster/member/remove "{\"ID\":\"$full\"}" | grep -o peerURLs | wc -l)
sleep 3
after=$(ask 1 kv/put '{"key":"YQ=="}')
ask 1 maintenance/alarm "{\"action\":2,\"alarm\":1,\"memberID\":\"$full\"}" >/dev/null
disarmed=$(ask 1 kv/put '{"key":"YQ=="}')
printf '%s\n' "full: $before" "with $members members: $after" "disarmed: $disarmed"
[[ $before = *exceeded* && $members = 2 && $after = *exceeded* && $disarmed = *revision* ]]
