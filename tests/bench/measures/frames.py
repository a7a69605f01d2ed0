"""Frame times of the council scene, measured by `bench_playing.py`."""

import numpy as np
from bench.bench_playing import GAMES, measure
from bench.measures.figure import Figure, scaled, table

ROUNDS = 30


def measure_frames(scale: float) -> dict[str, Figure]:
    """Time the frames of each game, and the waits after its answers."""
    rounds, rows = scaled(ROUNDS, scale), []
    for game in GAMES:
        frames, waits = measure(*game, rounds)
        figures = (np.median(frames), np.percentile(frames, 99), 1000 * np.median(waits))
        rows.append((f"`{game[0]}`", *(f"{figure:.0f}" for figure in figures)))
    head = ("Game", "Median frame", "99th percentile", "Median wait after an answer")
    method = f"Milliseconds in up to {rounds} questions at 1920\N{MULTIPLICATION SIGN}1080, without a display."
    return {"frames": Figure(table(head, rows), method)}
