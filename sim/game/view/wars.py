"""The three questions of a war, as one seat knows them: reserves, terms, and the appeal in a calendar's announced crisis."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

import numpy as np

from sim.game.battles.battle import RESERVES, suing_enemy
from sim.game.battles.calls import is_call
from sim.game.core.command_prices import price_of_commands
from sim.game.core.forks import fork_with_orders
from sim.game.core.standing_orders import HANDED_OVER, is_suing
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
from sim.rules.orders.troop_orders import side_of, theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.calendars import is_announced
from sim.rules.world.crises.cases import measures_in_crisis
from sim.rules.world.crises.rounds import has_rounds
from sim.utils.language.messages import Message, join_messages

TOPICS = ("appeal", "reserves", "terms")
HEADINGS = {
    "appeal": Message("What do you ask of your allies?"),
    "reserves": Message("Do you call up the reserves?"),
    "terms": Message("Do you offer terms?"),
}
WEAKER = {
    "mission": (
        Message("Ask only for observers"),
        Message("They need a vote, but no ruling. They do not fight, and only help talks and intelligence."),
    ),
    "statement": (Message("Ask only for words of support"), Message("No troops come, and no ruling is needed.")),
}
"""The requests that can take the place of one for troops, strongest first."""


class WarAnswer(NamedTuple):
    """An answer to one of the `TOPICS`. `id` is its move id, such as `reserves:all`, and `text` says what it does and costs.

    Attributes:
        office: The points of office that it costs at once.
    """

    id: str
    order: Order
    title: Message
    text: Message
    office: float = 0.0


class WarForecast(NamedTuple):
    """What to expect of a fight after an answer, if ministers and the General Staff do the rest.

    Attributes:
        ground: The seat's share of what is fought over at the end, from 0 to 1.
        dead: The deaths still to come.
        settled: The chance that it ends in a settlement.
        outcomes: What a calendar scores, if this is its announced crisis.
        granted: The chance that an appeal gets the help that it asks for; None for other answers.
        stakes: The security after a refusal and after a vote for troops, while that vote is open. The rest is then their mean,
            weighted by the calendar's chance of troops.
    """

    ground: float
    dead: float
    settled: float
    outcomes: Outcomes | None
    granted: float | None
    stakes: tuple[float, float] | None = None


class NightCall(NamedTuple):
    """A telephone call of the last night, with the title of its `price` by language; None for a favour."""

    price: Mapping[Any, str] | None


def _forecast(fight: Fight, order: Order, chance: float | None, is_scored: bool) -> WarForecast:
    """Return the forecast of an answer. Given the exact `chance` of troops, it weighs the fights without and with them."""
    asked = kinds.INSTRUMENTS.index(order.option) if order.kind == "appeal" else None
    weights = {FREE: 1.0} if chance is None or asked not in (None, *kinds.TROOPS) else {REFUSED: 1.0 - chance, GRANTED: chance}
    cases = [fight.given(verdict) for verdict in weights]
    scores = [scores_of(case, fight.setting) for case in cases]

    def mean(values: Iterable[np.ndarray]) -> float:
        return float(np.dot([*weights.values()], [one.mean() for one in values]))

    kept, dead = (mean(case.seen[:, SEEN.index(name)] for case in cases) for name in ("kept", "dead"))
    settled, granted = mean(case.seen[:, SEEN.index("outcome")] == words.SETTLED for case in cases), None
    if asked:
        granted = chance if len(cases) > 1 else mean(case.granted >= min(kinds.PEACEKEEPERS, asked) for case in cases)
    outcomes = Outcomes(*(mean(getattr(one, name) for one in scores) for name in Outcomes._fields)) if is_scored else None
    stakes = (float(scores[0].security.mean()), float(scores[1].security.mean())) if len(cases) > 1 else None
    return WarForecast(kept if fight.side == words.HOLDER else 1.0 - kept, dead, settled, outcomes, granted, stakes)


class Wars(Subject):
    """A seat's answers to the questions of a war, and their forecasts. Crises are given by serial."""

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

    @cached_until_change
    def options(self, topic: str, crisis: int) -> tuple[WarAnswer, ...]:
        """Return the answers that the seat can give on one of the `TOPICS` today. The first leaves things as they are."""
        if topic == "appeal":
            return self._appeals(crisis)
        slot = theatre_of(self.game.space, crisis)
        side = side_of(self.game.space, slot, self.game.names.state(self.seat)) if slot >= 0 else -1
        if side < 0:
            return ()
        answers = self._call_ups(crisis, slot, side) if topic == "reserves" else self._terms(crisis)
        return tuple(answer for answer in answers if self.game.try_order(answer.order) is None)

    @slow_query
    def rehearse(self, topic: str, crisis: int) -> Callable[[], dict[str, WarForecast]]:
        """Return the forecast of each of the `options` by its id."""
        answers, known = self.options(topic, crisis), self._chance_of_troops(crisis)
        fight = Fight.of_crisis(self.game, crisis, self.seat) if answers else None
        fights = {answer: self._after(fight, answer.order) for answer in answers if fight is not None}
        is_scored = self.is_announced(crisis)
        return lambda: {answer.id: _forecast(after, answer.order, known, is_scored) for answer, after in fights.items()}

    def _after(self, fight: Fight, order: Order) -> Fight:
        """Return the fight after an answer. An offer of terms stands until it is withdrawn."""
        if order.kind == "command" and order.option != "reinforce":
            own = 1 << fight.side
            return fight._replace(offers=fight.offers | own if order.option == "talks" else fight.offers & ~own)
        return fight._replace(space=fork_with_orders(fight.space, fight.setting, self.game.names, (order,)))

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

    def _command(self, option: str, crisis: int, value: float = 0.0) -> Order:
        return Order(str(self.seat), "command", option, crisis, value)

    def _appeals(self, crisis: int) -> tuple[WarAnswer, ...]:
        decision, calendar = self.appeal(), Calendar(self.game, self.seat)
        if decision is None or decision.subject != crisis:
            return ()
        troops = Message("Troops have a vote of their own. If it passes, allies that abstained send none.")
        if not self.voting_rule().spares_abstainers:
            troops = Message("Troops have a vote of their own, and each ally then decides what to send.")
        if self._is_barred(crisis, calendar.entry.crisis.measure):
            needed = Message("The council must {}.", calendar.say(calendar.entry.crisis.ruling))
            troops = join_messages(" ", (needed, troops, Message("If it refuses, it sends none.")))
        weaker = next((one for one in WEAKER if one in decision.options and not self._is_barred(crisis, one)), "")
        labels = {
            calendar.entry.crisis.measure: (Message("Ask for troops"), troops),
            **({weaker: WEAKER[weaker]} if weaker else {}),
            "none": (Message("Ask for nothing"), Message("You risk no refusal, but get no help.")),
        }
        return tuple(
            WarAnswer(f"appeal:{option}", answer_order(decision, option), *labels[option])
            for option in labels
            if option in decision.options
        )

    def _call_ups(self, crisis: int, slot: int, side: int) -> list[WarAnswer]:
        reserve = self.game.space.world.theatre_sides["reserve"].item(slot, side)
        stay = Message("Reservists replace your losses little by little, at no further cost.")
        title = Message("Call up nobody")
        if call(has_rounds, self.game.space.world.theatres[slot]):
            title, stay = Message("Call up nobody now"), Message("Your ministers may call up reservists in a later round.")
        answers = [WarAnswer("reserves:none", self._command(HANDED_OVER, crisis), title, stay)]
        for id, title, share in (("some", Message("Call up a quarter"), RESERVES), ("all", Message("Call up everybody"), 1.0)):
            order = self._command("reinforce", crisis, float(int(share * reserve)))
            if self.game.try_order(order) is None:
                answers.append(WarAnswer(f"reserves:{id}", order, title, *self._describe_call_up(order, side)))
        return answers

    def _describe_call_up(self, order: Order, side: int) -> tuple[Message, float]:
        """Say what a call-up costs. Also return its cost in office."""
        office, will, readiness, *_ = price_of_commands(self.game.space, self.game.setting, self.game.names, (order,), side)
        sentences = [
            Message("{:,.0f} reservists join at once, half of them unfit to attack.", order.value),
            Message("Morale falls by {:.0f} points, and readiness at home by {:.0f}.", will, readiness),
        ]
        return join_messages(" ", sentences + ([Message("It costs {:.0f} office.", office)] if office >= 0.5 else [])), office

    def _terms(self, crisis: int) -> list[WarAnswer]:
        has_offered = is_suing(self.game, crisis, str(self.seat))
        offer = Message(
            "Your envoys offer talks before every turn, and your troops do not attack. Each refusal costs you morale, and "
            "encourages the enemy."
        )
        title = Message("Offer terms")
        if suing_enemy(self.game, crisis, str(self.seat)):
            title, offer = Message("Accept their terms"), Message("The enemy has offered talks. If you agree, the fighting ends.")
        fight_on = Message("Your envoys come home." if has_offered else "The General Staff attacks where it can.")
        if call(has_rounds, self.game.space.world.theatres[theatre_of(self.game.space, crisis)]):
            fight_on = join_messages(" ", (fight_on, Message("Your ministers may make peace in a later round.")))
        answers = [
            WarAnswer("terms:fight", self._command(HANDED_OVER, crisis), Message("Fight on"), fight_on),
            WarAnswer("terms:offer", self._command("talks", crisis), title, offer),
        ]
        return answers[::-1] if has_offered else answers
