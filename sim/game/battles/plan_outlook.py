"""What the rollouts after one answer say about the places, the race and the end of a fight."""

from collections.abc import Mapping

import numpy as np

from sim.game.battles.fight_day import FightDay
from sim.game.forecasting.crisis_outcomes import Rollouts
from sim.rules.fights.losses import KILLED
from sim.rules.fights.order_preview import DEEPEST, FELL, GUESTS_LOST, LEFT, RELIEVED, SEEN
from sim.rules.vocab import theatre as words

NOTICED, NOTICED_GROUND, NOTICED_DEATHS, FEW_DEATHS = 0.05, 0.03, 0.15, 10.0
"""The least differences that make a choice: in a chance, in a share of the ground, and in deaths as a share and as a number."""
NEARLY_ALL = 0.75


class PlanOutlook:
    """A summary of rollouts, from the holder's side. Days count from today and are medians, so `NEVER` means probably not.

    Attributes:
        falls, stays_lost: For each place, the chance that the challenger holds it within `horizon` days, and at the end.
        falls_in: For each place, the days until the challenger holds it.
        relieved_in: The days until half of the allied troops stand at their posts.
        deepest: For each sector, the median of the challenger's furthest advance.
        whole, ousted, settled: The chances that the holder loses neither land nor power, that its leader falls, and that the
            fight ends in a settlement.
        ground: The share of the stake that the holder is expected to keep. A place that is lost and won back counts half.
        security: The mean factor on the holder's security, if it has gauges.
        stops: The chance that the fighting stops with the next turn, which holds the talks.
        ceded, whole_at_peace: If it does, the chance for each place that it stays lost, and the chance that all land returns.
        dead: The mean deaths still to come: of the seat's soldiers or, where `counts_all_dead`, of everybody.
    """

    def __init__(self, found: Rollouts, fight: FightDay, guests_lost: Mapping[int, float], horizon: int) -> None:
        """Summarise some rollouts. An ally gives the losses so far of its formations by row; a party gives none."""
        seen, self.rollouts = found.seen, found
        columns = dict(zip(SEEN, seen.T, strict=True))
        medians = np.quantile(seen, 0.5, axis=0, method="higher")
        self.falls_in = medians[FELL : FELL + words.PLACES].astype(int).tolist()
        self.relieved_in, self.deepest = int(medians[RELIEVED]), tuple(medians[DEEPEST : DEEPEST + words.PLACES].tolist())
        is_left_lost = seen[:, LEFT : LEFT + words.PLACES] == words.LOST
        self.falls = (
            (seen[:, FELL : FELL + words.PLACES] < horizon) | (is_left_lost & (columns["days"] <= horizon)[:, None])
        ).mean(axis=0)
        self.stays_lost = is_left_lost.mean(axis=0)
        stake = fight.places["worth"] * fight.places["wanted"]
        self.ground = 1.0 - float(stake @ (self.falls + self.stays_lost)) / (2.0 * float(stake.sum()) or 1.0)
        self.security = float(columns["security"].mean())
        is_whole = np.isin(columns["outcome"], (words.HELD_OUT, words.SETTLED))
        self.whole, self.ousted = float(is_whole.mean()), float(columns["ousted"].mean())
        is_soon = columns["days"] <= fight.theatre["next_turn"] - fight.day + 1
        is_soon = is_soon if fight.is_front else columns["turns"] <= fight.theatre["turn"] + 1
        is_stopped = is_soon & (columns["outcome"] != words.RUNNING)
        self.settled = float((columns["outcome"] == words.SETTLED).mean())
        self.stops = float(is_stopped.mean())
        self.ceded = is_left_lost[is_stopped].sum(axis=0) / max(1, is_stopped.sum())
        self.whole_at_peace = float((is_whole & is_stopped).sum() / max(1, is_stopped.sum()))
        lost = [np.maximum(0.0, seen[:, GUESTS_LOST + row - words.FIRST[2]] - so_far) for row, so_far in guests_lost.items()]
        self.counts_all_dead = not lost and fight.theatre["aim"] in (words.RAID, words.PROTEST)
        self.dead = float(
            np.mean(columns["dead"] if self.counts_all_dead else KILLED * np.sum(lost or [columns["lost"]], axis=0))
        )
        if fight.day > fight.lands and sum(one.men for one in fight.forces if one.is_guest) > NEARLY_ALL * sum(
            one.troops for one in fight.help
        ):
            self.relieved_in = 0  # they are only moving from one post to another

    def gains_over(self, other: "PlanOutlook", side: int) -> bool:
        """Return whether a side would notice that this outlook is better than another in ground, security, power or lives."""
        sign = 1.0 if side == words.HOLDER else -1.0
        gain = max(sign * (self.ground - other.ground), sign * (self.security - other.security))
        keeps_more = gain >= NOTICED_GROUND or sign * (other.ousted - self.ousted) >= NOTICED
        return keeps_more or other.dead - self.dead >= max(FEW_DEATHS, NOTICED_DEATHS * other.dead)
