#!/bin/bash
# Tests that an export says which of the user's text it cannot show, and that a script's render
# lines lose no file.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1

# errors 'COMMAND; ...' SUBCOMMAND ARGUMENT... : prints the program's standard error for a script.
errors() {
    tr ';' '\n' <<<"$1" >a.raft
    { "$program" "$2" a.raft "${@:3}" >/dev/null; } 2>&1
}
warns() { [[ $(errors "${@:2}") == *"$1"* ]] || fail "expected \"$1\" from: ${*:3}"; }
is_quiet() { [[ -z $(errors "$@") ]] || fail "expected no warning from ${*:2}: $(errors "$@")"; }

# ---- Warnings ----

noted='cluster 3; run until leader; note S1 "選舉"'
said="$noted; say \"領導\"; run 1ms"
warns '舉 選' "$noted" render -o a.png --figure ring
warns '舉 選' "$noted" render -o a.pdf
warns '舉 選' "$noted" render -o a.svg --text paths
warns '導' 'say "領導"' render -o a.png
warns '導' "$said" render -o a.gif --size 640x360 --fps 2
warns '導 舉 選 領' "$said" slides -o a.pdf
warns '講' 'say "a"' slides -o a.pdf --title 講
warns '講' 'speaker-note "講"; say "a"' slides -o a.pdf --notes
is_quiet 'speaker-note "講"; say "a"' slides -o a.pdf
is_quiet "$noted" render -o a.svg
is_quiet 'cluster 3; note S1 "选举 Zürich"; # 選舉' render -o a.pdf

long=$(printf 'The leader replicates and %.0s' $(seq 400))
for script in "slide \"a\"; say \"$long\"" "say \"$long\"" "slide \"$long\"; say \"a\"" \
    "slide \"a\"; ask \"b\"; choice \"$long\" right" "slide \"a\"; point \"$long\"; say \"b\""; do
    warns 'begins with "The leader' "$script" slides -o a.pdf
done
warns 'begins with "The leader' 'run 10ms' render -o a.gif --size 640x360 --fps 2 --caption "$long"
warns 'begins with "The leader' 'run 10ms' render -o a.gif --size 640x360 --fps 2 --title "$long"
warns 'begins with "The leader' "say \"$long\"" render -o a.png --page 1
warns 'expected' $'# title: a\rcluster 3\rexpect leader S1\r' run
# shellcheck disable=SC2016  # The dollar signs are LaTeX's.
warns 'line 1, column 9: \times' 'say "$2 \times f$"' slides -o a.pdf
warns 'U+3000' 'put x 1　to　S2' run
warns 'save it as UTF-8' $'# \xdcbung' run

# ---- Render lines ----

mkdir sent && cd sent || exit 1
names=(f.svg paths.svg f.pdf f.png screen.png clip.gif clip.png)
script='run 10ms; render "f.svg"; render "paths.svg --text paths"; render "f.pdf"; render "f.pdf"
    render "f.png --figure logs"; render "screen.png"; render "clip.gif --size 320x240 --fps 2"'
if command -v ffmpeg >/dev/null; then
    names+=(movie.mp4 movie.vtt web.webm)
    script+='; render "movie.mp4 --size 320x240 --fps 2"; render "web.webm --size 320x240 --fps 2"'
fi
for name in "${names[@]}"; do echo "my own $name" >"$name"; done
echo 'kept earlier' >f-kept-1.svg
warns 'f.pdf was a link, or not an' "$script" render
for name in "${names[@]}"; do
    grep -qx "my own $name" -- *-kept-* || fail "the user's $name is lost"
done
grep -qx 'kept earlier' f-kept-1.svg || fail 'a file that was set aside is lost'
listing=$(ls -A)
is_quiet "$script" render
[[ $(ls -A) == "$listing" ]] || fail 'rendering again has set files aside'

# An edited export is the user's own, and a deck is not a script's to replace.
for name in f.svg f.pdf f.png clip.gif; do
    echo '<!-- edited -->' >>"$name"
    cp "$name" "../edited-$name"
done
errors 'say "a"' slides -o deck.pdf
warns 'deck-kept-1.pdf' "$script; render \"deck.pdf\"" render
for name in f-kept-3.svg f-kept-2.pdf f-kept-2.png clip-kept-2.gif; do
    cmp -s "$name" "../edited-${name/-kept-?/}" || fail "the edit in $name is lost"
done

cp f.svg ../outside.svg
if ln -s ../outside.svg link.svg && ln -s ../absent.svg dangling.svg && [[ -L link.svg ]]; then
    warns 'link-kept-1.svg' 'cluster 1; render "link.svg"; render "link.svg"; render "dangling.svg"' render
    cmp -s f.svg ../outside.svg && [[ ! -e ../absent.svg && ! -L link.svg && -s dangling.svg ]] ||
        fail 'a render line has followed a link'
fi

exit $((failures > 0))
