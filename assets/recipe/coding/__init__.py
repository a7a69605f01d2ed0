"""The coding rule, which derives affinity, dependence, stability, readiness and opinion from the historical record.

These quantities have not been measured, so a written rule defines them (`CODING.md` and `coding.yaml` in the scenario's folder).
The rule was fixed before any tuning and is applied here without manual adjustment. It generates the real timeline's
`states.yaml`, `pairs.yaml` and `disputes.yaml`. `python -m assets.recipe.coding` regenerates them, and a test checks that
they are up to date. A "knot" is a date at which a coded time series has a value.
"""
