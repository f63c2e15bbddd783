# Runs the test suite on every push and pull request. nightly.yml calls it with --full.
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
    timeout-minutes: ${{ inputs.full && 180 || 45 }}
    steps:
      - run: apt-get update && apt-get install -y bzip2 ca-certificates git
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0  # clang-tidy checks the files that differ from an earlier commit.
      - run: git config --global --add safe.directory "$PWD"
      - uses: mamba-org/setup-micromamba@v2  # tests/run installs Emscripten with it.
        with:
          init-shell: none
      - name: Select the base commit for clang-tidy
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        # A new branch or a force push has no usable base; tests/run then uses the parent commit.
        run: |
          if git cat-file -e "$BASE^{commit}" 2>/dev/null; then
            echo "RAFTARIUM_BASE=$BASE" >>"$GITHUB_ENV"
          fi
      - run: tests/run ${{ inputs.full && '--full' || '' }}
