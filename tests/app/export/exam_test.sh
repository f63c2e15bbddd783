#!/bin/bash
# Tests `raftarium exam`: the answers, the shortcuts, the formats, and that a failed export changes
# nothing.
set -uo pipefail
. tests/app/program.sh
require pdftotext pandoc
shortcuts=$PWD/tests/app/export/exam_shortcuts.py
checker=$PWD/tests/app/export/exam_check.py
cd "$folder" || exit 1
exam() { "$program" exam "$@" >said 2>&1 || fail "exam $*: $(cat said)"; }
check() { python3 "$checker" "$@" || fail "the check of $* failed"; }

# ---- Every answer follows from the question's text and figure, and from no shortcut ----

variants=6
[ "${RAFTARIUM_FULL:-0}" = 0 ] || variants=26
for level in 1 2 3; do
    exam -o "level$level.json" --seed "$level" --level "$level" --count 30 --variants $variants
done
check answers level?.json
python3 "$shortcuts" level?.json >said || fail "a shortcut does too well: $(cat said)"

# ---- All formats and languages have the same questions ----

# A table's answer key becomes questions. Their figure leaves out the terms that were not given.
printf '%s\n' 'cluster 5' 'given S1 log [1 2]' 'given S2 log [1 1]' 'given S3 log [1 3]' \
    'given S4 log [1 3 3]' 'given S5 log [1]' reconstruct >table.raft
exam -o table.md table.raft --count 0
for answer in 'Yes** Reachable' 'S1; C) S3; D) S4**' 'entry 1 (term 1)** Safe' 'entry 2 (term 1)** Doomed'; do
    grep -qF "$answer" table-key.md || fail "the key of a table lacks $answer: $(cat table-key.md)"
done
! grep -q currentTerm table.md || fail "the figure of a table has values that were not given"

# Print has the table and its first sentence once. A learning platform shows each question alone.
count() { grep -oF "$1" | wc -l; }
for format in pdf tex xml; do exam -o "table.$format" table.raft --count 0; done
pdftotext table.pdf table.txt
for pair in 'table.txt log index' 'table.tex \questionfigure{table-figures/' 'table.md !['; do
    file=${pair%% *}
    for text in "${pair#* }" 'Questions 1 to 4 refer to this figure.' 'shows the whole cluster'; do
        [ "$(count "$text" <"$file")" -eq 1 ] || fail "$file does not have $text exactly once"
    done
done
for text in 'img src=' 'shows the whole cluster'; do
    [ "$(count "$text" <table.xml)" -eq 4 ] || fail "a question for Moodle lacks $text"
done
# Wherever the questions about the table begin, they are on one page.
for before in 0 1 2 3 4; do
    exam -o together.pdf table.raft --count $before --seed 1 --overwrite
    pdftotext -raw together.pdf - | tr '\n\f' ' \n' | grep 'refer to this figure.*never be committed' >/dev/null ||
        fail "after $before questions, those about one table are on two pages"
done

cat >own.raft <<'END'
ask "Is 50% of $5 & #1 in a_b^c {text} ~ \\emph{x} <b>*bold*</b> [link](x) -- `code` @all | \"a\"?"
choice "[1 2] & 100%" right says "Because_of *this*\n# and $that$."
choice "1. A choice that is far too long to fit on one line of a page, so that it must be wrapped and not be cut off at the right margin of the paper." wrong
cluster 3
name S1 "leader"
given S1 term 3 vote S1 first 10 log [1:add _ 3:mov] draw-only
given S2 term 3 first 10 log [1 2] draw-only
given S3 term 2 first 10 log [1] draw-only
hide S3
ask "Which logs are possible?" zh "哪些日志是可能的？" all
choice "leader" wrong
choice "S2" right
END
options=('own.raft=2,5' --seed 918273645 --variants 2 --title 'Q&A <1/2> "{id}"')
for language in en zh; do
    for format in json xml zip pdf tex md; do
        exam -o "$language.$format" --lang "$language" "${options[@]}"
    done
    check moodle "$language.json" "$language.xml"
    check qti1 "$language.json" "$language.zip"
    exam -o "$language-2.zip" --qti 2.1 --lang "$language" "${options[@]}"
    check qti2 "$language.json" "$language-2.zip"
    check pdf "$language.json" "$language.pdf" "$language-key.pdf"
    for format in tex md; do
        check source "$language.json" "$language.$format" "$language-key.$format"
    done
done
grep -qF '"description":"The logs are shown from index 10. leader: state Follower, currentTerm 3, votedFor leader, log [1 (add) _ 3 (mov)]. S2: state Follower, currentTerm 3, votedFor none, log [1 2]."' en.json ||
    fail "wrong figure of an own question"
exam -o points.json own.raft=2,5 own.raft=4 --topics who-can-win=3,is-it-done --count 3
[ "$(grep -o '"points":[0-9]*' points.json | cut -d : -f 2 | xargs)" = "3 1 3 2 5 4 4" ] ||
    fail "wrong points"
check translation en.json zh.json
grep -q '>Q&amp;A &lt;1//2&gt; &quot;{id}&quot; (raft[0-9]*)/01 (1 point)<' en.xml ||
    fail "wrong Moodle category"
grep -q '/13 (5 points)<' en.xml || fail "a Moodle subcategory does not state its points"
for seed in 1 2; do exam -o "seed$seed.xml" --seed $seed --count 1; done
[ "$(grep '<category>' seed1.xml)" != "$(grep '<category>' seed2.xml)" ] ||
    fail "two exams share a Moodle category"
exam -o large.xml --seed 1 --count 30 --variants 3
[ "$(wc -c <large.xml)" -lt 2000000 ] || fail "the exam exceeds PHP's default upload limit"

# ---- The questions of a lecture or a lesson ----

exam -o lecture.json lecture-1 --count 0
grep -q '"description":"S1: state Leader, currentTerm 1,' lecture.json || fail "no figure of term 1"
! grep -qE '"description":"S1: state Leader, currentTerm 1,[^"]*commitIndex' lecture.json ||
    fail "the figure of a question about commit shows commitIndex"
! grep -q 'struck out' lecture.json || fail "a question refers to marks that only its slide has"
exam -o lecture-2.json lecture-2 --count 0
grep -qF 'snapshot up to index 5 (term 2), log [_ _ _ _ _ 2]' lecture-2.json || fail "no snapshot"
grep -q 'earlier pages' said || fail "no warning about the questions of a lecture"
exam -o lesson.json lesson-03-terms --count 0
grep -q 'earlier pages' said || fail "no warning about the questions of a lesson"

# ---- Seeds and options ----

for format in zip pdf; do
    exam -o "again.$format" "${options[@]}"
    cmp "en.$format" "again.$format" || fail "the same seed gave another file"
done
exercises() { grep -o 'practice:[a-z0-9:-]*' "$1"; }
exam -o one.json --seed 918273645
[ "$(exercises one.json)" = "$(exercises en.json | head -n 11)" ] || fail "variant B changed A"
exam -o random.json --topics what-survives,who-can-win --count 3
seed=$(grep -o '[0-9]\+' said)
[ "$(exercises random.json | cut -d : -f 2 | xargs)" = "what-survives who-can-win what-survives" ] ||
    fail "wrong topics"
exam -o repeated.json --topics what-survives,who-can-win --count 3 --seed "$seed"
cmp random.json repeated.json || fail "the printed seed does not reproduce the exam"
exam -o other.json --topics what-survives,who-can-win --count 3
cmp -s random.json other.json && fail "the default seed is predictable"
"$program" run "$(exercises one.json | head -n 1)" >/dev/null || fail "the exercise does not open"
exam -o letter.pdf --key answers.pdf --paper letter --count 1
pdfinfo answers.pdf | grep '(letter)' >/dev/null || fail "--paper or --key was ignored"
cp answers.pdf before.pdf
exam -o letter.pdf --key answers.pdf --count 1 --overwrite
cmp -s answers.pdf before.pdf && fail "--overwrite kept the old key"

# ---- The figures of a key ----

printf '%s\n' 'ask "Is it safe?"' 'choice "No" wrong' 'choice "Yes" right shows "run"' 'scene "run"' \
    'cluster 3' 'run 1s' 'say "There is a leader."' >scene.raft
mkdir public private
exam -o public/quiz.md --key private/answers.md scene.raft --count 0
figure=$(grep -o '[^(]*\.svg' private/answers.md)
[ -f "private/$figure" ] || fail "the key's link to $figure is broken"
[ "$(ls public)" = quiz.md ] || fail "the key's figure is among the students' files"
for step in {1..26}; do printf 'run 1ms\nsay "Step %s."\n' "$step"; done >>scene.raft
for format in md tex pdf; do exam -o "long.$format" scene.raft --count 0; done
pdftotext long-key.pdf
for file in long-key.{md,tex,txt}; do
    grep -q 'figure of this run is omitted: .* at most 26' "$file" || fail "$file silently omits a figure"
done

# ---- A failure or an interrupt changes nothing ----

mkdir failures failures/folder.pdf
cd failures || exit 1
echo old >a.pdf
echo old >a-key.pdf
echo old >a.json
mkdir b-figures
echo old >b-figures/A1.svg
printf 'cluster 3\n' >none.raft
printf 'ask "Who?"\nchoice S1 right\nchoice S2 wrong\n' >click.raft
printf 'ask "Who?"\nchoice "S1" right\n' >one.raft
printf 'ask "🦆?"\nchoice "S1" right\nchoice "S2" wrong\n' >duck.raft
printf 'expect S1 leader\n' >false.raft
printf 'given S1 term 1 log [%s]\n' "$(printf '1 %.0s' {1..21})" | cat - duck.raft >long-log.raft
printf 'given S1 term 3 first 5 log [3 3]\n' | cat - duck.raft >first.raft
state() { ls -AR && cat ./a* b-figures/*; }
before=$(state)
while IFS=';' read -r message arguments; do
    read -ra words <<<"$arguments"
    said=$("$program" exam "${words[@]}" 2>&1)
    [[ $? = 2 && $said = *"$message"* ]] || fail "exam $arguments: $said"
done <<'END'
needs a file;--count 3
supported formats;-o a.png
--paper needs a .pdf or .tex;-o a.xml --paper a4
--qti needs a QTI package;-o a.xml --qti 2.1
--key needs a .pdf, .tex or .md;-o a.zip --key b.pdf
other than the exam;-o a.pdf --key ./a.pdf
other than the exam;-o a.pdf --key b.txt
cannot write;-o a.pdf --key missing/b.pdf
cannot write;-o a.pdf --key folder.pdf --count 1 --overwrite
who-can-win;-o a.pdf --topics old-leader-commits
at least 2;-o a.pdf --topics who-can-win,what-survives --count 1
--variants;-o a.pdf --variants 27
a-key.pdf already exists;-o a.pdf
a-key.pdf already exists;-o a.pdf --seed 1
a-key.pdf already exists;-o b.pdf --key a-key.pdf
a.pdf already exists;-o a.pdf --key b.pdf
a.json already exists;-o a.json
fonts have no;-o a.pdf --title 🦆
A1.svg already exists;-o b.md --count 1
1 to 100 points;-o b.tex --topics who-can-win=0
one for each of the 2;-o b.tex ../own.raft=1,2,3
whole numbers;-o b.tex ../own.raft=1.5
needs a script;-o b.tex --count 0
missing.raft;-o b.tex missing.raft=2
none.raft: it has no question;-o b.tex none.raft
click.raft: line 1: in an exam, each choice must be a text;-o b.tex click.raft
line 1: an exam question needs 2 to 10;-o b.tex one.raft
have no 🦆;-o b.pdf duck.raft
false.raft: line 1:;-o b.tex false.raft
line 2: an exam's figure cannot show the log of S1;-o b.tex long-log.raft
S1: it must have the same first index;-o b.tex first.raft
END
(trap '' XFSZ && ulimit -f 1 && "$program" exam -o a.pdf --count 1 --overwrite 2>/dev/null)
[ $? = 2 ] || fail "a failed write was not reported"
timeout --preserve-status 1 "$program" exam -o a.pdf --count 100 --variants 26 --overwrite
[ $? = 130 ] || fail "an interrupt did not cancel the export"
[ "$(state)" = "$before" ] || fail "a failed export changed files: $(state)"
exit $((failures > 0))
