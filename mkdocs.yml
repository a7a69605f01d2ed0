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
  __pycache__/
markdown_extensions:
  - toc: {permalink: true}
validation:
  anchors: warn
  absolute_links: warn
  unrecognized_links: warn

nav:
  - Home: index.md
  - Tutorials:
      - tutorials/first-batch.md
      - tutorials/first-game.md
      - tutorials/first-scenario.md
      - studies/majority-voting.md
  - How-to guides:
      - how-to/install.md
      - how-to/compare.md
      - how-to/sweep.md
      - how-to/forecast.md
      - how-to/publish.md
      - how-to/cluster.md
      - how-to/python.md
      - how-to/write-agents.md
      - how-to/scenario-files.md
      - how-to/build-a-world.md
      - how-to/import-tables.md
      - how-to/crises.md
      - how-to/scenario-recipes.md
      - how-to/write-cards.md
      - how-to/write-goals.md
      - how-to/write-a-campaign.md
      - how-to/write-a-calendar.md
      - how-to/make-a-mod.md
      - how-to/translate-a-scenario.md
      - how-to/debug-a-scenario.md
      - how-to/article.md
      - how-to/screenshots.md
      - how-to/play-from-a-program.md
      - how-to/benchmark.md
  - Reference:
      - scenarios/README.md
      - reference/game.md
      - reference/cli.md
      - reference/chronicle.md
      - reference/python-api.md
      - reference/scenario-format.md
      - reference/record-format.md
      - reference/diagnostics.md
      - reference/result-files.md
      - reference/saves.md
      - reference/seat-protocol.md
      - reference/result-compatibility.md
      - reference/deprecations.md
  - Explanation:
      - explanation/model.md
      - explanation/living-history.md
      - explanation/charter.md
      - explanation/rulings.md
      - explanation/equations.md
      - explanation/bargaining.md
      - explanation/validation.md
      - explanation/game-balance.md
      - explanation/performance.md
  - Development:
      - development/architecture.md
      - development/add-a-rule.md
      - development/add-an-effect.md
      - development/extension-points.md
      - development/testing.md
      - development/releasing.md
      - development/glossary.md
  - credits.md
  - CHANGELOG.md
