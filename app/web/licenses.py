"""Collects the licenses of everything that the web app includes, for pack.py."""
import json
import pathlib
import re
import sys

# Relative to Emscripten's folder. Its allocator, dlmalloc, is in the public domain.
RUNTIME_LICENSES = {
    "Emscripten": "LICENSE",
    "musl": "system/lib/libc/musl/COPYRIGHT",
    "libc++": "system/lib/libcxx/LICENSE.TXT",
    "libc++abi": "system/lib/libcxxabi/LICENSE.TXT",
    "compiler-rt": "system/lib/compiler-rt/LICENSE.TXT",
}


def read(path):
    """Returns a license file or, of a C or JavaScript file, the first comment. Exits if it is missing."""
    if not path.is_file():
        sys.exit(f"The web app cannot be packed without the license file {path}. "
                 'See "Building the web app" in docs/installation.md.')
    text = path.read_text("utf-8")
    if path.suffix in (".h", ".js"):
        return text[:text.index("*/")] + "*/\n"
    return text


def xz_decompress(package, own_license):
    """Returns the notices of this package, which names the MIT license but has no copy of it."""
    metadata = json.loads(read(package / "package.json"))
    assert metadata["license"] == "MIT"
    notices = read(package / "dist/package/xz-decompress.js")
    terms = own_license[own_license.index("Permission is hereby granted"):]
    return f"By {metadata['author']}. License: MIT\n\n{notices}\n{terms}"


def collect(root, emscripten, xz_package, files):
    """Returns the text of LICENSES.txt. `files` maps the names of further components to paths."""
    texts = {"Raftarium": read(root / "LICENSE")}
    for name, path in files.items():
        texts[name] = read(pathlib.Path(path))
    if "JetBrains Mono" in texts:
        texts["JetBrains Mono"] += read(root / "third_party/notices/fonts-jetbrains-mono.txt")
    for name, path in RUNTIME_LICENSES.items():
        texts[name] = read(emscripten / path)
    texts["xz-decompress"] = xz_decompress(xz_package, texts["Raftarium"])
    # Debian's copyright files only refer to the text of a common license. Those that name the GPL
    # do so for Debian's packaging, which is not included.
    for path in re.findall(r"/usr/share/common-licenses/(?!GPL)[\w.-]*\w", "".join(texts.values())):
        texts[path] = read(pathlib.Path(path))
    return "\n".join(f"======== {name}\n\n{text}" for name, text in texts.items())
