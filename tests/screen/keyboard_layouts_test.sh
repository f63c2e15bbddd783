#!/bin/bash
# Shortcuts work in the real window with German and French layouts. The keys are sent as X11
# keycodes, which name their places, and xkeyboard-config's symbols/de and symbols/fr give their
# characters.
set -uo pipefail
program=$1
. tests/screen/window.sh
require setxkbmap
size=960x540
has_size() { grep -qE "\"size\": *$1[,}]?\$" "$settings"; }

open_window --new '#open=sandbox'
setxkbmap de || fail "cannot set the keyboard layout"
say ctrl+35  # "+", right of "ü".
wait_for "Ctrl and + to enlarge the interface" has_size '1\.1[0-9]*'
say ctrl+61  # "-", right of ".".
wait_for "Ctrl and - to reduce it" has_size '1(\.0)?'

setxkbmap fr || fail "cannot set the keyboard layout"
say 13 c  # The key of the digit 4, which types "'".
wait_for "the digit row to select S4" kept '^crash S4'
say shift+11 c  # It types "2".
wait_for "Shift and the digit row to select S2" kept '^crash S2'
palette "cluster 7"
say shift+15 c  # It types "6", and "-" without Shift.
wait_for "Shift and the key of - to select S6" kept '^crash S6'
say ctrl+21  # "=", which has "+" with Shift.
wait_for "Ctrl and = to enlarge the interface" has_size '1\.1[0-9]*'
say ctrl+15  # "-", on the key of the digit 6.
wait_for "Ctrl and - to reduce it" has_size '1(\.0)?'
