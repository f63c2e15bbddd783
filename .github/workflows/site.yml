# Publishes the web app and the documentation on GitHub Pages. In the repository's settings, set the
# source of Pages to "GitHub Actions" first.
name: Site
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: pages
jobs:
  build:
    runs-on: ubuntu-latest
    container: debian:12
    permissions:
      contents: read
      pages: read
    steps:
      - run: apt-get update && apt-get install -y bzip2 ca-certificates git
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
