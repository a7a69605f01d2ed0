"""Released functions whose successors take other arguments. `aliases.txt` maps the old names here and issues the warning."""

from datetime import date
from pathlib import Path
from typing import Any, NamedTuple

from sim.cli.output import line_of
from sim.experiments.archives.archive import ArchivedBatch
from sim.experiments.archives.verification import differing_files
from sim.experiments.batch.metadata_reader import display_names
from sim.game.cards.ledger import Ledger
from sim.game.forecasting.crisis_outcomes import LIVES, SEEDS_APART, Fight, FightForecast
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import HOLDER
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.merging.resolve import resolve
from sim.scenario.models.bookmarks import AimEntry
from sim.scenario.models.name_index import Names

MEMBER_STATUSES = tuple(kinds.SEAT_STATUSES[status] for status in kinds.IN)
"""The statuses of a seat that count as membership."""
FRAMED = 3
"""The padding per column of the framed tables that version 0.2.0 printed."""


class OrderEffect(NamedTuple):
    """An order and its effect on a score, as version 0.1.0 reported it. Use `sim.game.review.alternatives`."""

    day: date
    text: str
    gain: float
    fell: int


def names_in(summary: dict[str, Any], names: Names) -> dict[str, dict[str, str]]:
    """Return the display names of a summary's states and events. Use `sim.experiments.batch.metadata_reader.display_names`."""
    known = {kind: {name: names.words(kind, name) for name in getattr(names, kind)} for kind in ("states", "events")}
    return display_names(summary, known)


def flat(scenario: str, overrides: list[str] | None, as_json: bool) -> str:
    """Return a merged scenario as YAML or JSON. Use `sim.scenario.merging.resolve.resolve`."""
    resolved = resolve(scenario, tuple(overrides or ()))
    return line_of(resolved.data) if as_json else resolved.text()


def differing(packed: ArchivedBatch, again: Path) -> list[str]:
    """Return the files whose content a rerun does not reproduce. Use `sim.experiments.archives.verification.differing_files`."""
    return differing_files(packed.card, packed.folder, again)


def open_aims(ledger: Ledger) -> dict[str, AimEntry]:
    """Return the goals that are not decided yet. Use `Game.goals`."""
    decided = {one.aim for one in ledger.reached}
    return {name: aim for name, aim in ledger.aims.items() if name not in decided}


def chances(space: StateBuffer, setting: Setting, serial: int, lives: int = LIVES) -> dict[str, float]:
    """Return the probabilities of a crisis's outcomes, likeliest first; empty without a theatre. Use `Game.ends`."""
    fight = _fight(space, setting, serial)
    return FightForecast.of(fight.rollouts(lives)).likeliest() if fight is not None else {}


def chances_if_mediated(space: StateBuffer, setting: Setting, serial: int) -> dict[str, float]:
    """Like `chances`, after one successful mediation. Use `Fight.mediated`."""
    fight = _fight(space, setting, serial)
    return fight.mediated().forecast().likeliest() if fight is not None else {}


def _fight(space: StateBuffer, setting: Setting, serial: int) -> Fight | None:
    first = int(space.world.now["day"][0]) * SEEDS_APART
    return Fight(space, setting, serial, HOLDER, first) if theatre_of(space, serial) >= 0 else None
