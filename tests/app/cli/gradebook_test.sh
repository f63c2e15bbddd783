#!/bin/bash
# Tests `raftarium grade` on downloads that are named as Moodle and Canvas name them.
set -uo pipefail
. tests/app/program.sh
. tests/app/cli/hand_in.sh
cd "$folder" || exit 1
cat >hw.raft <<'END'
# title: Homework 1
# lesson: X
cluster 3
run until leader
ask "Who leads?"
choice "S1" right
choice "S2" wrong
choice "S3" wrong
say "Done."
END
sed 's/"S1" right/"S1" wrong/; s/"S2" wrong/"S2" right/' hw.raft >edited.raft

# grade STATUS ARGUMENT...
grade() {
    "$program" grade "${@:2}" >out 2>err
    [ $? = "$1" ] || fail "grade ${*:2}: wrong exit status: $(cat out err)"
}
has() { grep -q -- "$2" "$1" || fail "$1 lacks $2: $(cat "$1")"; }
csv_is() { tail -c +4 "$1" | diff - <(printf '%s\n' "${@:2}") || fail "wrong $1"; }

# ---- No upload becomes the reference, and every upload is reported ----

hand_in flat/alice.raft Alice hw.raft 'right 0'
hand_in flat/eve.raft Eve edited.raft 'right 1'
hand_in flat/mallory.raft Mallory hw.raft 'wrong 1'
sed -i.bak 's/ wrong 1 / right 0 /' flat/mallory.raft && rm flat/mallory.raft.bak
cp edited.raft flat/zoe_hw.raft
cp hw.raft flat/bob_4711_hw.raft
cp hw.raft flat/hw.raft
echo picture >flat/yan.png
grade 2 flat
has err 'add --lesson'
grade 1 flat --lesson flat/hw.raft
has out '^Alice .* 100\.00 .*[0-9]$'
has out '^Mallory .*no score: modified'
has out '^eve.raft: made with another version'
for name in zoe_hw.raft bob_4711_hw.raft yan.png; do has out "^$name: not a submission"; done
grep -q '^hw.raft' out && fail "the reference was reported"
for _ in 1 2; do grade 1 flat --lesson flat/hw.raft -o flat/class.csv; done
has err '^yan.png: not a submission'
csv_is flat/class.csv 'Student,ID,SIS User ID,SIS Login ID,Section,Homework 1' 'Alice,,Alice,Alice,,100.00'
cp edited.raft lesson-06-consistency-check
grade 1 flat/eve.raft --lesson lesson-06-consistency-check
has out 'another lesson, .*Homework 1'

# ---- A verdict that contradicts the lesson earns nothing ----

for answer in 'right 1' 'right 77' 'right -'; do
    hand_in forged.raft Mallory hw.raft "$answer"
    grade 1 forged.raft --lesson hw.raft
    has out '^Mallory .* 0\.00 .*no point for .*Who leads'
done

# ---- A mistyped or empty folder is reported, even among others ----

grade 2 flat flta --lesson hw.raft
has err 'cannot read flta'
mkdir empty
grade 1 flat/alice.raft empty --lesson hw.raft
has out '^empty: no submission'

# ---- Moodle, with and without folders. Eve names her upload like another student's. ----

hand_in 'moodle/Ann Lee_31_assignsubmission_file/hw-Ann.raft' Ann hw.raft 'right 0'
hand_in 'moodle/Bo Li_32_assignsubmission_file_hw-Bo.raft' Bo hw.raft 'wrong 2'
hand_in 'moodle/Eve_33_assignsubmission_file_/a_31_assignsubmission_file.raft' Eve hw.raft 'wrong 2'
grade 0 moodle --lesson hw.raft --points 10 -o moodle.csv
csv_is moodle.csv 'Identifier,Full name,Grade,Last modified (grade)' \
    'Participant 31,Ann,10.00,' 'Participant 32,Bo,0.00,' 'Participant 33,Eve,0.00,'
grade 1 moodle flat/alice.raft --lesson hw.raft
has out '^Alice .*not part of Moodle'
has out 'students: 3, mean score: 33.33 of 100'
has out '^ *2  wrong: S3$'

# ---- Canvas. Of a student's files, the one that was handed in last counts. ----

hand_in canvas/leeann_501_9001_hw-Ann.raft Ann hw.raft 'right 0' 2
hand_in canvas/leeann_501_9002_hw-Ann-2.raft Ann hw.raft 'wrong 1' 1
hand_in canvas/libo_LATE_502_9003_hw.raft Bo hw.raft 'wrong 1'
hand_in canvas/xeve_503_9004_a_501_assignsubmission_file.raft Eve hw.raft 'wrong 2'
hand_in canvas/z-hw_1_2026_x.raft s123 hw.raft 'right 0'
grade 1 canvas --lesson hw.raft --csv
csv_is out 'Student,ID,SIS User ID,SIS Login ID,Section,Homework 1' \
    'Ann,501,,,,100.00' 'Bo,502,,,,0.00' 'Eve,503,,,,0.00' 's123,,s123,s123,,100.00'
has err '^leeann_501_9002.*leeann_501_9001.* counts instead'
grade 1 canvas --lesson hw.raft --json
has out '"id":"502","lesson":"Homework 1","score":0.0,"restarts":0'
has out '"mark":"wrong","choice":"S3"'

# ---- A lesson whose name resembles Canvas's does not give all students the same ID. ----

cp hw.raft cs_425_2026_hw.raft
for id in s1 s2; do hand_in mail/cs_425_2026_hw-$id.raft $id hw.raft 'right 0'; done
grade 0 mail --lesson cs_425_2026_hw.raft --csv
csv_is out 'Student,ID,SIS User ID,SIS Login ID,Section,Homework 1' \
    's1,,s1,s1,,100.00' 's2,,s2,s2,,100.00'
exit $((failures > 0))
