"""A decision as an agent sees it: the options, what it is about, and how the built-in judgement weighs it."""

import datetime
from collections.abc import Callable
from functools import cached_property
from typing import NamedTuple

import numpy as np

from sim.agents.look_ahead import Question
from sim.agents.news import Offer, offer_from_rows
from sim.agents.records import Crisis, Motion, crisis_from_row, motion_from_row
from sim.narration.standoffs import Relief, read_relief
from sim.rules.orders.dispatch import option_names
from sim.rules.orders.initiatives import OPTIONS
from sim.rules.vocab import deals, kinds, questions
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names

KINDS = {
    kinds.DECISION_KINDS[kind]: kind
    for kind in (
        kinds.APPEAL, kinds.VOTE, kinds.CONTRIBUTE, kinds.CONSENT, kinds.ESCALATE, kinds.ATTACK, kinds.DEAL, kinds.KEEP,
        kinds.CHANGE_MEMBERSHIP, kinds.RENEW, kinds.SIGN_TREATY, kinds.CHOOSE, kinds.OWN_HELP, kinds.PRICE,
    )
}  # fmt: skip
"""The kinds of decision that an agent can be asked, by name."""
OPT_IN = ("own_help", "price")
"""The kinds that an agent is asked only if it names them in `decides`, so that one written before them behaves as it did."""
OTHERWISE = {kinds.VOTE: kinds.NO, kinds.ESCALATE: kinds.STAND_DOWN, kinds.CHANGE_MEMBERSHIP: kinds.STAY}
"""The option that has the remaining probability, where it is not the first."""


class Circumstances(NamedTuple):
    """What a decision is about."""

    motion: Motion | None
    crisis: Crisis | None
    other: str | None
    event: str | None
    relief: Relief | None = None
    price: float | None = None


def circumstances(space: StateBuffer, names: Names, question: Question) -> Circumstances:
    """Look up what a question is about in the world of its morning."""
    world, kind, subject = space.world, question.kind, question.subject
    motion, serial, other, event = None, 0, question.whom, -1
    if kind == kinds.VOTE and (row := _row(world.proposals, subject)) is not None:
        motion, serial, other = motion_from_row(row, names), int(row["crisis"]), int(row["target"])
    elif kind == kinds.CONTRIBUTE and (row := _row(world.deployments, subject)) is not None:
        serial, other = int(row["crisis"]), int(row["host"])
    elif kind == kinds.CONSENT and question.organisation < 0:
        other = int(world.bases["holder"][subject])
    elif kind in (kinds.APPEAL, kinds.CONSENT, kinds.ESCALATE, kinds.OWN_HELP, kinds.PRICE):
        serial = subject
    elif kind in (kinds.CHOOSE, kinds.ATTACK):
        event = subject if kind == kinds.CHOOSE else subject - 1
    crisis, price = None, None
    if serial and (row := _row(world.crises, serial)) is not None:
        crisis, event = crisis_from_row(row, names), int(row["event"])
        price = float(row["price"]) if kind == kinds.PRICE else None
        if kind in (kinds.APPEAL, kinds.ESCALATE):
            other = int(row["aggressor" if kind == kinds.APPEAL else "target"])
    relief = read_relief(world, serial) if kind == kinds.ESCALATE and question.organisation >= 0 else None
    ids = names.states[other] if other >= 0 else None, names.events[event] if event >= 0 else None
    return Circumstances(motion, crisis, *ids, relief, price)


def _row(table: np.ndarray, serial: int) -> np.record | None:
    found = np.flatnonzero(table["serial"] == serial)
    return table[found[0]] if len(found) else None


class Decision:
    """A decision that a state takes today.

    Attributes:
        kind: A name from `KINDS`.
        state: The id of the state that decides.
        date: Today.
        organisation: The id of the organisation concerned, or None.
        other: The id of the other state concerned, or None: the subject of a motion, the host of a force, the target of an
            attack or escalation, the aggressor in an appeal, the holder of a base, the ally that asks a price, or the
            other party to a deal.
        motion: The motion of a vote, else None.
        crisis: The crisis behind the decision, or None.
        event: The id of the scripted event behind it, or None.
        relief: If `escalate` is the reaction to a council's answer, the allied troops that the attacker faces; else None.
        price: For `price`, the dependence on the other state that a yes adds, from 0 to 1; else None.
        value: For `contribute`, the troops that are requested; for `own_help` and `price`, those that would fight.
        subject: The serial of its motion, crisis, force or deal, as `AllianceModel.order` takes it.
    """

    def __init__(self, question: Question, about: Circumstances, names: Names, day: int, moves: Callable[[], int]) -> None:
        """Wrap a question. `moves` returns the lawful options of a yearly review of membership, as bits."""
        self._question, self._names, self._moves = question, names, moves
        self.kind = kinds.DECISION_KINDS[question.kind]
        self.state = names.states[question.state]
        self.date = datetime.date.fromordinal(day)
        self.organisation = names.organisations[question.organisation] if question.organisation >= 0 else None
        self.motion, self.crisis, self.other, self.event, self.relief, self.price = about
        self.subject, self.value = question.subject, question.value

    @cached_property
    def numbers(self) -> dict[str, int]:
        """The engine's number of each available option."""
        question = self._question
        legal = question.legal or self._moves()
        numbers = [number for number in range(legal.bit_length()) if legal >> number & 1]
        if question.kind == kinds.CHOOSE:
            return {self._names.words("option_ids", f"{self.event}/{number}"): number for number in numbers}
        return dict(zip(option_names(question.kind, legal), numbers, strict=True))

    @property
    def options(self) -> tuple[str, ...]:
        """The names of the available options."""
        return tuple(self.numbers)

    @cached_property
    def probabilities(self) -> dict[str, float]:
        """The probability with which the built-in judgement takes each option.

        For a vote or a contingent, it is conditional on the state's earlier votes in the same crisis.
        For a membership move that no invitation prompts, it is the chance within a year at today's rates.
        """
        kind, numbers = self._question.kind, self.numbers
        recorded = self._question.page.table("chances")["probability"][self._question.row].tolist()
        chances = {number: recorded[number] for number in numbers.values()}
        # What the law bars falls to the lowest lawful option, as in `sim.rules.judgement.answers`.
        otherwise = OTHERWISE.get(kind, 0) if OTHERWISE.get(kind, 0) in chances else min(chances)
        if kind != kinds.CHOOSE or not any(chances.values()):
            chances[otherwise] = 0.0
            chances[otherwise] = max(0.0, 1.0 - sum(chances.values()))
        total = sum(chances.values())
        return {name: chances[number] / total for name, number in numbers.items()}

    @cached_property
    def motives(self) -> dict[str, float]:
        """The built-in motives that are not zero, in logits, strongest first. A scenario's choice has none.

        Positive values favour saying yes, appealing, attacking, escalating or being a member.
        """
        kind, page, row = self._question.kind, self._question.page, self._question.row
        if kind == kinds.VOTE:
            vote = page.table("question_votes")[row]
            terms = {name: float(vote[f"term_{name}"]) for name in kinds.VOTE_TERMS}
        elif kind == kinds.DEAL:
            deal = page.table("question_deals")[row]
            terms = {name: float(deal[f"motive_{name}"]) for name in deals.MOTIVES}
        else:
            terms = dict(zip(questions.MOTIVES, page.table("motives")["weight"][row].tolist(), strict=True))
        return {name: value for name, value in sorted(terms.items(), key=lambda term: -abs(term[1])) if value}

    @cached_property
    def offer(self) -> Offer | None:
        """The offer to answer, or the deal in which a base was promised; else None."""
        kind, page, row = self._question.kind, self._question.page, self._question.row
        if kind not in (kinds.DEAL, kinds.KEEP):
            return None
        return offer_from_rows(page.table("question_deals")[row], page.table("question_promises")[row], self._names)

    def order_option(self, option: str) -> str:
        """Return the name that `AllianceModel.order` has for one of `options`."""
        return OPTIONS[self._question.kind][self.numbers[option]]

    def __str__(self) -> str:
        """Describe the decision in a few words, such as `vote on peacekeepers (KAZ)`."""
        what = self.event if self.kind == "choose" else None
        if self.motion is not None:
            what = self.motion.matter if self.motion.instrument == "none" else self.motion.instrument
            what = f"a claim of {self.motion.claim}" if self.motion.claim else what
        if self.relief is not None:
            what = "the allies' answer"
        return self.kind + (f" on {what}" if what else "") + (f" ({self.other})" if self.other else "")

    def __repr__(self) -> str:
        """Return the state, the day, the decision and its options."""
        return f"<Decision of {self.state} on {self.date}: {self}; {', '.join(self.options)}>"
