#!/bin/bash
# Checks that the translations match the source, and that the Chinese one is complete.
#
# Running assets/translations/update on a copy must not change the Chinese catalog, and a
# translation may use only placeholders that the code supplies. Other languages may be incomplete.
set -euo pipefail

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
mkdir "$copy/assets"
cp -r raft render app "$copy"
cp -r assets/translations "$copy/assets"
"$copy/assets/translations/update" >"$copy/said"
if ! diff assets/translations/zh.po "$copy/assets/translations/zh.po"; then
    echo "Run assets/translations/update, and fill in what is new."
    exit 1
fi
if [ -n "$(msgattrib --untranslated assets/translations/zh.po)" ]; then
    msgattrib --untranslated --no-wrap assets/translations/zh.po
    echo "These texts have no Chinese yet."
    exit 1
fi
python3 - assets/translations/*.po <<'END'
import ast
import re
import sys

bad = 0
for path in sys.argv[1:]:
    text = open(path, encoding="utf-8").read()
    for entry in text.split("\n\n")[1:]:
        said = {}
        for key, lines in re.findall(r'^(msgid|msgstr) ((?:"(?:[^"\\]|\\.)*"\n?)+)', entry, re.M):
            said[key] = "".join(ast.literal_eval(line) for line in lines.splitlines())
        names = [set(re.findall(r"\{[a-z_]+\}", said.get(key, ""))) for key in ("msgid", "msgstr")]
        if said.get("msgstr") and not names[1] <= names[0]:
            print(f"{path}: {said['msgid']!r} has no {' '.join(sorted(names[1] - names[0]))}")
            bad += 1
sys.exit(1 if bad else 0)
END
