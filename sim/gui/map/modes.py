"""Map modes. Each computes a style for every state, a legend and value labels from a snapshot."""

from bisect import bisect_right
from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from sim.game.core.snapshot import Snapshot
from sim.gui.i18n import translate
from sim.gui.map.territory_styles import Look, membership, ramp
from sim.gui.number_format import format_number
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent

SEAT_LOOKS = {
    kinds.SIGNATORY: "accession", kinds.MEMBER: "member", kinds.SUSPENDED: "suspended", kinds.FROZEN: "suspended",
    kinds.LEAVING: "leaving", kinds.LEFT: "former", kinds.APPLICANT: "accession", kinds.OBSERVER: "observer",
    kinds.PARTNER: "observer", kinds.EXPELLED: "former", kinds.OUTSIDE: "outside", kinds.ENDED: "outside",
}  # fmt: skip
"""The style key for each membership status."""


class ModeResult(NamedTuple):
    """The result of a map mode for one day."""

    looks: dict[str, Look]
    """By state; those left out look like the rest of the world."""
    legend: tuple[Look, ...]
    values: dict[str, str]
    """A figure for each state, where the mode has one."""


class Mode(NamedTuple):
    """A way to colour the map."""

    key: str
    title: str
    icon: str
    action: str
    explains: str
    read: Callable[[Snapshot, str, str | None], ModeResult]
    """Takes a snapshot, the palette name and the viewing state."""


def _membership(snapshot: Snapshot, palette: str, eyes: str | None) -> ModeResult:
    """Colour states by status in the organisation in focus, marking members of other alliances separately."""
    looks = membership(palette)
    world, states = snapshot.world, snapshot.names.states
    status = world.seats["status"]
    alliances = (world.organisations["kind"] == kinds.ALLIANCE) & (np.arange(len(status)) != snapshot.focus)
    elsewhere = (np.isin(status, kinds.IN) & alliances[:, None]).any(axis=0)
    found = {}
    for place, state in enumerate(states):
        key = SEAT_LOOKS[int(status[snapshot.focus, place])]
        found[state] = looks["rival" if elsewhere[place] and key == "outside" else key]
    return ModeResult(found, tuple(looks.values()), {})


def _stepped(
    snapshot: Snapshot, palette: str, values: np.ndarray, bounds: tuple[float, ...], titles: tuple[str, ...],
    shown: Callable[[float], str], known: np.ndarray | None = None,
) -> ModeResult:  # fmt: skip
    """Colour states by ranges of a quantity. States without a known value get the default style."""
    legend = ramp(palette, titles)
    looks, figures = {}, {}
    for place, state in enumerate(snapshot.names.states):
        if known is None or known[place]:
            looks[state] = legend[bisect_right(bounds, float(values[place]))]
            figures[state] = shown(float(values[place]))
    return ModeResult(looks, legend, figures)


def _threat(snapshot: Snapshot, palette: str, eyes: str | None) -> ModeResult:
    """Colour states by their most intense open crisis or dispute."""
    world = snapshot.world
    worst = np.zeros(len(snapshot.names.states))
    for row in world.crises[world.crises["stage"] == kinds.CRISIS_OPEN]:
        worst[row["target"]] = max(worst[row["target"]], row["intensity"])
    for row in world.disputes[(world.disputes["since"] <= snapshot.day) & (world.disputes["until"] >= snapshot.day)]:
        for side in (row["first"], row["second"]):
            worst[side] = max(worst[side], row["tension"])
    titles = ("Calm", "Uneasy", "Tense", "Hot", "Grave", "Extreme")
    return _stepped(snapshot, palette, worst, (0.1, 0.25, 0.4, 0.6, 0.8), titles, lambda value: f"{100 * value:.0f}")


def _forces(snapshot: Snapshot, palette: str, eyes: str | None) -> ModeResult:
    """Active armed forces."""
    titles = ("Under 10 k", "10 to 50 k", "50 to 150 k", "150 to 500 k", "to 1 million", "Over 1 million")
    bounds = (1e4, 5e4, 1.5e5, 5e5, 1e6)
    return _stepped(snapshot, palette, snapshot.world.states["active_military"], bounds, titles, people)


def _influence(snapshot: Snapshot, palette: str, eyes: str | None) -> ModeResult:
    """Colour states by the affinity between them and the viewing state, or else the leading power."""
    world = snapshot.world
    centre = snapshot.names.state(eyes) if eyes else int(world.organisations["leading"][snapshot.focus])
    titles = ("Hostile", "Cool", "Distant", "Open", "Friendly", "Close")
    towards = world.pairs["affinity"][centre] if centre >= 0 else np.zeros(len(snapshot.names.states))
    reading = _stepped(snapshot, palette, towards, (-0.4, -0.1, 0.1, 0.35, 0.6), titles, lambda value: f"{100 * value:+.0f}")
    if centre >= 0:
        reading.values[snapshot.names.states[centre]] = translate("centre")
        reading.looks[snapshot.names.states[centre]] = membership(palette)["member"]
    return reading


def _opinion(snapshot: Snapshot, palette: str, eyes: str | None) -> ModeResult:
    """Colour states by public opinion of the organisation in focus, except outsiders and former members."""
    seats = snapshot.world.seats[snapshot.focus]
    known = ~np.isin(seats["status"], (kinds.OUTSIDE, kinds.LEFT, kinds.EXPELLED, kinds.ENDED))
    titles = ("Under 20 %", "20 to 35 %", "35 to 50 %", "50 to 65 %", "65 to 80 %", "Over 80 %")
    bounds = (0.2, 0.35, 0.5, 0.65, 0.8)
    return _stepped(snapshot, palette, seats["opinion"], bounds, titles, percent, known)


def _economy(snapshot: Snapshot, palette: str, eyes: str | None) -> ModeResult:
    """Gross domestic product at current prices."""
    titles = ("Under 5 bn $", "5 to 20 bn $", "20 to 100 bn $", "100 to 500 bn $", "to 2 tn $", "Over 2 tn $")
    bounds = (5e9, 2e10, 1e11, 5e11, 2e12)
    return _stepped(snapshot, palette, snapshot.world.states["gdp"], bounds, titles, money)


def people(count: float) -> str:
    """Format a head count compactly."""
    if count >= 1e6:
        return translate("{n} m", n=format_number(count / 1e6, 1))
    return translate("{n} k", n=format_number(count / 1e3)) if count >= 1e4 else format_number(count)


def money(dollars: float) -> str:
    """Format a dollar amount compactly."""
    return (
        translate("{n} tn $", n=format_number(dollars / 1e12, 1))
        if dollars >= 1e12
        else translate("{n} bn $", n=format_number(dollars / 1e9))
    )


MODES: tuple[Mode, ...] = (
    Mode("membership", "Membership", "map", "mode_1", "Status in the organisation", _membership),
    Mode("threat", "Threat", "triangle-alert", "mode_2", "Worst open crisis or dispute, 0 to 100", _threat),
    Mode("forces", "Forces", "shield", "mode_3", "Active armed forces", _forces),
    Mode("influence", "Relations", "handshake", "mode_4", "Each government's relations with yours, -100 to 100", _influence),
    Mode("opinion", "Opinion", "users", "mode_5", "Public opinion of the alliance", _opinion),
    Mode("economy", "Economy", "coins", "mode_6", "Gross domestic product", _economy),
)
"""The modes in the order of their keys."""
