#!/bin/bash
# Tests that the examples in the guides run, and that the lessons, paths and commands they name
# exist.
set -uo pipefail
. "$(dirname "$0")/program.sh"

sed -n '/^# title:/,/^```$/p' docs/teaching/writing-lessons.md | sed '$d' >"$folder/short.raft"
for lesson in docs/teaching/example-lesson.raft "$folder/short.raft"; do
    "$program" run "$lesson" >/dev/null 2>"$folder/err" || fail "$(cat "$folder/err")"
done

sed -n '/^# title:/,/^```$/p' docs/tools/render.md | sed '$d' >"$folder/figures.raft"
"$program" render "$folder/figures.raft" --out-dir "$folder" >/dev/null || fail "no figures"

"$program" list >"$folder/list"
for guide in docs/*.md; do
    # Lesson names, including those in links and commands.
    for name in $(grep -oE '\blesson-[0-9]+[a-z]?(-[a-z0-9]+)+' "$guide" | sort -u); do
        grep -qE "^ *$name " "$folder/list" || fail "$guide: there is no lesson $name"
    done
    for path in $(grep -oP '(?<![\w-])(app|assets|docs|render|raft|tests)/[a-z][A-Za-z0-9_/.-]*[a-z]' \
        "$guide" | sort -u); do
        [ -e "$path" ] || fail "$guide: there is no $path"
    done
    for link in $(grep -oE '\]\([^)#:]+\)' "$guide" | tr -d ']()' | sort -u); do
        [ -e "docs/$link" ] || fail "$guide: the link $link leads nowhere"
    done
done

# Each lesson has its row in the guides for teachers.
for name in $(grep -oE '\blesson-[0-9]+-[a-z0-9-]+' "$folder/list"); do
    for guide in docs/teaching*.md; do
        grep -q "^| .*\`$name\`" "$guide" || fail "$guide: $name is missing"
    done
done

exit $((failures > 0))
