#!/bin/bash
# Checks all sources with clang-format 14. Other versions format differently and are not used.
set -euo pipefail
. tests/skip.sh
require clang-format-14

find raft render app tests third_party/imgui_config -name '*.h' -o -name '*.cpp' | sort |
    xargs clang-format-14 --dry-run -Werror
