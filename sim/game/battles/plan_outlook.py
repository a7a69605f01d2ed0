"""What the rollouts after one answer say about the places, the race and the end of a fight."""

from collections.abc import Mapping

import numpy as np

from sim.game.battles.fight_day import FightDay
from sim.theatre.losses import KILLED
from sim.theatre.order_preview import DEEPEST, FELL, GUESTS_LOST, LEFT, REACHED, RELIEVED, SEEN
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER

NOTICED, NOTICED_DEATHS, FEW_DEATHS = 0.05, 0.15, 10.0
"""The least differences that make a choice: in a chance or a share of the ground, and in deaths, as a share and as a number."""


class PlanOutlook:
    """A summary of rollouts, from the holder's side. Days count from today and are medians, so `NEVER` means probably not.

    Attributes:
        falls, stays_lost: For each place, the chance that the challenger holds it at some time, and at the end.
        reached_in, falls_in: For each place, the days until the challenger stands before it, and until it holds it.
        relieved_in: The days until half of the allied troops stand at their posts.
        deepest: For each sector, the median of the challenger's furthest advance.
        whole, ousted: The chances that the holder loses neither land nor power, and that its leader falls.
        stops: The chance that the fighting stops with the next turn, which holds the talks.
        own_dead, dead: The mean deaths still to come: of the seat's soldiers, and of everybody.
    """

    def __init__(self, seen: np.ndarray, fight: FightDay, guests_lost: Mapping[int, float]) -> None:
        """Summarise the rows of `look_ahead`. An ally gives the losses so far of its formations by row; a party gives none."""
        columns = dict(zip(SEEN, seen.T, strict=True))
        medians = np.quantile(seen, 0.5, axis=0, method="higher")
        self.reached_in, self.falls_in = (medians[at : at + words.PLACES].astype(int).tolist() for at in (REACHED, FELL))
        self.relieved_in, self.deepest = int(medians[RELIEVED]), tuple(medians[DEEPEST : DEEPEST + words.PLACES].tolist())
        is_left_lost = seen[:, LEFT : LEFT + words.PLACES] == words.LOST
        self.falls = ((seen[:, FELL : FELL + words.PLACES] < NEVER) | is_left_lost).mean(axis=0)
        self.stays_lost = is_left_lost.mean(axis=0)
        self.whole = float(np.isin(columns["outcome"], (words.HELD_OUT, words.SETTLED)).mean())
        self.ousted, self.kept, self.dead = (float(columns[name].mean()) for name in ("ousted", "kept", "dead"))
        self.days = int(medians[SEEN.index("days")])
        is_soon = columns["days"] <= fight.theatre["next_turn"] - fight.day + 1
        is_soon = is_soon if fight.is_front else columns["turns"] <= fight.theatre["turn"] + 1
        self.stops = float((is_soon & (columns["outcome"] != words.RUNNING)).mean())
        lost = [np.maximum(0.0, seen[:, GUESTS_LOST + row - words.FIRST[2]] - so_far) for row, so_far in guests_lost.items()]
        self.own_dead = KILLED * float(np.sum(lost or [columns["lost"]], axis=0).mean())

    def differs_from(self, other: "PlanOutlook") -> bool:
        """Return whether a government would notice the difference between two outlooks."""
        chances = [np.array([*one.falls, *one.stays_lost, one.whole, one.ousted, one.kept]) for one in (self, other)]
        tolls = (self.own_dead, other.own_dead), (self.dead, other.dead)
        is_deadlier = any(max(both) - min(both) >= max(FEW_DEATHS, NOTICED_DEATHS * max(both)) for both in tolls)
        return is_deadlier or bool(np.abs(chances[0] - chances[1]).max() >= NOTICED)
