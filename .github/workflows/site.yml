# Publishes the web app and the documentation on GitHub Pages; "Hosting" in docs/web.md has the steps.
# It is started only by hand, so that a push cannot change the site in the middle of a semester.
# tests/platform/site_test.sh runs the steps of the job `build`.
name: Site
on:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: pages
jobs:
  build:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
    steps:
      # setup-micromamba needs bzip2, and app/packaging/site is a Python script. It installs the rest.
      - run: apt-get update && apt-get install -y bzip2 ca-certificates git python3
      - uses: actions/checkout@v7
      - id: pages
        uses: actions/configure-pages@v6
      - uses: mamba-org/setup-micromamba@v3  # app/web/build installs Emscripten with it.
        with:
          init-shell: none
      - run: app/packaging/site
        env:
          RAFTARIUM_SITE_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site
  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
