"""Names of the files and subfolders in a result folder."""

from sim.scenario.origin_note import FOLDER
from sim.utils.own_files import EARLIER as EARLIER

CARD, TIMING, SUMMARY, FINDINGS, YEARS = "card.json", "timing.json", "summary.md", "summary.json", "years.parquet"
DRAWS = "draws.parquet"
RUN_TABLES = ("runs", "crises", "decisions", "deployments", "deals", "series")
"""Tables whose rows each belong to one run."""
FILES = (*(f"{name}.parquet" for name in RUN_TABLES), YEARS, DRAWS, FINDINGS, SUMMARY, CARD, TIMING)
"""Every file that a batch writes directly into its folder."""
REPORT = "report.html"
AGAINST_PARENT = "against-parent.json"
"""What a variant changes. Like the page, it is derived from the results, and no part of them."""
STORIES_DATA, STORIES_TABLES = "stories.json", "stories.md"
SWEEP_CARD = "sweep.json"
SWEEP_OPTIONS = "sweep-options.json"
"""The file with a sweep's options that do not affect the runs, and the titles of the outcomes."""
GRID_TABLE = "grid.csv"
"""The figures of a grid, in one tidy table."""
OWN_POINTS = "points.csv"
"""The copy of a user's table of points, beside a sweep's scenario copies."""
SHARDS = ".shards"
"""Holds the finished runs of an unfinished batch, with `REQUEST` and `LABELS`."""
REQUEST, LABELS = "request.json", "labels.json"
SCENARIO_COPY = FOLDER
"""Holds the scenario as it was simulated. A subfolder, so that `--out .` cannot replace the user's own scenario.yaml."""
