"""The scenario language: read, merge and validate YAML files, build the first day from them, and replay the historical record."""
