"""A beat, which is one screen of a story, and the council and votes from which beats are built."""

from typing import NamedTuple

from sim.game.watch.story import Story
from sim.gui.place_names import translated
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.stage import Stage
from sim.narration.ruling_view import RulingView, decided
from sim.narration.rulings import leanings
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names

BRIDGE, APPEAL, ROLL_CALL, DEPLOYMENT, OUTCOME = "bridge", "appeal", "roll call", "deployment", "outcome"
FIGHTING, DECISION, RENEWAL = "fighting", "decision", "renewal"
PICTURES = {
    kinds.AGGRESSION: "column", kinds.BORDER_CLASH: "border", kinds.UNREST: "square", kinds.INSURGENCY: "pass",
    kinds.TRAFFICKING: "border", kinds.DISASTER: "ward", kinds.PRESSURE: "pipes", kinds.COUP: "square",
}  # fmt: skip
BETWEEN_STATES = (kinds.AGGRESSION, kinds.BORDER_CLASH, kinds.PRESSURE)


class Beat(NamedTuple):
    """A stage with its name and its days. The date runs from `day` to `last_day` while the stage plays.

    Attributes:
        opened: The first day of its crisis, if a game tells it; else 0.
        ahead: If it looks ahead, past the next crisis's appeal, the days since the beat before it; else None.
        crisis: The serial of its crisis, or 0.
    """

    name: str
    stage: Stage
    day: int
    last_day: int
    opened: int = 0
    ahead: int | None = None
    crisis: int = 0

    @property
    def is_passing(self) -> bool:
        """Whether it only shows days of a fight that goes on. It waits for nobody, and is left out under reduced motion."""
        return self.stage.war is not None and not self.stage.tally and not self.stage.war.is_closing

    def day_at(self, progress: float) -> int:
        """Return the date that is shown at a share of its time."""
        if self.name == FIGHTING and self.stage.war is not None:
            return min(self.last_day, self.stage.war.moment(progress)[0].day)
        return round(self.day + progress * (self.last_day - self.day))


def chamber_on(history: Story, day: int, council: int) -> Chamber:
    """Return a council on the morning of a day of a history."""
    space, setting, leaders = history.morning(day)
    return Chamber(history.scenario, translated(history.names), space, setting, council, leaders.__getitem__, history.breaches)


def shown_ruling(vote: Ruling, names: Names) -> RulingView:
    """Return a vote for the roll call. A motion that was withdrawn shows the members' leanings."""
    ruling = decided(vote, names)
    return ruling._replace(votes=tuple(leanings(vote, names))) if ruling.verdict == "withdrawn" else ruling
