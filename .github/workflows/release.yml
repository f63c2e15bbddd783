# A v* tag tests Raftarium, builds its packages and creates a release. Started by hand, it only
# builds the packages. tests/platform/run_job runs the job `debian` locally.
name: Release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
env:
  # The address that the desktop program's shared links open. This repository variable is optional.
  RAFTARIUM_SITE_URL: ${{ vars.RAFTARIUM_SITE_URL }}
jobs:
  test:
    uses: ./.github/workflows/test.yml
  debian:
    strategy:
      matrix:
        target: [linux, windows, web]
    runs-on: ubuntu-latest
    # The Linux program runs with this Debian release's glibc or any newer one.
    container: debian:12
    steps:
      - run: apt-get update && apt-get install -y bzip2 ca-certificates git
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$PWD"
      - uses: mamba-org/setup-micromamba@v3  # app/web/build installs Emscripten with it.
        if: matrix.target == 'web'
        with:
          init-shell: none
      - run: app/packaging/pack ${{ matrix.target }}
      - uses: actions/upload-artifact@v7
        with:
          name: package-${{ matrix.target }}
          path: build/packages/raftarium*
  macos:
    runs-on: macos-latest
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3  # Creates the environment of environment.yml.
        with:
          init-shell: none
      - run: app/packaging/pack macos
      - uses: actions/upload-artifact@v7
        with:
          name: package-macos
          path: build/packages/raftarium*
  publish:
    # The macOS job has never run, so its package is included only if that job succeeds.
    if: >-
      !cancelled() && github.event_name == 'push' &&
      needs.test.result == 'success' && needs.debian.result == 'success'
    needs: [test, debian, macos]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          path: build/packages
          pattern: package-*
          merge-multiple: true
      - run: app/packaging/pack checksums
      - run: app/packaging/pack notes "$GITHUB_REF_NAME" >build/notes.md
      - run: gh release create "$GITHUB_REF_NAME" --notes-file build/notes.md build/packages/*
        env:
          GH_TOKEN: ${{ github.token }}
