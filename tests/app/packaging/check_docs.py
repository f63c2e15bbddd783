"""Checks the documentation against the program. Usage: check_docs.py PROGRAM FOLDER [PAGE...]

The ```sh blocks of each page run in order, in an empty folder, and must succeed. In a page,
- a block with title="NAME" is first written to the file NAME. In the gallery, it must equal that
  script of assets/gallery, without its comments, `expect` lines and Chinese texts;
- a command that ends in "# exit status N" must exit with that status;
- a ```text block right after a ```sh block quotes its output, where "..." stands for any text;
- a block after "<!-- not run: REASON -->" is skipped. Its flags are still checked;
- `raftarium NAME` in backquotes, followed by "<!-- site link: TEXT -->", links to the web app on the site.
"""
import html.parser
import os
import pathlib
import re
import shlex
import subprocess
import sys
import urllib.parse

program, scratch = sys.argv[1], pathlib.Path(sys.argv[2])
pages = [pathlib.Path(name) for name in sys.argv[3:]] or sorted(pathlib.Path("docs").rglob("*.md"))
errors = []

BLOCK = re.compile(r"(?P<skipped><!-- not run: .*? -->\n)?^```(?P<language>\w*)"
                   r'(?: title="(?P<file>[^"]+)")?\n(?P<text>(?s:.*?))^```$', re.M)


def output_of(*arguments):
    return subprocess.run([program, *arguments], capture_output=True, text=True).stdout


overview = output_of("--help")
helps = {name: output_of(name, "--help") for name in re.findall(r"^  raftarium ([a-z]+) ", overview, re.M)}
scenarios = set(re.findall(r"^  ([\w-]+) ", output_of("list"), re.M))


def install_wrapper():
    """Puts `raftarium` on PATH. In place of opening the window, it checks the flags and the file."""
    wrapper = scratch / "bin/raftarium"
    wrapper.parent.mkdir(exist_ok=True)
    wrapper.write_text(f"""#!/bin/bash
program={shlex.quote(program)}
case ${{1:-}} in {"|".join(helps)}|--help|--version) exec "$program" "$@" ;; esac
"$program" "$@" --version >/dev/null || exit
[[ ${{1:--}} = -* ]] || "$program" run "$1" >/dev/null || [ $? = 1 ]
""")
    wrapper.chmod(0o755)
    os.environ["PATH"] = f"{wrapper.parent}:{os.environ['PATH']}"


def check_gallery_script(where, name, text):
    """tests/app/export/figures/figure_test.sh checks in turn that the script draws its picture."""
    script = pathlib.Path("assets/gallery", name)
    if re.sub(r'^(#|expect ).*\n| zh "[^"]*"', "", script.read_text(), flags=re.M) != text:
        errors.append(f"{where}: the block differs from {script}")


def run_blocks(page, text):
    folder = scratch / str(page).replace("/", "-")
    folder.mkdir()
    output, output_end = None, 0
    for block in BLOCK.finditer(text):
        where = f"{page}:{text.count(chr(10), 0, block.start()) + 1}"
        if block["file"]:
            (folder / block["file"]).write_text(block["text"])
            if page.name == "gallery.md":
                check_gallery_script(where, block["file"], block["text"])
        elif block["language"] == "sh" and not block["skipped"]:
            script = re.sub(r"^(.*?) +# (?:exit status|退出状态) (\d)$", r"s=0; \1 || s=$?; [ $s = \2 ]",
                            block["text"], flags=re.M)
            done = subprocess.run(["bash", "-e", "-c", script], cwd=folder, text=True, timeout=300,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            if done.returncode != 0:
                errors.append(f"{where}: exit status {done.returncode}\n{done.stdout[-1000:]}")
            output, output_end = " ".join(done.stdout.split()), block.end()
        elif block["language"] == "text" and output and not text[output_end:block.start()].strip():
            for part in re.split(r"\n|\.\.\.|…", block["text"]):
                if " ".join(part.split()) not in output:
                    errors.append(f"{where}: the output does not contain: {part}")
        elif not block["language"] and "raftarium " in block["text"]:
            errors.append(f"{where}: mark this block as sh or as text")


def check_names(page, text):
    """Checks the flags, lessons and source files that a page mentions."""
    for name, rest in re.findall(r"raftarium ([a-z]+) ([^\n`|]*)", text):
        for flag in re.findall(r"(?<![\w-])--[a-z][a-z-]*", rest.split(" -- ")[0]):
            if name in helps and not re.search(flag + r"(?![\w-])", helps[name]):
                errors.append(f"{page}: {name} has no flag {flag}")
    for name in set(re.findall(r"\blesson-\d+[a-z]?(?:-[a-z0-9]+)+", text)) - scenarios:
        errors.append(f"{page}: there is no lesson {name}")
    for path in re.findall(r"`((?:app|assets|docs|render|raft|tests|third_party)/[\w/.-]*\w)[`/ ]", text):
        if not os.path.exists(path):
            errors.append(f"{page}: there is no {path}")


class Links(html.parser.HTMLParser):
    """The anchors, links and embedded views of one HTML page."""

    def __init__(self, path):
        super().__init__()
        self.anchors, self.links, self.views = set(), [], []
        self.feed(path.read_text())

    def handle_starttag(self, tag, attrs):
        attributes = dict(attrs)
        self.anchors.add(attributes.get("id"))
        self.links += filter(None, [attributes.get("href"), attributes.get("src")])
        if tag == "raftarium-view":
            self.views.append(attributes["link"])


def check_site():
    # The sources of the web app stand in for its build, which needs Emscripten.
    web_app, site = scratch / "web-app", scratch / "site"
    web_app.mkdir()
    (web_app / "index.html").write_text("<title>Raftarium</title>")
    (web_app / "embed.js").symlink_to(pathlib.Path("app/web/embed.js").resolve())
    (web_app / "icon.svg").symlink_to(pathlib.Path("app/packaging/raftarium.svg").resolve())
    if subprocess.run(["app/packaging/site", "--web-app", web_app, "--out-dir", site]).returncode != 0:
        errors.append("the site does not build")
        return
    parsed = {path: Links(path) for path in site.rglob("*.html")}
    if not parsed[site / "index.html"].links:
        errors.append("the web app does not link to the documentation")
    for path, page in parsed.items():
        for link in page.links:
            url = urllib.parse.urlsplit(urllib.parse.unquote(link))
            if url.scheme:
                continue
            # An absolute path would break under a base path, and is not found here either.
            target = pathlib.Path(os.path.normpath(path.parent / url.path)) if url.path else path
            target = target / "index.html" if target.is_dir() else target
            # The fragment of a link to the web app is not an anchor.
            anchor = url.fragment if target != site / "index.html" else ""
            if not target.exists() or (anchor and anchor not in parsed[target].anchors):
                errors.append(f"{path.relative_to(site)}: the link {link} has no target")
        for link in page.views:
            if subprocess.run([program, "run", link], stdout=subprocess.DEVNULL).returncode > 1:
                errors.append(f"{path.relative_to(site)}: the view {link} does not open")
    for page in pages:
        name = page.parent if page.stem in ("index", "README") else page.with_suffix("")
        if site / name / "index.html" not in parsed:
            errors.append(f"{page}: no page links to it, and docs/mkdocs.yml does not list it")
            continue
        fragments = {link.partition("../#")[2] for link in parsed[site / name / "index.html"].links}
        for scenario in set(re.findall(r"`raftarium (?:'#)?([^'\s]+)'?`<!-- site link", page.read_text())) - fragments:
            errors.append(f"{page}: on the site, {scenario} is not a link to the web app")


def check_coverage():
    for name in "tutorial", "ten-minutes", "scripts", "lab", "faq", "real-systems":
        if not pathlib.Path(f"docs/{name}.zh.md").exists():
            errors.append(f"docs/{name}.md: there is no Chinese version")
    manual = "".join(page.read_text() for page in pathlib.Path("docs").glob("*.md"))
    for name in helps:
        if not re.search(rf"raftarium {name}(?![\w-])", manual):
            errors.append(f"no page shows the subcommand {name}")


install_wrapper()
for one in pages:
    run_blocks(one, one.read_text())
    check_names(one, one.read_text())
if len(sys.argv) == 3:
    check_site()
    check_coverage()
print(*errors, sep="\n")
sys.exit(bool(errors))
