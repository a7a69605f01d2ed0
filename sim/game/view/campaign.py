"""A seat's campaign: its acts, tokens and plates, the one forecast, and the answers to an ally's appeal or a story."""

from collections.abc import Mapping
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from sim.game.forecasting.act_rehearsals import ActRehearsals, Prospect, prospect_of
from sim.game.forecasting.chapter_previews import chance_of_passing
from sim.game.view.calendar_records import Chapter
from sim.game.view.situation import localise
from sim.game.view.subject import Subject, cached_until_change
from sim.rules.engine import calendar_forecasts, campaign_forecasts
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.vocab import calendars, kinds
from sim.rules.world.layout import Setting, World
from sim.scenario.models.calendars import AppealEntry, CalendarEntry
from sim.scenario.models.campaigns import PoolCrisis, TokensEntry
from sim.utils.language.translation import ENGLISH, translate


class ActResult(NamedTuple):
    """An act that is over: its crisis, the serial and the day of that, and the security that it left."""

    crisis: PoolCrisis
    serial: int
    day: date
    kept: float


class Appeal(NamedTuple):
    """An ally's appeal: who makes it, who wants it stopped or "", and whether the seat has promised its vote."""

    entry: AppealEntry
    day: date
    host: str
    objector: str
    is_promised: bool


class Ballot(NamedTuple):
    """A position on an appeal: the chance that troops go, the tokens that the seat then lends, and the forecast after it."""

    passes: float
    lent: int
    after: Prospect


class Campaign(Subject):
    """The campaign that a seat plays. All but `exists` require that it has one."""

    @property
    def exists(self) -> bool:
        """Whether the seat follows a calendar with plates that has opened."""
        entry = self.game.scenario.calendar
        return entry is not None and bool(entry.plates) and entry.state == self.seat and self.stage not in ("none", "waiting")

    @property
    def stage(self) -> str:
        """One of `calendars.STAGES`."""
        return calendars.STAGES[self._read("stage")]

    @property
    def is_complete(self) -> bool:
        """Whether its last crisis is over. It closes earlier if the state ceases to exist."""
        return self.stage == "closed" and self.act == len(self.entry.acts) - 1 and self.serial_of(self.crisis) > 0

    @property
    def entry(self) -> CalendarEntry:
        """The calendar as the scenario writes it."""
        assert self.game.scenario.calendar is not None
        return self.game.scenario.calendar

    @property
    def tokens(self) -> TokensEntry:
        """What its tokens are."""
        assert self.entry.tokens is not None
        return self.entry.tokens

    @property
    def act(self) -> int:
        """The present act, counted from 0."""
        return self._read("act")

    @property
    def crisis(self) -> PoolCrisis:
        """The crisis of the present act."""
        return self.entry.pool[self._read("announced")]

    def say(self, text: Mapping[Any, str]) -> str:
        """Return a text of the calendar in the game's language."""
        return localise(self.game.names, text)

    def day_of(self, event: str) -> date:
        """Return the day of one of its crises."""
        day = self.game.scenario.events[event].at
        assert day is not None
        return day

    def place_of(self, crisis: PoolCrisis) -> tuple[float, float] | None:
        """Return the longitude and latitude of the place at stake: the one that the crisis's label names, or else its last."""
        written = self.game.scenario.events[crisis.event].crisis
        places = [place for place in written.places.values() if place.at] if written else []
        named = [place for place in places if place.name and place.name.get(ENGLISH) == crisis.label.get(ENGLISH)]
        return next(((place.at[0], place.at[1]) for place in (*named, *reversed(places)) if place.at), None)

    def serial_of(self, crisis: PoolCrisis) -> int:
        """Return the serial of a crisis of a pool, or 0 before it has begun."""
        return self.game.space.world.events["crisis"].item(self.game.names.event(crisis.event))

    def next_crisis(self) -> PoolCrisis | None:
        """Return the crisis of the next act once it is announced, or None."""
        drawn = self.game.space.world.acts["crisis"][self.act + 1 : self.act + 2].tolist()
        return self.entry.pool[drawn[0]] if drawn and drawn[0] >= 0 else None

    def results(self) -> list[ActResult]:
        """Return the acts that are over."""
        over = self.game.space.world.acts[: self.act + self.is_complete]
        crises = (self.entry.pool[drawn] for drawn in over["crisis"].tolist())
        return [
            ActResult(crisis, self.serial_of(crisis), self.day_of(crisis.event), kept)
            for crisis, kept in zip(crises, over["kept"].tolist(), strict=True)
        ]

    def lost_allies(self) -> list[str]:
        """Return the first allies that have left, frozen their seats or given notice."""
        world = self.game.space.world
        return [state for index, state in enumerate(self.game.names.states) if campaign_forecasts.read_loss(world, index)]

    def at_home(self, world: World | None = None) -> int:
        """Return the tokens at home, today or in another world state."""
        return int((self.game.space.world if world is None else world).outcomes["tokens"][self._read("state")])

    def in_force(self) -> frozenset[int]:
        """Return the indices of the `plate_steps` that the charter has."""
        return frozenset(self.game.space.world.plate_steps["in_force"].nonzero()[0].tolist())

    def course(self, act: int) -> tuple[Chapter, ...]:
        """Return the steps of an act that has begun, and its crisis."""
        language, course = self.game.names.language, []
        for step in self.entry.acts[act].steps:
            if step.summit is not None:
                course.append(Chapter(translate("Summit", language), "summit", step.summit.day))
            elif step.appeal is not None:
                course.append(Chapter(self.say(step.appeal.label), "appeal", self.day_of(step.appeal.event)))
        crisis = self.entry.pool[self.game.space.world.acts["crisis"][act]]
        return (*course, Chapter(self.say(crisis.label), "crisis", self.day_of(crisis.event)))

    def appeal(self, number: int | None = None) -> Appeal:
        """Return one of the calendar's appeals, by default the open one."""
        number, states = self._read("chapter") if number is None else number, self.game.names.states
        entry, row = self.entry.appeals[number], self.game.space.world.chapters[number]
        host, objector = states[self.game.setting.appeal_definitions["host"][number]], int(row["objector"])
        return Appeal(entry, self.day_of(entry.event), host, states[objector] if objector >= 0 else "", bool(row["is_pledged"]))

    def coming_appeals(self) -> list[Appeal]:
        """Return the appeals of the present act that have not begun."""
        own = [step.appeal for step in self.entry.acts[self.act].steps]
        appeals = (self.appeal(number) for number, entry in enumerate(self.entry.appeals) if entry in own)
        return [appeal for appeal in appeals if appeal.day >= self.game.today]

    def bound_to(self) -> list[Appeal]:
        """Return the appeals for which the seat had to lend a token without having voted yes."""
        rows = self.game.space.world.chapters
        return [*map(self.appeal, ((rows["sent"] > 0.0) & (rows["choice"] != kinds.YES)).nonzero()[0].tolist())]

    @cached_until_change
    def rehearsals(self) -> ActRehearsals:
        """Return the source of today's forecasts. The calendar must be open."""
        return ActRehearsals(self.game.space, self.game.setting, self.game.setup.seed)

    @cached_until_change
    def prospect(self) -> Prospect:
        """Return the forecast as things stand."""
        return prospect_of(self.rehearsals().results())

    @cached_until_change
    def ballot(self, option: str) -> Ballot:
        """Return what a position on the open appeal leads to. The forecast leaves out the losses in the ally's fight."""
        game, choice = self.game, kinds.CHOICES.index(option)
        passes, granted = chance_of_passing(game.space, game.setting, choice), game.space.fork().world
        _suppose_ballot(choice, 1, granted, game.setting)
        results = self.rehearsals().either(passes, partial(_suppose_ballot, choice, 1), partial(_suppose_ballot, choice, 0))
        return Ballot(passes, self.at_home() - self.at_home(granted), prospect_of(results))

    @cached_until_change
    def after_choice(self, decision: OpenDecision, option: int) -> tuple[int, Prospect]:
        """Return the tokens at home and the forecast after an option of the scenario's own choice."""
        row, chosen = self.game.space.world.decisions["serial"].tolist().index(decision.serial), self.game.space.fork().world
        change = partial(_suppose_choice, row, option)
        change(chosen, self.game.setting)
        return self.at_home(chosen), prospect_of(self.rehearsals().results(change))

    def _read(self, field: str) -> int:
        return self.game.space.world.calendar[field].item(0)


def _suppose_ballot(choice: int, is_granted: int, world: World, setting: Setting) -> None:
    calendar_forecasts.suppose_ballot(world, setting, choice, is_granted)


def _suppose_choice(row: int, option: int, world: World, setting: Setting) -> None:
    campaign_forecasts.suppose_choice(world, setting, row, option)
