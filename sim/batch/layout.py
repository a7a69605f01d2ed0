"""Names of the files and subfolders in a result folder."""

CARD, TIMING, SUMMARY, FINDINGS, YEARS = "card.json", "timing.json", "summary.md", "summary.json", "years.parquet"
DRAWS = "draws.parquet"
RUN_TABLES = ("runs", "crises", "decisions", "deployments", "deals", "series")
"""Tables whose rows each belong to one run."""
FILES = (*(f"{name}.parquet" for name in RUN_TABLES), YEARS, DRAWS, FINDINGS, SUMMARY, CARD, TIMING)
"""Every file that a batch writes directly into its folder."""
REPORT = "report.html"
AGAINST_PARENT = "against-parent.json"
"""What a variant changes. Like the page, it is derived from the results, and no part of them."""
SHARDS = ".shards"
"""Holds the finished runs of an unfinished batch, with `REQUEST` and `LABELS`."""
REQUEST, LABELS = "request.json", "labels.json"
SCENARIO_COPY = "scenario-used"
"""Holds the scenario as it was simulated. A subfolder, so that `--out .` cannot replace the user's own scenario.yaml."""
EARLIER = "earlier-results"
"""Holds the results that newer ones have displaced, in one subfolder for each result."""
