#!/bin/bash
# Runs the Site workflow's build job in a minimal Debian 12, and opens what it would publish in Chromium.
set -euo pipefail
. tests/skip.sh
[ "$(id -u)" = 0 ] || skip "debootstrap and chroot need root"
unshare --mount --pid --fork --mount-proc true 2>/dev/null || skip "no permission to mount a file system"
require micromamba node chromium chromedriver
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

address=https://example.org/raftarium
tests/platform/run_job .github/workflows/site.yml build "$folder/site" "steps.pages.outputs.base_url=$address"
HOME=$folder TMPDIR=$folder node tests/platform/open_site.js "$folder/site" "$address/"
