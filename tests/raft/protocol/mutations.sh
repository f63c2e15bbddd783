#!/bin/bash
# Mutation testing: breaks the protocol one rule at a time and requires a test to fail each time.
#
# Usage: tests/raft/protocol/mutations.sh [TEXT]
#
# By default it runs a sample that differs after every change, plus all mutations of the sources
# that changed since the last pass. RAFTARIUM_FULL=1 runs all mutations. TEXT selects those whose
# name contains it.
#
# mutations/NAME.txt lists the mutations of raft/protocol/NAME.cpp. Each has a name, the original
# text (lines starting with "- ", which must occur exactly once) and its replacement ("+ "). A
# mutant is compiled alone and linked into the tests of raft/. That the original text occurs is
# checked for every mutation, selected or not.
#
# Exit status: 0 if every mutation was detected, 1 if one survived or does not match the source.
set -euo pipefail
cd "$(dirname "$0")/../../.."

work=${MUTATIONS_BUILD:-build/mutations}
compiler=("${CXX:-g++}" -std=c++20 -O0 -fPIC -I.)
# Each mutant recompiles one source file, with a precompiled header.
header=(-fpch-preprocess -include "$work/all.h")
unset RAFTARIUM_TEST_FILES  # Any test may detect a mutation.
export CCACHE_SLOPPINESS=pch_defines,time_macros
! command -v ccache >/dev/null || compiler=(ccache "${compiler[@]}")
# Slow tests run only if no other test detects the mutation.
slow='any message*,log: copies changed at random*'
# For unchanged sources, one mutation in this many is tried.
sample=16
# The checksums of the sources at the last successful run, one file each.
passed=${work}-passed

# link_library OUTPUT OBJECT...
link_library() {
    "${compiler[@]}" -shared "${@:2}" -o "$1"
}

# Prints the first test that fails or crashes with the library in the given folder.
red_test() {
    local folder=$1 output
    shift
    # The limit is on CPU time, or a busy machine would make every mutation seem detected.
    output=$(ulimit -t 60 && LD_LIBRARY_PATH=$folder "$work/all_tests" --no-colors \
        --abort-after=1 "$@" 2>&1) && return
    local name
    name=$(sed -n 's/^TEST CASE:  //p' <<<"$output" | tail -n 1)
    echo "${name:-(the tests did not end)}"
}

# Reads the mutations of one file as NUL-separated records: source, name, old text, new text.
read_mutations() {
    awk -v source="raft/protocol/$(basename "$1" .txt).cpp" '
        function flush() {
            if (name != "") printf "%s%c%s%c%s%c%s%c", source, 0, name, 0, old, 0, new, 0
            name = old = new = ""; olds = news = 0
        }
        /^#/ { next }
        /^- / || /^-$/ { old = old (olds++ ? "\n" : "") substr($0, 3); next }
        /^\+ / || /^\+$/ { new = new (news++ ? "\n" : "") substr($0, 3); next }
        /^$/ { if (olds && news) flush(); next }
        { flush(); name = $0 }
        END { flush() }' "$1"
}

# Whether the text occurs exactly once in the source.
fits() {
    local text rest
    text=$(<"$1")
    rest=${text//"$2"/}
    [ $(((${#text} - ${#rest}) / ${#2})) -eq 1 ]
}

# A checksum of a source file and its mutations.
digest_of() {
    local name
    name=$(basename "$1" .cpp)
    cat "$1" "tests/raft/protocol/mutations/$name.txt" | cksum
}

# Tries one mutation and writes its row to a file: number, source, name, old text, new text.
try_mutation() {
    local number=$1 source=$2 name=$3 old=$4 new=$5
    local folder row text red object other others=()
    # Name the folder by the mutation's content, so that ccache hits on the next run.
    folder=$work/$(cksum <<<"${*:2}" | cut -d ' ' -f 1)
    row=$work/row-$(printf '%03d' "$number")
    text=$(<"$source")
    mkdir -p "$folder"
    printf '%s\n' "${text/"$old"/"$new"}" >"$folder/mutant.cpp"
    if ! "${compiler[@]}" "${header[@]}" -w -c "$folder/mutant.cpp" -o "$folder/mutant.o" \
        2>"$folder/errors"; then
        echo "NO C++        $source: $name" >"$row"
        return
    fi
    object=$work/objects/$(basename "$source" .cpp).o
    for other in "$work"/objects/*.o; do [ "$other" = "$object" ] || others+=("$other"); done
    link_library "$folder/libraft.so" "$folder/mutant.o" "${others[@]}"
    red=$(red_test "$folder" -tce="$slow")
    [ -n "$red" ] || red=$(red_test "$folder" -tc="$slow")
    rm -r "$folder"
    if [ -z "$red" ]; then
        echo "NOT NOTICED   $source: $name" >"$row"
        return
    fi
    printf '%-78s  red: %s\n' "$name" "$red" >"$row"
}

if [ "${1:-}" = --try ]; then
    shift
    try_mutation "$@"
    exit
fi

rm -rf "$work"
mkdir -p "$work/objects"
echo "Building the protocol and its tests ..."
{
    printf '#include "%s"\n' tests/main.cpp tests/raft/protocol/*.cpp raft/base/embedded_catalogs.h
    # The full build embeds the translation catalogs; here they are read from a file.
    cat <<'END'
#include <fstream>
#include <iterator>
std::span<const raft::EmbeddedCatalog> raft::EmbeddedCatalogs() {
    static std::ifstream file("build/words.mo", std::ios::binary);
    static const std::string bytes(std::istreambuf_iterator<char>(file), {});
    static const EmbeddedCatalog files[] = {{"zh", bytes}};
    return files;
}
END
} | sed "s|build/words.mo|$work/words.mo|" >"$work/tests.cpp"
msgfmt --no-hash --endianness=little -o "$work/words.mo" assets/translations/zh.po
{
    for source in raft/protocol/*.cpp raft/base/*.cpp; do
        [ "$source" != raft/base/data_file.cpp ] || continue  # The protocol reads no data file.
        echo "$source $work/objects/$(basename "$source" .cpp).o"
    done
    echo "$work/tests.cpp $work/tests.o"
} | xargs -P "$(nproc)" -L 1 bash -c '"${@:1:$#-2}" -c "${@: -2:1}" -o "${@: -1}"' \
    compile "${compiler[@]}"
printf '#include "raft/protocol/%s.h"\n' node safety state_machine >"$work/all.h"
"${compiler[@]}" -w -x c++-header "$work/all.h" -o "$work/all.h.gch"
mkdir "$work/unchanged"
link_library "$work/unchanged/libraft.so" "$work"/objects/*.o
"${compiler[@]}" "$work/tests.o" -L"$work/unchanged" -lraft -o "$work/all_tests"

red=$(red_test "$work/unchanged")
if [ -n "$red" ]; then
    echo "Without any mutation this is red: $red"
    exit 1
fi

# The records become arguments: a number, then the four fields.
mkdir -p "$passed"
turn=$(cat raft/protocol/*.cpp raft/protocol/*.h tests/raft/protocol/*.cpp | cksum | cut -d ' ' -f 1)
number=0
all=no
if [ -n "${RAFTARIUM_FULL:-}" ] || [ -n "${1:-}" ]; then all=yes; fi
declare -A changed
while IFS= read -r -d '' source && IFS= read -r -d '' name && IFS= read -r -d '' old &&
    IFS= read -r -d '' new; do
    [[ $name == *"${1:-}"* ]] || continue
    number=$((number + 1))
    if ! fits "$source" "$old"; then
        echo "DOES NOT FIT  $source: $name" >"$work/row-$(printf '%03d' "$number")"
        continue
    fi
    if [ -z "${changed[$source]:-}" ]; then
        before=$(cat "$passed/$(basename "$source")" 2>/dev/null || true)
        changed[$source]=no
        if [ -n "$before" ] && [ "$before" != "$(digest_of "$source")" ]; then
            changed[$source]=yes
        fi
    fi
    in_turn=$(((number + turn) % sample))
    if [ "$all" = no ] && [ "${changed[$source]}" = no ] && [ $in_turn -ne 0 ]; then continue; fi
    printf '%s\0' "$number" "$source" "$name" "$old" "$new"
done < <(for list in tests/raft/protocol/mutations/*.txt; do read_mutations "$list"; done) \
    >"$work/queue"
echo "Breaking $(tr -cd '\0' <"$work/queue" | wc -c | awk '{print $1 / 5}') of $number rules ..."
xargs -0 -r -P "$(nproc)" -n 5 -a "$work/queue" "$0" --try
cat "$work"/row-*

missed=$(cat "$work"/row-* | grep -cE '^(NOT NOTICED|DOES NOT FIT|NO C\+\+) ' || true)
if [ "$missed" -ne 0 ]; then
    echo "$missed of $(cat "$work"/row-* | wc -l) mutations were not noticed."
    exit 1
fi
if [ -z "${1:-}" ]; then
    for source in "${!changed[@]}"; do
        digest_of "$source" >"$passed/$(basename "$source")"
    done
fi
echo "All $(cat "$work"/row-* | wc -l) mutations that were tried turned a test red."
