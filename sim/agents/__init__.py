"""States as Mesa agents (`states.py`), and a run as a Mesa model (`model.py`). Users import both from `sim.model`.

A `State` is a view of one row of the world's tables. Its built-in behaviour is in `sim.rules.judgement`.
"""
