#!/bin/bash
# Tests that each template matches its README: it builds, votes once per term and fails `raftarium
# test`.
#
# Only `tests/run --full` tests the templates that need a compiler.
set -uo pipefail
. tests/app/program.sh
require python3 ${RAFTARIUM_FULL:+go c++ cargo javac}
cp -r docs/your-raft/. "$folder"
# Debian's packages of the two crates, so that the test needs no registry.
mkdir "$folder/.cargo"
printf '%s\n' '[source.crates-io]' 'replace-with = "debian"' '[source.debian]' \
    'directory = "/usr/share/cargo/registry"' >"$folder/.cargo/config.toml"

# Stands for the program in a README's commands.
raftarium() {
    "$program" test --jobs 1 "${@:2}" | grep -c 'FAILED. No candidate'
    shift
    [ "$1" != -- ] || shift
    {
        echo '{"type":"start","id":1,"peers":[2,3],"seed":7,"disk":{}}'
        printf '{"type":"RequestVote","from":%d,"to":1,"term":%d,"lastLogIndex":0,"lastLogTerm":0}\n' 2 1 3 1 3 2
    } | "$@" | grep -oE 'true|false'
}
for template in python ${RAFTARIUM_FULL:+go cpp rust java}; do
    cd "$folder/$template" || exit 1
    said=$(eval "$(sed -n '/^```sh/,/^```$/{/^```/!p}' README.md)" | xargs)
    [ "$said" = "1 true false true" ] && echo "$template is as told" || fail "$template: $said"
done

exit $((failures > 0))
