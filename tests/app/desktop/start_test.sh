#!/bin/bash
# Tests app/run without a display: subcommands are forwarded, and a scenario is rendered to images.
#
# The subcommands are taken from the program's help, so that new ones are covered too.
set -uo pipefail
. tests/app/program.sh
unset DISPLAY WAYLAND_DISPLAY
mkdir -p "$folder"/{app,third_party,build/release,bin}
cp app/run "$folder/app/run"
cp third_party/{build,environment} "$folder/third_party"
ln -s "$program" "$folder/build/release/raftarium"
printf '#!/bin/sh\n' | tee "$folder"/third_party/{configure,install} "$folder/bin/cmake" >"$folder/bin/none"
chmod +x "$folder"/third_party/{configure,install} "$folder/bin/cmake"
export PATH=$folder/bin:$PATH

for command in $("$program" --help | sed -n 's/^  raftarium \([a-z]\+\) .*/\1/p'); do
    "$folder/app/run" "$command" no-such-file >"$folder/said" 2>/dev/null </dev/null
    ! grep -q "Rendering images of" "$folder/said" || fail "$command: $(cat "$folder/said")"
done
"$folder/app/run" leader-crash >"$folder/said" 2>&1
grep -q "Rendering images of leader-crash" "$folder/said" || fail "a scenario: $(cat "$folder/said")"

# The number of compilers on eight cores, for some amounts of available memory.
printf '#!/bin/sh\necho 8\n' >"$folder/bin/nproc"
printf '#!/bin/sh\nexec %s "$1" "%s"\n' "$(command -v awk)" "$folder/meminfo" >"$folder/bin/awk"
printf '#!/bin/sh\necho "$@"\n' >"$folder/bin/cmake"
chmod +x "$folder"/bin/{nproc,awk}
while read -r available_mb jobs; do
    printf 'MemTotal: 64000000 kB\nMemAvailable: %s000 kB\n' "$available_mb" >"$folder/meminfo"
    CMAKE_BUILD_PARALLEL_LEVEL='' "$folder/app/run" --version >"$folder/said" 2>&1
    grep -q -- "--parallel $jobs " "$folder/said" || fail "with $available_mb MB: $(cat "$folder/said")"
done <<END
500 1
6000 3
32000 8
END

# A build that is silent for a while, and then fails.
printf '#!/bin/sh\necho "[3/9] Building"; sleep 12; echo "error: planted"; exit 1\n' >"$folder/bin/cmake"
! "$folder/app/run" --version >"$folder/said" 2>&1 || fail "the program ran after a failed build"
grep -q "0:1[0-2]  3 of 9 steps done" "$folder/said" || fail "no progress: $(cat "$folder/said")"
grep -q "error: planted" "$folder/said" || fail "the error is missing: $(cat "$folder/said")"
exit $((failures > 0))
