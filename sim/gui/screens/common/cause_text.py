"""Explanations of changes in the Threat, Home and Trust meters, for the monthly summary, the top bar and the chart."""

import math
from typing import NamedTuple

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.meter_causes import causes, of_level
from sim.game.core.meters import Cause
from sim.gui.i18n import translate
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.screens.common.icons import signed
from sim.orders.meter_readings import Meters
from sim.vocab.cards import LEVELS

CAUSE_WORDS = {
    "invasion": "risk of invasion: {state}", "deterrence": "deterrence by your allies", "uprising": "risk of mass protests",
    "rising": "risk of an armed rising", "middle": "the middle of the scale", "regime": "kind of regime, and wealth",
    "growth": "economic growth", "conflict": "recent armed conflict", "falls": "earlier governments that fell",
    "legitimacy": "your standing with the people", "stability": "order in the country", "election": "risk of losing an election",
    "treaty": "the treaty provides for troops", "no_treaty": "you have no alliance", "no_troops": "the charter allows no troops",
    "ally": "{state}: its vote", "lead": "{state}: whether it sends troops", "border": "may be seen as a border quarrel",
    "domestic": "may be seen as your own affair", "attacker": "a different attacker is now likeliest",
    "troops_vote": "the vote after the ruling", "other_alliances": "your other alliances",
    "unexplained": "no record of the causes",
}  # fmt: skip
"""Labels of the causes of the meters (`sim.game.core.meters.Cause`). Each fits a rise as well as a fall."""
FIGHTING_WORDS = {
    "aggression": "the war", "border_clash": "the border clash", "unrest": "the unrest", "insurgency": "the armed rising",
    "terror": "the terrorist attacks", "coup": "the coup",
}  # fmt: skip
"""Labels of the crises under way, by kind."""
ICONS = {"threat": "flame", "home": "house", "trust": "handshake"}
GRAVE = 75.0
"""Threat, or 100 less Home, from which the player is warned. It is a yearly risk of one in four."""


def grave_meters(levels: Meters) -> dict[str, float]:
    """Return the points of risk of Threat and Home, by meter, where they call for a warning."""
    return {level: points for level, points in (("home", 100.0 - levels.home), ("threat", levels.threat)) if points >= GRAVE}


def cause_words(cabinet: Cabinet, cause: Cause) -> str:
    """Return the label of a cause."""
    if cause.sort == "fighting":
        return translate(FIGHTING_WORDS[cause.about])
    names = cabinet.game.names
    return translate(CAUSE_WORDS[cause.sort], state=names.text("states", names.state(cause.about)) if cause.about else "")


class MeterChange(NamedTuple):
    """A meter's change over a month, with its causes."""

    level: str
    by: int
    causes: tuple[tuple[str, int], ...]
    """Each cause with its contribution in integer points, largest first."""

    @property
    def why(self) -> str:
        """The label of the main cause."""
        return next((words for words, by in self.causes if by * self.by > 0), translate("many small effects"))

    @property
    def rows(self) -> int:
        """The number of lines needed to list the causes without hiding a large one."""
        return 1 if len(self.causes) <= 2 else 2 if len(self.causes) <= 4 else 3

    def shares(self, count: int | None = None) -> list[tuple[str, int]]:
        """Return the first `count` causes and the remainder. They add up to the change."""
        told = list(self.causes[:count])
        rest = self.by - sum(by for _, by in told)
        return [*told, (translate("the rest") if told else translate("many small effects"), rest)] if rest else told

    def why_in(self, ui: Ui, room: float, size: float, most: int = 1) -> list[str]:
        """Return as many causes as fit in `most` lines of width `room`, with the remainder."""
        for count in range(len(self.causes), 1, -1):
            lines = ui.lines_of(format_causes(self.shares(count)), room, size)
            if len(lines) <= most:
                return lines
        return ui.lines_within(most, format_causes(self.shares(1)), room, size)

    @property
    def is_good(self) -> bool:
        """Whether the change is good for the player."""
        return (self.by < 0) == (self.level == "threat")


def format_causes(shares: list[tuple[str, int]]) -> str:
    """Format causes and their contributions as one line."""
    return ", ".join(f"{words} {signed(by, 0)}" for words, by in shares)


def shared_out(found: list[Cause], by: int) -> list[int]:
    """Round contributions to integers that add up to `by`, giving what is left to the largest remainders."""
    shares = [math.floor(cause.by) for cause in found]
    order = sorted(range(len(found)), key=lambda place: shares[place] - found[place].by)
    lacking = by - sum(shares)
    for place in order[:lacking] if lacking >= 0 else order[lacking:]:
        shares[place] += 1 if lacking > 0 else -1
    return shares


def labelled(cabinet: Cabinet, found: list[Cause], total: int) -> list[tuple[str, int]]:
    """Return the causes' labels with integer contributions that add up to `total`."""
    return [(cause_words(cabinet, cause), by) for cause, by in zip(found, shared_out(found, total), strict=True)]


def weightiest(shares: list[tuple[str, int]]) -> tuple[tuple[str, int], ...]:
    """Return the non-zero contributions, largest first."""
    return tuple(sorted((one for one in shares if one[1]), key=lambda one: -abs(one[1])))


def last_month(cabinet: Cabinet, month: int | None = None) -> list[MeterChange]:
    """Return the meters that changed in a month, by default the last one."""
    past = cabinet.ledger.past
    month = len(past) - 1 if month is None else month
    if not 0 < month < len(past):
        return []
    found, moved = causes(cabinet, month), []
    for place, level in enumerate(LEVELS):
        by = round(past[month][1][place]) - round(past[month - 1][1][place])
        if by:
            moved.append(MeterChange(level, by, weightiest(labelled(cabinet, of_level(found, level), by))))
    return moved


def colour_of(ui: Ui, moved: MeterChange) -> Colour:
    """The colour of a change."""
    return ui.colours.good if moved.is_good else ui.colours.bad
