"""A seat's calendar of appeals: its brigade, the allies' appeals so far, and what each answer to today's question leads to."""

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from sim.game.core.story_readings import Indicator
from sim.game.forecasting.chapter_previews import Case, after_ballot, after_visit, chance_of_passing, help_in_sight
from sim.game.session import Game
from sim.game.view.calendar import Calendar
from sim.game.view.calendar_indicators import indicator_changes
from sim.game.view.calendar_records import Answer, Odds, Outcomes
from sim.game.view.subject import cached_until_change
from sim.narration.levers import units_today
from sim.rules.calendars.brigade import begin_tour
from sim.rules.compiler import call
from sim.rules.engine import calendar_forecasts
from sim.rules.orders.calendar_orders import appellant_to_come
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.vocab import calendars, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.garrisons import loyal_share
from sim.rules.world.military.assigned_troops import assigned
from sim.scenario.models.calendars import AppealEntry

BALLOTS = ("yes", "abstain", "no")


class Brigade(NamedTuple):
    """The seat's brigade: its full and its fit men, the ally with which it is or "", and the share of the defenders missing."""

    full: float
    fit: float
    host: str
    missing: float


class AllyAppeal(NamedTuple):
    """An ally's appeal that has begun.

    Attributes:
        objector: The member that wants it stopped, or "".
        bill: The office that sending costs; negative if the cause is popular.
        until: The day on which the brigade would be home at the latest; None if it would miss the seat's own crisis.
        choice: The seat's ballot, or "none".
        sent, casualties: Its troops and their losses.
        is_forfeited: Whether they left before the agreed day.
        ground_lost: The share of the contested ground that the appellant lost, and so of its brigade that it keeps at home.
    """

    entry: AppealEntry
    host: str
    objector: str
    bill: float
    is_long: bool
    until: date | None
    is_pledged: bool
    choice: str
    sent: float
    casualties: float
    is_forfeited: bool
    ground_lost: float


class Position(NamedTuple):
    """How the seat stands, today or after an answer.

    Attributes:
        chance: The chance that the answer goes this way.
        help, allied_troops: The chance of troops if the crisis came today, and how many to expect then.
        changes: How the scenario's indicators differ from today's.
    """

    chance: float
    help: float
    allied_troops: float
    odds: Mapping[str, Odds]
    outcomes: Outcomes
    brigade: Brigade
    changes: tuple[Indicator, ...] = ()


class Preview(NamedTuple):
    """An answer to today's question.

    Attributes:
        ask: The id of the ask that it pays, or "".
        passes: For a ballot, the chance that the council then agrees.
        cases: The position after it. A yes has two: if the council agrees, and if it refuses. None includes the fight's losses.
    """

    id: str
    order: Order
    ask: str
    passes: float
    cases: tuple[Position, ...]


def calendar_of(game: Game, seat: str | None) -> Calendar:
    """Return a seat's view of the scenario's calendar, which is an `Appeals` if its acts have appeals."""
    entry = game.scenario.calendar
    return (Appeals if entry is not None and entry.appeals and not entry.plates else Calendar)(game, seat)


def is_position(game: Game, decision: OpenDecision) -> bool:
    """Return whether a decision is the vote by which a calendar's state takes its position on an ally's appeal."""
    if decision.kind != "vote" or game.space.world.calendar["chapter"].item(0) < 0:
        return False
    row = calendar_forecasts.read_position_due(game.space.world, game.setting)
    return row >= 0 and game.space.world.decisions["serial"].item(row) == decision.serial


class Appeals(Calendar):
    """A calendar whose acts have appeals. Its decisions are visits, and the vote on each appeal."""

    def decision(self) -> OpenDecision | None:
        """Return the open visit or the vote on an ally's appeal, or None."""
        decisions = self.game.decisions_of(str(self.seat))
        return next((one for one in decisions if one.kind == "visit" or is_position(self.game, one)), None)

    @cached_until_change
    def appeals(self) -> tuple[AllyAppeal, ...]:
        """Return the appeals that have begun, in order."""
        world, setting, states = self.game.space.world, self.game.setting, self.game.names.states
        begun = (setting.calendar_steps["kind"][: world.calendar["next_step"].item(0)] == calendars.CHAPTER).sum()
        ends = [*map(date.fromordinal, setting.appeal_definitions["last_day"][: len(self.entry.appeals)].tolist()), None]
        hosts = setting.appeal_definitions["host"]
        return tuple(
            AllyAppeal(
                entry, states[hosts[number]], states[row["objector"]] if row["objector"] >= 0 else "",
                float(row["bill"]), bool(row["is_long"]), ends[number + int(row["is_long"])], bool(row["is_pledged"]),
                kinds.CHOICES[row["choice"]], float(row["sent"]), float(row["casualties"]), bool(row["is_forfeited"]),
                float(row["ground_lost"]),
            )
            for number, (entry, row) in enumerate(zip(self.entry.appeals[:begun], world.chapters, strict=False))
        )  # fmt: skip

    def coming(self) -> tuple[AppealEntry, str] | None:
        """Return the next appeal and the member that will make it; None after the last."""
        number = len(self.appeals())
        if number == len(self.entry.appeals):
            return None
        return self.entry.appeals[number], self.game.names.states[self.game.setting.appeal_definitions["host"][number]]

    def barracks(self) -> str:
        """Return the state in which the brigade is stationed between its tours."""
        home = units_today(self.game.space.world)["home"].item(self.game.setting.calendar_plan["brigade"].item(0))
        return self.game.names.states[home] if home >= 0 else str(self.seat)

    def troops_of(self, state: str) -> float:
        """Return the troops that a member has ready for the seat's own crisis."""
        world, measure = self.game.space.world, self.game.setting.calendar_plan["measure"].item(0)
        return float(call(assigned, world, world.now["focus"].item(0), self.game.names.state(state), measure, -1))

    def changes_on_leaving(self) -> tuple[Indicator, ...]:
        """Return how the scenario's indicators change when the brigade leaves for the open appeal."""
        world = self.game.space.fork().world
        call(begin_tour, world, self.game.setting)
        return indicator_changes(self.game, str(self.seat), world)

    def missing_defenders(self) -> tuple[float, float]:
        """Return the men that the brigade's tours and that back pay take from the `holders` of the seat's crisis, if given."""
        paid, unpaid = self._holders()
        return paid * self.position().brigade.missing, unpaid

    def brigade_defenders(self) -> float:
        """Return the brigade's men among those `holders`. It provides a share of them, whatever its own size."""
        share = self.game.setting.calendar_plan["brigade_share"].item(0)
        return 0.0 if self.position().brigade.host else self._holders()[0] * (share - self.position().brigade.missing)

    def _holders(self) -> tuple[float, float]:
        """Return the paid and the unpaid `holders` of the seat's crisis."""
        game, crisis = self.game, self.game.scenario.events[self.announced.event].crisis
        holders = (crisis.holders or 0.0) if crisis else 0.0
        paid = float(call(loyal_share, game.space.world, game.setting, game.names.state(self.seat)))
        return holders * paid, holders * (1.0 - paid)

    @cached_until_change
    def position(self) -> Position:
        """Return how the seat stands today."""
        return self._position_in(Case(1.0, self.game.space.fork()))

    def baseline(self) -> Position:
        """Return what the answers are compared with: at a visit the position after staying at home, and otherwise today's."""
        stay = self.previews().get("visit:stay")
        return stay.cases[0] if stay else self.position()

    def orders(self) -> dict[str, tuple[Order, str]]:
        """Return the orders that answer the open decision by move id, each with the id of its ask or ""."""
        decision, orders = self.decision(), {}
        if decision is None:
            return {}
        for option in filter(decision.options.__contains__, (*BALLOTS, "pledge", "pay", "recall", "stay")):
            order = Order(str(self.seat), decision.kind, option, decision.subject)
            if option == "pay":
                offered = (ask for ask in self.asks() if ask.status == "offered" and self._receives(ask.entry.holder))
                orders |= {f"visit:pay:{ask.entry.holder}": (order._replace(whom=ask.entry.holder), ask.id) for ask in offered}
            elif option != "pledge":
                orders[f"{decision.kind}:{option}"] = (order, "")
            elif (host := appellant_to_come(self.game.space.world, self.game.setting)) >= 0:
                orders[f"visit:pledge:{self.game.names.states[host]}"] = (order._replace(whom=self.game.names.states[host]), "")
        return orders

    @cached_until_change
    def previews(self) -> dict[str, Preview]:
        """Return what each answer to the open decision leads to, by move id."""
        space, previews = self.game.space, {}
        for id, (order, ask) in self.orders().items():
            cases = tuple(map(self._position_in, self._cases(space, order)))
            previews[id] = Preview(id, order, ask, self._passes(space, order), cases)
        return previews

    def _answers_in(self, space: StateBuffer, orders: Mapping[str, tuple[Order, str]]) -> tuple[Answer, ...]:
        answers = []
        for id, (order, ask) in orders.items():
            first = self._cases(space, order)[0]
            answers.append(
                Answer(id, order, ask, self._outlook_in(first.space), self._outcomes_in(first.space), first.chance, {})
            )
        return tuple(answers)

    def _cases(self, space: StateBuffer, order: Order) -> tuple[Case, ...]:
        option, whom = self._choice(order)
        if order.kind == "vote":
            return after_ballot(space, self.game.setting, option)
        return after_visit(space, self.game.setting, option, whom)

    def _passes(self, space: StateBuffer, order: Order) -> float:
        return chance_of_passing(space, self.game.setting, self._choice(order)[0]) if order.kind == "vote" else 1.0

    def _changes_if_kept(self, ask: int) -> tuple[Indicator, ...]:
        return ()  # an ask is paid at once, and its preview has them

    def _position_in(self, case: Case) -> Position:
        world, setting, seat = case.space.world, self.game.setting, str(self.seat)
        plan, tour = setting.calendar_plan[0], world.calendar["tour"].item(0)
        brigade = Brigade(
            float(plan["brigade_men"]), world.units["personnel"].item(plan["brigade"]),
            self.game.names.states[setting.appeal_definitions["host"][tour]] if tour >= 0 else "",
            world.outcomes["troops_away"].item(self.game.names.state(seat)),
        )  # fmt: skip
        changes, seen = indicator_changes(self.game, seat, world), help_in_sight(case.space, setting)
        odds, outcomes = self._odds_by_ally(seen.odds), self._outcomes_in(case.space)
        return Position(case.chance, seen.chance, seen.troops, odds, outcomes, brigade, changes)
