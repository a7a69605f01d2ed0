"""A government's ledger: its resources, cards, answers and promises.

It follows from the monthly samples and the orders of a branch. Each checkpoint stores a copy, and later days are computed from
that copy, so a change of cards or constants does not alter the past of a saved game.
"""

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.game.cards.catalog import ALONE, COUNCIL, FOUGHT, GROUND, MEASURE, ON_SEATS, OVERTAKEN, SEAT, WORD
from sim.game.cards.collapse import FIGHT, Fall, count
from sim.game.cards.meters import FOLLOWS, Meters, drifted, month_of, monthly_noise, reading_of, war_of
from sim.game.core.monthly_samples import Sample
from sim.orders import card_actions
from sim.orders.card_actions import Act
from sim.scenario.models.bookmarks import AimEntry, SeatStart
from sim.scenario.models.cards import CardEntry
from sim.vocab.cards import ASKED, LEFT, asked_kind

CAPACITY, LEAST, MOST = 6, 4, 8
"""The usual, minimum and maximum influence points per season. Unused points expire."""
NOTHING_OVER = 0.1
"""The balance, in months of budget, below which a month counts as having nothing left."""
BARE = 1
"""The minimum influence of a season, however much was spent in advance."""
TRUSTED = 60.0
"""The trust from which a season has one more point."""
WORTH = (1.0, 0.65, 0.4, 0.25)
"""The effect of the first, second, third and any later answer of the same kind (`sort_of`) within a season."""
LEARNT = 0.08
"""The bonus to an answer's probability after two consecutive failures. It doubles after three."""
SEASON = 3
KEPT, BROKEN = 4.0, -10.0
"""The change in trust for a kept and a broken promise."""
ONE_MORE_SEASON = 92
"""Days by which a promise is postponed."""

GOVERNS = ("dealt", "closed", "followed")
"""The act parts that show that a government is in office again."""


class Due(NamedTuple):
    """An answer awaiting resolution."""

    day: int
    act: Act
    worth: float
    like: str = ""
    """The card of the earlier similar answer that reduces its effect."""


class Promise(NamedTuple):
    """A promise made by a government."""

    day: int
    to: str
    what: Mapping[Any, str]


class CardResult(NamedTuple):
    """The reported result of a card: its day, outcome, text and subject."""

    day: int
    card: str
    part: str
    text: Mapping[Any, str]
    whom: str
    moves: tuple[float, float, float]
    title: Mapping[Any, str]
    """The card's title by language."""
    season: int = 0
    """The resulting change in next season's influence."""
    answer: str = ""
    """The answer that caused it, or ""."""
    worth: float = 1.0
    """Its effect as a fraction of that of a first use in the season."""
    like: str = ""
    """The card of the earlier similar answer, if the effect was reduced."""


class Turn(NamedTuple):
    """An answer, with the goal probability before and after it in percent."""

    day: int
    card: str
    answer: str
    before: float
    after: float


class Reached(NamedTuple):
    """A goal's assessment. `room` is negative if it was missed."""

    aim: str
    day: int
    room: float


@dataclass
class Ledger:
    """The state of a government at one position of the game."""

    levels: Meters
    money: float
    left: int
    capacity: int = CAPACITY
    months_read: int = 0
    orders_read: int = 0
    month: int = 0
    """The month number: the year times twelve plus the zero-based month."""
    past: list[tuple[int, Meters]] = field(default_factory=list)
    """The meters at the start of each month."""
    hand: tuple[str, ...] = ()
    whom: dict[str, str] = field(default_factory=dict)
    is_dealt: bool = False
    is_closed: bool = False
    settled: dict[str, Act] = field(default_factory=dict)
    """The act that settled each of this month's cards, by the player or by ministers."""
    taken: int = 0
    dealt: dict[str, int] = field(default_factory=dict)
    """The month in which each card was last dealt."""
    times: dict[str, int] = field(default_factory=dict)
    """The number of times each card was dealt."""
    words: dict[str, str] = field(default_factory=dict)
    """The wording in which each card was last dealt (`CardEntry.worded`)."""
    answers: dict[str, str] = field(default_factory=dict)
    """By card, the answer that was given last, or `left`."""
    answered_on: dict[str, tuple[int, str]] = field(default_factory=dict)
    """By card, the day on which it was last answered or left, and the state that it concerned."""
    failed: int = 0
    """The current run of consecutive failures among uncertain answers."""
    went: dict[str, str] = field(default_factory=dict)
    """By card, its last result: works, fails or left."""
    given: dict[tuple[str, str], int] = field(default_factory=dict)
    """The month in which each (card, answer) was last given."""
    sorts: list[tuple[int, str, str]] = field(default_factory=list)
    """Past answers as (month, kind, card)."""
    due: list[Due] = field(default_factory=list)
    promises: list[Promise] = field(default_factory=list)
    kept: int = 0
    broken: int = 0
    later: int = 0
    """The adjustment to next season's influence, gained or spent on cards."""
    heard: int = 0
    """The last day whose vote feedback has been applied."""
    fought: int = 0
    """The day of the last fight outcome applied."""
    ground: dict[int, int] = field(default_factory=dict)
    """By serial of a war abroad, the bit set of locations held at the last check."""
    war: tuple[float, ...] = (0.0, 0.0, 0.0)
    """The effect of wars abroad on the meters last month."""
    seated: int = 0
    """The last day whose membership news has been applied."""
    dry: int = 0
    """Consecutive months with no money left."""
    beyond: dict[str, int] = field(default_factory=dict)
    """By meter, the consecutive month starts past its collapse threshold (`sim.game.cards.collapse`)."""
    fallen: Fall | None = None
    """How the government lost office, until a successor takes over."""
    falls: list[Fall] = field(default_factory=list)
    told: list[CardResult] = field(default_factory=list)
    turns: list[Turn] = field(default_factory=list)
    odds: list[tuple[int, float]] = field(default_factory=list)
    """The goal probability in percent at the close of each month's agenda."""
    aims: dict[str, AimEntry] = field(default_factory=dict)
    """With `reached`, a view of `Game.goals` in `Cabinet.ledger`. Checkpoints hold only what earlier versions recorded."""
    reached: list[Reached] = field(default_factory=list)

    def copy(self) -> "Ledger":
        """Return an independent copy. The items of its lists and dicts are immutable, so they are shared."""
        containers: dict[str, Any] = {name: value.copy() for name, value in vars(self).items() if isinstance(value, list | dict)}
        return replace(self, **containers)

    @property
    def learnt(self) -> float:
        """The bonus to the next answer's probability after consecutive failures."""
        return LEARNT * min(2, max(0, self.failed - 1))

    def worth(self, sort: str) -> float:
        """Return the effect factor of an answer kind (`sort_of`) this month."""
        return WORTH[min(len(self.alike(sort)), len(WORTH) - 1)]

    def worth_of(self, card: str, sort: str) -> float:
        """Return the effect factor of an answer kind on a card. Membership decisions are never reduced."""
        return 1.0 if asked_kind(card) in ON_SEATS else self.worth(sort)

    def alike(self, sort: str) -> list[str]:
        """Return the cards answered with this kind within the season, oldest first."""
        return [card for month, one, card in self.sorts if one == sort and self.month - month < SEASON]


def sort_of(card: CardEntry, answer: str) -> str:
    """Return an answer's kind for detecting repetition: its means and the card's meter."""
    return f"{card.answers[answer].act} {card.calls}"


def season_price(points: float) -> int:
    """Convert the engine's influence points to seasonal ones, rounding up."""
    return math.ceil(points / card_actions.POINT)


def day_of(entry: dict[str, Any]) -> int:
    """Return the day of an order as an ordinal."""
    return date.fromisoformat(entry["day"]).toordinal()


class LedgerBuilder:
    """Computes the ledger of a state that is played from a bookmark."""

    def __init__(
        self,
        start: SeatStart,
        state: str,
        place: int,
        seed: int,
        cards: Mapping[str, CardEntry],
        price: Callable[[dict[str, Any]], int],
    ) -> None:
        """Bind the state and its cards. `price` gives the seasonal influence cost of an order outside a card."""
        self.start, self.state, self.place, self.seed, self.cards, self.price = start, state, place, seed, cards, price
        drawn = start.drawn_to
        self.drawn_to = np.array([drawn.threat, drawn.home, drawn.trust])

    def opened(self) -> Ledger:
        """Return the initial ledger."""
        begins = self.start.begins
        levels = Meters(begins.threat, begins.home, begins.trust)
        return Ledger(levels, self.start.treasury, CAPACITY)

    def read_on(self, ledger: Ledger, samples: Sequence[Sample], entries: Sequence[dict[str, Any]]) -> None:
        """Update a ledger with the samples and orders that it has not read yet."""
        for place in range(ledger.months_read, len(samples)):
            day = samples[place].day
            while ledger.orders_read < len(entries) and day_of(entries[ledger.orders_read]) < day:
                self.note(ledger, entries[ledger.orders_read])
            self.turn(ledger, samples[place], samples[place - 1] if place else None)
        ledger.months_read = len(samples)
        while ledger.orders_read < len(entries):
            self.note(ledger, entries[ledger.orders_read])

    def turn(self, ledger: Ledger, sample: Sample, before: Sample | None) -> None:
        """Apply the start of a month."""
        today = date.fromordinal(sample.day)
        ledger.month = month_of(today)
        if before is not None:
            world = FOLLOWS * (reading_of(sample, self.place) - reading_of(before, self.place))
            ledger.war = tuple(map(float, war_of(sample, before, self.place)))
            moved = world + np.array(ledger.war) + monthly_noise(self.seed, ledger.month)
            ledger.levels = Meters(*map(float, drifted(np.array(ledger.levels), self.drawn_to, moved)))
            ledger.dry = ledger.dry + 1 if ledger.money < NOTHING_OVER else 0
            ledger.money += self.start.income
            if today.month % SEASON == 0:
                more = min(1, ledger.kept) - min(2, ledger.broken) + (ledger.levels.trust >= TRUSTED)
                ledger.capacity = ledger.left = max(BARE, max(LEAST, min(MOST, CAPACITY + more)) + ledger.later)
                ledger.kept = ledger.broken = ledger.later = 0
        ledger.past.append((sample.day, ledger.levels))
        ledger.hand, ledger.whom, ledger.settled, ledger.taken = (), {}, {}, 0
        ledger.is_dealt = ledger.is_closed = False
        cause = count(ledger)
        if cause:
            self.fall(ledger, Fall(sample.day, cause))

    def fall(self, ledger: Ledger, fall: Fall) -> None:
        """Record that the government has lost office."""
        ledger.fallen = fall
        ledger.falls.append(fall)

    def note(self, ledger: Ledger, entry: dict[str, Any]) -> None:
        """Apply one log entry: a card act, or the influence cost of another order."""
        ledger.orders_read += 1
        if entry["kind"] != card_actions.KIND:
            ledger.left -= self.price(entry)
            return
        if entry["state"] != self.state:  # another player in a hot-seat game
            return
        act, day = Act.of(entry), date.fromisoformat(entry["day"])
        if act.part in GOVERNS and ledger.fallen is not None:
            ledger.fallen, ledger.beyond = None, {}
        if act.part == "dealt":
            ledger.is_dealt = True
            if act.card:
                ledger.hand = (*(name for name in ledger.hand if name != act.card), act.card)
                ledger.settled.pop(act.card, None)  # the engine may ask the same twice in a month
                ledger.dealt[act.card] = ledger.month
                ledger.times[act.card] = ledger.times.get(act.card, 0) + 1
                ledger.words[act.card] = act.answer
                ledger.whom[act.card] = act.whom
            return
        if act.part == "aim":  # in saves of version 0.1.0
            return
        if act.part == "closed":
            ledger.is_closed = True
            return
        if act.part == "taken":
            self.take(ledger, act, day)
            return
        if act.part == "spent":
            ledger.left -= int(act.influence)
            ledger.money -= act.treasury
            return
        if act.card == GROUND:
            ledger.ground[int(act.before)] = int(act.after)
            if not act.answer:  # the first check of a war only records the baseline
                return
        if act.card in (COUNCIL, ALONE, MEASURE):
            ledger.heard = max(ledger.heard, int(act.after))
        elif act.card == SEAT:
            ledger.seated = max(ledger.seated, int(act.after))
        elif act.card == FOUGHT:
            ledger.fought = max(ledger.fought, int(act.after))
            if act.answer == "fallen":
                self.fall(ledger, Fall(day.toordinal(), FIGHT))
        ledger.levels = ledger.levels.moved(act.moves)
        ledger.money -= act.treasury
        ledger.left -= int(act.influence)
        due = next((one for one in ledger.due if (one.act.card, one.act.answer) == (act.card, act.answer)), Due(0, act, 1.0))
        ledger.due = [one for one in ledger.due if (one.act.card, one.act.answer) != (act.card, act.answer)]
        ledger.settled.setdefault(act.card, act)
        ledger.went[act.card] = act.part
        if act.chance < 1.0 and act.part in ("works", "fails"):
            ledger.failed = ledger.failed + 1 if act.part == "fails" else 0
        if act.part == LEFT:
            ledger.answers[act.card] = LEFT
            ledger.answered_on[act.card] = day.toordinal(), act.whom
            if any(act.moves) and act.answer:
                ledger.sorts.append((ledger.month, sort_of(self.cards[act.card], act.answer), act.card))
        if act.card == WORD:
            self.keep_word(ledger, act)
        card = self.cards[act.card].worded(ledger.words.get(act.card, ""))
        season = self.season_of(act)
        ledger.later += season
        ledger.told.append(
            CardResult(
                day.toordinal(), act.card, act.part, self.words(card, act), act.whom, act.moves, card.title, season, act.answer,
                1.0 if act.card == WORD else due.worth, due.like,
            )
        )  # fmt: skip

    def keep_word(self, ledger: Ledger, act: Act) -> None:
        """Record that a promise was kept, broken or postponed by a season."""
        mine = next((one for one in sorted(ledger.promises, key=lambda one: one.day) if one.to == act.whom), None)
        if mine is None:
            return
        ledger.promises.remove(mine)
        ledger.kept += act.part == "kept"
        ledger.broken += act.part == "broken"
        if act.part == "works":
            ledger.promises.append(mine._replace(day=mine.day + ONE_MORE_SEASON))

    def take(self, ledger: Ledger, act: Act, day: date) -> None:
        """Record a player's answer."""
        answer = self.cards[act.card].answers[act.answer]
        ledger.left -= int(act.influence)
        ledger.money -= act.treasury
        ledger.taken += not (act.card.startswith(ASKED) or self.cards[act.card].is_by_itself or answer.calls_for_help)
        ledger.settled[act.card] = act
        ledger.given[act.card, act.answer] = ledger.month
        ledger.answers[act.card] = act.answer
        ledger.went.pop(act.card, None)
        ledger.answered_on[act.card] = day.toordinal(), act.whom
        sort = sort_of(self.cards[act.card], act.answer)
        worth = ledger.worth_of(act.card, sort)
        like = ledger.alike(sort)[-1] if worth < 1.0 else ""
        ledger.due.append(Due(day.toordinal() + answer.days, act, worth, like))
        ledger.sorts.append((ledger.month, sort, act.card))
        ledger.turns.append(Turn(day.toordinal(), act.card, act.answer, act.before, act.after))

    def season_of(self, act: Act) -> int:
        """Return the change in next season's influence caused by a card's result."""
        card = self.cards[act.card]
        answer = card.answers.get(act.answer)
        if act.part == LEFT and answer is None:
            return card.leave.season
        if answer is None or act.part == "dropped":
            return 0
        return answer.fails.season if act.part == "fails" and answer.fails is not None else answer.works.season

    def words(self, card: CardEntry, act: Act) -> Mapping[Any, str]:
        """Return the result text of a card act, by language."""
        if act.part == "dropped":
            return OVERTAKEN
        if act.part == LEFT:
            return card.leave.says
        answer = card.answers["break" if act.part == "broken" else act.answer]
        return answer.works.says if act.part != "fails" or answer.fails is None else answer.fails.says
