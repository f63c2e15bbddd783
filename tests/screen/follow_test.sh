#!/bin/bash
# Tests live reloading of a lesson file in the real window.
#
# However an editor saves the file, the lesson must reload at the same page. An invalid file changes
# nothing. The page is read from the settings.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
echo '{"start-page": false}' >"$settings"
lesson=$folder/lesson.raft
# write PAGE : prints a lesson whose only question, "Question PAGE", is on that page. An answer turns
# the page, so the question of the next version is where the lesson reloads.
write() {
    printf '%s\n' '# title: Mine' '# lesson: X' 'cluster 3'
    printf 'say "Page %s."\nrun 1ms\n' $(seq $(($1 - 1)))
    printf '%s\n' "ask \"Question $1\"" 'choice "a" right' 'choice "b" wrong' 'say "The end."'
}
# can_answer PAGE : the key of a choice, which turns no other page, answers that question.
can_answer() { xdotool key 2 && shows_page $(($1 + 1)) lesson.raft; }

write 2 >"$lesson"
open_window "$lesson"
say space
wait_for "the question" can_answer 2
write 3 >"$lesson"
wait_for "a file that was rewritten" can_answer 3
write 4 >"$folder/new" && mv "$folder/new" "$lesson"
wait_for "a file that took its place" can_answer 4
{ write 5; echo 'sya "A typo."'; } >"$lesson"
settle
picture wrong-line
say 2
settle
shows_page 5 lesson.raft || fail "a wrong line has changed the lesson"
write 5 >"$lesson"
wait_for "the corrected file" can_answer 5
