#!/bin/bash
# Every source of ours is laid out as clang-format 14 would lay it out.
#
# Goal:   nobody argues about layout, and a diff shows only what was changed.
# Method: a dry run over all sources; other versions of clang-format differ, so only 14 is asked.
set -euo pipefail
. tests/skip.sh
require clang-format-14

find raft render app tests third_party/imgui_config -name '*.h' -o -name '*.cpp' | sort |
    xargs clang-format-14 --dry-run -Werror
