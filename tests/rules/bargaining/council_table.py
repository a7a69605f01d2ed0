"""A small alliance with a pending motion, and shorthands for bargaining over it."""

import numpy as np
import small_world

from sim.rules.compiler import call
from sim.rules.engine.day import OF_NOBODY, simulate_until
from sim.rules.orders import dispatch
from sim.rules.orders.edits import Refusal
from sim.rules.orders.initiatives import OPTIONS
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis, open_proposal


class Council:
    """A small world in which orders are given by name."""

    def __init__(self, seed: int = 1, played: tuple[str, ...] = (), **parameters: float) -> None:
        self.small = small_world.make(seed=seed)
        self.space, self.world, self.setting = self.small.space, self.small.world, self.small.setting
        for name, value in ({"routine_business": 0.0} | parameters).items():
            self.setting.parameters[name] = value
        self.world.states["played"][[self.at(state) for state in played]] = 1
        for process in ("month", "script", "history", "close", "reading", "events"):
            self.world.now[f"{process}_due"] = NEVER

    @property
    def day(self) -> int:
        return int(self.world.now["day"][0])

    def at(self, state: str | None) -> int:
        return -1 if state is None else self.small.state(state)

    def order(
        self, state: str, kind: str, option: str, subject: int = 0, value: float = 0.0, whom: str | None = None
    ) -> Refusal | None:
        number = kinds.DECISION_KINDS.index(kind)
        return dispatch.order(
            self.space, self.setting, self.at(state), number, subject, OPTIONS[number].index(option), value, self.at(whom), 0
        )

    def table(self, state: str = "TJK", business: str = "programme", whom: str | None = None) -> int:
        """Table routine business and return the motion's serial."""
        assert self.order(state, "propose", business, whom=whom) is None
        return int(self.world.proposals["serial"].max())

    def appeal(self, target: str = "ARM", aggressor: str = "AZE") -> int:
        """Put collective defence against an attack to the vote in three days, and return the motion's serial."""
        attack = (
            kinds.AGGRESSION,
            self.at(target),
            self.at(aggressor),
            0.6,
            1.0,
            0.9,
            1,
            1,
            self.day + 99,
            0.0,
            -1,
            -1,
            np.uint64(7),
        )
        crisis = self.world.crises[call(open_crisis, self.world, *attack)]
        self.world.decisions["serial"] = 0
        crisis.appeal, crisis.sought, crisis.owed = kinds.APPEAL_ASKED, kinds.COLLECTIVE_DEFENCE, 1
        force, state = kinds.COLLECTIVE_DEFENCE, self.at(target)
        motion = (0, kinds.USE_OF_FORCE, force, force, int(crisis.serial), state, state, -1, 0.0, self.day + 3, np.uint64(9), 0)
        return int(self.world.proposals["serial"][call(open_proposal, self.world, *motion)])

    def live(self, days: int) -> None:
        simulate_until(self.world, self.setting, self.day + days, OF_NOBODY)
        assert self.world.now["fault"][0] == kinds.NO_FAULT

    def events(self, kind: int) -> np.ndarray:
        return self.world.chronicle[self.world.chronicle["kind"] == kind]

    def waiting(self, state: str, kind: str) -> list[dispatch.OpenDecision]:
        return [one for one in dispatch.open_decisions(self.space, state=self.at(state)) if one.kind == kind]
