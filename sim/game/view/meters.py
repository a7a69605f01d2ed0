"""Threat, Home and Trust in words: their names, their changes and the causes of both."""

import math
from collections.abc import Sequence
from typing import NamedTuple

from sim.game.core.meters import Cause
from sim.scenario.models.name_index import Names
from sim.utils.messages import Message, join_messages

METER_NAMES = {"threat": Message("Threat"), "home": Message("Home"), "trust": Message("Trust")}
CAUSES = {
    "invasion": Message("risk of invasion: {}"), "deterrence": Message("deterrence by your allies"),
    "uprising": Message("risk of mass protests"), "rising": Message("risk of an armed rising"),
    "middle": Message("the middle of the scale"), "regime": Message("kind of regime, and wealth"),
    "growth": Message("economic growth"), "conflict": Message("recent armed conflict"),
    "falls": Message("earlier governments that fell"), "legitimacy": Message("your standing with the people"),
    "stability": Message("order in the country"), "election": Message("risk of losing an election"),
    "treaty": Message("the treaty provides for troops"), "no_treaty": Message("you have no alliance"),
    "no_troops": Message("the charter allows no troops"), "ally": Message("{}: its vote"),
    "lead": Message("{}: whether it sends troops"), "border": Message("may be seen as a border quarrel"),
    "domestic": Message("may be seen as your own affair"), "attacker": Message("a different attacker is now likeliest"),
    "troops_vote": Message("the vote after the ruling"), "other_alliances": Message("your other alliances"),
    "unexplained": Message("no record of the causes"),
}  # fmt: skip
"""Labels of the causes of the meters (`sim.game.core.meters.Cause`). Each fits a rise as well as a fall."""
FIGHTING = {
    "aggression": Message("the war"), "border_clash": Message("the border clash"), "unrest": Message("the unrest"),
    "insurgency": Message("the armed rising"), "terror": Message("the terrorist attacks"), "coup": Message("the coup"),
}  # fmt: skip
"""Labels of the crises under way, by kind."""


class MeterChange(NamedTuple):
    """A meter's change in points, with each cause's label and points, largest first."""

    level: str
    by: int
    causes: tuple[tuple[Message, int], ...]

    @classmethod
    def of(cls, names: Names, level: str, by: int, causes: Sequence[Cause]) -> "MeterChange":
        """Return a change with those of some causes that concern its meter and amount to a point."""
        own = [cause for cause in causes if cause.level == level]
        shares = [(describe_cause(names, cause), points) for cause, points in round_causes(own, by) if points]
        return cls(level, by, tuple(sorted(shares, key=lambda share: -abs(share[1]))))

    def shares(self, count: int | None = None) -> list[tuple[Message, int]]:
        """Return the first `count` causes and the remainder. They add up to the change."""
        listed = list(self.causes[:count])
        rest = self.by - sum(points for _, points in listed)
        return [*listed, (Message("the rest" if listed else "many small effects"), rest)] if rest else listed

    @property
    def is_good(self) -> bool:
        """Whether the change is good for the player."""
        return (self.by < 0) == (self.level == "threat")


def describe_cause(names: Names, cause: Cause) -> Message:
    """Return the label of a cause."""
    if cause.sort == "fighting":
        return FIGHTING[cause.about]
    label = CAUSES[cause.sort]
    return label.fill(names.text("states", names.state(cause.about))) if "{}" in label else label


def round_causes(causes: Sequence[Cause], total: int) -> list[tuple[Cause, int]]:
    """Pair causes with integer points that add up to `total`, giving what is left to the largest remainders."""
    points = [math.floor(cause.by) for cause in causes]
    order = sorted(range(len(causes)), key=lambda index: points[index] - causes[index].by)
    lacking = total - sum(points)
    for index in order[:lacking] if lacking >= 0 else order[lacking:]:
        points[index] += 1 if lacking > 0 else -1
    return list(zip(causes, points, strict=True))


def describe_changes(changes: tuple[float, float, float], influence: int = 0) -> Message:
    """Describe changes of the meters and of influence, such as `Home +2, Trust +4`. Those that round to 0 are left out."""
    pairs = zip((*METER_NAMES.values(), Message("influence")), (*changes, influence), strict=True)
    signed = ((name, f"{round(by):+}".replace("-", "\N{MINUS SIGN}")) for name, by in pairs if round(by))
    return join_messages(", ", (join_messages(" ", pair) for pair in signed))
