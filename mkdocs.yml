site_name: Article 4
site_description: A simulation and game of collective security
site_dir: build/site
use_directory_urls: false  # the built site also works from disk
theme:
  name: readthedocs
  highlightjs: false  # would load a script from another host
extra_css: [extra.css]
hooks:
  - docs/generate.py
watch: [README.md, CHANGELOG.md, scenarios]
exclude_docs: |
  generate.py
  generator/
  __pycache__/
markdown_extensions:
  - toc: {permalink: true}
validation:
  anchors: warn
  absolute_links: warn
  unrecognized_links: warn

nav:
  - Home: index.md
  - Use:
      - install.md
      - play.md
      - experiments.md
      - python.md
      - programs.md
  - Write:
      - first-scenario.md
      - treaty.md
      - scenarios.md
      - playable-scenarios.md
      - mods.md
  - Understand:
      - model.md
      - decisions.md
      - wars.md
      - living-history.md
      - glossary.md
      - validation.md
      - majority-voting.md
  - Reference:
      - scenarios/README.md
      - reference/game.md
      - equations.md
      - reference/cli.md
      - reference/python-api.md
      - reference/seats.md
      - reference/scenario-format.md
      - reference/scenario-rules.md
      - reference/playable-content.md
      - reference/calendars.md
      - reference/table-import.md
      - reference/diagnostics.md
      - reference/answers.md
      - reference/result-files.md
      - reference/formats.md
      - reference/records.md
      - reference/upgrading.md
  - Project:
      - development.md
      - development/game-balance.md
      - development/performance.md
      - credits.md
      - CHANGELOG.md
