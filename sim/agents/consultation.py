"""Call the methods that users define on their states, and turn the answers into orders."""

import math
import numbers
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Any

import numpy as np

from sim.agents.access import WorldAccess
from sim.agents.decisions import KINDS, OPT_IN, Circumstances, Decision, circumstances
from sim.agents.look_ahead import LookAhead, Question
from sim.agents.news import CouncilRuling, News, Offer, news_of
from sim.agents.states import METHODS, DailyStep, State, defines
from sim.rules.engine.run import Ruling, Run
from sim.rules.orders.ask import Ask
from sim.rules.orders.deal_orders import check_answer
from sim.rules.orders.edits import Refusal
from sim.rules.orders.initiatives import check_membership
from sim.rules.orders.order_log import Desk, Orders
from sim.rules.vocab import kinds, questions
from sim.utils.time_limit import TimeLimitExceeded, time_limit
from sim.utils.user_code import AgentError, describe_error

HOOKS = {"on_ruling": questions.RULINGS, "on_crisis": questions.CRISES, "on_offer": questions.DEALS}


def decided_kinds(state_class: type[State]) -> frozenset[int]:
    """Return the kinds of decision for which a class's `decide` is called. Raises ValueError if `decides` is invalid."""
    named = state_class.decides
    usual = [name for name in KINDS if name not in OPT_IN]
    names = usual if named is None else (named,) if isinstance(named, str) else named
    for name in names:
        if name not in KINDS:
            raise ValueError(f"{state_class.__name__}.decides has {name!r}; the kinds of decision are {', '.join(KINDS)}")
    return frozenset(KINDS[name] for name in names if defines(state_class, "decide"))


class Consultation:
    """The link between a run and the states that have methods of their own."""

    def __init__(self, model: WorldAccess, run: Run, orders: Orders, states: Sequence[State]) -> None:
        """Inspect the classes of `states`, which are in the order of their indices."""
        self._model, self._run, self._orders, self._states = model, run, orders.entries, states
        classes = {type(state) for state in states}
        decided = {kind: decided_kinds(kind) for kind in classes}
        self._decided = [decided[type(state)] for state in states]
        by_id = sorted(states, key=lambda state: state.code)
        self._with = {method: [state for state in by_id if defines(type(state), method)] for method in METHODS}
        self._with_motive = {state.index for state in self._with["motive"]}
        self.watched = sum(bit for hook, bit in HOOKS.items() if self._with[hook])
        """The kinds of news for which some state has a hook."""
        asked = [own | ({kinds.VOTE} if place in self._with_motive else set()) for place, own in enumerate(self._decided)]
        masks = [sum(1 << kind for kind in own) for own in asked]
        self._ahead = LookAhead(run, masks, self.watched) if any(masks) or self.watched else None
        self.news: deque[News] = deque()
        """What has happened and has not been passed to the hooks yet."""
        self._is_weighing_offer = False
        """Whether an agent is deciding on an offer that does not exist yet in the real world."""

    def hear(self, events: np.ndarray, rulings: Sequence[Ruling]) -> None:
        """Queue the news in events and rulings that were just drained."""
        if self.watched:
            self.news.extend(news_of(self._run.space, self._model.names, events, rulings, self.watched))

    def deliver(self) -> None:
        """Pass the queued news to the hooks. Raises AgentError."""
        while self.news:
            item = self.news.popleft()
            hook = "on_ruling" if isinstance(item, CouncilRuling) else "on_offer" if isinstance(item, Offer) else "on_crisis"
            for state in self._present(self._with[hook]):
                if not isinstance(item, Offer) or state.code in (item.giver, item.taker):
                    self._call(state, hook, item)

    def begin_day(self, end: int) -> int:
        """Let the states act and decide today. Return the next morning, at most `end`, on which they are needed.

        Raises:
            AgentError: A method raised an exception, gave an illegal answer or exceeded its time limit.
        """
        today = self._run.day
        if self._with["step"]:
            end = today + 1
            self.deliver()
            for state in self._present(self._with["step"]):
                if not (isinstance(state.step, DailyStep) and state.step.last_day == today):
                    self._call(state, "step")
        asked: set[tuple[int, ...]] = set()
        answered: set[tuple[int, ...]] = set()
        while self._ahead is not None:
            if self.news:
                self.deliver()
            orders = len(self._orders)
            stop, has_questions = self._ahead.next_stop(end, orders)
            if stop > today or not has_questions:
                return max(stop, today + 1)
            found = self._ahead.questions()
            # A state that promises its vote or troops after it has answered loses that answer, and must give a new one.
            again = [one for one in found if one[:6] in answered]
            withdrawn = {one[:6] for one in again if self._is_unanswered(one.serial)}
            asked -= withdrawn
            answered = (answered - withdrawn).union(self._ask_all(found, asked))
            if len(self._orders) == orders and len(again) > len(withdrawn):
                self._strike_accepted(self._ahead)
            if len(self._orders) == orders:
                self._ahead.settle()
        return end

    def before_offer(self, order: tuple[Any, ...]) -> Refusal | None:
        """Ask the other state's agent about an offer that is about to be made with these arguments of `Desk.order`.

        Returns a refusal while another offer is being weighed: the new one would take its number, and with it its answer.
        """
        if self._is_weighing_offer:
            return Refusal(None, "an offer is waiting for its answer; make a counter-offer in `on_offer`")
        if self._ahead is not None:
            setting, names = self._run.setting, self._model.names
            self._ask_all(self._ahead.rehearse(lambda space: Desk(space, setting, names, Orders()).order(*order)), set())
        return None

    def _present(self, states: Iterable[State]) -> list[State]:
        present = self._run.space.world.states["present"].tolist()
        return [state for state in states if present[state.index]]

    def _ask_all(self, found: Sequence[Question], asked: set[tuple[int, ...]]) -> list[tuple[int, ...]]:
        """Ask the questions that are not in `asked`, and add them. Return the keys of the answers that a deal can withdraw.

        Decisions with a deadline are simultaneous. An offer or an occasion for an attack arises later in the day and may depend
        on an earlier answer, so it waits for the next look-ahead.
        """
        orders, today = len(self._orders), self._run.day
        answered: list[tuple[int, ...]] = []
        about: dict[tuple[int, ...], Circumstances] = {}
        for question in found:
            key = question[:6]
            is_stale = len(self._orders) != orders and not question.serial and question.kind != kinds.CHANGE_MEMBERSHIP
            state = self._states[question.state]
            if key in asked or is_stale or not self._present([state]):
                continue
            asked.add(key)
            matter = (question.kind, question.subject, question.whom, question.organisation)
            if matter not in about:
                about[matter] = circumstances(self._run.space, self._model.names, question)
            decision = Decision(question, about[matter], self._model.names, today, partial(self._lawful_moves, question))
            if question.kind == kinds.VOTE and question.state in self._with_motive:
                self._add_motive(state, decision)
            if question.kind in self._decided[question.state]:
                option = self._decide(state, question, decision)
                if option is not None:
                    self._answer(state, question, decision, option)
                    if question.kind in (kinds.VOTE, kinds.CONTRIBUTE):
                        answered.append(key)
        return answered

    def _decide(self, state: State, question: Question, decision: Decision) -> Any:
        was_weighing = self._is_weighing_offer
        self._is_weighing_offer = question.kind == kinds.DEAL and not question.serial
        try:
            return self._call(state, "decide", decision)
        finally:
            self._is_weighing_offer = was_weighing

    def _strike_accepted(self, ahead: LookAhead) -> None:
        """Accept now the offers that the built-in judgement would accept later today, when no agent can answer again."""
        accepted = ahead.accepted_deals()
        for one in self._model.open_decisions():
            if one.kind == "deal" and one.deadline == self._model.date and one.subject in accepted:
                self._model.order(str(one.state), "deal", one.subject, "yes", by="judgement")

    def _is_unanswered(self, serial: int) -> bool:
        rows = self._run.space.world.decisions
        return bool((rows["option"][rows["serial"] == serial] < 0).any())

    def _lawful_moves(self, question: Question) -> int:
        """Return the membership moves that a state could make today, as bits."""

        def is_lawful(move: int) -> bool:
            ask = Ask(question.state, question.kind, question.subject, move, 0.0, -1, question.organisation)
            return check_membership(self._run.space, self._run.setting, ask) is None

        return 1 << kinds.STAY | sum(1 << move for move in range(kinds.APPLY, len(kinds.MEMBERSHIP_MOVES)) if is_lawful(move))

    def _add_motive(self, state: State, decision: Decision) -> None:
        weight = self._call(state, "motive", decision)
        if weight is not None and not (isinstance(weight, numbers.Real) and math.isfinite(weight)):
            raise self._error(state, "motive", decision, f"returned {weight!r:.80}; return a finite number of logits")
        if weight and (refusal := self._model.order(state.code, "motive", decision.subject, "add", float(weight))):
            raise self._error(state, "motive", decision, f"returned {weight!r}, which is refused: {refusal.text}")

    def _answer(self, state: State, question: Question, decision: Decision, option: Any) -> None:
        if not isinstance(option, str) or option not in decision.numbers:
            remedy = f"return one of {', '.join(map(repr, decision.options))}, or None for the built-in judgement"
            raise self._error(state, "decide", decision, f"returned {option!r:.80}; {remedy}")
        if question.kind == kinds.CHANGE_MEMBERSHIP and not question.serial and option == "stay":
            return
        is_advance = not question.serial and question.kind != kinds.CHANGE_MEMBERSHIP
        kind = "reply" if is_advance and question.kind == kinds.DEAL else decision.kind
        whom = decision.other if is_advance else None
        name = decision.order_option(option)
        if kind == "deal" and check_answer(self._run.space, self._run.setting, kinds.DEAL, question.subject, 1):
            name = "no"  # the offer has become impossible; the built-in judgement's acceptance fails in the same way
        if refusal := self._model.order(state.code, kind, question.subject, name, 0.0, whom, decision.organisation):
            raise self._error(state, "decide", decision, f"returned {option!r}, which is refused: {refusal.text}")

    def _call(self, state: State, method: str, *arguments: Any) -> Any:
        function: Callable[..., Any] = getattr(state, method)
        try:
            with time_limit(state.time_limit):
                return function(*arguments)
        except AgentError:  # that of another state, which was asked about this one's offer
            raise
        except TimeLimitExceeded:
            problem = f"did not return within {state.time_limit:g} s; fix it, or raise the `time_limit` of its class"
            raise self._error(state, method, next(iter(arguments), None), problem) from None
        except (Exception, SystemExit) as error:
            raise self._error(state, method, next(iter(arguments), None), f"raised {describe_error(error)}") from error

    def _error(self, state: State, method: str, subject: object, problem: str) -> AgentError:
        about = f", decision: {subject}" if isinstance(subject, Decision) else ""
        where = f"state {state.code}, seed {self._run.seed}, {self._model.date}{about}"
        return AgentError(f"{type(state).__name__}.{method} ({where}) {problem}")
