"""The balance of the short starts, from `chapter_targets.py`."""

from bench.chapter_games import Games
from bench.chapter_targets import GAMES, Study
from bench.measures.figure import Figure, scaled, table

STARTS = {"Armenia": "armenia-2021", "Siberia": "siberia-convoy", "The Union": "union-1996", "Russia": "russia-2021"}
ROWS = {
    "Score, and its standard deviation": "Mean score of careful play, and its standard deviation",
    "Lead over the computer's rule of thumb": "Points ahead of the computer's own rule of thumb",
    "Lead over the best fixed line (2)": "Points ahead of the best fixed sequence of answers",
    "Lead over always sending (2)": "Points ahead of always sending the brigade",
    "Lead over idling": "Points ahead of doing nothing",
    "Games with a result above idling's": "Games in which careful play beats doing nothing",
}
"""The figures that the manual shows, with their titles there. `chapter_targets.py` prints all of them."""


def measure_chapters(scale: float) -> dict[str, Figure]:
    """Play each start by the adaptive player, the fixed lines and the simple players."""
    count = scaled(GAMES, scale, 20)
    columns = [dict(Study(Games(scenario), count).figures()) for scenario in STARTS.values()]
    rows = [(title, *(column[name] for column in columns)) for name, title in ROWS.items()]
    method = f"{count} seeds that were not used for tuning or fitting; ± gives the standard error of a paired difference."
    return {"chapters": Figure(table(("Result", *STARTS), rows), method)}
