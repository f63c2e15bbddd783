#!/bin/bash
# An etcd leader that is removed leaves without a hand-over, though at SIGTERM it makes one.
#
# Version:   etcd 3.4.23, Debian 12's package 3.4.23-4+b4.
# Expected:  a planned removal costs no more than a planned stop, 0.07 s.
# Behaviour: the others wait for their election timeout, as after a crash.
# Seen:      a new leader after more than 0.8 s, and no MsgTimeoutNow in any log.
# For us:    docs/real-systems.md; `remove` does not transfer leadership either.
#
# Needs apt-get's lists, curl, and the ports named below.
set -euo pipefail
folder=$(mktemp -d)
trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait 2>/dev/null; rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq etcd-server=3.4.23-4+b4 2>/dev/null
dpkg-deb -x ./*.deb root

peers=s1=http://127.0.0.1:24411,s2=http://127.0.0.1:24412,s3=http://127.0.0.1:24413
start() {
    local peer=http://127.0.0.1:2441$1 client=http://127.0.0.1:2440$1
    root/usr/bin/etcd --name "s$1" --initial-cluster "$peers" --listen-peer-urls "$peer" \
        --initial-advertise-peer-urls "$peer" --listen-client-urls "$client" \
        --advertise-client-urls "$client" "${@:2}" >>"s$1.log" 2>&1 &
}
ask() { curl -s --noproxy '*' -m 10 -d "$3" "http://127.0.0.1:2440$1/v3/$2" || true; }
status() { ask "$1" maintenance/status {} | sed -n "s/.*\"$2\":\"\([0-9]*\)\".*/\1/p"; }
leader() {
    for i; do [ "$(status "$i" leader)" != "$(status "$i" member_id)" ] || echo "$i"; done
}

start 1; start 2; start 3; sleep 12
first=$(leader 1 2 3)
others=($((first % 3 + 1)) $(((first + 1) % 3 + 1)))
ask "${others[0]}" cluster/member/remove "{\"ID\":\"$(status "$first" member_id)\"}" >/dev/null
began=$(date +%s%3N)
for _ in {1..100}; do
    next=$(leader "${others[@]}")
    [ -z "$next" ] || break
    sleep 0.1
done
took=$(($(date +%s%3N) - began))
echo "s$first was removed; s$next leads after $took ms"
[[ -n $next && $took -gt 800 ]] && ! grep MsgTimeoutNow s?.log
