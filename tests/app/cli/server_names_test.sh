#!/bin/bash
# Tests that the subcommands call servers by the names that a script gives them, and accept those.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1

# has FILE PATTERN...
has() {
    local file=$1
    shift
    for pattern in "$@"; do
        grep -q -- "$pattern" "$file" || fail "$file lacks: $pattern"
    done
}
has_no_ids() { ! grep -w 'S[123]' "$1" || fail "$1 has an id"; }

printf '%s\n' 'cluster 3' 'name S1 "P1"' 'name S2 "P2"' 'name S3 "P3"' >named.raft
with() { cat named.raft && printf '%s\n' "$@"; }

with 'given P1 log [1]' 'given P2 log [1 2]' 'why not leader' 'timeout P2' 'run 100ms' \
    'expect leader P1' | "$program" run - >run.txt 2>&1
has run.txt 'P2 became leader' '{P1 P2}' 'expected "leader P1"'
has_no_ids run.txt

with 'given P1 log [1 3]' 'given P2 log [2 3]' reconstruct | "$program" run - >unreachable.txt
has unreachable.txt 'P1 and P2'
has_no_ids unreachable.txt
with 'given P1 log [1]' reconstruct | "$program" run - >story.txt
has story.txt '^name S3 "P3"'

"$program" explore named.raft --for 'P3 leads' --jobs 1 >explore.txt
has explore.txt 'P3 became leader' '^name S3 "P3"'

with 'crash P2' 'restart P1' 'why not leader P2' 'state P2' | "$program" drive | tail -3 >drive.txt
has drive.txt '"error":"P1 ' '"answer":"[^"]*P2' '"id":"S2","name":"P2"'

with 'slide "About S1"' 'note P1 "Ask S3"' 'speaker-note "Point at S2"' 'say "S1 wins."' \
    'ask "Can S2 win?"' 'choice "S2 can" right' 'choice "S3 can" wrong' >talk.raft
# A stand-in for pandoc, which keeps the text of the slides.
cat >pandoc <<'END'
#!/bin/sh
[ "$1" = --version ] && echo pandoc 3.1 && exit
for input; do :; done
cp "$input" "$DECK_TEXT"
END
chmod +x pandoc
PATH=$folder:$PATH DECK_TEXT=$folder/deck.txt "$program" slides talk.raft -o deck.pptx >/dev/null 2>&1
has deck.txt 'About P1' 'P1 wins' 'Point at P2' 'Can P2 win' 'Ask P3'
has_no_ids deck.txt

"$program" render named.raft --figure logs -o selected.svg --select P2 >/dev/null ||
    fail "--select rejects a name"

exit $((failures > 0))
