#!/bin/bash
# Tests that the release archive and the Debian package are complete.
#
# Unpacks both, and checks the man page, menu entries and shell completion with the tools that read
# them.
set -uo pipefail
. tests/app/program.sh
require help2man dpkg-deb desktop-file-validate
require_static "$program"

mkdir "$folder/web-app" && touch "$folder/web-app/index.html"
app/packaging/pack linux "$(dirname "$program")" "$folder/first" >/dev/null || fail "packing failed"
! app/packaging/pack web "$folder/web-app" "$folder/first" >/dev/null 2>&1 ||
    fail "a web app without its licenses was packed"
touch "$folder/web-app/LICENSES.txt"
app/packaging/pack web "$folder/web-app" "$folder/first" >/dev/null || fail "packing the web app failed"
cmake -E tar tf "$folder"/first/*-web.zip | grep /index.html >/dev/null || fail "the web package is empty"
app/packaging/pack notes "v$("$program" --version | cut -d ' ' -f 2)" | grep '^- ' >/dev/null ||
    fail "there are no release notes for this version"
! app/packaging/pack notes v0.0.1 >/dev/null 2>&1 || fail "a tag of another version was accepted"
cd "$folder" || exit 1
[ "$(cd first && sha256sum -c SHA256SUMS | grep -c OK)" = 3 ] || fail "wrong checksums"

# ---- The archive ----

tar -xzf first/*.tar.gz
cmp raftarium-*/bin/raftarium "$program" || fail "the archive lacks the program"
grep -q 'needs glibc 2\.[0-9]* or newer' raftarium-*/README.txt || fail "the archive does not say how to begin"

# ---- The Debian package: the same files under /usr, and Debian's metadata ----

dpkg-deb -R first/*.deb deb || fail "that is no Debian package"
others=$(diff -r deb/usr raftarium-* | grep -v ': README.txt$')
[ -z "$others" ] || fail "the two hold different things: $others"
grep -q '^Depends: libc6 (>= [0-9.]*)$' deb/DEBIAN/control || fail "$(cat deb/DEBIAN/control)"
(cd deb && md5sum --quiet -c DEBIAN/md5sums) || fail "wrong sums"
commands=$("$program" --help | sed -n 's/^  raftarium \([a-z]\+\) .*/\1/p')
[ "$(wc -w <<<"$commands")" -ge 6 ] || fail "the help names few commands: $commands"
zcat deb/usr/share/man/man1/raftarium.1.gz >page
for command in $commands; do
    grep -q "^.SH \"RAFTARIUM ${command^^}\"" page || fail "the manual page lacks $command"
done
grep -q 'fB\\-\\-figure' page || fail "the manual page lacks options"
for needed in "Omar Cornut" "Tristan Grimmer" "Camilla L" "Cairo" "Nayuki" "Open Font License" \
    "The JetBrains Mono Project Authors" "2014-2021 Adobe"; do
    grep -qi "$needed" deb/usr/share/doc/raftarium/copyright || fail "no licence of $needed"
done
desktop-file-validate deb/usr/share/applications/raftarium.desktop || fail "no menu takes that"

# ---- Completion ----

# shellcheck source=app/packaging/completion.bash
. deb/usr/share/bash-completion/completions/raftarium
# offers WORDS... : what bash would offer for the last of them.
offers() {
    COMP_WORDS=(raftarium "$@") COMP_CWORD=$# COMPREPLY=()
    _raftarium "$program" "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"
    echo "${COMPREPLY[*]}"
}
# completes EXPECTED WORDS...
completes() {
    local offered
    offered=$(offers "${@:2}")
    [ "$offered" = "$1" ] || fail "${*:2} is completed to: $offered"
}
touch 'my $(touch bad) script.raft'
completes "export" expo
completes "leader-crash" run leader-c
completes "my \$(touch bad) script.raft" run my
completes "--length" render leader-crash --len
completes "light dark projector" render leader-crash --theme ""
completes "ring rules roles" render leader-crash --view r
completes "forget-vote forget-term" fuzz --break forg
completes "" render leader-crash -o lead
[ ! -e bad ] || fail "the name of a file was taken for a command"
exit $((failures > 0))
