"""Detect keys that have no effect where they stand.

Only what the scenario itself writes is reported: a variant may switch off what its parent's keys are for. Loading reports the
keys that contradict another key of their own entry.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import NamedTuple

from pydantic import BaseModel

from sim.scenario.errors import did_you_mean, quote
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.merging.reference_owner import is_measured_by_default
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.document import KeyPath

REMOVE = "remove it"
ORDER_FIELDS = {"value": ("pay", "press", "budget", "contribute"), "whom": ("pay", "press", "mediate")}
"""The kinds of order that read each field."""
EFFECT_FIELDS = (
    ("leader_exit", "recovery", "vacancy", "this effect brings no successor"),
    ("dissolve", "seats", "heir", "the state has no heir"),
)
"""An effect, a field, the field without which that one is not read, and the reason."""


class Stray(NamedTuple):
    """A key without effect, with the reason and the remedy."""

    path: KeyPath
    reason: str
    remedy: str = REMOVE


def keys_without_effect(view: LintContext) -> None:
    """Report the keys without effect. Those with the same reason are listed under the first."""
    scenario, own = view.scenario, view.own or view.written
    own_files = {document.place(()).file for document, _ in own.origins.values()} | {"--set"}
    history = _of_living_history(scenario) if scenario.history == "living" else _of_scripted_history(view)
    first: dict[str, KeyPath] = {}
    sections = _of_organisations(view), _of_the_game(scenario), _of_the_calendar(scenario), _of_resources(scenario)
    for path, reason, remedy in chain(history, *sections, _of_effects(view)):
        if path[2:3] == ("government",) and _is_used_by_the_script(view, str(path[-1])):
            continue
        if view.written.value(path) is not None and view.written.origin(path)[0].place(()).file in own_files:
            message, root = f"it has no effect, because {reason}", first.get(reason)
            view.tell("stray-key", path, message, remedy, confidence=CERTAIN, at_key=True, about=path, because=root)
            first.setdefault(reason, path)


def _is_used_by_the_script(view: LintContext, key: str) -> bool:
    """Return whether a condition reads, or an effect changes, the quantity that a key of a government declares."""
    quantity = "leader_age" if key == "born" else key
    is_read = any(f"{quantity}(" in text for _, text in view.gathered.with_brackets)
    return is_read or any(quantity in change for _, change in view.gathered.changes)


def _given(entry: BaseModel, path: KeyPath, fields: Iterable[str], reason: str, remedy: str = REMOVE) -> Iterator[Stray]:
    """Yield those of an entry's fields that differ from their defaults."""
    for name in fields:
        field = type(entry).model_fields[name]
        if name in entry.model_fields_set and getattr(entry, name) != field.get_default(call_default_factory=True):
            yield Stray((*path, field.alias or name), reason, remedy)


def _of_scripted_history(view: LintContext) -> Iterator[Stray]:
    """A regime, a leader, the patrons and rivalries count here too: for the meters, the texts or the votes."""
    scenario, reason = view.scenario, "the scenario's history is scripted"
    remedy = f"{REMOVE}, or set `history: living`" + ("" if is_measured_by_default(view.written) else " and `reference: own`")
    yield Stray(("reference",), reason, f"{REMOVE}, or set `history: living`")
    for name, state in scenario.states.items():
        path, government = ("states", name, "government"), state.government
        unused = ["successors"] if government.leader else ["successors", "born"]  # a named leader's portrait ages
        yield from _given(government, path, unused, reason, remedy)
        yield from _given(government, path, ["orientation"], reason, remedy if scenario.patrons else REMOVE)
    for name, event in scenario.events.items():
        unused = ["occurs", "risk", "explains"] if event.occurs == "conditioned" else ["explains"]
        yield from _given(event, ("events", name), unused, reason, remedy)
        if event.occurs != "conditioned":
            yield from _given(event, ("events", name), ["risk"], "the event is not conditioned")


def _of_living_history(scenario: Scenario) -> Iterator[Stray]:
    for name, state in scenario.states.items() if scenario.patrons is None else ():
        reason, remedy = "the scenario has no patrons to align with", f"{REMOVE}, or name two states under `patrons`"
        yield from _given(state.government, ("states", name, "government"), ["orientation"], reason, remedy)


def _of_organisations(view: LintContext) -> Iterator[Stray]:
    """A clause that an event or a card may bring in later counts as present."""
    for name, organisation in view.scenario.organisations.items():
        path, charter = ("organisations", name), organisation.charter
        weighted = [state for state, seat in organisation.members.items() if seat.weight != 1.0]
        if weighted and not any(vote.weighted for vote in charter.votes.values()) and not _is_amended(view, name, "weighted"):
            remedy = f"{REMOVE}, or give the charter `votes: {{default: {{rule: majority, weighted: true}}}}`"
            yield from (
                Stray((*path, "members", state, "weight"), f"no vote of {name} is weighted", remedy) for state in weighted
            )
        is_consensus = charter.vote_on("use_of_force").rule in ("consensus", "silence")
        if charter.dissent and not is_consensus and not _is_amended(view, name, "votes"):
            yield Stray((*path, "charter", "dissent"), f"{name} does not decide on force by consensus")
        for organ, entry in charter.organs.items():
            if "propose" in entry.may:
                yield Stray((*path, "charter", "organs", organ, "may", entry.may.index("propose")), "only members table motions")
            if entry.seats is None:
                yield from _given(entry, (*path, "charter", "organs", organ), ["always"], "an organ without `seats` is an office")


def _is_amended(view: LintContext, organisation: str, key: str) -> bool:
    """Return whether an amendment of an organisation's charter sets a key."""
    amendments = [path for path, mapping in view.mappings if "set" in mapping and mapping.get("organisation") == organisation]
    return any(path[: len(one)] == one for path, mapping in view.mappings if key in mapping for one in amendments)


def _of_the_game(scenario: Scenario) -> Iterator[Stray]:
    for name, bookmark in scenario.bookmarks.items():
        if not bookmark.more:
            yield from _given(bookmark, ("bookmarks", name), ["more_share"], "the bookmark has no generic cards")
    for name, card in scenario.cards.items():
        path = ("cards", name)
        if card.is_by_itself:
            yield from _given(card, path, ["rate", "opens"], "the card appears by itself and is not dealt")
        elif card.once:
            yield from _given(card, path, ["again"], "the card is dealt only once", f"{REMOVE}, or set `once: false`")
        for key, answer in card.answers.items():
            if (order := answer.order) is not None:
                unused = [field for field, kinds in ORDER_FIELDS.items() if order.kind not in kinds]
                yield from _given(order, (*path, "answers", key, "order"), unused, f"an order to {order.kind} does not read it")


def _of_the_calendar(scenario: Scenario) -> Iterator[Stray]:
    """Only a pledge makes a member hopeful, a friend or betrayed, and a `thing` only sets asks against each other."""
    if (calendar := scenario.calendar) is None:
        return
    holders = {ask.holder for ask in calendar.asks.values()}
    for state, ally in calendar.allies.items():
        if state not in holders:
            reason, remedy = f"{state} asks for no pledge", f"{REMOVE}, or add an ask with `holder: {state}`"
            yield from _given(ally, ("calendar", "allies", state), ["hopeful", "friend", "betrayed"], reason, remedy)
    things = Counter(ask.thing for ask in calendar.asks.values() if ask.thing)
    for name, ask in calendar.asks.items():
        if ask.thing and things[ask.thing] == 1:
            meant = did_you_mean(ask.thing, [thing for thing in things if thing != ask.thing])
            remedy = meant or f"{REMOVE}, or give a competing ask the same `thing`"
            yield Stray(("calendar", "asks", name, "thing"), f"no other ask is for {quote(ask.thing)}", remedy)


def _of_resources(scenario: Scenario) -> Iterator[Stray]:
    """A garrison belongs to the budget of its first payer for good, so no later effect gives these keys a use."""
    for name, line in scenario.supplies.items():
        if not line.assignable:
            reason, remedy = "the sender cannot withhold lift from the line", f"{REMOVE}, or make the line `assignable`"
            yield from _given(line, ("supplies", name), ["resentment"], reason, remedy)
    payers = {name: garrison.payer or garrison.commander for name, garrison in scenario.garrisons.items()}
    holders = {budget.payer for budget in scenario.budgets.values()}
    for name, payer in payers.items():
        if payer not in holders:
            reason, remedy = f"its first payer, {payer}, holds no budget", f"{REMOVE}, or add a budget with `payer: {payer}`"
            yield from _given(scenario.garrisons[name], ("garrisons", name), ["deduction"], reason, remedy)
    for name, budget in scenario.budgets.items():
        if budget.payer not in payers.values():
            yield from _given(budget, ("budgets", name), ["may_hand_over"], f"{budget.payer} pays no garrison on the first day")


def _of_effects(view: LintContext) -> Iterator[Stray]:
    """Effects are read as written, which covers events, choices, cards and asks alike."""
    for path, effect in view.gathered.effects:
        for key, field, needed, reason in EFFECT_FIELDS:
            if isinstance(body := effect.get(key), dict) and field in body and body.get(needed) is None:
                yield Stray((*path, key, field), reason, f"{REMOVE}, or add `{needed}`")
