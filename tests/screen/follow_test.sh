#!/bin/bash
# Tests live reloading of a lesson file in the real window.
#
# However an editor saves the file, the lesson must reload at the same text. An invalid file changes
# nothing, and existing answers are kept until Ctrl+R. State is read from the autosaved session.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
echo '{"start-page": false}' >"$settings"
lesson=$folder/lesson.raft
write() {
    printf '%s\n' '# title: Mine' '# lesson: X' 'cluster 3' 'run until leader' 'say "One."' \
        'run 100ms' "ask \"$1\"" 'choice "a" right' 'choice "b" wrong' 'say "Three."'
}
# shows QUESTION : the lesson is at its second text, and contains this question.
shows() { kept '^# homework: [0-9a-f]+ 2$' && kept "^# text: ask \"$1\"$"; }

write first >"$lesson"
open_window "$lesson"
say space
wait_for "the question" shows first
write second >"$lesson"
wait_for "a file that was rewritten" shows second
write third >"$folder/new" && mv "$folder/new" "$lesson"
wait_for "a file that took its place" shows third
write wrong | sed 's/^choice/chioce/' >"$lesson"
settle
picture wrong-line
shows third || fail "a wrong line has changed the lesson"
say 2
wait_for "the answer" kept '^# answered: .* wrong 1 third$'
write fourth >"$lesson"
settle
kept '^# answered: .* wrong 1 third$' || fail "an answer was taken away"
say ctrl+r
wait_for "the new lesson, as it was asked for" kept '^# text: ask "fourth"$'
kept '^# answered: .*third$' && fail "the new lesson has an old answer"
exit 0
