"""Finds checks for the absence of a text that the program cannot produce. They can never fail.

Usage: check_absent_texts.py     (in the root of the source tree)

A text can be produced if its words occur, in order, in a string of the program, in an asset, or in
the same test file outside such checks. Words with a digit are skipped, because names and values are
filled in at run time, and so is markup. Spaces are ignored, as in the text that is read from a frame.
"""
import pathlib
import re
import sys

STRING = r'"(?:[^"\\\n]|\\.)*"'
STRINGS = rf'{STRING}(?:\s*{STRING})*'
# The functions of the tests that look for a text have names like these.
SEARCH = r'\w*(?:Shows|Sees|Has|Says|says|Tells|Reads|Offers|FrameText|contains|Contains)\w*'
ARGUMENTS = r'(?:[^"();]|\((?:[^"();]|"[^"]*"|\([^();]*\))*\))*'
ABSENCE = re.compile(
    rf'(?:(?:CHECK|REQUIRE)_FALSE\w*\(+|!)[\w.:()>-]*?{SEARCH}\({ARGUMENTS}({STRINGS})\)'
    rf'|\.find\(({STRINGS})\)\s*==\s*[\w:.()]*npos')


def unquote(strings):
    text = "".join(string[1:-1] for string in re.findall(STRING, strings))
    return re.sub(r"\\(.)", lambda match: " " if match[1] == "n" else match[1], text)


def without_comments(source):
    return re.sub(rf"({STRING}|'\\?.')|//.*", lambda match: match[1] or "", source)


def squeezed(source):
    """Joins adjacent strings, and removes escapes and spaces."""
    return re.sub(r'"\s+"|\\n|[\\\s]', "", source)


def missing_parts(text, known):
    return [part for part in map(squeezed, re.split(r'\S*\d\S*|[<>="]', text)) if part not in known]


def main():
    program = ""
    for folder in ("app", "raft", "render", "assets"):
        for path in pathlib.Path(folder).rglob("*"):
            if path.suffix in (".h", ".cpp"):
                program += without_comments(path.read_text("utf-8"))
            elif path.suffix in (".raft", ".po", ".json", ".js", ".html"):
                program += path.read_text("utf-8")
    program = squeezed(program)
    check_count = error_count = 0
    for path in sorted(pathlib.Path("tests").rglob("*_test.cpp")):
        source = without_comments(path.read_text("utf-8"))
        known = program + squeezed(ABSENCE.sub("", source))
        for match in ABSENCE.finditer(source):
            check_count += 1
            text = unquote(match[1] or match[2])
            if missing_parts(text, known):
                line = source.count("\n", 0, match.start()) + 1
                print(f'{path}:{line}: nothing produces "{text}"; check for the current wording')
                error_count += 1
    print(f"{check_count} checks for an absent text, of which {error_count} cannot fail")
    return 1 if error_count > 0 or check_count == 0 else 0


sys.exit(main())
