"""Packs the web app as a folder of static files.

Usage: pack.py BUILD PAGE

BUILD contains raftarium.js, raftarium.wasm, source_digest.txt and assets/. PAGE is the output folder.
"""
import base64
import gzip
import hashlib
import json
import lzma
import pathlib
import re
import shutil
import struct
import subprocess
import sys

sources = pathlib.Path(__file__).resolve().parent
root = sources.parent.parent
build, page = (pathlib.Path(name).resolve() for name in sys.argv[1:])


def run(*command, given=None):
    return subprocess.check_output(command, cwd=build, input=given)


def our_script(*names):
    """Returns these JavaScript files without their indentation and comment lines."""
    return re.sub(rb"(?m)^ *(//.*)?", b"", b"".join((sources / f"{name}.js").read_bytes() for name in names))


def style_sheet(name):
    """Returns this CSS file without its comments and spaces."""
    style = re.sub(rb"(?s)/\*.*?\*/", b"", (sources / name).read_bytes())
    return re.sub(rb"\s*([{};,])\s*|(:) ", rb"\1\2", style).strip()


def script():
    """Returns the program's JavaScript, minified by Emscripten's copy of Terser."""
    source = b"\n".join((b"'use strict';", (build / "raftarium.js").read_bytes(),
                         b"document.head.appendChild(document.createElement('style')).textContent = %s;"
                         % json.dumps(style_sheet("late.css").decode()).encode(),
                         our_script("storage", "package", "projector", "html", "page")))
    # Top-level names stay, because load.js and the program call them.
    terser = run("em-config", "EMSCRIPTEN_ROOT").decode().strip() + "/node_modules/terser/bin/terser"
    return run("node", terser, "--mangle", given=source)


def program(catalog):
    """Returns program.bin: the number of parts, their lengths and the parts, xz-compressed."""
    parts = [script(), catalog, (build / "raftarium.wasm").read_bytes()]
    # xz needs a decompressor in load.js, but its output is a fifth smaller than gzip's.
    how = {"id": lzma.FILTER_LZMA2, "preset": 9 | lzma.PRESET_EXTREME,
           "dict_size": 1 << 23, "lc": 4, "pb": 0}
    table = struct.pack(f"<{1 + len(parts)}I", len(parts), *map(len, parts))
    return lzma.compress(table + b"".join(parts), check=lzma.CHECK_CRC32, filters=[how])


def language_name():
    """Returns a catalog of the one Chinese message that the English start page needs."""
    name = run("msggrep", "--msgctxt", "-e", "name of this language", root / "assets/translations/zh.po")
    return run("msgfmt", "--no-hash", "--endianness=little", "-o", "-", "-", given=name)


def chinese():
    """Returns the Chinese catalog without the messages that only the desktop program uses."""
    patterns = ("raft/**/*", "render/**/*", "app/session/*", "app/web/*",
                "app/os/files.*", "app/export/figure.*", "app/export/package_file.*",
                "app/export/slides.*", "app/export/exam_drawing.*", "app/export/exam_source.*",
                "app/export/exam_generation.*", "app/export/own_questions.*")
    used = sorted(path for pattern in patterns for path in root.glob(pattern)
                  if path.suffix in (".h", ".cpp"))
    run("xgettext", "--language=C++", "--keyword", "--keyword=_:1", "--keyword=_:1,2c",
        "--from-code=UTF-8", "-o", "used.pot", *used)
    catalog = run("msgcomm", root / "assets/translations/zh.po", "used.pot")
    return run("msgfmt", "--no-hash", "--endianness=little", "-o", "-", "-", given=catalog)


def shipped_notices(text):
    """Returns Debian's copyright file without what concerns files that are not in the program."""
    paragraphs = re.sub(r"(?m)^Files-Excluded:.*\n( .*\n)*", "", text).split("\n\n")
    paragraphs = [one for one in paragraphs if not re.match(r"Files: (debian|doc|support|tests|tools)/", one)]
    used = "\n".join(one for one in paragraphs if one.startswith("Files:"))
    return "\n\n".join(one for one in paragraphs
                       if not (name := re.match(r"License: (.*)", one)) or name[1] in used)


def license_comment():
    """Returns an HTML comment with the licenses, because an exported page is passed on by itself."""
    fetched, installed = root / "build/third_party", pathlib.Path("/usr/share/doc")
    paths = [fetched / "imgui/LICENSE.txt", fetched / "zlib/LICENSE"] + [
        installed / package / "copyright" for package in (
            "libfmt-dev", "libspdlog-dev", "nlohmann-json3-dev", "libutfcpp-dev",
            "fonts-inter-variable", "fonts-jetbrains-mono", "fonts-noto-cjk")]
    texts = {path.parent.name: shipped_notices(path.read_text("utf-8")) for path in paths if path.exists()}
    readme = (fetched / "qr-code-generator/Readme.markdown").read_text("utf-8")
    texts["qr-code-generator"] = readme[readme.index("\nCopyright"):].lstrip()
    notices = (root / "LICENSE").read_text("utf-8") + "".join(
        f"\n======== {name}\n\n{text}" for name, text in texts.items())
    return b"<!--\n%s-->\n" % re.sub("--+", "-", notices).encode()


def index_page():
    """Returns index.html with the style sheet inside, which saves a round trip."""
    return (sources / "index.html").read_bytes().replace(
        b'<link rel="stylesheet" href="page.css">', b"<style>%s</style>" % style_sheet("page.css"))


def standalone(files, whole_program):
    """Returns the whole app as one page. app/export/package_file.cpp fills in its element "package"."""
    inlined, step = base64.b64encode(whole_program), 100_000
    # The browser runs each piece when it arrives, which moves the progress bar.
    pieces = b"".join(b"<script>inlinedProgram += '%s'; bar.value = %d;</script>\n"
                      % (inlined[at:at + step], at) for at in range(0, len(inlined), step))
    assert not re.search(rb"</script|<!--", files["load.js"], re.I)
    scripts = (b"<!-- Sources: %s -->\n"
               b'<script id="package" type="application/json"></script>\n'
               b"<script>var inlinedProgram = '', bar = document.querySelector('progress');\n"
               b"bar.hidden = false; bar.max = %d;</script>\n%s<script>%s</script>"
               % ((build / "source_digest.txt").read_bytes(), len(inlined), pieces, files["load.js"]))
    html = files["index.html"].replace(
        b"icon.svg", b"data:image/svg+xml;base64," + base64.b64encode(files["icon.svg"]))
    for pattern, replacement in (
            (rb" *if \(origin.*\n", b""),
            (rb"(?s)<p>Raftarium's load\.js.*?</p>",
             "<p>This file is incomplete, or scripts are blocked here. Download it, and open it in a "
             'browser.<br><span lang="zh-CN">此文件不完整，或此处禁止运行脚本。请下载后用浏览器打开。'
             "</span></p>".encode()),
            (rb'<script src="load\.js"></script>', scripts)):
        before, after = re.split(pattern, html)
        html = before + replacement + after
    return html + license_comment()


lessons = sorted(root.glob("assets/scenarios/lesson-*.raft"))
catalog = chinese()
# The names avoid .xz and .gz, which some servers decompress or reject.
files = {"program.bin": program(language_name()), "index.html": index_page(),
         "chinese.bin": gzip.compress(catalog, 9, mtime=0)}
for name in "offline.js", "embed.js", "example.html":
    files[name] = (sources / name).read_bytes()
xz = root / "build/third_party/xz/node_modules/xz-decompress/dist/package/xz-decompress.min.js"
files["load.js"] = b"'use strict';" + xz.read_bytes() + b"\n" + our_script("load")
files["icon.svg"] = (root / "app/packaging/raftarium.svg").read_bytes()
# The catalog repeats the program's English messages, so it is half as large in the same stream.
files["standalone.html"] = standalone(files, program(catalog))
for name in "program.bin", "chinese.bin", "standalone.html":
    files[name + ".js"] = b"filesAsText['%s'] = '%s';\n" % (name.encode(), base64.b64encode(files[name]))
digest = hashlib.sha256(b"".join(files.values())).hexdigest()[:12]
files["offline.js"] = files["offline.js"].replace(b"@VERSION@", digest.encode())

shutil.rmtree(page / "first", ignore_errors=True)
(page / "first").mkdir(parents=True)
run("node", sources / "first_pages.js", build, page / "first", *(path.stem for path in lessons))
for name, contents in files.items():
    (page / name).write_bytes(contents)
