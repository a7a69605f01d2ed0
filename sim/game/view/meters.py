"""The meters in words: their names, their changes and the causes of both."""

import math
from collections.abc import Sequence
from typing import NamedTuple

from sim.game.core.meters import Cause
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message, join_messages, translatable

METER_NAMES = {"threat": Message("Threat"), "home": Message("Home"), "trust": Message("Chance of help")}
CAUSES = translatable({
    "invasion": "risk of invasion: {}", "deterrence": "deterrence by your allies", "uprising": "risk of mass protests",
    "rising": "risk of an armed rising", "middle": "the middle of the scale", "regime": "kind of regime, and wealth",
    "growth": "economic growth", "conflict": "recent armed conflict", "falls": "earlier governments that fell",
    "legitimacy": "your standing with the people", "stability": "order in the country", "election": "risk of losing an election",
    "treaty": "the treaty provides for troops", "no_treaty": "you have no alliance", "no_troops": "the charter allows no troops",
    "ally": "{}: its vote", "lead": "{}: whether it sends troops", "border": "may be seen as a border quarrel",
    "domestic": "may be seen as your own affair", "attacker": "who might attack you",
    "troops_vote": "the vote after the ruling", "other_alliances": "your other alliances",
    "other_attack": "help against {}", "charter": "the voting rule", "unexplained": "no record of the causes",
})  # fmt: skip
"""Labels of the causes of the meters (`sim.game.core.meters.Cause`). Each fits a rise as well as a fall."""
FIGHTING = translatable({
    "aggression": "the war", "border_clash": "the border clash", "unrest": "the unrest", "insurgency": "the armed rising",
    "terror": "the terrorist attacks", "coup": "the coup",
})  # fmt: skip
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

    def shares(self) -> list[tuple[Message, int]]:
        """Return the causes and the remainder. They add up to the change."""
        listed = list(self.causes)
        remainder = self.by - sum(points for _, points in listed)
        return [*listed, (Message("the rest" if listed else "many small effects"), remainder)] if remainder else listed


def describe_cause(names: Names, cause: Cause) -> Message:
    """Return the label of a cause."""
    if cause.sort == "fighting":
        return Message(FIGHTING[cause.about])
    if cause.sort == "scenario":
        return join_messages("", [names.words("office_risks", cause.about)])
    if cause.sort == "other_attack" and not cause.about:
        return Message("help against armed groups")
    label = Message(CAUSES[cause.sort])
    return label.fill(names.text("states", names.state(cause.about))) if "{}" in label else label


def round_causes(causes: Sequence[Cause], total: int) -> list[tuple[Cause, int]]:
    """Pair causes with integer points that add up to `total`."""
    return list(zip(causes, round_to_total([cause.by for cause in causes], total), strict=True))


def round_to_total(parts: Sequence[float], total: int) -> list[int]:
    """Round the parts of a `total` so that they add up to it, giving what is left to the largest remainders."""
    points = [math.floor(part) for part in parts]
    order = sorted(range(len(parts)), key=lambda index: points[index] - parts[index])
    lacking = total - sum(points)
    for index in order[:lacking] if lacking >= 0 else order[lacking:]:
        points[index] += 1 if lacking > 0 else -1
    return points


def describe_changes(changes: tuple[float, float, float], influence: int = 0) -> Message:
    """Describe changes of the meters and of influence, such as `Home +2, Threat +4`. Those that round to 0 are left out."""
    pairs = zip((*METER_NAMES.values(), Message("influence")), (*changes, influence), strict=True)
    signed = ((name, f"{round(by):+}".replace("-", "\N{MINUS SIGN}")) for name, by in pairs if round(by))
    return join_messages(", ", (join_messages(" ", pair) for pair in signed))
