#!/bin/bash
# Tests `raftarium export` to an HTML file and a SCORM package, with a stand-in for the web app.
#
# tests/web/page.js runs the real files in a browser.
set -uo pipefail
. tests/app/program.sh
lesson=$PWD/docs/teaching/example-lesson.raft
mkdir -p "$folder/bin" "$folder/share/raftarium"
cp "$program" "$folder/bin/raftarium"
cd "$folder" || exit 1

# refuses TEXT ARGUMENTS... : the export fails with TEXT in its message.
refuses() {
    bin/raftarium export "${@:2}" 2>error
    [ $? = 2 ] && grep -qF -- "$1" error || fail "export ${*:2}: $(cat error)"
}

refuses app/web/build 1 -o week.html
# web_app DIGEST : installs a web app that was built from the sources with that digest.
web_app() {
    echo "<!-- Sources: $1 -->"'<script id="package" type="application/json"></script>' \
        >share/raftarium/standalone.html
}
web_app 0123
refuses 'built from other sources' 1 -o week.html
refuses app/web/build 1 -o week.zip
web_app "$(cat "$(dirname "$program")/source_digest.txt")"
touch -t 200101010000 share/raftarium/standalone.html  # Dates do not survive packaging.
refuses 'no file or scenario "99"' 1 99 -o week.html
refuses twice 1 lesson-01-leader-election -o week.zip
refuses --seed 1 --seed 3 -o week.zip
refuses OUT.html 1 2
[ ! -e week.html ] && [ ! -e week.zip ] || fail "a refused export left a file"

{ cat "$lesson" && echo '# </script><!--'; } >own.raft
bin/raftarium export 1b own.raft figure-8 --title 'A & <B>' -o week.html || fail "no HTML file"
bin/raftarium export 1b own.raft figure-8 --title 'A & <B>' -o week.zip || fail "no SCORM package"
python3 - <<'END' || fail "wrong contents"
import json, re, xml.etree.ElementTree, zipfile

archive = zipfile.ZipFile("week.zip")
assert archive.namelist() == ["imsmanifest.xml", "index.html"]
for page, is_scorm in (open("week.html", "rb").read(), False), (archive.read("index.html"), True):
    package = json.loads(re.fullmatch(rb"<!--.*?--><script[^>]*>([^<]*)</script>\n", page)[1])
    assert package == {"title": "A & <B>", "scorm": is_scorm, "scripts": [
        {"id": "lesson-01b-class-election", "text": ""},
        {"id": "own.raft", "text": open("own.raft", encoding="utf-8").read()},
        {"id": "figure-8", "text": ""}]}, package
manifest = xml.etree.ElementTree.fromstring(archive.read("imsmanifest.xml"))
[item] = manifest.findall(".//{*}item")
[resource] = manifest.findall(".//{*}resource")
assert [child.text for child in item] == ["A & <B>"]
assert item.get("identifierref") == resource.get("identifier") and resource.get("href") == "index.html"
END

# warns TEXT ARGUMENTS... : the export succeeds with TEXT in its message.
warns() {
    bin/raftarium export "${@:2}" 2>warning && grep -qF -- "$1" warning ||
        fail "export ${*:2}: $(cat warning)"
}

grep -v '^# lesson:' "$lesson" >quiz.raft
warns 'quiz.raft earn no score' 1 quiz.raft -o quiz.zip
warns 'quiz.raft earn no score' quiz.raft -o quiz.html
warns 不计分 lecture-1 --lang zh -o lecture.zip
[ -z "$(bin/raftarium export own.raft figure-8 -o scored.zip 2>&1)" ] || fail "a needless warning"

upload_limit=$((2 * 1024 * 1024))
bin/raftarium export 1 -o small.html
head -c $((upload_limit - $(wc -c <small.html))) /dev/zero >>share/raftarium/standalone.html
[ -z "$(bin/raftarium export 1 -o at-limit.html 2>&1)" ] || fail "a warning at the upload limit"
echo >>share/raftarium/standalone.html
warns "large.html. It exceeds Moodle's default upload limit" 1 -o large.html
warns 上传限制 1 --lang zh -o chinese.html
[ -s large.html ] || fail "a file above the upload limit was not written"
[ -z "$(bin/raftarium export 1 -o small.zip 2>&1)" ] || fail "a warning for a small archive"
head -c $upload_limit /dev/urandom >>share/raftarium/standalone.html
warns 'upload limit' 1 -o large.zip
exit $((failures > 0))
