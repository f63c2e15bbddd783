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
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/name:markdown.extensions.toc.slugify_unicode

nav:
  - Getting started:
      - Overview: docs/index.md
      - Tutorial: docs/tutorial.md
      - Installation: docs/installation.md
      - The sandbox: docs/sandbox.md
      - Questions about Raft: docs/faq.md
      - Changelog: CHANGELOG.md
  - Teaching:
      - Teaching guide: docs/teaching/index.md
      - A lecture with slides: docs/teaching/lecture.md
      - Your own examples: docs/teaching/own-examples.md
      - Embedding: docs/teaching/embedding.md
      - Accessibility: docs/teaching/accessibility.md
      - Writing a lesson: docs/teaching/writing-lessons.md
  - Tools:
      - Scripts (run): docs/tools/run.md
      - Automation (drive): docs/tools/drive.md
      - Figures (render): docs/tools/render.md
      - Videos (render): docs/tools/videos.md
      - Slides (slides): docs/tools/slides.md
      - Experiments (experiment): docs/tools/experiment.md
      - Change a rule: docs/tools/change-a-rule.md
      - Fuzzing (fuzz): docs/tools/fuzz.md
      - Model checking (explore): docs/tools/explore.md
      - JSON traces (run): docs/tools/json-trace.md
      - Your own Raft: docs/your-raft/README.md
      - Your MIT 6.5840 lab (test): docs/your-raft/lab.md
      - Sharding: docs/tools/sharding.md
  - Real systems: docs/real-systems.md
  - Reference:
      - Scripts: docs/reference/scripts.md
      - Command line: docs/reference/cli.md
      - Links: docs/reference/links.md
      - JSON: docs/reference/json.md
      - Keyboard shortcuts: docs/reference/keys.md
  - Development:
      - Architecture: ARCHITECTURE.md
      - The protocol code: raft/protocol/README.md
      - Internals: docs/internals/index.md
      - Common changes: docs/internals/recipes.md
      - Protocol: docs/internals/protocol.md
      - Simulator: docs/internals/simulator.md
      - Verification and experiments: docs/internals/verification.md
      - Reconstruction: docs/internals/reconstruction.md
      - Sessions and the command line: docs/internals/sessions.md
      - Course: docs/internals/course.md
      - Views and export: docs/internals/views.md
      - Web app: docs/internals/web.md
      - Lab tester: docs/internals/lab-tester.md
      - Build and tests: docs/internals/tests.md
      - Releases and the site: docs/internals/releases.md
      - Contributing: CONTRIBUTING.md
      - Dependencies: third_party/README.md
  - 中文:
      - 入门教程: docs/tutorial.zh.md
      - Raft 常见问题: docs/faq.zh.md
      - 教学指南: docs/teaching/index.zh.md
      - 用幻灯片上一堂课: docs/teaching/lecture.zh.md
      - 你自己的例子: docs/teaching/own-examples.zh.md
      - 嵌入: docs/teaching/embedding.zh.md
      - 无障碍: docs/teaching/accessibility.zh.md
      - 编写课程: docs/teaching/writing-lessons.zh.md
      - 真实系统: docs/real-systems.zh.md
      - 测试你自己的 Raft: docs/your-raft/README.zh.md
      - 测试你的 MIT 6.5840 实验: docs/your-raft/lab.zh.md
  - Web app: index.html
