"""What the scene shows of a fight, in the language of the screens."""

from collections.abc import Mapping
from typing import NamedTuple

from sim.game.battles.fight_day import FightDay
from sim.gui.map.marker_data import Place


class Town(NamedTuple):
    """A place of a fight. Its road comes from the place `behind`, or else from `entry` on the border, if it has one."""

    index: int
    name: str
    icon: str
    at: Place
    behind: int
    entry: Place | None


class Geography(NamedTuple):
    """Where a fight takes place. `country` and `enemy` are the ids of states; the enemy's is "" if it has no land."""

    towns: tuple[Town, ...]
    country: str
    enemy: str


class Advance(NamedTuple):
    """A front line other than today's, as the share of each sector that the challenger holds."""

    gained: tuple[float, ...]
    tone: str
    label: str


class March(NamedTuple):
    """A planned move of the force in `row` to the line or the town of a sector, or home if that is -1."""

    row: int
    sector: int
    is_to_line: bool


class Milestone(NamedTuple):
    """A day of the race. One that is only expected says so in its tooltip."""

    day: int
    label: str
    icon: str
    tone: str
    is_expected: bool = False


class Party(NamedTuple):
    """A state or a side, with the code of its flag, or ""."""

    name: str
    flag: str


class War(NamedTuple):
    """A fight over some `days`, which a stage plays from the first to the last.

    Attributes:
        states: By index.
        sides: The holder and the challenger.
        side: The one whose colours are friendly.
        relief: What the allied troops are called.
        capitals: Where each state's troops come from.
        milestones: Those beside the ones that a day itself shows.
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
    milestones: tuple[Milestone, ...] = ()
    advances: tuple[Advance, ...] = ()
    marches: tuple[March, ...] = ()
    units: Mapping[int, str] = {}
    selected: int = -1

    def moment(self, progress: float) -> tuple[FightDay, FightDay, float]:
        """Return the two mornings between which a share of the stage's time falls, and how far it is from the first."""
        index, share = divmod(progress * (len(self.days) - 1), 1.0)
        return self.days[int(index)], self.days[min(int(index) + 1, len(self.days) - 1)], share
