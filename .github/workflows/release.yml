# Tests and packages Raftarium. A v* tag creates a release with the packages. Not yet run on GitHub.
name: Release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
jobs:
  release:
    runs-on: ubuntu-latest
    # The binary runs with this Debian release's glibc or any newer one.
    container: debian:12
    permissions:
      contents: write
    steps:
      - run: apt-get update && apt-get install -y bzip2 ca-certificates gh git
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - uses: mamba-org/setup-micromamba@v2  # Used to install Emscripten.
      - run: app/web/build
      - run: tests/run
      - run: app/packaging/pack
      - uses: actions/upload-artifact@v4
        with:
          name: raftarium
          path: build/packages
      - if: github.ref_type == 'tag'
        run: gh release create "$GITHUB_REF_NAME" --generate-notes build/packages/*
        env:
          GH_TOKEN: ${{ github.token }}
