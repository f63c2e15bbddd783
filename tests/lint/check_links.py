"""Checks that each relative link in a Markdown file leads to a tracked file or folder, and its
fragment to a heading. Files that a build creates do not count. Also checks that docs/index.md links
to every page of docs/. Run from the repository's root.
"""
import collections
import functools
import pathlib
import posixpath
import re
import subprocess
import sys
import urllib.parse

FENCED_CODE = re.compile(r"^ *```.*?^ *```", re.S | re.M)
# Inline links, reference definitions and HTML attributes. Code is matched so that it can be skipped.
LINK = re.compile(r'`[^`\n]*`|(?:\]\(|^\[[^]\n]+\]: +|\b(?:href|src)=")(?P<url>[^)"\s]+)', re.M)

files = subprocess.check_output(["git", "ls-files", "-z"], encoding="utf-8").split("\0")[:-1]
targets = {*files, *(str(folder) for name in files for folder in pathlib.PurePosixPath(name).parents)}


def prose_of(page):
    return FENCED_CODE.sub("", pathlib.Path(page).read_text("utf-8"))


@functools.cache
def anchors_of(page):
    """Returns the anchors that GitHub gives the headings. It numbers repeated ones from 1."""
    counts = collections.Counter(re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
                                 for heading in re.findall(r"^#+ +(.*)", prose_of(page), re.M))
    return {f"{name}-{i}" if i else name for name, count in counts.items() for i in range(count)}


def works(page, link):
    url = urllib.parse.urlsplit(urllib.parse.unquote(link))
    if url.scheme:
        return True
    target = posixpath.normpath(posixpath.join(posixpath.dirname(page), url.path)) if url.path else page
    if target not in targets:
        return False
    return not url.fragment or not target.endswith(".md") or url.fragment in anchors_of(target)


errors = [f"{page}: the link {link} has no target in the repository"
          for page in files if page.endswith(".md")
          for link in LINK.findall(prose_of(page)) if link and not works(page, link)]
listed = {"docs/index.md", *(f"docs/{link}" for link in LINK.findall(prose_of("docs/index.md")))}
errors += [f"docs/index.md: no link leads to {page}" for page in files
           if page.startswith("docs/") and page.endswith(".md") and page not in listed]
print(*errors, sep="\n")
sys.exit(bool(errors))
