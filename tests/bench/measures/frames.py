"""Frame times of the window, measured by `bench_frames.py`."""

from statistics import median

from bench.bench_frames import FRAMES, SIZES, WAYS, measured, opened
from bench.measures.figure import Figure, scaled, table

COLUMNS = {
    "Idle": "at rest", "Lists": "lists", "Dragging": "drag", "Zooming": "wheel", "Dialog": "dialog", "Speed 3": "speed 3",
    "Speed 5": "speed 5",
}  # fmt: skip
"""The ways of playing in `WAYS`, by heading."""


def measure_frames(scale: float) -> dict[str, Figure]:
    """Time the frames of each way of playing, at each size of the window."""
    frames, rows = scaled(FRAMES, scale), []
    for (width, height), zoom in SIZES:
        stage = opened((width, height), zoom)
        times = {way: measured(stage, WAYS[way], frames)[1] for way in COLUMNS.values()}
        stage.app.close()
        running = sorted(times["speed 3"] + times["speed 5"])
        size = f"{width}\N{MULTIPLICATION SIGN}{height} at {100 * zoom:.0f} %"
        rows.append((size, *(f"{median(one):.0f}" for one in times.values()), f"{running[int(0.99 * len(running))]:.0f}"))
    head = ("Window", *COLUMNS, "99th percentile while time runs")
    return {
        "frames": Figure(
            table(head, rows), f"Median CPU milliseconds of the drawing thread in {frames} frames, without a display."
        )
    }
