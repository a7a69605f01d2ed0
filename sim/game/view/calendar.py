"""A seat's calendar: its steps, the members with their asks and odds, the answers to today's decision, and the outcomes."""

from collections.abc import Callable, Mapping
from datetime import date
from itertools import compress
from typing import Any

import numpy as np

from sim.game.ai.calendar_planner import CalendarPlanner
from sim.game.core.story_readings import Indicator
from sim.game.forecasting.crisis_rehearsals import CrisisStakes, forecast_crisis
from sim.game.forecasting.hidden_information import fork_without_script
from sim.game.view.calendar_indicators import indicator_changes
from sim.game.view.calendar_records import Ally, Answer, AskView, Chapter, Consequence, Odds, Outcomes, Outlook, Step
from sim.game.view.situation import localise
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import Subject, cached_until_change
from sim.rules.engine import calendar_forecasts
from sim.rules.orders.calendar_orders import ask_of_member, can_be_dialled
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.initiatives import OPTIONS
from sim.rules.orders.order import Order
from sim.rules.vocab import calendars, kinds
from sim.rules.vocab.events import EVENTS
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.calendars import AllyEntry, AnnouncedCrisis, BillEntry, CalendarEntry, PlotEntry, RivalEntry
from sim.utils.language.translation import translate

DECISIONS = ("visit", "call", "summit", "phone")
"""The kinds of decision that a calendar opens."""
ABOUT_ASKS = (kinds.E_PLEDGED, kinds.E_PLEDGE_KEPT, kinds.E_PLEDGE_BROKEN, kinds.E_PLEDGE_RELEASED, kinds.E_ASK_TAKEN)
ABOUT_STATES = (
    kinds.E_WENT_ABROAD, kinds.E_RIVAL_OUTBID, kinds.E_FAVOUR_CALLED, kinds.E_PRICE_PAID, kinds.E_RIVAL_PHONED,
    kinds.E_RIVAL_COURTED, kinds.E_BRIGADE_PLEDGED, kinds.E_BRIGADE_RECALLED, kinds.E_BRIGADE_RESTED,
)  # fmt: skip


def multiply(bill: BillEntry, factor: float) -> BillEntry:
    """Return a multiple of a bill."""
    return bill if factor == 1.0 else bill.model_copy(update={name: factor * value for name, value in bill})


class Calendar(Subject):
    """The calendar that a seat follows. All but `exists` require that it has one."""

    @property
    def exists(self) -> bool:
        """Whether the seat follows a calendar that has opened. One with plates is a `sim.game.view.campaign.Campaign`."""
        entry = self.game.scenario.calendar
        return entry is not None and not entry.plates and entry.state == self.seat and self.stage not in ("none", "waiting")

    @property
    def stage(self) -> str:
        """One of `calendars.STAGES`."""
        return calendars.STAGES[self.game.space.world.calendar["stage"].item(0)]

    @property
    def entry(self) -> CalendarEntry:
        """The calendar as the scenario writes it."""
        assert self.game.scenario.calendar is not None
        return self.game.scenario.calendar

    @property
    def announced(self) -> AnnouncedCrisis:
        """The crisis that ends it."""
        assert self.entry.crisis is not None
        return self.entry.crisis

    @property
    def rival(self) -> RivalEntry:
        """The power that courts the members."""
        assert self.entry.rival is not None
        return self.entry.rival

    def say(self, text: Mapping[Any, str] | None) -> str:
        """Return a text of the calendar in the game's language, or "" for None."""
        return localise(self.game.names, text) if text else ""

    def outcomes(self) -> Outcomes:
        """Return the outcomes as they stand."""
        return self._outcomes_in(self.game.space)

    def steps(self) -> list[Step]:
        """Return the visits, summits, telephone calls and the crisis, in order. One whose decision is open is not past."""
        decision, begun = Calendar.decision(self), self.game.space.world.calendar["next_step"].item(0)
        titles = {summit.day: self.say(summit.title) for summit in self.entry.summits}
        steps = []
        for index, (ordinal, kind, *_) in enumerate(self.game.setting.calendar_steps.tolist()):
            if kind in (calendars.VISIT, calendars.SUMMIT, calendars.PHONE, calendars.CRISIS):
                day, is_open = date.fromordinal(ordinal), decision is not None and decision.subject == index
                title = titles[day] if kind == calendars.SUMMIT else ""
                title = self.say(self.announced.title) if kind == calendars.CRISIS else title
                steps.append(Step(day, calendars.STEPS[kind], title, index < begun and not is_open))
        return steps

    def chapters(self) -> list[Chapter]:
        """Return the allies' appeals, the visits and the seat's own crisis, in order; none in a calendar of summits."""
        language, appeals, chapters = self.game.names.language, self.entry.appeals, []
        for ordinal, kind, subject, _ in self.game.setting.calendar_steps.tolist() if appeals else ():
            day = date.fromordinal(ordinal)
            if kind == calendars.CHAPTER:
                chapters.append(Chapter(self.say(appeals[subject].label), "appeal", day))
            elif kind == calendars.VISIT:
                chapters.append(Chapter(translate("Visit", language), "visit", day))
            else:
                chapters.append(Chapter(self.say(self.announced.label) or translate("Your crisis", language), "crisis", day))
        return chapters

    @cached_until_change
    def asks(self) -> tuple[AskView, ...]:
        """Return the asks that have been shown so far, in the scenario's order."""
        rows = [*zip(self.entry.asks.items(), self.game.space.world.asks.tolist(), strict=False)]
        owed = [(name, ask) for (name, ask), (status, *_) in rows if status == calendars.OWED and ask.thing]
        return tuple(
            AskView(
                name, ask, calendars.ASK_STATUSES[status], date.fromordinal(since),
                tuple(sorted(call.day for call in ask.calls if call.day > self.game.today)),
                tuple(other.holder for key, other in owed if other.thing == ask.thing and key != name),
                multiply(ask.bill, calendar_forecasts.read_bill_factor(self.game.space.world, self.game.setting, index)),
                bool(self.game.space.world.asks["is_outbid"][index]),
                self._changes_if_kept(index) if status in (calendars.OFFERED, calendars.OWED) else (),
            )
            for index, ((name, ask), (status, since, *_)) in enumerate(rows)
            if status != calendars.UNSEEN
        )  # fmt: skip

    @cached_until_change
    def allies(self) -> dict[str, Ally]:
        """Return what each of `members` remembers and charges."""
        world, setting, members, allies = self.game.space.world, self.game.setting, self.members(), {}
        present = {id for id in members if members[id] and calendar_forecasts.read_attendance(world, self.game.names.state(id))}
        for state in members:
            entry, index = self.entry.allies.get(state) or AllyEntry(), self.game.names.state(state)
            is_courted = world.calendar["courted"].item(0) == index
            factor = setting.parameters["calendar_outbid"].item(0) if is_courted else 1.0
            allies[state] = Ally(
                calendars.RELATIONS[calendar_forecasts.read_relation(world, setting, index)],
                entry.sways if entry.sways and entry.sways in present else "", is_courted,
                multiply(entry.phone.bill, factor) if entry.phone else None,
            )  # fmt: skip
        return allies

    def agenda(self) -> tuple[str, ...]:
        """Return the ids of the motions that can be tabled at the next summit."""
        dealt = self.game.space.world.summit_motions["is_on_agenda"].tolist()
        return tuple(compress(self.entry.motions, dealt))

    def plot(self) -> PlotEntry | None:
        """Return the plot that will succeed at the next summit unless the motion against it passes, or None."""
        motion = self.game.space.world.calendar["plot"].item(0)
        return [*self.entry.motions.values()][motion].plot if motion >= 0 else None

    def phone_bill(self, state: str) -> BillEntry:
        """Return what telephoning a member costs now, which is nothing for a friend."""
        ally = self.allies()[state]
        return ally.price if ally.price is not None and ally.relation != "friend" else BillEntry()

    def rebuff(self) -> float:
        """Return the office that a rejected motion would cost today."""
        return min(self.game.setting.parameters["calendar_rebuff"].item(0), self.outcomes().office)

    def courted(self) -> str:
        """Return the member to which the rival goes after the open visit or telephone call, or ""."""
        return next((state for state, ally in self.allies().items() if ally.is_courted), "")

    def decision(self) -> OpenDecision | None:
        """Return the calendar's open decision, or None."""
        return next((one for one in self.game.decisions_of(str(self.seat)) if one.kind in DECISIONS), None)

    def call(self) -> tuple[AskView, str] | None:
        """Return the pledge that is being called and the text of its scene, or None."""
        decision = self.decision()
        if decision is None or decision.kind != "call":
            return None
        step = self.game.setting.calendar_steps[decision.subject]
        ask = next(one for one in self.asks() if one.id == [*self.entry.asks][step["subject"]])
        return ask, next(self.say(call.text) for call in ask.entry.calls if call.day.toordinal() == step["day"])

    @cached_until_change
    def outlook(self) -> Outlook:
        """Return what the council would do if the crisis came today."""
        return self._outlook_in(self.game.space.fork())

    def ruling_in(self, space: StateBuffer) -> float:
        """Return the chance of the ruling if the crisis came today in another world state, which is left unchanged."""
        return self._outlook_in(space.fork()).ruling

    def chance_at_crisis(self) -> float:
        """Return the chance of troops on the morning of the crisis, once it has begun."""
        return self.game.space.world.calendar["chance"].item(0)

    def orders(self) -> dict[str, tuple[Order, str]]:
        """Return the orders that answer the open decision by move id, each with the id of its ask or motion or ""."""
        decision, called, orders = self.decision(), self.call(), {}
        for option in decision.options if decision is not None else ():
            assert decision is not None
            order = Order(str(self.seat), decision.kind, option, decision.subject)
            if option == "pledge":
                offered = (ask for ask in self.asks() if ask.status == "offered" and self._receives(ask.entry.holder))
                orders |= {f"visit:pledge:{ask.entry.holder}": (order._replace(whom=ask.entry.holder), ask.id) for ask in offered}
            elif option == "dial":
                answering = (state for state in self.members() if self._answers_phone(state))
                orders |= {f"phone:dial:{state}": (order._replace(whom=state), "") for state in answering}
            elif decision.kind == "summit" and option != "nothing":
                motion = [*self.entry.motions][calendars.SUMMITS.index(option) - 1]
                orders[f"summit:table:{motion}"] = (order, motion)
            else:
                orders[f"{decision.kind}:{option}"] = (order, called[0].id if called else "")
        return orders

    @cached_until_change
    def answers(self) -> tuple[Answer, ...]:
        """Return the answers to the open decision with what each would do; none if no decision is open."""
        return self._answers_in(self.game.space, self.orders())

    def consequences(self) -> list[Consequence]:
        """Return what has followed from today's answers, in order. Once time has passed, it is in the chronicle instead."""
        world, states, followed = self.game.space.world, self.game.names.states, []
        for serial in range(world.now["chronicle_drained"].item(0), world.now["chronicle_written"].item(0)):
            event = world.chronicle[serial % len(world.chronicle)]
            kind, who, whom, subject, detail = (int(event[name]) for name in ("kind", "who", "whom", "subject", "detail"))
            kind = kinds.E_PLEDGE_KEPT if kind == kinds.E_ASK_PAID else kind  # both deliver an ask
            if kind in ABOUT_ASKS:
                followed.append(Consequence(EVENTS[kind].name, states[whom], [*self.entry.asks][subject]))
            elif kind in (kinds.E_SUMMIT_PASSED, kinds.E_SUMMIT_FAILED, kinds.E_PLOT_SUCCEEDED):
                followed.append(Consequence(EVENTS[kind].name, "", [*self.entry.motions][subject]))
            elif kind == kinds.E_SUMMIT_VOTE:
                followed.append(Consequence(EVENTS[kind].name, states[who], kinds.CHOICES[detail]))
            elif kind in ABOUT_STATES:
                followed.append(Consequence(EVENTS[kind].name, states[whom] if whom >= 0 else "", ""))
        return followed

    def members(self) -> dict[str, bool]:
        """Return the allies and the former allies that have asks, each with whether it is a member today."""
        allies = self._allies()
        former = (ask.entry.holder for ask in self.asks())
        return {state: state in allies for state in (*filter(allies.__contains__, self.entry.allies), *allies, *former)}

    def crisis(self) -> int:
        """Return the serial of the announced crisis, or 0 before it has begun."""
        return int(self.game.space.world.events["crisis"][self.game.setting.crisis_definitions["event"].item(0)])

    def advice(self) -> str:
        """Return the move id that the rule of thumb chooses, or "" without a decision."""
        resolve = float(self.game.setting.parameters["calendar_resolve"][0])
        advised = tuple(calendar_forecasts.read_advice(self.game.space.fork().world, self.game.setting, resolve))
        return next((id for id, (order, _) in self.orders().items() if self._choice(order) == advised), "")

    @slow_query
    def plan(self) -> Callable[[], dict[str, float]]:
        """Return the planner's expected score after each answer to the open decision, by move id."""
        space, setting = self.game.space.fork(), self.game.setting
        choices = {id: self._choice(order) for id, (order, _) in self.orders().items()}

        def compute() -> dict[str, float]:
            planner = CalendarPlanner(space, setting) if choices else None
            return {id: planner.value(*choice) for id, choice in choices.items()} if planner else {}

        return compute

    @slow_query
    def stakes(self) -> Callable[[], CrisisStakes | None]:
        """Return what the crisis would cost today without and with allied troops; None once it has begun."""
        space, setting, is_open = self.game.space.fork(), self.game.setting, self.stage == "open"
        return lambda: forecast_crisis(fork_without_script(space, setting)) if is_open else None

    @slow_query
    def expected(self) -> Callable[[], Outcomes | None]:
        """Return the outcomes to expect if the crisis came today; None once it has begun.

        On the morning of the crisis, their `score` is what the seat's play has earned before the last vote and the fight.
        """
        if self.stage != "open":
            return lambda: None
        rehearse, chance, standing = self.stakes().job(), self.outlook().troops, self.outcomes()

        def compute() -> Outcomes | None:
            if (stakes := rehearse()) is None:
                return None
            case = stakes.expected(chance)
            return Outcomes(case.security, max(0.0, standing.office - case.office_lost), standing.independence)

        return compute

    def _answers_in(self, space: StateBuffer, orders: Mapping[str, tuple[Order, str]]) -> tuple[Answer, ...]:
        answers, setting = [], self.game.setting
        for id, (order, subject) in orders.items():
            kind, option = self._numbers(order)
            fork, passes, votes = space.fork(), 1.0, {}
            if kind == kinds.SUMMIT and subject:
                odds = np.zeros((len(self.game.names.states), 2))
                passes = float(calendar_forecasts.read_summit(space.fork().world, setting, option - 1, odds))
                votes = self._odds_by_ally(odds)
            ask = [*self.entry.asks].index(subject) if subject and kind != kinds.SUMMIT else -1
            whom = self.game.names.state(order.whom)
            calendar_forecasts.suppose(fork.world, setting, kind, option, ask, whom)
            if kind != kinds.CALL:
                calendar_forecasts.suppose_reply(fork.world, setting, kind, option, whom)
            after, outcomes = self._outlook_in(fork), self._outcomes_in(fork)
            answers.append(Answer(id, order, subject, after, outcomes, passes, votes))
        return tuple(answers)

    def _changes_if_kept(self, ask: int) -> tuple[Indicator, ...]:
        if not self.game.scenario.indicators:
            return ()
        fork = self.game.space.fork()
        if fork.world.asks["status"][ask] == calendars.OFFERED:  # the pledge fixes the bill, which the rival may have raised
            holder = self.game.setting.ask_definitions["holder"].item(ask)
            calendar_forecasts.suppose(fork.world, self.game.setting, kinds.VISIT, calendars.PLEDGE, ask, holder)
        calendar_forecasts.suppose(fork.world, self.game.setting, kinds.CALL, calendars.KEEP, ask, -1)
        return indicator_changes(self.game, str(self.seat), fork.world)

    def _receives(self, state: str) -> bool:
        return ask_of_member(self.game.space.world, self.game.setting, self.game.names.state(state)) >= 0

    def _answers_phone(self, state: str) -> bool:
        return can_be_dialled(self.game.space.world, self.game.setting, self.game.names.state(state))

    def _allies(self) -> list[str]:
        world = self.game.space.world
        statuses = zip(self.game.names.states, world.seats["status"][world.now["focus"].item(0)].tolist(), strict=True)
        return [state for state, status in statuses if status in kinds.IN and state != self.seat]

    def _numbers(self, order: Order) -> tuple[int, int]:
        kind = kinds.DECISION_KINDS.index(order.kind)
        return kind, OPTIONS[kind].index(order.option)

    def _choice(self, order: Order) -> tuple[int, int]:
        return self._numbers(order)[1], self.game.names.state(order.whom)

    def _outcomes_in(self, space: StateBuffer) -> Outcomes:
        row = space.world.outcomes[self.game.names.state(self.seat)]
        return Outcomes(*(float(row[name]) for name in calendars.OUTCOMES))

    def _odds_by_ally(self, odds: np.ndarray) -> dict[str, Odds]:
        rows = zip(self.game.names.states, odds.tolist(), strict=True)
        return {state: Odds(*row) for state, row in rows if row[0] >= 0.0 and state != self.seat}

    def _outlook_in(self, fork: StateBuffer) -> Outlook:
        odds = np.zeros((len(self.game.names.states), 2))
        ruling, troops = calendar_forecasts.read_outlook(fork.world, self.game.setting, odds)
        return Outlook(float(ruling), float(troops), self._odds_by_ally(odds))
