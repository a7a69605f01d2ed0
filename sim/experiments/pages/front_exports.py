"""The table and the map of each front of a batch, for `report --tables` and `--figures`."""

import math
import re
from collections.abc import Iterator

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.parts import Front
from sim.experiments.batch.council.findings import Data
from sim.experiments.formatting.numbers import percentage
from sim.experiments.formatting.tables import Block
from sim.experiments.pages.front_map import RADIUS, draw_front, town_name

PIE = re.compile(r'pathLength="100" stroke-dasharray="([0-9.]+) 100"')
HEAD = ("crisis", "place", "role", "falls", "falls and is retaken")
ROLES = {"is_capital": "capital", "is_landing": "allies land here", "starts_lost": "occupied from the start"}


def front_tables(summary: Data) -> list[Block]:
    """Return one table with the places of all fronts, or none if the batch has no front."""
    rows = [row for front in _fronts(summary) for row in _rows(front)]
    note = "The share of the wars in which each place falls, even if the peace returns it."
    return [Block("How far the invader gets", note, HEAD, rows, texts=(0, 1, 2))] if rows else []


def front_maps(summary: Data) -> dict[str, str]:
    """Return the map of each front by file stem: `front`, `front-2` and so on."""
    maps = (PIE.sub(_pie_in_units, draw_front(front)) for front in _fronts(summary))
    return {"front" + f"-{number}" * (number > 1): drawing for number, drawing in enumerate(maps, start=1)}


def _pie_in_units(pie: re.Match[str]) -> str:
    """Give a pie's share as a length, because the converters to PNG and PDF ignore `pathLength`."""
    length = math.pi * RADIUS * float(pie[1]) / 100
    return f'stroke-dasharray="{length:.2f} 100"' if length else 'stroke-opacity="0"'


def _fronts(summary: Data) -> list[Front]:
    return [*batch_answer(summary).fronts] if summary.get("fronts") else []


def _rows(front: Front) -> Iterator[tuple[str, ...]]:
    for town in front.towns:
        roles = ", ".join(role for key, role in ROLES.items() if town.place[key])
        yield front.title, town_name(town), roles, f"{percentage(town.falls)} %", f"{percentage(town.retaken)} %"
