"""A government's ledger: its cards, answers and promises, and a view of its meters, money, influence and office.

The record of the cards (`CardLog`) follows from the orders of a branch, and the view is read from the world. Both are computed in
`sim.game.cards.ledger_builder`.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from sim.rules.orders import card_actions
from sim.rules.orders.card_actions import Act
from sim.rules.orders.meter_readings import Meters
from sim.scenario.models.bookmarks import AimEntry

ROUNDING = 1e-9
UNREAD = Meters(0.0, 0.0, 0.0)


class Fall(NamedTuple):
    """The day on which a government lost office, and how (`history.LOSSES`)."""

    day: int
    cause: str


class Due(NamedTuple):
    """An answer awaiting resolution."""

    day: int
    act: Act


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


class Funds(NamedTuple):
    """What a government can still spend today: money in months of its budget, and influence in card points."""

    money: float
    influence: float

    @property
    def whole_points(self) -> int:
        """The influence in whole card points."""
        return int(self.influence + ROUNDING)


@dataclass
class CardLog:
    """The cards that a government was dealt, its answers and their results, up to one position of the game."""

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
    followed_on: int = 0
    """The last day on which the player took over as the successor of a fallen government."""
    told: list[CardResult] = field(default_factory=list)
    turns: list[Turn] = field(default_factory=list)
    odds: list[tuple[int, float]] = field(default_factory=list)
    """The goal probability in percent at the close of each month's agenda."""


@dataclass
class Ledger(CardLog):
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
    kept: int = 0
    """The number of promises that the state has kept; likewise `broken`."""
    broken: int = 0
    fallen: Fall | None = None
    """How the government lost office, until a successor takes over."""
    falls: list[Fall] = field(default_factory=list)
    aims: dict[str, AimEntry] = field(default_factory=dict)
    """With `reached`, a view of `Game.goals` in `Cabinet.ledger`. Checkpoints hold only what earlier versions recorded."""
    reached: list[Reached] = field(default_factory=list)

    def copy(self) -> "Ledger":
        """Return an independent copy. The items of its lists and dicts are immutable, so they are shared."""
        containers: dict[str, Any] = {name: value.copy() for name, value in vars(self).items() if isinstance(value, list | dict)}
        return replace(self, **containers)


def season_price(points: float) -> float:
    """Convert the model's influence points to card points, to one decimal."""
    return round(points / card_actions.POINT, 1)
