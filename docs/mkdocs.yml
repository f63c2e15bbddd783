# The documentation site. app/packaging/site collects its sources and runs MkDocs.
# Paths in `nav` are relative to the root of the repository.
site_name: Raftarium
site_description: An interactive visualizer and simulator for the Raft consensus algorithm
site_url: !ENV [RAFTARIUM_SITE_URL, ""]
docs_dir: !ENV RAFTARIUM_SITE_SOURCES
strict: true

theme:
  name: material
  logo: icon.svg
  favicon: icon.svg
  font: false  # The site loads nothing from other hosts.
  features: [navigation.sections, navigation.tabs]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: white
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: black
extra_css: [docs/site.css]
extra_javascript: [embed.js]

markdown_extensions:
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/name:markdown.extensions.toc.slugify_unicode

nav:
  - Manual:
      - Overview: docs/index.md
      - Installation: docs/installation.md
      - Tutorial: docs/tutorial.md
      - The sandbox: docs/sandbox.md
      - Ten minutes beside your own slides: docs/ten-minutes.md
      - Teaching a course: docs/teaching.md
      - Writing scripts: docs/scripts.md
      - Gallery: docs/gallery.md
      - Raftarium on the web: docs/web.md
      - Testing your lab: docs/lab.md
      - JSON traces: docs/traces.md
      - Checking and measuring Raft: docs/verification.md
  - Questions about Raft: docs/faq.md
  - Real systems: docs/real-systems.md
  - Reference:
      - Scripts: docs/reference/scripts.md
      - Command line: docs/reference/cli.md
      - Keyboard shortcuts: docs/reference/keys.md
      - Links: docs/reference/links.md
      - JSON: docs/reference/json.md
  - Development:
      - Architecture: ARCHITECTURE.md
      - The protocol code: raft/protocol/README.md
      - Contributing: CONTRIBUTING.md
      - Dependencies: third_party/README.md
      - Changelog: CHANGELOG.md
  - 中文:
      - 入门教程: docs/tutorial.zh.md
      - 配合自己幻灯片的十分钟演示: docs/ten-minutes.zh.md
      - 编写脚本: docs/scripts.zh.md
      - 测试你的实验: docs/lab.zh.md
      - Raft 常见问题: docs/faq.zh.md
      - 真实系统: docs/real-systems.zh.md
  - Web app: index.html
