"""The review of a finished calendar: its outcomes beside those of the ministers and those to expect, and what each ally did."""

from collections import Counter
from collections.abc import Iterator
from math import sqrt
from statistics import fmean, stdev
from typing import NamedTuple

import numpy as np

from sim.game.briefs.chapters import memory_of
from sim.game.core.goals import Goal
from sim.game.core.position import chronicle_of
from sim.game.review.alternatives import is_traceable, leave_to_ministers
from sim.game.session import Game
from sim.game.storage.copies import copy_of, reseeded_opening
from sim.game.turns.idle_play import expected_when_idle
from sim.game.view.appeals import Appeals
from sim.game.view.calendar import AskView, Calendar, Outcomes
from sim.game.view.calendar_records import offence_against
from sim.game.view.wars import NightCall, Wars
from sim.narration.crises import forces_in, rows_of
from sim.narration.ruling_view import RulingView
from sim.rules.vocab import calendars, kinds

PLEDGED = ("owed", "kept", "broken", "released")
"""The statuses of an ask that has been pledged."""
APPEAL_DAYS = 7
"""The days of the crisis in which its first appeal is looked for."""
MINISTERS_GAMES = 100
"""The number of games behind "without you"."""


class Expectation(NamedTuple):
    """The chance of allied troops on the morning of the crisis, and the outcomes to expect then."""

    troops: float
    outcomes: Outcomes
    at_appeal: Outcomes | None = None
    """In a calendar of appeals, the later forecast that the player was shown for an appeal for troops."""


class CalendarResult(NamedTuple):
    """How one game ended.

    Attributes:
        goals: Security, office and independence, as they count in the score.
        is_forfeited: Whether the seat was lost before the crisis, so that nothing counts.
        has_fallen: Whether the seat was lost at all. A fall during the crisis costs all office and nothing else.
    """

    goals: tuple[Goal, ...]
    score: float
    is_forfeited: bool
    has_fallen: bool


class WithoutYou(NamedTuple):
    """The scores of the games that ministers have played alone from the player's opening position."""

    scores: tuple[float, ...]

    @property
    def score(self) -> float:
        """The mean score."""
        return fmean(self.scores)

    @property
    def error(self) -> float:
        """The standard error of the mean score; 0 for a single game."""
        return stdev(self.scores) / sqrt(len(self.scores)) if len(self.scores) > 1 else 0.0


class AllyRecord(NamedTuple):
    """What an ally was promised, and what it did in the crisis.

    Attributes:
        ruling, force: Its votes (`kinds.CHOICES`) on the ruling and on troops; "" if no such vote was held.
        arrived: Its troops that arrived before the calendar closed.
        has_sent: Whether it has sent troops, even if they are still on their way.
        call: The telephone call to it in the last night, or None.
        offence: The kept pledge that has crossed its red line and has not been made up for, or None.
        memory: What it remembers of the player in a calendar of appeals, in words.
    """

    state: str
    pledges: tuple[AskView, ...]
    ruling: str
    force: str
    arrived: float
    has_sent: bool
    call: NightCall | None = None
    offence: AskView | None = None
    memory: str = ""


def graded_seat(game: Game) -> str:
    """Return the player whose goals are the three outcomes of the scenario's calendar, or "" if there is none."""
    entry = game.scenario.calendar
    if entry is None or entry.state not in game.seats.people:
        return ""
    return entry.state if sorted(goal.name for goal in game.goals(entry.state)) == sorted(calendars.OUTCOMES) else ""


def result_of(game: Game, seat: str) -> CalendarResult:
    """Return the result of a game that is over."""
    has_fallen = game.is_out(seat)
    is_counted = game.is_calendar_over and bool(game.snapshot.state("present", seat))
    return CalendarResult(game.goals(seat), game.score(seat), has_fallen and not is_counted, has_fallen)


def crisis_day(game: Game) -> int:
    """Return the day of the announced crisis, as an ordinal."""
    return int(game.setting.calendar_steps["day"][-1])


def expectation_of(game: Game, seat: str) -> Expectation | None:
    """Return the forecast that the player was shown for an appeal for troops or, if none could be made, that of the morning.

    Return None if the game has not passed that morning, or cannot return to it.
    """
    day = crisis_day(game)
    if not game.first_day <= day < game.day:
        return None
    chance, past = Calendar(game, seat).chance_at_crisis(), copy_of(game)
    past.rewind(day)
    morning = Calendar(past, seat)
    if morning.entry.appeals:  # as for `expected_when_idle`, so that the two compare
        outcomes = Appeals(past, seat).expected().result() if past.day == day else None
        return None if outcomes is None else Expectation(chance, outcomes, _forecast_at_appeal(past, seat, game.day))
    stakes = morning.stakes().result() if past.day == day else None
    if stakes is None:
        return None
    expected, standing = stakes.expected(chance), morning.outcomes()
    outcomes = Outcomes(expected.security, max(0.0, standing.office - expected.office_lost), standing.independence)
    return Expectation(chance, _forecast_at_appeal(past, seat, game.day) or outcomes)


def _forecast_at_appeal(past: Game, seat: str, end: int) -> Outcomes | None:
    """Move a copy of a game from the morning of its crisis to any appeal before `end`, and return the forecast for troops."""
    for later in range(past.day + 1, min(end, past.day + 1 + APPEAL_DAYS)):
        past.rewind(later)
        wars = Wars(past, seat)
        if (appeal := wars.appeal()) is not None:
            return next(iter(wars.rehearse(appeal.subject).result().values())).outcomes
    return None


class CalendarReview:
    """Reviews a finished game. It works on a copy, so all but the constructor may run in another thread.

    Attributes:
        ruling, force: The council's last vote on the ruling, and its deciding vote on troops; None if it held none.
        lesser: The vote that adopted the strongest help short of troops, or None.
    """

    def __init__(self, game: Game, seat: str) -> None:
        """Read the result of `graded_seat(game)`."""
        self._game, self.seat, calendar = copy_of(game), seat, Calendar(game, seat)
        self.yours, self.has_appeals = result_of(game, seat), bool(calendar.entry.appeals)
        votes = [one for one in game.rulings if one.event == calendar.announced.event and one.target == seat and one.votes]
        on_troops = [one for one in votes if one.claim is None and one.matter == kinds.MATTERS[kinds.USE_OF_FORCE]]
        self.ruling = next((one for one in reversed(votes) if one.claim is not None), None)
        self.force = next((one for one in on_troops if one.passed), on_troops[-1] if on_troops else None)
        adopted = (one for one in votes if one.passed and one.claim is None and one not in on_troops)
        self.lesser = max(adopted, key=lambda one: kinds.INSTRUMENTS.index(one.instrument), default=None)
        self.allies = self._read_allies(game, calendar)

    def _read_allies(self, game: Game, calendar: Calendar) -> list[AllyRecord]:
        pledges = sorted((ask for ask in calendar.asks() if ask.status in PLEDGED), key=lambda ask: ask.since)
        ruling, force = _choices(self.ruling), _choices(self.force)
        arrived, senders = _arrivals(game, self.seat), helpers_of(game, self.seat)
        calls = Wars(game, self.seat).night_calls()
        known = {*game.snapshot.members(), *ruling, *force, *arrived, *(ask.entry.holder for ask in pledges)} - {self.seat}
        return [
            AllyRecord(
                state, tuple(ask for ask in pledges if ask.entry.holder == state), ruling.get(state, ""), force.get(state, ""),
                float(arrived[state]), state in senders, calls.get(state),
                offence_against(pledges, state),
                memory_of(Appeals(game, self.seat), state, (ruling | force).get(state) == "yes" if ruling or force else None)
                if calendar.entry.appeals else "",
            )
            for state in dict.fromkeys((*calendar.members(), *game.names.states))
            if state in known
        ]  # fmt: skip

    def expectation(self) -> Expectation | None:
        """Return what the player could expect on the morning of the crisis. This takes longer than a frame."""
        return expectation_of(self._game, self.seat)

    def when_idle(self) -> Outcomes | None:
        """Return `expected_when_idle` for a calendar of appeals; None if part of the game was played under other rules."""
        return expected_when_idle(self._game, self.seat) if is_traceable(self._game) else None

    def without_you(self) -> Iterator[WithoutYou]:
        """Let ministers play `MINISTERS_GAMES` games from the same opening with other seeds, and yield the tally after each.

        Yield nothing if part of the game was played under other rules, which would explain a difference too.
        """
        scores = []
        for sample in range(MINISTERS_GAMES if is_traceable(self._game) else 0):
            game = reseeded_opening(self._game, sample)
            leave_to_ministers(game, game.last_day + 1)
            if game.failure is not None:
                raise RuntimeError(game.failure.text)
            scores.append(game.score(self.seat))
            yield WithoutYou(tuple(scores))


def helpers_of(game: Game, seat: str) -> set[str]:
    """Return the states that have sent troops in the announced crisis, even if those are still on their way."""
    return (_senders(game, Calendar(game, seat).announced.event) | _arrivals(game, seat).keys()) - {seat}


def _choices(ruling: RulingView | None) -> dict[str, str]:
    return {vote.state: vote.choice for vote in ruling.votes} if ruling is not None else {}


def _arrivals(game: Game, seat: str) -> Counter[str]:
    """Return the troops of each state that have arrived with a force for the announced crisis, or that a patron has sent."""
    crisis, events, troops = Calendar(game, seat).crisis(), chronicle_of(game), Counter[str]()
    own_help = [row for row in rows_of(events, kinds.E_TROOPS_SENT, crisis) if row["organisation"] >= 0]
    for row in (*(row for force in forces_in(crisis, events) for row in force.arrivals), *own_help):
        troops[game.names.states[row["who"]]] += round(float(row["value"]))
    return troops


def _senders(game: Game, event: str) -> set[str]:
    """Return the states that have a contingent in a force for an event's crisis."""
    world = game.space.world
    rows = (world.deployments["serial"] > 0) & (world.deployments["event"] == game.names.event(event))
    return {game.names.states[state] for state in np.flatnonzero(world.contingents["troops"][rows].sum(axis=0))}
