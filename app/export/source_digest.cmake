# Computes the digest by which the desktop program recognizes the web app of its own sources.
#
# Usage: cmake -DROOT=FOLDER -DOUT=STEM -P source_digest.cmake
#
# STEM.list has the files, relative to ROOT. Writes the digest to STEM.txt, for app/web/pack.py, and
# to STEM.cpp, for app/export/package_file.cpp. It depends only on the files' names and contents.
file(READ ${OUT}.list paths)
string(STRIP "${paths}" paths)
set(hashes "")
foreach(path ${paths})
    file(SHA256 ${ROOT}/${path} hash)
    string(APPEND hashes "${hash} ${path}\n")
endforeach()
string(SHA256 digest "${hashes}")
file(WRITE ${OUT}.txt ${digest})
file(WRITE ${OUT}.cpp
    "namespace app::exports {\nconst char* SourceDigest() { return \"${digest}\"; }\n}\n")
