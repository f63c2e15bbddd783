#!/bin/bash
# Tests that keys typed after `/` or Ctrl+K are treated as text, not shortcuts, on a slow machine.
#
# The program is stopped while xdotool types, so all input arrives before one frame. The result is
# read from the autosave.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
echo '{"start-page": false}' >"$settings"

# at_once COMMAND... : runs xdotool commands so that all input arrives between two frames.
at_once() {
    kill -STOP "$window"
    xdotool "$@"
    kill -CONT "$window"
}
commands() { grep -v '^#' "$(saved)"; }

open_window first-election --speed 10
read_to_end
wait_for "the election" shows_page 0 first-election
say 1 c
wait_for "the first action" kept '^crash S1$'
commands >"$folder/before"

at_once key slash type 'crash S2'
at_once key Return key slash type 'put cup 1'
at_once key Return key ctrl+k type 'crash S4'
at_once key Return key 5 key c
wait_for "the last key" kept '^crash S5$'
commands | tail -n "+$(($(wc -l <"$folder/before") + 1))" >"$folder/done"
printf '%s\n' 'crash S2' 'put cup 1' 'crash S4' 'crash S5' | diff - "$folder/done" >"$folder/differs" ||
    fail "typed at once, it did something else: $(cat "$folder/differs")"
