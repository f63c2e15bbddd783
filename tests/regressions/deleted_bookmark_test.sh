#!/bin/bash
# A bookmark that `unmark` or `prune` deletes is neither a slide nor a panel.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1

# has_one_step CASE LINES... : the script has one slide, and a figure with only the note "kept".
has_one_step() {
    printf '%s\n' 'cluster 3' 'run 100ms' "${@:2}" >run.raft
    [[ $("$program" slides run.raft -o run.pdf 2>&1) = *': 1 slide' ]] || fail "$1: wrong slides"
    "$program" render run.raft --at bookmarks --figure ring -o run.svg >/dev/null &&
        grep -q '>kept<' run.svg && ! grep -q '>pruned<' run.svg || fail "$1: wrong figure"
}

kept='note S1 "kept"'
pruned=('branch side' 'crash S1' 'run 10ms' 'note S1 "pruned"' 'bookmark "a"' 'switch main' 'prune side')
has_one_step 'a saved branch' 'bookmark "fork 2"' 'run 10ms' 'goto "fork 2"' 'unmark "fork 2"' \
    'branch side' 'crash S2' "$kept" 'bookmark "b"'
has_one_step 'a note before it' "$kept" 'bookmark "a"' 'bookmark "b"' 'unmark "a"'
has_one_step 'set again' 'bookmark "a"' 'run 10ms' 'unmark "a"' "$kept" 'bookmark "a"'
has_one_step 'set in the next cluster' 'bookmark "a"' 'unmark "a"' 'cluster 5' "$kept" 'bookmark "a"'
has_one_step 'deleted in the next cluster' "$kept" 'bookmark "a"' 'cluster 5' 'bookmark "a"' 'unmark "a"'
has_one_step 'pruned' "${pruned[@]}" "$kept" 'bookmark "b"'
has_one_step 'pruned and set again' "${pruned[@]}" "$kept" 'bookmark "a"'
exit $((failures > 0))
