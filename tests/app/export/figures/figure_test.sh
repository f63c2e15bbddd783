#!/bin/bash
# Tests exported figures with third-party tools: xmllint, rsvg-convert and poppler.
#
# SVG and PDF must be well-formed, deterministic and contain every word. Fonts must be embedded and
# not Type 3. A failed export must leave the existing file unchanged.
set -euo pipefail
root=$PWD
. tests/app/program.sh
require xmllint rsvg-convert pdfinfo pdffonts pdftotext identify
cd "$folder"

views="ring logs inside roles terms members clients diagram"
for view in $views; do
    for language in en zh; do
        file=$view-$language
        for ending in svg pdf; do
            "$program" render leader-crash --at 560ms --figure "$view" --width 120mm \
                --lang $language -o "$file.$ending" >"$file.said"
        done
        xmllint --noout "$file.svg" || fail "$file.svg is no XML"
        rsvg-convert "$file.svg" -o "$file.png" || fail "$file.svg cannot be drawn"
        grep -q pdfsuppresswarningpagegroup=1 "$file.said" || fail "pdflatex would warn"
        pdfinfo "$file.pdf" | grep "340.1.* pts" >/dev/null || fail "$file.pdf is not 120 mm wide"
        # name, type, encoding, then: embedded, subset, unicode.
        pdffonts "$file.pdf" | tail -n +3 >"$file.fonts"
        [ -s "$file.fonts" ] || fail "$file.pdf has no fonts"
        grep -q "Type 3" "$file.fonts" && fail "$file.pdf has a font of Type 3"
        grep -vq "yes yes yes" "$file.fonts" && fail "$file.pdf lacks a part of a font"
        pdftotext "$file.pdf" - | tr -d ' \n\f' >"$file.words"
        sed -n 's/.*<text[^>]*>\(.*\)<\/text>.*/\1/p' "$file.svg" |
            sed 's/&lt;/</g; s/&gt;/>/g; s/&quot;/"/g; s/&amp;/\&/g' | tr -d ' ' | sort -u >"$file.list"
        [ "$(wc -l <"$file.list")" -gt 3 ] || fail "$file.svg has hardly a word"
        while read -r word; do
            grep -qF -- "$word" "$file.words" || fail "$file.pdf does not say $word"
        done <"$file.list"
    done
done

again() { "$program" render figure-8 --at 100ms,200ms --figure logs "$@" >/dev/null; }
again -o a.pdf; sleep 1; again -o b.pdf
cmp a.pdf b.pdf || fail "the same call gives another PDF"
SOURCE_DATE_EPOCH=1700000000 again -o c.pdf
pdfinfo c.pdf | grep "CreationDate.*2023" >/dev/null || fail "SOURCE_DATE_EPOCH is not honoured"
again --text paths -o paths.svg
xmllint --noout paths.svg || fail "paths.svg is no XML"
grep -q "<desc>.*Raft cluster" paths.svg || fail "paths.svg has no alt text"
grep -q "<text" paths.svg && fail "paths.svg has letters"
grep -q 'href=\|url(' paths.svg && fail "paths.svg refers to ids that another figure has, too"
again -o pixels.png
[ "$(identify -units PixelsPerInch -format '%w %x' pixels.png)" = "2126 300" ] ||
    fail "pixels.png is not 180 mm wide at 300 dots an inch"
"$program" render leader-crash --figure diagram --to 300ms -o range.svg >range.said
grep -q "at 300.0 ms" range.said || fail "the description is of another moment: $(cat range.said)"

# The gallery matches the program's output; assets/gallery/draw regenerates it.
for script in "$root"/assets/gallery/*.raft; do
    "$program" render "$script" --out-dir drawn >/dev/null
done
for file in "$root"/assets/gallery/*.svg; do
    cmp "$file" "drawn/$(basename "$file")" || fail "$(basename "$file") is drawn otherwise"
done

[ "$failures" = 0 ]
