"""What the scene shows of a fight, in the language of the screens."""

from collections.abc import Mapping
from typing import NamedTuple

import numpy as np

from sim.game.battles.coalition import Ally
from sim.game.battles.fight_day import FightDay
from sim.game.briefs.dispatches import Dispatch
from sim.game.briefs.records import Effect, Stand
from sim.gui.map.marker_data import Place
from sim.narration.names import sentence_case
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import RUNNING

VISIBLE = 0.02
"""The least share of a sector by which an advance must differ from the front to get a line of its own."""
MOVE_SECONDS = 0.3
"""The time in which the map moves to the next morning. Until then it stands still, so that it agrees with texts and panels."""


class Town(NamedTuple):
    """A place of a fight. Its road comes from the place `behind`, or else from `entry` on the border, if it has one."""

    index: int
    called: str
    icon: str
    at: Place
    behind: int
    entry: Place | None

    @property
    def name(self) -> str:
        """What it is `called`, as a label."""
        return sentence_case(self.called)


class Geography(NamedTuple):
    """Where a fight takes place. `country` and `enemy` are the ids of states; the enemy's is "" if it has no land."""

    towns: tuple[Town, ...]
    country: str
    enemy: str
    names: tuple[str, str] = ("", "")
    """What the map calls those two."""

    def has_towns_of(self, other: "Geography") -> bool:
        """Return whether another is that of the same fight, whose borders may have changed since."""
        return [town[:4] for town in self.towns] == [town[:4] for town in other.towns]


class Advance(NamedTuple):
    """A front line other than today's, as the share of each sector that the challenger holds."""

    gained: tuple[float, ...]
    tone: str
    label: str

    def is_beyond(self, day: FightDay) -> bool:
        """Return whether it lies visibly beyond the front of a morning."""
        return day.is_front and bool((day.places["gained"] + VISIBLE < self.gained).any())


class March(NamedTuple):
    """A planned move of the force in `row` to the line or the town of a sector, or home if that is -1."""

    row: int
    sector: int
    is_to_line: bool
    days: int = 0
    """How long it takes on a front, if the line stays where it is."""


class Milestone(NamedTuple):
    """A day of the race. One that is only expected has the morning by which it will have happened."""

    day: int
    label: str
    icon: str
    tone: str
    is_expected: bool = False
    note: str = ""


class Party(NamedTuple):
    """A state or a side, with the code of its flag, or ""."""

    name: str
    flag: str


class Renewal(NamedTuple):
    """The next vote on a mandate: its chance, that in words, each member with its stand, and the ally that asks a price."""

    chance: float
    odds: Effect
    members: tuple[tuple[Ally, Stand], ...]
    asking: int


class War(NamedTuple):
    """A fight over some `days`, which a stage plays from the first to the last.

    Attributes:
        states: By index.
        sides: The holder and the challenger.
        side: The one whose colours are friendly.
        relief: What the allied troops are called.
        capitals: Where each state's troops come from.
        refusals: Why a state sends none, by its index.
        milestones: Those beside the ones that a day itself shows.
        captions: For each of the `days`, the text of the card while it passes.
        pace: For each of the `days`, the seconds for which it stays.
        last_day: The day on which the game ends, or scores the fight.
        ends_in_truce: Whether that day only ends the fight, as in a campaign.
        is_cut_short: Whether the game ends with these days, although the fight does not.
        horizon: A day that the line of days must reach, so that all answers to a question share its scale.
        renewal: If set, it is shown in place of the other panels.
        units: The names of the forces that can be pressed, by row.
        selected: The row of the one that waits for a town, or -1.
    """

    geography: Geography
    days: tuple[FightDay, ...]
    states: tuple[Party, ...]
    sides: tuple[Party, Party]
    side: int
    relief: str
    capitals: tuple[Place, ...]
    refusals: Mapping[int, str] = {}
    milestones: tuple[Milestone, ...] = ()
    advances: tuple[Advance, ...] = ()
    marches: tuple[March, ...] = ()
    captions: tuple[str, ...] = ()
    units: Mapping[int, str] = {}
    selected: int = -1
    dispatches: tuple[Dispatch, ...] = ()
    pace: tuple[float, ...] = (1.0,)
    last_day: int = NEVER
    ends_in_truce: bool = False
    is_cut_short: bool = False
    horizon: int = 0
    renewal: Renewal | None = None

    @property
    def is_closing(self) -> bool:
        """Whether no more days of it will be shown."""
        return self.is_cut_short or self.days[-1].outcome != RUNNING

    def position(self, progress: float) -> float:
        """Return how many of the `days` have passed at a share of the stage's time."""
        starts = np.cumsum((0.0, *self.pace))
        index, share = divmod(float(np.interp(progress * starts[-1], starts, np.arange(len(starts)))), 1.0)
        seconds = self.pace[min(int(index), len(self.pace) - 1)]
        return min(len(self.days) - 1.0, index + max(0.0, 1.0 - (1.0 - share) * max(1.0, seconds / MOVE_SECONDS)))

    @property
    def lines(self) -> tuple[Advance, ...]:
        """The `advances` to draw. A single one is left out if it would only retrace the front."""
        return tuple(one for one in self.advances if len(self.advances) > 1 or one.is_beyond(self.days[-1]))

    def moment(self, progress: float) -> tuple[FightDay, FightDay, float]:
        """Return the two mornings between which a share of the stage's time falls, and how far it is from the first."""
        index, share = divmod(self.position(progress), 1.0)
        return self.days[int(index)], self.days[min(int(index) + 1, len(self.days) - 1)], share
