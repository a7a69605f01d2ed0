"""The generator of the scenario reference, for `docs/generate.py`."""
