"""The cards of a seat that follows a calendar, in its terms: the three outcomes, the allies' stances and the chance of troops."""

from collections.abc import Callable, Mapping
from math import log
from typing import NamedTuple

from sim.game.cards import previews
from sim.game.cards.cabinet import Cabinet
from sim.game.core.story_readings import Indicator
from sim.game.view.calendar import Answer, Calendar
from sim.game.view.calendar_indicators import describe_changes, indicator_changes
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import cached_until_change
from sim.rules.calendars.advice import FLOOR
from sim.rules.orders.card_actions import KIND
from sim.rules.orders.order import Order
from sim.rules.vocab import calendars
from sim.rules.vocab.cards import ASKED
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

LEAVE = "pass"
"""The move id of leaving a card to ministers."""
OUTCOME_NAMES = translatable({"security": "Security", "office": "Office", "independence": "Independence"})


class Shifts(NamedTuple):
    """What a result adds to the outcomes, in points, the allies' stances, in logits, and the indicators. Zeros are left out."""

    outcomes: Mapping[str, float]
    stances: Mapping[str, float]
    indicators: tuple[Indicator, ...] = ()


class Option(NamedTuple):
    """An answer that can be given to a card.

    Attributes:
        id: Its move id.
        answer: Its id on the card; None leaves the card to ministers.
        fails: What follows if it fails; None if it cannot.
    """

    id: str
    answer: str | None
    works: Shifts
    fails: Shifts | None = None
    chance: float = 1.0


class CalendarCards(Calendar):
    """The cards that a calendar deals. Methods take the id of a card in hand."""

    @property
    def _cabinet(self) -> Cabinet:
        return self.game.cabinets[str(self.seat)]

    def is_own(self, card: str) -> bool:
        """Return whether a card is one of a calendar's, and not the face of a decision or a card of another kind of start."""
        return self._cabinet.has_calendar and not card.startswith(ASKED)

    def waiting(self) -> str:
        """Return the first of the calendar's cards that is in hand and unanswered, or ""."""
        if self.seat not in self.game.cabinets:
            return ""
        cards = self._cabinet.card_log
        return next((card for card in cards.hand if card not in cards.settled and self.is_own(card)), "")

    @cached_until_change
    def options(self, card: str) -> tuple[Option, ...]:
        """Return the answers that can be given today, and last that of leaving the card."""
        cabinet, whom, options = self._cabinet, self._cabinet.whom_of(card), []
        for answer, entry in cabinet.answers(card).items():
            if not cabinet.refusal(card, answer):
                failure = previews.outcome_act(cabinet, card, answer, "fails", whom)
                works = self._shifts_in(cabinet.world_after(card, answer))
                fails = self._shifts_in(previews.world_after(cabinet, failure)) if failure is not None else None
                chance = cabinet.chance(cabinet.cards[card], entry, whom)
                options.append(Option(f"{card}:{answer}", answer, works, fails, chance))
        return (*options, Option(LEAVE, None, self._shifts_in(cabinet.world_after(card, None))))

    @slow_query
    def forecasts(self, card: str) -> Callable[[], tuple[Answer, ...]]:
        """Return the outlook and the outcomes if each of `options` works. An `order` only names its answer."""
        seat, forks = str(self.seat), [(one, self._cabinet.world_after(card, one.answer)) for one in self.options(card)]

        def forecast(option: Option, fork: StateBuffer) -> Answer:
            outcomes = self._outcomes_in(fork)
            return Answer(
                option.id, Order(seat, KIND, option.answer or ""), card, self._outlook_in(fork), outcomes, option.chance, {}
            )

        return lambda: tuple(forecast(*pair) for pair in forks)

    def advice_on(self, card: str) -> str:
        """Return the move id that the rule of thumb of computer states would choose (`sim.rules.calendars.advice`)."""
        resolve = float(self.game.setting.parameters["calendar_resolve"][0])
        before = sum(self.outcomes()) + resolve * log(FLOOR + self.outlook().troops)
        worth = {
            after.id: option.chance * (sum(after.outcomes) + resolve * log(FLOOR + after.after.troops) - before)
            + (1.0 - option.chance) * sum(option.fails.outcomes.values() if option.fails else ())
            for option, after in zip(self.options(card), self.forecasts(card).result(), strict=True)
        }
        return max(worth, key=worth.__getitem__)

    def _shifts_in(self, space: StateBuffer) -> Shifts:
        state = self.game.names.state
        stances = [one.world.pairs["stance"][:, state(self.seat)] for one in (self.game.space, space)]
        points = zip(calendars.OUTCOMES, self.outcomes(), self._outcomes_in(space), strict=True)
        logits = ((ally, *(float(column[state(ally)]) for column in stances)) for ally in self._allies())
        outcomes, moved = ({name: round(new - old, 6) for name, old, new in rows if new != old} for rows in (points, logits))
        return Shifts(outcomes, moved, indicator_changes(self.game, str(self.seat), space.world))


def describe_shifts(shifts: Shifts, names: Names) -> str:
    """Describe a result, as in `Office +3 · Cooler: Russia`; "" if it moves nothing that is scored."""
    language = names.language
    points = (f"{translate(OUTCOME_NAMES[name], language)}\u00a0{by:+.0f}" for name, by in shifts.outcomes.items())
    warmer, cooler = (
        ", ".join(names.text("states", names.state(ally)) for ally, by in shifts.stances.items() if sign * by > 0)
        for sign in (1, -1)
    )
    parts = (
        ", ".join(points).replace("-", "\N{MINUS SIGN}"),
        *describe_changes(shifts.indicators, names),
        translate("Warmer: {states}", language, states=warmer) if warmer else "",
        translate("Cooler: {states}", language, states=cooler) if cooler else "",
    )
    return " · ".join(filter(None, parts))
