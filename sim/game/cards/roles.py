"""Find the states that fill a card's role (`sim.rules.vocab.cards.ROLES`) today, the best fit first."""

from collections.abc import Callable

import numpy as np

from sim.game.cards.catalog import IN_TROUBLE
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import ROLES
from sim.rules.world.layout import Setting, World

PRESSED = -0.05
"""The pressure at which a government notices it."""
HOSTILE = -0.3
"""The affinity at or below which two countries do each other no favours (a judgement)."""
TENSE = 0.3
"""The tension from which a dispute is a flashpoint (a judgement: twice the level of a dormant one)."""
NONE = -np.inf
"""The score of a state that does not have the role."""


class Roles:
    """Scores every state for each role, as seen from one state. A higher score is a better fit."""

    def __init__(self, world: World, setting: Setting, me: int) -> None:
        """Read from a world, which must not change while the object is in use."""
        self.world, self.setting, self.me = world, setting, me
        self.focus = int(world.now["focus"][0])
        self.found: dict[str, list[int]] = {}

    def states(self, role: str) -> list[int]:
        """Return the indices of the other existing states that have a role. Raises KeyError for an unknown role."""
        if role not in self.found:
            present, scores = self.world.states["present"].tolist(), SCORES[role](self).tolist()
            fitting = [state for state, score in enumerate(scores) if score > NONE and present[state] and state != self.me]
            self.found[role] = sorted(fitting, key=lambda state: -scores[state])
        return self.found[role]

    def _members(self) -> np.ndarray:
        return np.array([status in kinds.IN for status in self.world.seats["status"][self.focus].tolist()])

    def _allies(self) -> np.ndarray:
        members = self._members()
        return members & members[self.me]

    def _highest(self, states: np.ndarray, values: np.ndarray) -> np.ndarray:
        scores = np.full(len(self.world.states), NONE)
        np.maximum.at(scores, states, values)
        return scores

    def _open_crises(self) -> np.ndarray:
        crises = np.asarray(self.world.crises)
        return crises[crises["stage"] == kinds.CRISIS_OPEN]

    def _warmth(self) -> np.ndarray:
        pairs = self.world.pairs
        return pairs["affinity"][:, self.me] - pairs["grievance"][:, self.me]

    def ally(self) -> np.ndarray:
        """The fellow members, least friendly first."""
        return np.where(self._allies(), -self._warmth(), NONE)

    def close_ally(self) -> np.ndarray:
        """The fellow members, friendliest first."""
        return np.where(self._allies(), self._warmth(), NONE)

    def ally_in_crisis(self) -> np.ndarray:
        """The fellow members with a serious crisis, the most intense first."""
        crises = self._open_crises()
        heat = self._highest(crises["target"], crises["intensity"])
        return np.where(self._allies() & (heat >= IN_TROUBLE), heat, NONE)

    def party_to_a_war(self) -> np.ndarray:
        """The allies and neighbours that a third state is attacking."""
        crises = self._open_crises()
        fought = (crises["kind"] == kinds.AGGRESSION) | (crises["kind"] == kinds.BORDER_CLASH)
        crises = crises[fought & (crises["aggressor"] >= 0) & (crises["aggressor"] != self.me)]
        near = self._allies() | (self.setting.roads["neighbours"][self.me] == 1)
        return np.where(near, self._highest(crises["target"], crises["intensity"]), NONE)

    def leader(self) -> np.ndarray:
        """The leading power of the alliance in focus."""
        return np.where(np.arange(len(self.world.states)) == self.world.organisations["leading"][self.focus], 0.0, NONE)

    def patron(self) -> np.ndarray:
        """The richer powers outside the alliance that are not hostile, by wealth and closeness."""
        gdp, ties = self.world.states["gdp"], self.world.pairs["affinity"][self.me] - HOSTILE
        return np.where(~self._members() & (gdp > 2.0 * gdp[self.me]) & (ties > 0.0), ties * np.sqrt(gdp), NONE)

    def neighbour(self) -> np.ndarray:
        """The neighbours that are not hostile, friendliest first."""
        near = (self.setting.roads["neighbours"][self.me] == 1) & (self.world.pairs["affinity"][self.me] > HOSTILE)
        return np.where(near, self._warmth(), NONE)

    def rival(self) -> np.ndarray:
        """The states that it fears, the most feared first."""
        threat = self.world.pairs["threat"][self.me]
        return np.where(threat > 0.0, threat, NONE)

    def disputant(self) -> np.ndarray:
        """The states with which it has an open dispute, the most tense first."""
        rows, today = np.asarray(self.world.disputes), int(self.world.now["day"][0])
        mine = (rows["first"] == self.me) | (rows["second"] == self.me)
        rows = rows[mine & (rows["since"] <= today) & (today < rows["until"])]
        return self._highest(rows["first"] + rows["second"] - self.me, rows["tension"])

    def flashpoint(self) -> np.ndarray:
        """The states with which it has a tense dispute."""
        tension = self.disputant()
        return np.where(tension >= TENSE, tension, NONE)

    def attacker(self) -> np.ndarray:
        """The states that are attacking it, the fiercest first."""
        crises = self._open_crises()
        fought = (crises["kind"] == kinds.AGGRESSION) | (crises["kind"] == kinds.BORDER_CLASH)
        crises = crises[fought & (crises["target"] == self.me) & (crises["aggressor"] >= 0)]
        return self._highest(crises["aggressor"], crises["intensity"])

    def presser(self) -> np.ndarray:
        """The states that put economic pressure on it, the strongest first."""
        pressure = self.world.pairs["pressure"][self.me]
        return np.where(pressure < PRESSED, -pressure, NONE)

    def _bases(self, mine: str, theirs: str) -> np.ndarray:
        rows = np.asarray(self.world.bases)
        rows = rows[(rows["status"] == kinds.BASE_OPEN) & (rows[mine] == self.me) & (rows[theirs] >= 0)]
        return self._highest(rows[theirs], rows["personnel"])

    def guest(self) -> np.ndarray:
        """The states that hold a base in the country, the largest first."""
        return self._bases("host", "holder")

    def host(self) -> np.ndarray:
        """The states in which it holds a base, the largest first."""
        return self._bases("holder", "host")


SCORES: dict[str, Callable[[Roles], np.ndarray]] = {role: getattr(Roles, role) for role in ROLES}
