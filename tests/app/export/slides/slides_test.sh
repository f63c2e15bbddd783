#!/bin/bash
# Tests `raftarium slides` with third-party readers, and that a failed or interrupted export of
# slides or figures changes no file.
#
# Needs the real pandoc only with RAFTARIUM_FULL=1, because its package is large.
set -uo pipefail
. tests/app/program.sh
require pdfinfo pdftotext xmllint
cd "$folder" || exit 1
mkdir tmp bin
export TMPDIR=$folder/tmp

# ---- PDF ----

"$program" slides split-vote:2..3 figure-8:1,8:logs --title "Raft 入门" --lang zh -o a.pdf >said
grep -q 5 said || fail "the number of slides is wrong: $(cat said)"
pdfinfo a.pdf | grep '^Pages: *5$' >/dev/null || fail "a.pdf does not have five pages"
pdfinfo a.pdf | grep '720 x 405 pts' >/dev/null || fail "a.pdf is not 16:9"
page() { pdftotext -f "$2" -l "$2" "$1" - | tr -d ' \n'; }
page a.pdf 1 | grep 'Raft入门' >/dev/null || fail "the title slide is missing"
page a.pdf 4 | grep '五份日志完全相同' >/dev/null || fail "slide 4 has another caption"
page a.pdf 5 | grep '五份日志' >/dev/null && fail "slide 5 has the caption of slide 4"
"$program" slides split-vote:4 --notes -o notes.pdf >/dev/null
page notes.pdf 1 | grep 'ARaftclusterof4servers' >/dev/null || fail "--notes adds no notes"

env -u LC_ALL -u LC_MESSAGES LANG=zh_CN.UTF-8 "$program" slides figure-8:1 -o zh.pdf >/dev/null
page zh.pdf 1 | grep '五份日志完全相同' >/dev/null || fail "the deck does not follow the system locale"

"$program" export lecture-1 --lang en | grep ' zh "' >/dev/null && fail "export --lang keeps other languages"
"$program" export lecture-1 | grep ' zh "' >/dev/null || fail "export drops the translations"
# The ring of a slide is low, and still has room for roles and votes.
"$program" slides lecture-1:14 -o low.pdf >/dev/null
pdftotext -raw low.pdf low.txt
grep -q Candidate low.txt && grep -q 'voted for S2' low.txt || fail "a slide has lost its labels"
mkdir 1  # A folder does not hide the lesson of that number.
"$program" slides 1:2 -o 1.pdf >/dev/null || fail "slides rejects a lesson's number"
"$program" link 1 >/dev/null || fail "link rejects a lesson's number"

# ---- Errors ----

printf '%s\n' 'cluster 3' 'say "One."' 'render "a.svg"' 'render "a.png --size 320x240"' \
    'expect leader S1' 'render "b.svg"' >fails.raft
echo old >old.pdf
echo old >old.pptx
mkdir -p new/deck
echo old >new/deck/a.svg
snapshot() { find . ! -name said | sort && find . -type f ! -name said -exec cksum {} + | sort; }

# A stand-in for pandoc, which fails, or signals the program and waits. Pandoc's changelog has 16:9
# slides under 2.17.
cat >bin/pandoc <<'END'
#!/bin/sh
[ "$1" = --version ] && echo "pandoc ${VERSION:-3.1}" && exit
[ -z "${INTERRUPT:-}" ] || { kill -TERM $PPID && exec /bin/sleep 60; }
echo "out of memory" >&2
exit 1
END
chmod +x bin/pandoc
before=$(snapshot)

# Each line has an exit status, a part of the message, and the environment and arguments.
while IFS='|' read -r status message environment arguments; do
    read -ra words <<<"$arguments"
    env PATH="$folder/bin" ${environment:+"$environment"} "$program" "${words[@]}" >said 2>&1
    [ $? = "$status" ] || fail "$arguments: the exit status is not $status"
    [ -z "$message" ] || grep -qF -- "$message" said || fail "$arguments: $(cat said)"
    [ "$(snapshot)" = "$before" ] || fail "$arguments changed files"
done <<'END'
2|choose the output||slides split-vote
2|choose the output||slides split-vote -o a.key
2|choose the output||slides split-vote -o new/deck
2|--notes applies only||slides split-vote --notes -o old.pptx
2|--size||slides split-vote --size 800x600 -o old.pdf
2|no step 9; choose steps from 1 to 4||slides split-vote:2..9 -o old.pdf
2|no step 0||slides split-vote:0 -o old.pdf
2|expected steps||slides split-vote:2-3 -o old.pdf
2|fails.raft: line 5||slides split-vote:1 fails.raft -o old.pdf
2|need pandoc 2.17|PATH=/nowhere|slides split-vote:1 -o old.pptx
2|need pandoc 2.17|VERSION=2.9.2|slides split-vote:1 -o old.pptx
2|need pandoc 2.17|VERSION=2.16.2|slides split-vote:1 -o old.pptx
2|out of memory||slides split-vote:1 -o old.pptx
130||INTERRUPT=1|slides split-vote:1 -o old.pptx
1|line 5||render fails.raft --out-dir new/deck
1|line 5||render fails.raft --out-dir x/y
2|--size does not apply||render split-vote --size 800x600 -o old.pdf
2|--main-view does not apply||render split-vote --main-view logs --figure ring -o x.png
2|--text applies only||render split-vote --text paths -o old.pdf
2|time range||render split-vote --figure logs --from 10ms -o old.pdf
2|--page||render split-vote --page 2 --at 10ms -o old.pdf
2|--theme needs -o||render fails.raft --theme dark
END

# ---- PowerPoint ----

if [ -n "${RAFTARIUM_FULL:-}" ]; then
    require pandoc python3
    "$program" slides figure-8:2..3 --title Raft -o a.pptx >/dev/null || fail "no PowerPoint file"
    python3 -m zipfile -e a.pptx pptx
    [ "$(find pptx/ppt/slides -name '*.xml' | wc -l)" = 3 ] || fail "a.pptx lacks three slides"
    grep -q '(a) S1 appends' pptx/ppt/slides/slide2.xml || fail "the caption is not text"
    grep -q 'A Raft cluster' pptx/ppt/notesSlides/*.xml || fail "a.pptx has no notes"
    # The figure is 1184 of 1280 pixels wide, give or take rounding.
    grep -q '<a:ext cx="84[45]....' pptx/ppt/slides/slide2.xml || fail "the figure is small"
    grep -q 'slide-02.png' pptx/ppt/slides/slide2.xml && fail "the alternative text has a file name"

    printf '%s\n' 'cluster 3' 'slide "A"' 'point "Old: C_old & <b>"' 'point "New: x"' 'say "Rule."' >t.raft
    "$program" slides t.raft --title Raft -o t.pptx >/dev/null || fail "no PowerPoint file with a table"
    python3 -m zipfile -e t.pptx table
    xmllint --noout table/ppt/slides/*.xml table/ppt/slideLayouts/*.xml || fail "a slide is not XML"
    [ "$(grep -o '<a:tr ' table/ppt/slides/slide2.xml | wc -l)" = 2 ] || fail "the table lacks its rows"
    grep -q '<a:t>old</a:t>' table/ppt/slides/slide2.xml || fail "the table has no subscript"
    grep -q '<a:t>Rule.</a:t>' table/ppt/slides/slide2.xml || fail "the table has replaced the caption"
    grep -q 'idx="2".*sz="1750"' table/ppt/slideLayouts/slideLayout4.xml || fail "the caption is small"
fi

exit $((failures > 0))
