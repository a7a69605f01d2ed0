"""Everything that an article may draw on: the chronicle of one history from the scenario's first day, and its final state."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from typing import NamedTuple

import numpy as np

from sim.game.core.setup import GameStart, start_of
from sim.game.core.story_readings import NamedEnding, named_ending_of
from sim.game.session import Game
from sim.narration.appeals import ADOPTED
from sim.narration.phrases import with_article
from sim.rules.engine.run import Ruling, Run
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import World
from sim.scenario.build import Start
from sim.scenario.models.cards import AnswerEntry, CardEntry
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import OrganisationEntry, Scenario
from sim.scenario.reader.discovery import shipped
from sim.scenario.record.late_start import past_of
from sim.scenario.record.recorded_decisions import RecordError
from sim.scenario.record.replay_record import HistoryReplay
from sim.scenario.run_faults import remedy_for_fault
from sim.utils.language.translation import get_language


class TimelineError(ValueError):
    """The run failed, so there is no history to describe."""


class CardAnswer(NamedTuple):
    """A player's answer to a card, on the day of its result. `state` and `whom` are indices, and `whom` may be -1."""

    day: int
    state: int
    whom: int
    card: str
    situation: CardEntry
    answer: str
    entry: AnswerEntry
    has_worked: bool


@dataclass(frozen=True)
class Timeline:
    """One history. Days are ordinals, and `last_day` is the last one described."""

    scenario: Scenario
    names: Names
    """The names on `first_day`. Their language is that of the article."""
    rows: list[np.record]
    rulings: list[Ruling]
    space: StateBuffer
    first_day: int
    last_day: int
    seed: int
    replayed_until: int = 0
    """The bookmark's day if the time before it was replayed, otherwise 0."""
    players: tuple[str, ...] = ()
    ending: NamedEnding | None = None
    """The named ending, if the history is complete and the scenario has one for it."""
    about: str | None = None
    """The id of the organisation to describe. By default the union that the map draws as a country, or else the one in focus."""
    first_world: World | None = None
    """The tables on `first_day`, which tell who is in office if that is not the scenario's first day."""
    answers: tuple[CardAnswer, ...] = ()
    installed: Scenario | None = None
    """The shipped scenario of today, if the history is of a game that was saved with an older version of it."""

    @property
    def world(self) -> World:
        """The tables at the end."""
        return self.space.world

    @property
    def language(self) -> str:
        """The language of the article."""
        return self.names.language

    @cached_property
    def focus(self) -> int:
        """The index of the organisation that the article is about."""
        chosen = self.about or self.scenario.map.union
        return self.names.organisation(chosen) if chosen else int(self.world.now["focus"][0])

    @property
    def subject(self) -> str:
        """The id of that organisation."""
        return self.names.organisations[self.focus]

    @property
    def entry(self) -> OrganisationEntry:
        """The scenario's entry for that organisation."""
        return self.scenario.organisations[self.subject]

    @cached_property
    def last_names(self) -> Names:
        """The names at the end; `on` gives those of earlier days."""
        return self.names.with_renames(self.rows)

    def state(self, place: int, day: int | None = None) -> str:
        """Return a state's name on a day, by default the last, as a table shows it."""
        return (self.last_names if day is None else self.last_names.on(day + 1)).text("states", int(place))

    def the_state(self, place: int, day: int | None = None) -> str:
        """Like `state`, with the article where a sentence needs it."""
        return with_article(self.state(place, day), self.language)

    def is_landless(self, place: int) -> bool:
        """Return whether a state is a government without territory, so that nothing happens "in" it."""
        return place >= 0 and not self.scenario.states[self.names.states[place]].territory

    def inflections(self, name: str) -> set[str]:
        """Return a name in every case of the article's language."""
        grammar = get_language(self.language).grammar
        return {grammar.inflect(name, form) for form in grammar.forms - grammar.prepositions.keys()}

    def called(self, day: int) -> str:
        """Return the organisation's name on a day, for use in a sentence."""
        return self.names.called(self.focus, day)

    def own(self, *wanted: int) -> list[np.record]:
        """Return the organisation's rows of some kinds."""
        return [row for row in self.rows if row["kind"] in wanted and row["organisation"] == self.focus]

    def in_language(self, language: str, known: dict[str, str]) -> "Timeline":
        """Return the same history with names in a language. `known` translates those that the scenario does not."""
        return replace(self, names=self.names.in_language(language, known))


def timeline_of_run(start: Start, seed: int) -> Timeline:
    """Simulate a scenario to its end, as `article4 run` does. Raises TimelineError if the run fails."""
    run, rows, rulings = Run(start, seed), list[np.record](), list[Ruling]()
    first = run.day
    for part in run.live(run.last_day + 1):
        rows.extend(part.events)
        rulings.extend(part.rulings)
    if run.fault is not None:
        raise TimelineError(f"the run failed: {run.fault}; {remedy_for_fault(run.fault)}")
    ending = named_ending_of(start, run.space.world, date.fromordinal(run.last_day))
    return Timeline(
        start.scenario, start.names, rows, rulings, run.space, first, run.last_day, seed, ending=ending,
        first_world=start.space.world,
    )  # fmt: skip


def timeline_of_game(game: Game) -> Timeline:
    """Return the history of a game's current branch up to today, preceded by the replayed time before its bookmark.

    If today's rules do not reproduce the state in which the game began, the history begins at the bookmark.

    Raises:
        TimelineError: The simulation has failed.
    """
    if game.failure is not None:
        raise TimelineError(game.failure.text)
    rows, rulings = game.branch.events[: game.seen_events], game.branch.rulings[: game.seen_rulings]
    last = game.day - 1 if game.day > game.last_day else game.day
    played = Timeline(
        game.scenario, game.beginning.names, rows, rulings, game.space.fork(), game.first_day, last, game.setup.seed,
        players=tuple(game.seats.people), ending=game.named_ending, first_world=game.beginning.start.space.world,
        answers=tuple(_card_answers(game)), installed=_installed_version(game.scenario),
    )  # fmt: skip
    first = game.scenario.first_day.toordinal()
    if game.first_day <= first:
        return played
    start = GameStart(replace(game.setup, bookmark="", world=game.beginning.scenario_text)).start
    past = HistoryReplay(start, past_of(game.setup.scenario))
    try:
        past.live_to(game.first_day)
    except RecordError:
        return played
    if not _same_history(past.space.world, game.beginning.start.space.world):
        return played
    # The replay makes up the ballots that defeat a measure. Only its results, and what the charter rules out, are facts.
    known = [one for one in past.rulings if one.ruling.verdict in ADOPTED or one.ruling.reason > 0]
    return replace(
        played, names=start.names, rows=[*past.events, *rows], rulings=[*known, *rulings], first_day=first,
        replayed_until=game.first_day, first_world=None,
    )  # fmt: skip


def _card_answers(game: Game) -> Iterator[CardAnswer]:
    """Yield the answers that have had their result. Those that stand for an order are told by the order's own events."""
    names = game.beginning.names
    for state, cabinet in game.cabinets.items():
        cards = game.decks[state].cards
        for result in cabinet.card_log.told:
            entry = cards[result.card].answers.get(result.answer) if result.card in cards else None
            if entry is not None and entry.order is None and result.part in ("works", "fails"):
                whom = names.state(result.whom) if result.whom in names.states else -1
                has_worked = result.part == "works"
                yield CardAnswer(
                    result.day, names.state(state), whom, result.card, cards[result.card], result.answer, entry, has_worked
                )


def _installed_version(scenario: Scenario) -> Scenario | None:
    """Return the shipped scenario of the same id if this one is too old to have a premise."""
    return (
        start_of(scenario.id, (), "scripted", False).scenario if scenario.premise is None and scenario.id in shipped() else None
    )


def _same_history(replayed: World, saved: World) -> bool:
    """Return whether the serials and seats of a replay fit those with which a game began."""
    return (
        replayed.now["chronicle_written"][0] == saved.now["chronicle_written"][0]
        and np.array_equal(replayed.seats["status"], saved.seats["status"])
        and np.array_equal(replayed.crises["serial"], saved.crises["serial"])
    )
