"""A calendar's announced crisis as its seat knows it: what it can ask for, and how the council has answered."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

import numpy as np

from sim.game.battles.calls import is_call
from sim.game.core.forks import fork_with_orders
from sim.game.diplomacy.available_orders import answer_order
from sim.game.forecasting.crisis_outcomes import Fight
from sim.game.forecasting.fight_scores import scores_of
from sim.game.view.calendar import Calendar, Outcomes
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import Subject, cached_until_change
from sim.narration.law import RuleInForce, rule_in_force
from sim.narration.ruling_view import RulingView
from sim.rules.compiler import call
from sim.rules.engine.council_days import FREE, GRANTED, REFUSED
from sim.rules.fights.order_preview import SEEN
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.orders.prices import open_crisis_index
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.calendars import is_announced
from sim.rules.world.crises.cases import measures_in_crisis
from sim.utils.language.messages import Message, join_messages

WEAKER = {
    "mission": (
        Message("Ask only for observers"),
        Message("They need a vote, but no ruling. They do not fight, and only help talks and intelligence."),
    ),
    "statement": (Message("Ask only for words of support"), Message("No troops come, and no ruling is needed.")),
}
"""The requests that can take the place of one for troops, strongest first."""


class WarAnswer(NamedTuple):
    """A request. `id` is its move id, such as `appeal:none`, and `text` says what it does."""

    id: str
    order: Order
    title: Message
    text: Message


class WarForecast(NamedTuple):
    """What to expect of a fight after an answer, if ministers and the General Staff do the rest.

    Attributes:
        ground: The seat's share of what is fought over at the end, from 0 to 1.
        dead: The deaths still to come.
        settled: The chance that it ends in a settlement.
        outcomes: What the calendar scores.
        granted: The chance that an appeal gets the help that it asks for; None if it asks for nothing.
        stakes: The security after a refusal and after a vote for troops, while that vote is open. The rest is then their mean,
            weighted by the calendar's chance of troops.
    """

    ground: float
    dead: float
    settled: float
    outcomes: Outcomes
    granted: float | None
    stakes: tuple[float, float] | None = None


class NightCall(NamedTuple):
    """A telephone call of the last night, with the title of its `price` by language; None for a favour."""

    price: Mapping[Any, str] | None


def _forecast(fight: Fight, order: Order, chance: float | None) -> WarForecast:
    """Return the forecast of an answer. Given the exact `chance` of troops, it weighs the fights without and with them."""
    asked = kinds.INSTRUMENTS.index(order.option)
    weights = {FREE: 1.0} if chance is None or asked not in kinds.TROOPS else {REFUSED: 1.0 - chance, GRANTED: chance}
    cases = [fight.given(verdict) for verdict in weights]
    scores = [scores_of(case, fight.setting) for case in cases]

    def mean(values: Iterable[np.ndarray]) -> float:
        return float(np.dot([*weights.values()], [one.mean() for one in values]))

    kept, dead = (mean(case.seen[:, SEEN.index(name)] for case in cases) for name in ("kept", "dead"))
    settled, granted = mean(case.seen[:, SEEN.index("outcome")] == words.SETTLED for case in cases), None
    if asked:
        granted = chance if len(cases) > 1 else mean(case.granted >= min(kinds.PEACEKEEPERS, asked) for case in cases)
    outcomes = Outcomes(*(mean(getattr(one, name) for one in scores) for name in Outcomes._fields))
    stakes = (float(scores[0].security.mean()), float(scores[1].security.mean())) if len(cases) > 1 else None
    return WarForecast(kept if fight.side == words.HOLDER else 1.0 - kept, dead, settled, outcomes, granted, stakes)


class Wars(Subject):
    """A seat's appeal in its announced crisis, with forecasts. Crises are given by serial."""

    def is_announced(self, crisis: int) -> bool:
        """Return whether a crisis is the one that the seat's calendar has announced, and is still under way."""
        return (
            bool(call(is_announced, self.game.space.world, self.game.setting, crisis)) and Calendar(self.game, self.seat).exists
        )

    def appeal(self) -> OpenDecision | None:
        """Return the seat's open decision on its first appeal to its alliance in the announced crisis, or None."""
        game = self.game
        alliance = game.names.organisations[game.space.world.now["focus"].item(0)]
        appeals = (one for one in game.waiting(str(self.seat)) if (one.kind, one.organisation) == ("appeal", alliance))
        return next((one for one in appeals if self.is_announced(one.subject) and not is_call(game, one)), None)

    @cached_until_change
    def last_votes(self) -> tuple[RulingView, ...]:
        """Return the alliance's votes so far in the announced crisis: the first, and all on the ruling and on troops."""
        game, calendar = self.game, Calendar(self.game, self.seat)
        if not calendar.exists or calendar.stage == "open":
            return ()
        about = calendar.crisis(), game.names.organisations[game.space.world.now["focus"].item(0)]
        votes = [one for one in game.rulings if (one.crisis, one.organisation) == about and one.crisis and one.votes]
        return tuple(one for one in votes if one is votes[0] or one.matter == kinds.MATTERS[kinds.USE_OF_FORCE])

    @cached_until_change
    def night_calls(self) -> dict[str, NightCall]:
        """Return the seat's telephone calls in the last night of its calendar, by ally."""
        paid, favour, calls = kinds.EVENT_KINDS[kinds.E_PRICE_PAID], kinds.EVENT_KINDS[kinds.E_FAVOUR_CALLED], {}
        for event in self.game.events:
            if event.kind in (paid, favour) and event.who == self.seat:
                phone = Calendar(self.game, self.seat).entry.allies[str(event.whom)].phone
                calls[str(event.whom)] = NightCall(phone.title if phone and event.kind == paid else None)
        return calls

    @cached_until_change
    def voting_rule(self) -> RuleInForce:
        """Return the rule by which the alliance votes on troops, and on the ruling that they need."""
        space = self.game.space
        return rule_in_force(space, space.world.now["focus"].item(0), kinds.USE_OF_FORCE, self.game.names)

    @slow_query
    def rehearse(self, crisis: int) -> Callable[[], dict[str, WarForecast]]:
        """Return the forecast of each of the `requests` by its id."""
        answers, known = self.requests(crisis), self._chance_of_troops(crisis)
        fight, names = Fight.of_crisis(self.game, crisis, self.seat) if answers else None, self.game.names
        fights = {
            answer: fight._replace(space=fork_with_orders(fight.space, fight.setting, names, (answer.order,)))
            for answer in answers
            if fight is not None
        }
        return lambda: {answer.id: _forecast(after, answer.order, known) for answer, after in fights.items()}

    def office_at_risk(self, crisis: int, measure: str) -> float:
        """Return the office that an appeal costs if the council rejects the ruling that it needs."""
        return self.game.setting.parameters["calendar_rebuff"].item(0) if self.needs_ruling(crisis, measure) else 0.0

    def needs_ruling(self, crisis: int, measure: str) -> bool:
        """Return whether this is the calendar's crisis, and the council must first rule that the measure applies to it."""
        return self.is_announced(crisis) and self._is_barred(crisis, measure)

    def _is_barred(self, crisis: int, measure: str) -> bool:
        """Return whether the alliance's charter bars a measure in a crisis as it stands."""
        space = self.game.space
        lawful, _ = call(measures_in_crisis, space.world, space.world.now["focus"].item(0), open_crisis_index(space, crisis))
        return not int(lawful) >> kinds.INSTRUMENTS.index(measure) & 1

    def _chance_of_troops(self, crisis: int) -> float | None:
        """Return the chance that the calendar has computed exactly, unless the council has already heard the case."""
        is_new = self.is_announced(crisis) and not self.last_votes()
        return Calendar(self.game, self.seat).chance_at_crisis() if is_new else None

    @cached_until_change
    def requests(self, crisis: int) -> tuple[WarAnswer, ...]:
        """Return what the seat can ask for in its open appeal: troops, weaker help, or nothing."""
        decision, calendar = self.appeal(), Calendar(self.game, self.seat)
        if decision is None or decision.subject != crisis:
            return ()
        troops = Message("Troops have a vote of their own. If it passes, allies that abstained send none.")
        if not self.voting_rule().spares_abstainers:
            troops = Message("Troops have a vote of their own, and each ally then decides what to send.")
        if self._is_barred(crisis, calendar.announced.measure):
            needed = Message("The council must {}.", calendar.say(calendar.announced.ruling))
            troops = join_messages(" ", (needed, troops, Message("If it refuses, it sends none.")))
        weaker = next((one for one in WEAKER if one in decision.options and not self._is_barred(crisis, one)), "")
        labels = {
            calendar.announced.measure: (Message("Ask for troops"), troops),
            **({weaker: WEAKER[weaker]} if weaker else {}),
            "none": (Message("Ask for nothing"), Message("You risk no refusal, but get no help.")),
        }
        return tuple(
            WarAnswer(f"appeal:{option}", answer_order(decision, option), *labels[option])
            for option in labels
            if option in decision.options
        )
