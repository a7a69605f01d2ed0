# The same checks as in continuous integration, before each commit: `pip install -e '.[test,dev]'`, then `pre-commit install`.
repos:
  - repo: local
    hooks:
      - id: ruff
        name: ruff
        entry: ruff check
        language: system
        types: [python]
      - id: import-contract
        name: imports point downward
        entry: lint-imports
        language: system
        pass_filenames: false
        types: [python]
      - id: types
        name: types agree
        entry: pyrefly check
        language: system
        pass_filenames: false
        types: [python]
      - id: fast-tests
        name: fast tests
        entry: python -m pytest -m "not slow" tests/rules/world tests/rules/orders tests/rules/charter tests/scenario
        language: system
        pass_filenames: false
        types: [python, yaml]
