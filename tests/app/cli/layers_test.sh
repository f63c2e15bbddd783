#!/bin/bash
# Tests every layer once through the real program, so that the quick tests need not compile the
# large unit tests: all lessons and scenarios, a figure, a screenshot, slides and a saved run.
set -uo pipefail
. tests/app/program.sh
failover=$PWD/tests/paper/demos/failover.raft
scenarios=("$PWD"/assets/scenarios/*.raft)
cd "$folder" || exit 1

# contains FILE TEXT
contains() { grep -qaF -- "$2" "$1" || fail "$1 lacks \"$2\""; }

# ---- Lessons and scenarios ----

# The exit status tells whether each `expect` of the script has held.
for path in "${scenarios[@]}"; do
    name=$(basename "$path" .raft)
    "$program" run "$name" --rounds --lang en >captions.en || fail "$name fails"
    "$program" run "$name" --rounds --lang zh >captions.zh || fail "$name fails in Chinese"
    # Nothing need happen in the start of a challenge, so its text is the verdict on that start.
    if [[ $name == challenge-* ]]; then
        for language in en zh; do "$program" run "$name" "$path" --lang $language >captions.$language; done
        contains captions.en 'not solved (goals met: 0 of'
    fi
    ! cmp -s captions.en captions.zh || fail "$name has no captions, or no Chinese ones"
done
printf 'run until leader\nexpect no leader\n' | "$program" run - >/dev/null 2>&1
[ $? = 1 ] || fail "a false expectation does not fail"

# ---- A figure ----

"$program" render "$failover" --summary -o figure.svg >/dev/null || fail "no figure"
for title in 'S1 commits x=1' 'S2 wins term 2' 'S2 commits y=2' 'S1 catches up'; do
    contains figure.svg ") $title</text>"
done

# ---- A screenshot ----

# screenshot SERVER FILE : shows a cluster in which SERVER has crashed.
screenshot() {
    printf 'cluster 3\ncrash %s\nrun 10ms\n' "$1" >crash.raft
    "$program" render crash.raft --at 10ms --size 1024x768 -o "$2" >/dev/null || fail "no $2"
}
screenshot S1 first.png
screenshot S1 again.png
screenshot S2 other.png
[ "$(od -An -tx1 -j16 -N8 first.png | tr -d ' \n')" = 0000040000000300 ] || fail "first.png is not 1024x768"
cmp -s first.png again.png || fail "two screenshots of one run differ"
! cmp -s first.png other.png || fail "the screenshot does not depend on which server has crashed"

# ---- Slides ----

for lecture in lecture-1 lecture-2; do
    "$program" slides $lecture -o $lecture.pdf >said || fail "$lecture has no slides"
    grep -qE ': [1-9][0-9] slides$' said || fail "$lecture is too short: $(cat said)"
    contains $lecture.pdf %%EOF
done

# ---- A saved run ----

# The saved script gives each action a fixed time, and must replay the run up to its last panel.
"$program" render "$failover" --summary -o saved.raft >/dev/null || fail "the run was not saved"
"$program" run saved.raft >replayed || fail "the saved run fails"
contains replayed 'S1 restarted'
grep ' ms  ' replayed >events
"$program" run "$failover" | head -n "$(wc -l <events)" >original
diff original events || fail "the saved run differs from the original"
exit $((failures > 0))
