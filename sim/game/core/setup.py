"""The initial conditions of a game. With the orders, they determine it exactly."""

import json
from collections.abc import Mapping
from dataclasses import field, replace
from functools import cached_property, lru_cache

import numpy as np
from pydantic.dataclasses import dataclass

from sim.game.core.added_crisis import added_crisis, added_crisis_overrides
from sim.game.core.bookmarks import HOUR, Begun, begun_at, with_seats
from sim.game.core.card_triggers import CardTriggers
from sim.game.core.goals import GoalBook
from sim.game.core.players import PERSON, Seats
from sim.rules.calendars.schedule import take_due_steps
from sim.rules.engine.day import OF_NOBODY, simulate_until
from sim.rules.engine.pool_growth import POOLS, layout_with, resized
from sim.rules.engine.run import Run
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.build import Start
from sim.scenario.load import load, load_saved
from sim.scenario.merging.resolve import accepting_later_effects
from sim.scenario.models.bookmarks import ADDED_CRISIS
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.discovery import find
from sim.scenario.reader.text_files import decoded
from sim.scenario.record.late_start import build_at_start
from sim.scenario.watched_files import WatchedFiles

OWN_FILES = {"include", "extends", "remove", "replace"}
"""Scenario keys that refer to other files, which a merged scenario does not need."""
TRIAL_SEEDS = range(4)


@dataclass(frozen=True)
class Setup:
    """The options of a game: scenario, overrides, crisis mode, seed and who controls each state.

    Their types are validated, because a save stores them and must open again.
    """

    scenario: str
    seed: int = 1
    governors: Mapping[str, str] = field(default_factory=dict)
    crises: str = "scripted"
    uncertain: bool = False
    overrides: tuple[str, ...] = ()
    world: bytes = b""
    """The merged scenario text with overrides applied, if a save supplies it. No file is read then."""
    bookmark: str = ""
    """The bookmark at which play starts (`sim.game.core.bookmarks`), or "" for the first day and no cards."""
    length: str = HOUR
    known: tuple[str, ...] = ()
    """Cards dealt to the player in recent games. Other cards are dealt first."""


def start_of(scenario: str, overrides: tuple[str, ...], crises: str, uncertain: bool) -> Start:
    """Return the initial state of a scenario as its files are now. Raises ScenarioError with all diagnostics."""
    cached = _cache_slot(find(scenario).resolve(), scenario, overrides, crises, uncertain)
    if not cached or cached[0][0].have_changed():
        files = WatchedFiles([scenario])
        cached[:] = [(files, _with_room(build_at_start(load(scenario, overrides), crises=crises, uncertain=uncertain)))]
    return cached[0][1]


def _with_room(start: Start) -> Start:
    """Give each pool that a trial run outgrows twice the rows that it needed. A game's pools cannot grow once it has begun."""
    drawn = start.space.drawn
    for seed in TRIAL_SEEDS:
        run = Run(start, seed)
        for _ in run.live(until=run.last_day + 1):
            pass
        rows = {pool.name: len(getattr(run.space.world, pool.name)) for pool in POOLS.values()}
        drawn = layout_with(
            drawn, {name: 2 * size for name, size in rows.items() if size > len(getattr(start.space.world, name))}
        )
    return replace(start, space=resized(start.space, drawn))


@lru_cache(maxsize=8)
def _cache_slot(*_key: object) -> list[tuple[WatchedFiles, Start]]:
    """Return the list that holds the last state built for some arguments, with the files that it was built from."""
    return []


def _overrides_of(setup: Setup) -> tuple[str, ...]:
    """Return a game's overrides, with the one that writes its bookmark if that is `ADDED_CRISIS`."""
    if setup.bookmark != ADDED_CRISIS:
        return tuple(setup.overrides)
    players = [state for state, governor in setup.governors.items() if governor == PERSON]
    return (*setup.overrides, *added_crisis_overrides(load(setup.scenario, setup.overrides), players))


class GameStart:
    """A game's initial state: the scenario's, with the human-controlled states marked (`sim.rules.engine.run.InitialState`)."""

    def __init__(self, setup: Setup, start: Start | None = None, begun: Begun | None = None) -> None:
        """Load and build the scenario, unless `start` is given.

        Args:
            setup: The scenario, seed and players.
            start: The scenario, already built.
            begun: For a saved game with a bookmark. `start` is then the bookmark's day, and is not simulated again.

        Raises:
            ScenarioError: If the scenario is invalid.
            ValueError: For an unknown state, governor or bookmark, a seed out of range, or a what-if without its crisis.
        """
        if not 0 <= setup.seed < 2**64:
            raise ValueError(f"the seed must be between 0 and 2**64 - 1, not {setup.seed}")
        if start is None and setup.world:
            loaded = load_saved(decoded(setup.world, setup.scenario), setup.scenario)
            start = _with_room(build_at_start(loaded, crises=setup.crises, uncertain=setup.uncertain))
        self.start = start or start_of(setup.scenario, _overrides_of(setup), setup.crises, setup.uncertain)
        self.setup = replace(setup, governors=self.start.names.by_state_id(setup.governors))
        self.seats = Seats(self.names.states, self.setup.governors)
        self.begun = begun
        if setup.bookmark and begun is None:
            digest = self.start.digest
            self.start = begun_at(self.start, setup.scenario, setup.bookmark, setup.length)
            self.begun = replace(self._begun(setup.bookmark), scenario_digest=digest)
            if setup.bookmark == ADDED_CRISIS and start is None:
                self._require_crisis()

    def _require_crisis(self) -> None:
        """Raise ValueError if the crisis for which a what-if is played does not break out on its first day."""
        if (crisis := added_crisis(load(self.setup.scenario, self.setup.overrides))) is None:
            return
        world = self.world(self.setup.seed).world
        simulate_until(world, self.setting, int(world.now["day"][0]) + 1, OF_NOBODY)
        if not world.events["fired"][self.names.event(crisis.event)]:
            raise ValueError(
                f"the crisis of the event {crisis.event!r} cannot begin on {crisis.day}, so there is nothing to play; "
                "run `article4 check` on the scenario for the cause"
            )

    def _begun(self, bookmark: str) -> Begun:
        """Return the players' starting treasuries. Raises ValueError if there is no player or one's state has ended."""
        states, people = self.start.space.world.states, self.seats.people
        existing = [one for place, one in enumerate(self.names.states) if not states["ended"][place]]
        if not people or any(one not in existing for one in people):
            wrong = " and ".join(one for one in people if one not in existing) or "nobody"
            raise ValueError(f"a game from {bookmark} is played as one of {', '.join(existing)}, not {wrong}")
        money = states["treasury"]
        return Begun(bookmark, {one: float(money[self.names.state(one)]) for one in people})

    @property
    def setting(self) -> Setting:
        """The scenario's static data."""
        return self.start.setting

    @property
    def names(self) -> Names:
        """The ids of the scenario, with the names that its states have on the game's first day."""
        return self.start.names.starting_from(self.start.space.world.states)

    @property
    def digest(self) -> str:
        """The digest of all scenario data that a run reads."""
        return self.start.digest

    @cached_property
    def scenario(self) -> Scenario:
        """The scenario as validated. In a game with cards, its bookmark has a seat for every player."""
        written, bookmark = self.start.scenario, self.setup.bookmark
        return with_seats(written, bookmark, self.seats.people) if bookmark else written

    @cached_property
    def scenario_text(self) -> bytes:
        """The scenario as one JSON text, with its includes, parents and overrides merged. Every save holds it."""
        if self.setup.world:
            return self.setup.world
        plain = self.start.scenario.model_dump(mode="json", by_alias=True, exclude_unset=True, exclude=OWN_FILES)
        return json.dumps(accepting_later_effects(plain), ensure_ascii=False, allow_nan=False).encode()

    @cached_property
    def goal_book(self) -> GoalBook:
        """The goals that the scenario defines."""
        return GoalBook(self.start.scenario, self.start.names, self.setting)

    @cached_property
    def card_triggers(self) -> dict[str, CardTriggers]:
        """The triggers of each player's cards."""
        scenario, names, bookmark = self.start.scenario, self.start.names, self.setup.bookmark
        return {state: CardTriggers(scenario, names, bookmark, state) for state in self.seats.people}

    def world(self, seed: int) -> StateBuffer:
        """Return a fresh world state with this seed, with goals, in which human-controlled states wait for orders."""
        fresh = self.start.world(seed)
        people = [self.names.state(state) for state in self.seats.people]
        fresh.world.states["played"][np.array(people, np.int64)] = 1
        fresh.world.now["game_began"] = fresh.world.now["day"] if people else 0
        self.goal_book.begin(fresh.world, self.setup.bookmark)
        for triggers in self.card_triggers.values():
            triggers.enable(fresh.world)
        if self.setup.bookmark:  # the first morning already shows the asks
            take_due_steps(fresh.world, self.setting, int(fresh.world.now["day"][0]))
        return fresh
