"""Packs the web app as a folder of static files.

Usage: pack.py BUILD PAGE NAME=LICENSE_FILE...

BUILD contains raftarium.js, raftarium.wasm and assets/. PAGE is the output folder.
The other arguments are the licenses of the libraries and fonts that CMake has found.
"""
import base64
import hashlib
import json
import lzma
import pathlib
import re
import shutil
import struct
import subprocess
import sys

import licenses

sources = pathlib.Path(__file__).resolve().parent
root = sources.parent.parent
build, page = (pathlib.Path(name).resolve() for name in sys.argv[1:3])
license_files = dict(argument.split("=", 1) for argument in sys.argv[3:])
emscripten = pathlib.Path(subprocess.check_output(["em-config", "EMSCRIPTEN_ROOT"], text=True).strip())
xz_package = root / "build/third_party/xz/node_modules/xz-decompress"


def run(*command, given=None):
    return subprocess.check_output(command, cwd=build, input=given)


def our_script(*names):
    """Returns these JavaScript files without their indentation and comment lines."""
    return re.sub(rb"(?m)^ *(//.*)?", b"", b"".join((sources / f"{name}.js").read_bytes() for name in names))


def style_sheet(name):
    """Returns this CSS file without its comments and spaces."""
    style = re.sub(rb"(?s)/\*.*?\*/", b"", (sources / name).read_bytes())
    return re.sub(rb"\s*([{};,])\s*|(:) ", rb"\1\2", style).strip()


def minify(source):
    """Uses Emscripten's copy of Terser. Top-level names stay, because the scripts share them."""
    return run("node", emscripten / "node_modules/terser/bin/terser", "--compress", "--mangle",
               given=source)


def script():
    """Returns the program's JavaScript."""
    source = b"\n".join((b"'use strict';", (build / "raftarium.js").read_bytes(),
                         b"document.head.appendChild(document.createElement('style')).textContent = %s;"
                         % json.dumps(style_sheet("late.css").decode()).encode(),
                         our_script("storage", "projector", "html", "page", "entries", "double_click")))
    return minify(source)


def compress(data):
    """xz needs a decompressor, xz.js, but its output is a fifth smaller than gzip's."""
    how = {"id": lzma.FILTER_LZMA2, "preset": 9 | lzma.PRESET_EXTREME,
           "dict_size": 1 << 23, "lc": 4, "pb": 0}
    return lzma.compress(data, check=lzma.CHECK_CRC32, filters=[how])


def program():
    """Returns program.bin: the number of parts, their lengths and the parts, xz-compressed."""
    parts = [script(), language_name(), (build / "raftarium.wasm").read_bytes()]
    table = struct.pack(f"<{1 + len(parts)}I", len(parts), *map(len, parts))
    return compress(table + b"".join(parts))


def language_name():
    """Returns a catalog of the one Chinese message that the English start page needs."""
    name = run("msggrep", "--msgctxt", "-e", "name of this language", root / "assets/translations/zh.po")
    return run("msgfmt", "--no-hash", "--endianness=little", "-o", "-", "-", given=name)


def chinese():
    """Returns the Chinese catalog without the messages of the folders that only the desktop uses."""
    patterns = ("raft/**/*", "render/**/*", "app/core/**/*", "app/shell/*", "app/web/*",
                "app/os/files.*", "app/export/figures/*", "app/export/slides/*")
    used = sorted(path for pattern in patterns for path in root.glob(pattern)
                  if path.suffix in (".h", ".cpp"))
    run("xgettext", "--language=C++", "--keyword", "--keyword=_:1", "--keyword=_:1,2c",
        "--from-code=UTF-8", "-o", "used.pot", *used)
    catalog = run("msgcomm", root / "assets/translations/zh.po", "used.pot")
    return run("msgfmt", "--no-hash", "--endianness=little", "-o", "-", "-", given=catalog)


def blank_tables(catalog):
    """Zeroes the string tables of a .mo file, which compress poorly. load.js fills them in again."""
    count, start = struct.unpack_from("<2I", catalog, 8)
    end = start + 16 * count
    strings = (catalog[offset:offset + length]
               for length, offset in struct.iter_unpack("<2I", catalog[start:end]))
    assert catalog[end:].split(b"\0") == [*strings, b""], "the tables do not follow from the strings"
    return catalog[:start] + bytes(end - start) + catalog[end:]


def index_page():
    """Returns index.html with the style sheet inside, which saves a round trip."""
    return (sources / "index.html").read_bytes().replace(
        b'<link rel="stylesheet" href="page.css">', b"<style>%s</style>" % style_sheet("page.css"))


lessons = sorted(root.glob("assets/scenarios/lesson-*.raft"))
# The names avoid .xz and .gz, which some servers decompress or reject.
files = {"program.bin": program(), "index.html": index_page(),
         "chinese.bin": compress(blank_tables(chinese()))}
for name in "embed.js", "example.html":
    files[name] = (sources / name).read_bytes()
files["xz.js"] = (xz_package / "dist/package/xz-decompress.min.js").read_bytes()
for name in "load", "offline":
    files[name + ".js"] = minify(our_script(name))
files["icon.svg"] = (root / "app/packaging/raftarium.svg").read_bytes()
files["LICENSES.txt"] = licenses.collect(root, emscripten, xz_package, license_files).encode()
for name in "program.bin", "chinese.bin":
    files[name + ".js"] = b"filesAsText['%s'] = '%s';\n" % (name.encode(), base64.b64encode(files[name]))
digest = hashlib.sha256(b"".join(files.values())).hexdigest()[:12]
files["offline.js"] = files["offline.js"].replace(b"@VERSION@", digest.encode())

shutil.rmtree(page / "first", ignore_errors=True)
(page / "first").mkdir(parents=True)
run("node", sources / "first_pages.js", build, page / "first", *(path.stem for path in lessons))
for name, contents in files.items():
    (page / name).write_bytes(contents)
