"""Detect texts whose wording takes for granted what no condition ensures, or claims what no effect does."""

from collections.abc import Iterable

from sim.scenario.bytecode.compile_cards import Deck
from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.bytecode.satisfiability import is_possible, negated
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import LIKELY
from sim.scenario.models.card_logic.card_conditions import split_condition
from sim.scenario.models.card_logic.card_events import PREFIX
from sim.scenario.models.effects import choice_in
from sim.scenario.models.encoder import Instruction
from sim.scenario.models.facts import FactEntry
from sim.scenario.passages import Passage, card_passages, event_passages
from sim.scenario.presumptions import FactWordings, Presumption, unsupported_claims
from sim.scenario.reader.discovery import shipped
from sim.scenario.reader.document import KeyPath


def undeclared_presumptions(view: LintContext) -> None:
    """Report, once for each event or card and fact, a phrase of the fact in a text whose conditions do not imply it."""
    scenario, wordings = view.scenario, FactWordings(_checked_facts(view))
    if not wordings:
        return
    for name, event in scenario.events.items():
        if not name.startswith(PREFIX):  # a card's hidden event repeats the card's text
            choice = choice_in(event.do)
            found = wordings.presumptions(list(event_passages(event)), is_asked=choice is not None)
            _report(view, ("events", name), found, [choice.state if choice else view.names.states[0]], "")
    for name, card in scenario.cards.items():
        other = next((state for state in scenario.states if state not in card.seats), "")
        found = wordings.presumptions(list(card_passages(card)), is_asked=True)
        _report(view, ("cards", name), found, card.seats, card.about if card.about in scenario.states else other)


def _checked_facts(view: LintContext) -> dict[str, FactEntry]:
    """Return the facts whose wording is checked. A mod need not ensure an inherited one just to name an organisation."""
    facts = view.scenario.facts
    if view.own is None or view.named in shipped():
        return facts
    names = {form for name in view.scenario.organisations for form in (name, f"the {name}")}
    return {name: fact for name, fact in facts.items() if view.own.value(("facts", name)) or names.isdisjoint(fact.wording)}


def _report(view: LintContext, entry: KeyPath, found: Iterable[Presumption], seats: list[str], whom: str) -> None:
    """Report the presumptions of one event or card that can be false for one of the governments that see it."""
    reported = set()
    for passage, phrase, fact in found:
        if fact not in reported and any(_can_be_false(view, passage, fact, seat, whom) for seat in seats):
            reported.add(fact)
            message = f'"{phrase}" presumes the fact {fact}, which may not hold when this is shown'
            hint = f"{_remedy(entry, passage, f'fact({fact})')}, reword it, or list a phrase under facts.{fact}.except"
            view.tell("undeclared-presumption", (*entry, *passage.path), message, hint, confidence=LIKELY, at_key=True)


def _remedy(entry: KeyPath, passage: Passage, condition: str) -> str:
    if entry[0] == "cards":
        return f"add `presumes: {condition}` to the card"
    if "choice" in passage.path:
        return f"add `presumes: {condition}` to the choice"
    retitle = ", or `presumes` and a `plain_title`" if passage.path == ("title",) else ""
    return f"add `if: {condition}` to the event{retitle}"


def _can_be_false(view: LintContext, passage: Passage, fact: str, seat: str, whom: str) -> bool:
    """Return whether a passage's conditions can hold without the fact. Invalid conditions are reported elsewhere."""
    if any(f"fact({fact})" in split_condition(guard) for guard in passage.guards):
        return False
    deck = Deck(view.scenario, view.names, seat)
    deck.bind(whom)
    conditions: list[list[Instruction]] = [deck.compile_guard(text, ()) for text in passage.guards]
    conditions.append(negated(compile_condition(view.scenario.facts[fact].condition, deck.lookup, ())))
    return not deck.lookup.missteps and is_possible(conditions)


def cards_with_empty_claims(view: LintContext) -> None:
    """Report results that name troops, a base, a treaty, land, money or a council's decision without a matching effect."""
    for name, card in view.scenario.cards.items():
        for claim in unsupported_claims(card):
            view.tell("card-claim", ("cards", name, *claim.path), claim.message, claim.remedy, confidence=LIKELY)
