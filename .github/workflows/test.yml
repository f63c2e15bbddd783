# Runs .ci/run on every push and pull request. nightly.yml calls it for the full tests.
name: Test
on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:
    inputs:
      full:
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: ${{ inputs.full && 300 || 90 }}
    steps:
      - run: apt-get update && apt-get install -y bzip2 ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # clang-tidy checks the files that differ from an earlier commit.
      - run: git config --global --add safe.directory "$PWD"
      - uses: mamba-org/setup-micromamba@v3  # tests/run installs Emscripten with it.
        with:
          init-shell: none
      - name: Select the base commit for clang-tidy
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        # A new branch or a force push has no usable base; tests/lint/clang_tidy then chooses one.
        run: |
          if git cat-file -e "$BASE^{commit}" 2>/dev/null; then
            echo "RAFTARIUM_BASE=$BASE" >>"$GITHUB_ENV"
          fi
      - run: ${{ inputs.full && '.ci/run full' || '.ci/run' }}

  # The README's two commands, with newer compilers and libraries.
  current:
    strategy:
      fail-fast: false
      matrix:
        release: ["13", unstable]
    runs-on: ubuntu-latest
    container: debian:${{ matrix.release }}
    continue-on-error: ${{ matrix.release == 'unstable' }}  # It can break without a change of ours.
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y ca-certificates git
      - uses: actions/checkout@v7
      - run: third_party/install && third_party/configure release -DRAFTARIUM_TESTS=OFF -DRAFTARIUM_WERROR=ON
      - run: app/run
      - run: CI=false tests/run --unit  # The golden files that need Debian 12's fonts are skipped.

  macos:
    runs-on: macos-latest
    continue-on-error: true  # This job has never run, so a release must not depend on it.
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3  # tests/run creates environment.yml with it.
        with:
          init-shell: none
      - run: CI=false tests/run --unit  # The golden files that need Debian 12's fonts are skipped.
      - name: Install the bundle and test it without the build's libraries
        run: |
          build/third_party/conda/bin/cmake --install build/release --prefix "$RUNNER_TEMP"
          rm -r build
          codesign --verify --deep --strict "$RUNNER_TEMP/Raftarium.app"
          tests/platform/smoke "$RUNNER_TEMP/Raftarium.app/Contents/MacOS/raftarium"

  windows-build:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y ca-certificates git
      - uses: actions/checkout@v7
      - run: third_party/windows
      - run: cmake --preset windows -DRAFTARIUM_WERROR=ON -DCMAKE_EXE_LINKER_FLAGS=-s
      - run: cmake --build build/windows
      - uses: actions/upload-artifact@v7
        with:
          name: windows-programs
          path: build/windows/*.exe
          retention-days: 7

  windows:
    needs: windows-build
    runs-on: windows-latest
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: windows-programs
          path: build/windows
      - run: tests/platform/smoke build/windows/raftarium.exe
      - name: Run the unit tests
        run: |
          status=0
          for program in build/windows/*_tests.exe; do "$program" || status=1; done
          exit $status
