"""Packs the web app so that the data needed for its first frame is downloaded first.

Usage: pack.py BUILD PAGE

BUILD contains raftarium.js, raftarium.wasm, source_digest.txt and assets/. PAGE is the output folder.
"""
import base64
import gzip
import hashlib
import lzma
import pathlib
import re
import struct
import subprocess
import sys

sources = pathlib.Path(__file__).resolve().parent
root = sources.parent.parent
build, page = (pathlib.Path(name).resolve() for name in sys.argv[1:])

# From WebAssembly's binary format. A data segment's address lies between the two markers.
DATA_SECTION = 11
SEGMENT_START, SEGMENT_END = b"\x00\x41", b"\x0b"


def run(*command, given=None):
    return subprocess.check_output(command, cwd=build, input=given)


def split():
    """Returns two modules: the functions that the first frame calls, and all others."""
    features = "bulk-memory", "mutable-globals", "nontrapping-float-to-int", "sign-ext"
    tool = [run("em-config", "BINARYEN_ROOT").decode().strip() + "/bin/wasm-split",
            *(f"--enable-{feature}" for feature in features)]
    for profile in build.glob("*.profile"):
        profile.unlink()
    run(*tool, "--instrument", "raftarium.wasm", "-o", "counting.wasm")
    run("node", sources / "profile_startup.js", build)
    run(*tool, "--merge-profiles", *sorted(build.glob("*.profile")), "-o", "all.profile")
    run(*tool, "raftarium.wasm", "--profile=all.profile", "-o1", "first.wasm", "-o2", "rest.wasm")
    return [(build / name).read_bytes() for name in ("first.wasm", "rest.wasm")]


def read_leb128(module, at):
    """Returns the non-negative number at offset `at`, and the offset after it."""
    digits = re.compile(rb"[\x80-\xff]*[\x00-\x7f]").match(module, at)
    return sum((byte & 127) << 7 * i for i, byte in enumerate(digits[0])), digits.end()


def leb128(number):
    """Encodes a number below 2**31 in five bytes, which are valid as both signed and unsigned."""
    return bytes(number >> 7 * i & 127 | (128 if i < 4 else 0) for i in range(5))


def data_segments(module):
    """Yields the memory address, file offset and length of each data segment."""
    at = 8  # After the magic number and the version.
    while module[at] != DATA_SECTION:
        length, at = read_leb128(module, at + 1)
        at += length
    count, at = read_leb128(module, read_leb128(module, at + 1)[1])
    for _ in range(count):
        assert module.startswith(SEGMENT_START, at)
        address, at = read_leb128(module, at + len(SEGMENT_START))
        length, at = read_leb128(module, at + len(SEGMENT_END))
        yield address, at, length
        at += length


def late_texts():
    """Yields the embedded texts that the start page does not read."""
    for path in sorted(root.glob("assets/scenarios/*.raft")):
        # The start page lists the header comments, and the default scenario is open behind it.
        if path.stem != "first-election":
            yield re.sub(rb"\A(#.*\n)*", b"", path.read_bytes())
    for path in sorted(root.glob("assets/data/*.json")):
        if path.name not in ("bugs.json", "profiles.json"):
            yield path.read_bytes()
    yield from (path.read_bytes() for path in build.glob("assets/fonts/characters.txt"))


def defer_texts(first, rest):
    """Returns both modules, with `late_texts` blank in memory until `rest` is instantiated."""
    first = bytearray(first)
    segments = list(data_segments(first))
    moved = []
    for text in late_texts():
        at = first.index(text)
        [address] = (base + at - start for base, start, length in segments
                     if start <= at < start + length)
        first[at:at + len(text)] = b"\n" * len(text)
        moved.append(SEGMENT_START + leb128(address) + SEGMENT_END + leb128(len(text)) + text)
    section = leb128(len(moved)) + b"".join(moved)
    return first, rest + bytes([DATA_SECTION]) + leb128(len(section)) + section


def script():
    """Returns the program's JavaScript, without our indentation and comment lines."""
    names = "storage", "package", "projector", "page"
    ours = b"".join((sources / f"{name}.js").read_bytes() for name in names)
    return b"\n".join((b"'use strict';", (build / "raftarium.js").read_bytes(),
                       re.sub(rb"(?m)^ *(//.*)?", b"", ours)))


def program(catalog, modules):
    """Returns program.bin: four lengths and the four parts that load.js reads, xz-compressed."""
    parts = [script(), catalog, *modules]
    # xz needs a decompressor in load.js, but its output is a fifth smaller than gzip's.
    how = {"id": lzma.FILTER_LZMA2, "preset": 9 | lzma.PRESET_EXTREME,
           "dict_size": 1 << 23, "lc": 4, "pb": 0}
    return lzma.compress(struct.pack("<4I", *map(len, parts)) + b"".join(parts),
                         check=lzma.CHECK_CRC32, filters=[how])


def language_name():
    """Returns a catalog of the one Chinese message that the English start page needs."""
    name = run("msggrep", "--msgctxt", "-e", "name of this language", root / "assets/translations/zh.po")
    return run("msgfmt", "--no-hash", "--endianness=little", "-o", "-", "-", given=name)


def chinese():
    """Returns the Chinese catalog without the messages that only the desktop program uses."""
    patterns = ("raft/**/*", "render/**/*", "app/log_import/*", "app/session/*", "app/web/*",
                "app/os/files.*", "app/export/figure.*", "app/export/package_file.*",
                "app/export/slides.*")
    used = sorted(path for pattern in patterns for path in root.glob(pattern)
                  if path.suffix in (".h", ".cpp") and not path.match("raft/course/exam[._]*"))
    run("xgettext", "--language=C++", "--keyword", "--keyword=_:1", "--keyword=_:1,2c",
        "--from-code=UTF-8", "-o", "used.pot", *used)
    catalog = run("msgcomm", root / "assets/translations/zh.po", "used.pot")
    return run("msgfmt", "--no-hash", "--endianness=little", "-o", "-", "-", given=catalog)


def license_comment():
    """Returns an HTML comment with the licenses, because an exported page is passed on by itself."""
    fetched, installed = root / "build/third_party", pathlib.Path("/usr/share/doc")
    paths = [fetched / "imgui/LICENSE.txt", fetched / "zlib/LICENSE"] + [
        installed / package / "copyright" for package in (
            "libfmt-dev", "libspdlog-dev", "nlohmann-json3-dev", "libutfcpp-dev",
            "fonts-inter-variable", "fonts-jetbrains-mono", "fonts-noto-cjk")]
    texts = {path.parent.name: path.read_text("utf-8") for path in paths if path.exists()}
    readme = (fetched / "qr-code-generator/Readme.markdown").read_text("utf-8")
    texts["qr-code-generator"] = readme[readme.index("\nCopyright"):].lstrip()
    notices = (root / "LICENSE").read_text("utf-8") + "".join(
        f"\n======== {name}\n\n{text}" for name, text in texts.items())
    return b"<!--\n%s-->\n" % re.sub("--+", "-", notices).encode()


def base91(data):
    """Returns the 91 digits, and then two of them for every 13 bits of `data`, padded with zeros."""
    # The text goes into a JavaScript string, and a "<" could begin an HTML comment.
    digits = bytes(code for code in range(ord("!"), ord("~") + 1) if code not in b"'\\<")
    text = bytearray(digits)
    for at in range(0, len(data), 13):
        block = int.from_bytes(data[at:at + 13].ljust(13, b"\0"), "big")
        for shift in range(7 * 13, -1, -13):
            text.extend(digits[digit] for digit in divmod(block >> shift & 0x1FFF, 91))
    return bytes(text)


def standalone(files, whole_program):
    """Returns the whole app as one page. app/export/package_file.cpp fills in its element "package"."""
    # Base64 and Base85 would exceed 2 MiB, PHP's default upload limit.
    inlined = base91(whole_program)
    assert not re.search(rb"</script|<!--", files["load.js"], re.I)
    scripts = (b"<!-- Sources: %s -->\n"
               b'<script id="package" type="application/json"></script>\n'
               b"<script>window.inlinedProgram = '%s';</script>\n<script>%s</script>"
               % ((build / "source_digest.txt").read_bytes(), inlined, files["load.js"]))
    html = files["index.html"]
    for pattern, replacement in (
            (rb" *if \(origin.*\n", b""),
            (rb"icon\.svg", b"data:image/svg+xml;base64," + base64.b64encode(files["icon.svg"])),
            (rb"(?s)<p>Raftarium's load\.js.*?</p>",
             "<p>This file is incomplete, or scripts are blocked here. Download it, and open it in a "
             'browser.<br><span lang="zh-CN">此文件不完整，或此处禁止运行脚本。请下载后用浏览器打开。'
             "</span></p>".encode()),
            (rb'<script src="load\.js"></script>', scripts)):
        before, after = re.split(pattern, html)
        html = before + replacement + after
    return html + license_comment()


modules, catalog = defer_texts(*split()), chinese()
# The names avoid .xz and .gz, which some servers decompress or reject.
files = {"program.bin": program(language_name(), modules),
         "chinese.bin": gzip.compress(catalog, 9, mtime=0)}
for name in "index.html", "load.js", "offline.js", "embed.js", "example.html":
    files[name] = (sources / name).read_bytes()
xz = root / "build/third_party/xz/node_modules/xz-decompress/dist/package/xz-decompress.min.js"
files["load.js"] = b"'use strict';" + xz.read_bytes() + b"\n" + files["load.js"]
files["icon.svg"] = (root / "app/packaging/raftarium.svg").read_bytes()
# The catalog repeats the program's English messages, so it is half as large in the same stream.
files["standalone.html"] = standalone(files, program(catalog, modules))
for name in "program.bin", "chinese.bin", "standalone.html":
    files[name + ".js"] = b"filesAsText['%s'] = '%s';\n" % (name.encode(), base64.b64encode(files[name]))
digest = hashlib.sha256(b"".join(files.values())).hexdigest()[:12]
files["offline.js"] = files["offline.js"].replace(b"@VERSION@", digest.encode())

page.mkdir(parents=True, exist_ok=True)
for name, contents in files.items():
    (page / name).write_bytes(contents)
