#!/bin/bash
# mold accepts -z pack-relative-relocs, and links a program that glibc refuses to load.
#
# Version:   mold 1.10.1 and glibc 2.36, both from Debian 12.
# Expected:  the program runs, as it does when GNU ld 2.40 links it with the same option.
# Behaviour: mold writes DT_RELR, but not the dependency on the version GLIBC_ABI_DT_RELR.
# Seen:      "DT_RELR without GLIBC_ABI_DT_RELR dependency" and exit status 127. Linking is silent.
#
# Needs Debian 12 and gcc.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq mold=1.10.1+dfsg-1 libmimalloc2.0 libtbb12 2>/dev/null
for package in *.deb; do dpkg-deb -x "$package" root; done
echo 'int main(void) { return 0; }' >main.c

gcc main.c -Wl,-z,pack-relative-relocs -o by-ld
./by-ld
LD_LIBRARY_PATH=$folder/root/usr/lib/$(gcc -dumpmachine) gcc main.c -Wl,-z,pack-relative-relocs -B root/usr/libexec/mold -o by-mold
status=0
./by-mold 2>error || status=$?
grep 'DT_RELR without GLIBC_ABI_DT_RELR' error
[ $status = 127 ]
