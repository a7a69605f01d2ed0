"""A government's ledger: its cards, answers and promises, and a view of its meters, money, influence and office.

The record of the cards follows from the orders of a branch. Each checkpoint stores a copy, and later days are computed from that
copy, so a change of cards does not alter the past of a saved game. The view is read from the world (`LedgerBuilder.observe`).
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any, NamedTuple

from sim.compiler import call
from sim.dynamics.economy import influence_cap, monthly_budget
from sim.game.cards.catalog import NO_WEAR, OVERTAKEN
from sim.game.cards.meters import month_of
from sim.game.core.monthly_samples import Sample
from sim.game.core.protocols import GameView
from sim.orders import card_actions
from sim.orders.card_actions import Act
from sim.orders.meter_readings import Meters, read_meters
from sim.orders.prices import free_influence, free_money
from sim.scenario.models.bookmarks import AimEntry
from sim.scenario.models.cards import CardEntry
from sim.utils.deprecation import Retired
from sim.vocab import history
from sim.vocab.cards import ASKED, LEFT, LEVELS
from sim.world.buffer import StateBuffer

LEAST_BUDGET = 0.001
"""Million USD. It keeps the unit of money positive for a state without a GDP."""
ROUNDING = 1e-9
UNREAD = Meters(0.0, 0.0, 0.0)
SEASON = 3
NO_TALLY = "meters, influence and falls are read from the world"


class Fall(NamedTuple):
    """The day on which a government lost office, and how (`history.LOSSES`)."""

    day: int
    cause: str


class Due(NamedTuple):
    """An answer awaiting resolution."""

    day: int
    act: Act
    worth = Retired(1.0, NO_WEAR)
    like = Retired("", NO_WEAR)


class Promise(NamedTuple):
    """A promise as a save of an earlier version records it. Present promises are deals (`Game.deals`)."""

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
    """How far it moved the readings of Threat, Home and Trust."""
    title: Mapping[Any, str]
    """The card's title by language."""
    season: int = 0
    """The influence that it gained or cost."""
    answer: str = ""
    """The answer that caused it, or ""."""
    worth = Retired(1.0, NO_WEAR)
    like = Retired("", NO_WEAR)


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

    levels: Meters = UNREAD
    money: float = 0.0
    """The state's treasury, in months of its budget."""
    left: int = 0
    """Its influence, in whole card points. `influence` has the fraction too."""
    capacity: int = 0
    """The most card points that it can save up."""
    influence: float = 0.0
    is_recorded: bool = False
    """Whether those values are as a save recorded them, because the installed rules would read others from the world."""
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
    went: dict[str, str] = field(default_factory=dict)
    """By card, its last result: works, fails or left."""
    given: dict[tuple[str, str], int] = field(default_factory=dict)
    """The month in which each (card, answer) was last given."""
    due: list[Due] = field(default_factory=list)
    promises: list[Promise] = field(default_factory=list)
    """Empty from the month after such a save."""
    kept: int = 0
    """The number of promises that the state has kept; likewise `broken`."""
    broken: int = 0
    followed_on: int = 0
    """The last day on which the player took over as the successor of a fallen government."""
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

    # Attributes and methods of version 0.1.0
    sorts = Retired([], NO_WEAR)
    worth = Retired(lambda sort: 1.0, NO_WEAR)
    worth_of = Retired(lambda card, sort: 1.0, NO_WEAR)
    alike = Retired(lambda sort: [], NO_WEAR)
    failed, learnt = (Retired(0, "failures do not change later chances") for _ in range(2))
    later, dry, heard, fought, seated = (Retired(0, NO_TALLY) for _ in range(5))
    beyond, ground = (Retired({}, NO_TALLY) for _ in range(2))
    war = Retired((0.0, 0.0, 0.0), NO_TALLY)

    def copy(self) -> "Ledger":
        """Return an independent copy. The items of its lists and dicts are immutable, so they are shared."""
        containers: dict[str, Any] = {name: value.copy() for name, value in vars(self).items() if isinstance(value, list | dict)}
        return replace(self, **containers)


def season_price(points: float) -> float:
    """Convert the model's influence points to card points, to one decimal."""
    return round(points / card_actions.POINT, 1)


def day_of(entry: dict[str, Any]) -> int:
    """Return the day of an order as an ordinal."""
    return date.fromisoformat(entry["day"]).toordinal()


class LedgerBuilder:
    """Computes the ledger of a state that is played with cards."""

    def __init__(self, game: GameView, state: str, cards: Mapping[str, CardEntry]) -> None:
        """Bind the game, the state and its cards."""
        self.game, self.state, self.place, self.cards = game, state, game.names.state(state), cards

    def opened(self) -> Ledger:
        """Return the initial ledger, before `observe`."""
        return Ledger()

    def month_money(self, space: StateBuffer) -> float:
        """Return one month of the state's budget for foreign policy, in million USD."""
        return max(LEAST_BUDGET, float(monthly_budget(space.world, self.game.setting, self.place)))

    def observe(self, ledger: Ledger, space: StateBuffer) -> None:
        """Set a ledger's meters, money, influence and office from a world state."""
        world, setting, place = space.world, self.game.setting, self.place
        ledger.levels, ledger.is_recorded = read_meters(world, setting, place), False
        ledger.money = max(0.0, free_money(space, setting, place)) / self.month_money(space)
        ledger.influence = max(0.0, free_influence(space, setting, place)) / card_actions.POINT
        ledger.left = int(ledger.influence + ROUNDING)
        ledger.capacity = int(float(call(influence_cap, world, setting, place)) / card_actions.POINT + ROUNDING)
        ledger.kept, ledger.broken = int(world.dealings["kept"][place]), int(world.dealings["broken"][place])
        lost_on, lost_by = int(world.governments["lost_on"][place]), int(world.governments["lost_by"][place])
        is_out = lost_on >= self.game.first_day and lost_on > ledger.followed_on
        ledger.fallen = Fall(lost_on, history.LOSSES[lost_by]) if is_out else None
        ledger.falls = [one for one in ledger.falls if one.day <= ledger.followed_on] + ([ledger.fallen] if ledger.fallen else [])

    def read_on(self, ledger: Ledger, samples: Sequence[Sample], entries: Sequence[dict[str, Any]]) -> None:
        """Update a ledger with the samples and orders that it has not read yet."""
        for place in range(ledger.months_read, len(samples)):
            day = samples[place].day
            while ledger.orders_read < len(entries) and day_of(entries[ledger.orders_read]) < day:
                self.note(ledger, entries[ledger.orders_read])
            self.turn(ledger, samples[place])
        ledger.months_read = len(samples)
        while ledger.orders_read < len(entries):
            self.note(ledger, entries[ledger.orders_read])

    def turn(self, ledger: Ledger, sample: Sample) -> None:
        """Apply the start of a month."""
        ledger.month = month_of(date.fromordinal(sample.day))
        ledger.past.append((sample.day, Meters(*(float(sample.states[level][self.place]) for level in LEVELS))))
        ledger.hand, ledger.whom, ledger.settled, ledger.taken = (), {}, {}, 0
        ledger.is_dealt = ledger.is_closed = False
        ledger.promises = []

    def note(self, ledger: Ledger, entry: dict[str, Any]) -> None:
        """Record one log entry, if it is an act of this government."""
        ledger.orders_read += 1
        if entry["kind"] != card_actions.KIND or entry["state"] != self.state:
            return
        act, day = Act.of(entry), date.fromisoformat(entry["day"])
        if act.part == "followed":
            fall = Fall(int(act.after) or day.toordinal(), act.answer)
            ledger.falls = [*(one for one in ledger.falls if one.day <= ledger.followed_on), fall]
            ledger.followed_on = day.toordinal()
            return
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
        if act.part in ("spent", "retired") or act.card not in self.cards:  # old logs have acts of cards that only moved meters
            return
        ledger.due = [one for one in ledger.due if (one.act.card, one.act.answer) != (act.card, act.answer)]
        ledger.settled.setdefault(act.card, act)
        ledger.went[act.card] = act.part
        if act.part == LEFT:
            ledger.answers[act.card] = LEFT
            ledger.answered_on[act.card] = day.toordinal(), act.whom
        card = self.cards[act.card].worded(ledger.words.get(act.card, ""))
        words, season = self.words(card, act), -round(act.influence)
        ledger.told.append(
            CardResult(day.toordinal(), act.card, act.part, words, act.whom, act.changes, card.title, season, act.answer)
        )

    def take(self, ledger: Ledger, act: Act, day: date) -> None:
        """Record a player's answer."""
        answer = self.cards[act.card].answers[act.answer]
        ledger.taken += not (act.card.startswith(ASKED) or self.cards[act.card].is_by_itself or answer.calls_for_help)
        ledger.settled[act.card] = act
        ledger.given[act.card, act.answer] = ledger.month
        ledger.answers[act.card] = act.answer
        ledger.went.pop(act.card, None)
        ledger.answered_on[act.card] = day.toordinal(), act.whom
        ledger.due.append(Due(day.toordinal() + answer.days, act))
        ledger.turns.append(Turn(day.toordinal(), act.card, act.answer, act.before, act.after))

    def words(self, card: CardEntry, act: Act) -> Mapping[Any, str]:
        """Return the result text of a card act, by language."""
        if act.part == "dropped":
            return OVERTAKEN
        if act.part == LEFT:
            return card.leave.says
        answer = card.answers["break" if act.part == "broken" else act.answer]
        return answer.works.says if act.part != "fails" or answer.fails is None else answer.fails.says
