"""Check that each card can be dealt."""

from collections.abc import Iterator, Mapping

from sim.rules.vocab.cards import ASKED, LEFT
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.models.card_logic.card_conditions import ANSWERED, split_condition
from sim.scenario.models.cards import CardEntry, first_deal
from sim.scenario.reader.document import KeyPath


def cards_never_dealt(view: LintContext) -> None:
    """Report cards whose period contains no dealing day."""
    scenario, last = view.scenario, view.scenario.span.last
    for name, card in scenario.cards.items():
        if name.startswith(ASKED):
            continue  # it appears on whichever day the engine needs the decision
        bookmark = scenario.bookmarks.get(card.bookmark)  # an unknown one has an error of its own
        if bookmark is None or first_deal(card, bookmark, last) is not None:
            continue
        time = f"from {card.since or bookmark.day} to {min(card.until or last, last)}"
        message = (
            f"it is never dealt: cards are dealt on {bookmark.day} and on the first of each later month, and there is "
            f"no such day {time}"
        )
        day = first_deal(card.model_copy(update={"until": None}), bookmark, last)
        hint = "start its date range before the scenario ends" if day is None else f"write `until: {day}`, or a later day"
        view.tell("card-never-dealt", ("cards", name), message, hint, confidence=CERTAIN, at_key=True)


Answers = set[tuple[str, str]]
"""Pairs of a card and one of its answers, or `LEFT`."""


def cards_waiting_in_vain(view: LintContext) -> None:
    """Report cards, answers and wordings that need an earlier answer which no game can give."""
    cards, bookmarks, last = view.scenario.cards, view.scenario.bookmarks, view.scenario.span.last
    games = []
    for start, bookmark in bookmarks.items():
        for state in bookmark.seats:
            deck = {name: card for name, card in cards.items() if card.is_for(start, state)}
            timely = {name: card for name, card in deck.items() if name.startswith(ASKED) or first_deal(card, bookmark, last)}
            games.append((deck, _possible_answers(timely)))
    for name, card in cards.items():
        unmet = [dict(_unmet(name, card, possible)) for deck, possible in games if name in deck]
        if not unmet or not all(unmet):
            continue
        is_dead = all(any(_blocks_card(path) for path in game) for game in unmet)
        for path, other in unmet[0].items():
            is_reported = _blocks_card(path) if is_dead else all(path in game for game in unmet)
            if is_reported and other in cards and not other.startswith(ASKED):  # the game has its own of those
                _report_unmet(view, name, path, other)


def _possible_answers(deck: Mapping[str, CardEntry]) -> Answers:
    """Return the answers that can be given in a game with these cards, by fixed-point iteration."""
    possible: Answers = set()
    while True:
        before = len(possible)
        for name, card in deck.items():
            unmet = [path for path, _ in _unmet(name, card, possible)]
            if not any(map(_blocks_card, unmet)):
                barred = {path[1] for path in unmet if path[0] == "answers"}
                possible |= {(name, answer) for answer in (*card.answers, LEFT) if answer not in barred}
        if len(possible) == before:
            return possible


def _unmet(name: str, card: CardEntry, possible: Answers) -> Iterator[tuple[KeyPath, str]]:
    """Yield the path within a card of each requirement that the possible answers cannot meet, and the card that it names."""
    if card.follows is not None and not any((card.follows.card, answer) in possible for answer in card.follows.after):
        yield ("after", "card"), card.follows.card
    is_single = card.is_called and not card.is_triggered
    comes_once = is_single or (card.once and not card.after_fight and not name.startswith(ASKED))
    for path, part in card.list_guarded():
        for needed in filter(None, map(ANSWERED.fullmatch, split_condition(part.guard) if "answered" in part.guard else ())):
            if needed.groups() not in possible or (needed[1] == name and comes_once):
                yield (*path, "if"), needed[1]


def _blocks_card(path: KeyPath) -> bool:
    """Return whether a requirement applies to the whole card, not to one answer or wording."""
    return path[0] in ("after", "if")


def _report_unmet(view: LintContext, name: str, path: KeyPath, other: str) -> None:
    """Report that the requirement at `path` in the card `name` on the card `other` is never met."""
    effect = {"answers": "this answer is never offered", "variants": "this wording is never used"}.get(str(path[0]))
    if other == name:
        cause, hint = "it needs an answer to this same card, which cannot have been given before", "name an earlier card"
    else:
        cause = f"it needs an answer to {other} that cannot be given first in any game with this card"
        hint = f"check that {other} has the same bookmark and seat, can be dealt, and does not itself wait for this card"
    code = "card-never-dealt" if effect is None else "card-part-unused"
    view.tell(code, ("cards", name, *path), f"{effect or 'the card can never come'}: {cause}", hint, confidence=CERTAIN)
