"""Write a hindcast into a Markdown page between two markers, or into a results folder for `article4 report`."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.request import json_text
from sim.experiments.batch.result_folders.claims import replacing_results
from sim.experiments.batch.result_folders.kinds import HINDCAST
from sim.experiments.formatting.reliability_plot import picture
from sim.experiments.formatting.tables import Block, as_markdown
from sim.experiments.hindcast.scores import Panel, ReliabilityBin
from sim.utils.atomic_files import rewrite_file, write_atomically
from sim.utils.input_files import note_input
from sim.utils.intervals import Estimate
from sim.utils.own_files import write_output
from sim.utils.text_layout import decode, with_unix_line_ends

BEGIN, END = "<!-- hindcast: what follows is written by `article4 hindcast --page` -->", "<!-- hindcast: end -->"
PICTURE = "hindcast.svg"
KEPT = HINDCAST


def write_page(page: Path, headline: str, blocks: Sequence[Block], panels: Sequence[Panel]) -> None:
    """Write the tables and the chart into a Markdown page, creating the page if necessary.

    Raises:
        BatchError: The page is not text, or lacks the `BEGIN` and `END` markers.
    """
    original = page.read_bytes() if page.exists() else f"{BEGIN}\n{END}\n".encode()
    try:
        text = with_unix_line_ends(decode(original))
    except UnicodeDecodeError:
        raise BatchError(f"{page} is not UTF-8: save the file as UTF-8") from None
    before, begin, rest = text.partition(BEGIN)
    _, end, after = rest.partition(END)
    if not begin or not end:
        raise BatchError(f"{page} has no hindcast markers: add these two lines where the hindcast should go\n{BEGIN}\n{END}")
    tables = as_markdown(blocks, headline).partition("\n")[2].replace("\n## ", "\n### ")
    told = f"\n\n{headline}\n\n![Reliability of the forecasts]({PICTURE})\n{tables}\n"
    rewrite_file(page, f"{before}{BEGIN}{told}{END}{after}".encode())
    note_input(page)  # no other output may replace it
    write_output(page.parent / PICTURE, picture(panels).encode(), "hindcast")


def save_hindcast(folder: Path, command: str, headline: str, blocks: Sequence[Block], panels: Sequence[Panel]) -> None:
    """Save a hindcast in a results folder, which may also hold a batch. An earlier hindcast is replaced."""
    bands = [
        {"title": panel.title, "bands": [band._asdict() | {"came": band.came._asdict()} for band in panel.bands]}
        for panel in panels
    ]
    kept = {"command": command, "headline": headline, "panels": bands, "blocks": [block._asdict() for block in blocks]}
    folder.mkdir(parents=True, exist_ok=True)
    with replacing_results(folder, [KEPT]):
        write_atomically(folder / KEPT, json_text(kept).encode())


def panels_of(kept: dict[str, Any]) -> list[Panel]:
    """Rebuild the chart panels from a saved hindcast."""
    return [
        Panel(panel["title"], [ReliabilityBin(**(band | {"came": Estimate(**band["came"])})) for band in panel["bands"]])
        for panel in kept["panels"]
    ]
