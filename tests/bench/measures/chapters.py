"""The balance of the short starts, from `chapter_targets.py`."""

from bench.chapter_games import Games
from bench.chapter_targets import GAMES, Study
from bench.measures.figure import Figure, scaled, table

STARTS = {"Armenia": "armenia-2021", "Siberia": "siberia-convoy", "The Union": "union-1996", "Russia": "russia-2021"}


def measure_chapters(scale: float) -> dict[str, Figure]:
    """Play each start by the adaptive player, the fixed lines and the simple players."""
    count = scaled(GAMES, scale, 20)
    columns = [dict(Study(Games(scenario), count).figures()) for scenario in STARTS.values()]
    rows = [(name, *(column[name] for column in columns)) for name in columns[0]]
    method = f"{count} seeds that were not used for tuning or fitting; ± gives the standard error of a paired difference."
    return {"chapters": Figure(table(("Measure (Armenia's target)", *STARTS), rows), method)}
