"""The one forecast of how a fight ends. The war screen, the council, cards and dialogs all read it from here.

A forecast rolls the theatre out with seeds that depend only on the game, the day and the crisis. Forecasts of one day therefore
differ only by what they assume, and can be compared rollout by rollout. None knows a recorded end or the enemy's true plan.
Votes and a patron's decisions that are still open are sampled.
"""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from sim.game.core.protocols import Played
from sim.game.forecasting.hidden_information import fork_rng_key, fork_without_script, seeds_of
from sim.rules.compiler import call
from sim.rules.engine.council_days import FREE, LONGEST, REFUSED, answer_ahead, force_to_renew, renew_ahead
from sim.rules.fights.briefing import brief
from sim.rules.fights.commands import obey
from sim.rules.fights.order_preview import SEEN, look_ahead
from sim.rules.orders.prices import open_crisis_index, rows_of
from sim.rules.orders.troop_orders import side_seen_by, theatre_of
from sim.rules.vocab import calendars, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.calendars import is_announced, last_day_of_crisis
from sim.rules.world.crises.appeals import is_before_council
from sim.rules.world.crises.patrons import patron_to_ask
from sim.rules.world.layout import Setting, World
from sim.utils.intervals import Estimate, share

LIVES = 300
"""Rollouts per forecast."""
DRAWS = 20
"""Draws of the votes and contingents that are still open. The rollouts are divided among them."""
LOOKED_AHEAD = 3650
"""The rollout horizon in days. A fight that lasts longer counts as `running`."""
STILL_HIDDEN = 0.5
"""The fraction of a crisis's initially hidden information that stays unknown while it runs."""
SEEDS_APART = 1_000_003
"""The distance between independent sets of consecutive seeds."""
RARE = 0.01
"""The probability below which `FightForecast.likeliest` omits an outcome."""
Votes = Callable[[StateBuffer, int], None]
"""A callback that fills in the open votes of a world, given the number of the draw."""


class FightForecast(NamedTuple):
    """How a fight is expected to end."""

    ends: dict[str, Estimate]
    """The probability of each outcome (`theatre.OUTCOMES`)."""
    dead: float
    """The mean number of deaths still to come."""
    reactions: tuple[Estimate, Estimate] | None = None
    """The probabilities that the attacker (withdraws, presses on) after the council's answer, if the forecast includes one."""

    @classmethod
    def of(cls, seen: np.ndarray) -> "FightForecast":
        """Summarise the rows of `Fight.rollouts`."""
        counts = np.bincount(seen[:, SEEN.index("outcome")].astype(int), minlength=len(words.OUTCOMES))
        ends = {end: share(int(count), len(seen)) for end, count in zip(words.OUTCOMES, counts, strict=True)}
        return cls(ends, float(seen[:, SEEN.index("dead")].mean()))

    def chance(self, end: str) -> Estimate:
        """Return the probability of an outcome. Raises KeyError if it is not in `theatre.OUTCOMES`."""
        return self.ends[end]

    def likeliest(self) -> dict[str, float]:
        """Return the probabilities of the outcomes that are not rare, likeliest first."""
        ranked = sorted(self.ends.items(), key=lambda item: -item[1].value)
        return {end: chance.value for end, chance in ranked if chance.value >= RARE}


class Rollouts(NamedTuple):
    """The rollouts of a forecast, each with a row or an item of these arrays.

    Attributes:
        seen: The columns of `order_preview.SEEN`.
        granted: The highest instrument that the council has granted.
        scores: A calendar's `calendars.OUTCOMES` after the council's answer, but before the fight is counted.
        reactions: The probabilities that the attacker withdraws, and that it presses on.
    """

    seen: np.ndarray
    granted: np.ndarray
    scores: np.ndarray
    reactions: np.ndarray


class Fight(NamedTuple):
    """A fight as one side sees it today. To forecast some orders, replace `space` by a fork in which they were given."""

    space: StateBuffer
    setting: Setting
    serial: int
    side: int
    """0 for the holder, 1 for the challenger."""
    first: int
    """The first of the consecutive seeds."""
    is_spare: bool = False
    """Whether `space` serves for one forecast only, which may then overwrite it."""

    @classmethod
    def of(cls, game: Played, serial: int, state: str | None = None) -> "Fight | None":
        """Return a crisis's fight, or None if it has no theatre. A state without troops in it sees what the holder sees.

        It holds a copy of the world state, which for a `state` lacks the enemy's planned moves and today's orders.
        """
        return cls.of_crisis(game, serial, state) if theatre_of(game.space, serial) >= 0 else None

    @classmethod
    def of_crisis(cls, game: Played, serial: int, state: str | None = None) -> "Fight":
        """Return `of` for any open crisis. In one without a theatre, only the council's answer is forecast."""
        slot, space, setting = theatre_of(game.space, serial), game.seen_by(state), game.setting
        side = words.HOLDER if state is None or slot < 0 else side_seen_by(space, slot, game.names.state(state))
        first = fork_rng_key(game.setup.seed, game.branch.number, game.day, f"operations {serial}") >> 2
        is_scored = call(is_announced, space.world, setting, serial)
        space, setting = fork_without_script(space, setting) if is_scored else (space.fork(), setting)
        if state is not None and slot >= 0:
            rows = space.world.decisions
            for row in np.flatnonzero(rows_of(space, kinds.COMMAND) & (rows["subject"] == serial)):
                if side_seen_by(space, slot, int(rows["state"][row])) != side:
                    rows["serial"][row] = 0
            troops = space.world.formations[slot]  # a planned march would decide what is in reach when a rollout plans again
            troops["place"] = np.where(troops["side"] == 1 - side, troops["stood"], troops["place"])
        return cls(space, setting, serial, side, first)

    def given(self, verdict: int) -> Rollouts:
        """Return rollouts in which the council gives a verdict on troops (`sim.rules.engine.council_days`).

        A forced refusal casts the patron's vote too, which rules out its own help. Where it could help, the refusals are
        therefore taken from free votes, unless they are too rare to be drawn.
        """
        crisis = open_crisis_index(self.space, self.serial)
        if verdict == REFUSED and call(patron_to_ask, self.space.world, self.setting, crisis) >= 0:
            free = self._replace(is_spare=False).simulate()
            if (is_refused := ~np.isin(free.granted, kinds.TROOPS)).any():
                return Rollouts(*(column[is_refused] for column in free))
        return self.simulate(verdict=verdict)

    def rollouts(self, lives: int = LIVES, fresh: int = 0) -> np.ndarray:
        """Return the `Rollouts.seen` of `simulate`."""
        return self.simulate(lives, fresh).seen

    def simulate(
        self, lives: int = LIVES, fresh: int = 0, votes: Votes | None = None, verdict: int = FREE,
        observe: Callable[[World, np.ndarray], None] | None = None, answered: Callable[[World], None] | None = None,
    ) -> Rollouts:  # fmt: skip
        """Let the council answer and the fight run, without changing the world.

        Args:
            lives: The number of rollouts.
            fresh: Selects an independent set of seeds.
            votes: Casts the votes on an open motion. The members' own judgement casts all others.
            verdict: How the council is made to vote on troops (`sim.rules.engine.council_days`).
            observe: Is given the world after each draw of the council's answer, and that draw's rows of `Rollouts.seen`.
            answered: Is given that world earlier, before any vote on a renewal.
        """
        slot, crisis = theatre_of(self.space, self.serial), open_crisis_index(self.space, self.serial)
        known, first = self.space.world, self.first + fresh * SEEDS_APART
        is_scored, today = call(is_announced, known, self.setting, self.serial), known.now["day"].item(0)
        is_open = bool(votes is not None or is_scored or call(is_before_council, known, self.serial))
        is_sampled = is_open or force_to_renew(known, self.setting, self.serial) >= 0
        longest = call(last_day_of_crisis, known, self.setting) + 1 - today if is_scored else LOOKED_AHEAD
        fork = self.space if self.is_spare and not is_sampled else self.space.fork()
        world, draws = fork.world, min(DRAWS, lives) if is_sampled else 1
        found = Rollouts(np.zeros((lives, len(SEEN))), np.zeros(lives), np.zeros((lives, 3)), np.zeros((lives, 2)))
        for draw, seed in enumerate(seeds_of(first, draws)):
            if draw > 0:
                np.copyto(fork.buffer, self.space.buffer)
            rows, joining = slice(draw * lives // draws, (draw + 1) * lives // draws), np.zeros((LONGEST * is_open, 2))
            world.crises["until"][crisis] = world.theatres["until"] = NEVER
            call(obey, world, self.setting)  # only now, or an order's effect would reveal that the fight has a recorded end
            world.theatres["ends"], world.now["seed"] = words.RUNNING, seed
            if votes is not None:
                votes(fork, draw)
            if is_open:
                answer_ahead(world, self.setting, crisis, verdict, joining)
            found.granted[rows] = world.crises["granted"][crisis]
            found.scores[rows] = [world.outcomes[name][world.calendar["state"][0]] for name in calendars.OUTCOMES]
            if slot < 0:
                found.seen[rows, [SEEN.index(name) for name in ("outcome", "kept", "security")]] = words.HELD_OUT, 1.0, 1.0
                continue
            brief(world, self.setting, slot, crisis)
            if answered is not None:
                answered(world)
            renew_ahead(world, self.setting, crisis)
            if 0 < world.theatres["reacts_on"][slot] < NEVER:
                found.reactions[rows] = world.theatres["withdraws"][slot], world.theatres["presses"][slot]
            look_ahead(
                world, self.setting, slot, self.side, first + rows.start, longest, STILL_HIDDEN, joining,
                found.seen[rows],
            )  # fmt: skip
            if observe is not None:
                observe(world, found.seen[rows])
        return found

    def forecast(self, votes: Votes | None = None) -> FightForecast:
        """Return the forecast as things stand, or with the open motion decided by `votes`."""
        found = self.simulate(votes=votes)
        withdraws, presses = (share(round(total), LIVES) for total in found.reactions.sum(axis=0))
        return FightForecast.of(found.seen)._replace(reactions=None if votes is None else (withdraws, presses))

    def mediated(self) -> "Fight":
        """Return the fight after one successful mediation."""
        fork, slot = self.space.fork(), theatre_of(self.space, self.serial)
        mediation = fork.world.theatres["mediation"]
        mediation[slot] = min(1.0, float(mediation[slot]) + float(self.setting.parameters["mediation_effect"][0]))
        return self._replace(space=fork)
