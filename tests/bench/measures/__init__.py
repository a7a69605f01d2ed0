"""The measurements behind the figures of the manual. `tests/bench/figures.py` runs them and writes the pages."""
