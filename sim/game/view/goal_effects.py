"""Which of a seat's open goals an answer serves or harms, as read from the goals' own conditions."""

from collections.abc import Iterator

from sim.game.core.goals import Goal
from sim.game.diplomacy.offers import Offer
from sim.game.view.subject import Subject, cached_until_change
from sim.rules.compiler import call
from sim.rules.orders.ask import Ask
from sim.rules.orders.deal_orders import drafted
from sim.rules.orders.order import Order
from sim.rules.orders.prices import open_crisis_index
from sim.rules.script import opcodes
from sim.rules.vocab import deals, goals, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.law import set_clause
from sim.scenario.bytecode.goal_analysis import GRANTED_BY, TROOPS_ABROAD, Pull, pulls_on
from sim.scenario.models.encoder import Instruction

Bearings = list[tuple[Goal, bool]]
"""Some goals, each with whether it is served."""


class GoalEffects(Subject):
    """Only direct effects count: what makes a condition true or false, or brings or forgoes the troops that it names."""

    @property
    def _state(self) -> int:
        return self.game.names.state(self.seat)

    @cached_until_change
    def _open_goals(self) -> list[Goal]:
        """Return the open goals that are either won or lost. Nearly every answer moves a graded one."""
        return [goal for goal in self.game.goals(str(self.seat)) if goal.is_open and goal.entry.score is None]

    def _pulls(self) -> Iterator[tuple[Goal, Pull]]:
        world, setting = self.game.space.world, self.game.setting
        for goal in self._open_goals():
            number = world.goals["number"][self._state, goal.slot]
            first = setting.goal_definitions["first"][setting.goal_definitions["number"] == number][0]
            rows = setting.instructions[first:]
            end = int((rows["op"] == opcodes.END).argmax())
            for pull in pulls_on([Instruction(*row) for row in rows[: end + 1].tolist()]):
                yield goal, pull

    def of_world(self, after: StateBuffer) -> Bearings:
        """Return the goals whose truth differs in a fork of the world, once its new amendments pass. The fork is modified."""
        world, pending = after.world, self.game.space.world.proposals["serial"]
        for motion in world.proposals[(world.proposals["matter"] == kinds.AMENDMENT) & (world.proposals["serial"] > 0)]:
            if motion["serial"] not in pending:
                call(set_clause, world, int(motion["organisation"]), int(motion["subject"]), float(motion["value"]))
        holds = {goal.slot: goal.holds for goal in self.game.beginning.goal_book.read(world, str(self.seat))}
        return [(goal, holds[goal.slot]) for goal in self._open_goals() if holds[goal.slot] != goal.holds]

    def of_help(self, crisis: int, measure: str) -> Bearings:
        """Return how it bears on the goals if a measure, or "none", is all the help in the crisis with this serial."""
        if crisis <= 0 or (slot := open_crisis_index(self.game.space, crisis)) < 0:
            return []
        row, level, found = self.game.space.world.crises[slot], kinds.INSTRUMENTS.index(measure), []
        for goal, pull in self._pulls():
            if pull.row.op in (opcodes.GRANTED, GRANTED_BY) and pull.row.a == row["event"] and pull.limit is not None:
                is_met = pull.sign * (max(level, int(row["granted"])) - pull.limit) >= pull.is_strict
            elif pull.row.op == opcodes.TROOPS_HOSTED and pull.row.a == row["target"] and _is_decisive(goal, pull):
                is_met = (level in kinds.TROOPS) == (pull.sign > 0.0)
            else:
                continue
            # A goal that wants help is at stake until it holds. One that wants none can only be harmed.
            if not (goal.holds if pull.sign > 0.0 else is_met):
                found.append((goal, is_met))
        return found

    def allows_help(self, crisis: int, measure: str) -> bool:
        """Return whether some goal limits the help in the crisis with this serial, and a measure is within every such limit."""
        if crisis <= 0 or (slot := open_crisis_index(self.game.space, crisis)) < 0:
            return False
        event, pulls = self.game.space.world.crises["event"][slot], (pull for _, pull in self._pulls())
        is_limited = any(one.row.op in (opcodes.GRANTED, GRANTED_BY) and one.row.a == event and one.sign < 0.0 for one in pulls)
        return is_limited and all(is_served for _, is_served in self.of_help(crisis, measure))

    def of_sending(self, host: int) -> Bearings:
        """Return how it bears on the goals if the seat sends troops to the state with this index."""
        return [
            (goal, pull.sign > 0.0)
            for goal, pull in self._pulls()
            if pull.row.a in (self._state, goals.ME) and _is_decisive(goal, pull)
            if pull.row.op == TROOPS_ABROAD or (pull.row.op, pull.row.b) == (opcodes.TROOPS_SENT, host)
        ]

    def of_order(self, order: Order) -> Bearings:
        """Return how an appeal, a contingent or the promises of a deal bear on the goals. Other orders have no bearing."""
        space = self.game.space
        if order.kind == "appeal":
            return self.of_help(order.subject, order.option)
        if (order.kind, order.option) == ("contribute", "yes"):
            forces = space.world.deployments
            return self.of_sending(int(forces["host"][forces["serial"] == order.subject][0]))
        if order.kind == "own_help" and order.option != "no":
            crises = space.world.crises
            return self.of_sending(int(crises["target"][crises["serial"] == order.subject][0]))
        if order.kind in ("deal", "keep") and order.option == "yes":
            return self._of_promises(space.fork(), space.world.deals["number"].tolist().index(order.subject))
        return []

    def of_offer(self, offer: Offer) -> Bearings:
        """Return how the payment in one of the seat's own offers or demands bears on the goals."""
        if deals.TERMS.index(offer.give) not in (deals.CLAUSE, deals.BASE_OPEN, deals.BASE_CLOSED):
            return []
        return self._of_promises(*self.drafted(offer))

    def drafted(self, offer: Offer) -> tuple[StateBuffer, int]:
        """Return a fork of the world that has one of the seat's own offers or demands as a deal, and that deal's row."""
        order, fork = offer.order, self.game.space.fork()
        kind, exchange = kinds.DECISION_KINDS.index(order.kind), deals.EXCHANGE_NAMES.index(order.option)
        ask = Ask(self._state, kind, order.subject, exchange, order.value, self.game.names.state(offer.whom), -1)
        return fork, drafted(fork, self.game.setting, ask)

    def _of_promises(self, fork: StateBuffer, deal: int) -> Bearings:
        world, found = fork.world, []
        for promise in world.promises[deal]:
            term, subject = int(promise["term"]), int(promise["subject"])
            if term == deals.CLAUSE:
                call(set_clause, world, int(world.deals["organisation"][deal]), subject, float(promise["value"]))
            elif term in (deals.BASE_OPEN, deals.BASE_CLOSED):
                on_base = (one for one in self._pulls() if (one[1].row.op, one[1].row.a) == (opcodes.BASE_OPEN, subject))
                found += [(goal, (pull.sign > 0.0) == (term == deals.BASE_OPEN)) for goal, pull in on_base]
        return found + self.of_world(fork)


def _is_decisive(goal: Goal, pull: Pull) -> bool:
    """Return whether troops that go today matter to a goal. If it wants none on its last day only, they can leave in time."""
    return pull.sign > 0.0 or bool(goal.entry.always)
