"""Keep the generic cards that a game has used as they were, whatever later versions do to them.

Orders and pending results name cards and answers by id. A save therefore holds each generic card that was dealt, together with
the cards that it refers to.
"""

from collections.abc import Iterable, Mapping

from sim.scenario.bytecode.compile_cards import answers_unknown, list_named_answers
from sim.scenario.models.cards import CardEntry


def with_references(names: Iterable[str], cards: Mapping[str, CardEntry]) -> dict[str, CardEntry]:
    """Return the named cards, as far as `cards` has them, and all cards that they follow or remember."""
    result: dict[str, CardEntry] = {}
    pending = sorted(names)
    while pending:
        name = pending.pop()
        if name in cards and name not in result:
            card = result[name] = cards[name]
            pending += [other for _, other, _ in list_named_answers(card)]
    return result


def with_saved_cards(
    installed: Mapping[str, CardEntry], saved: Mapping[str, CardEntry], own: Mapping[str, CardEntry]
) -> Mapping[str, CardEntry]:
    """Return the installed generic cards with the saved ones in their place.

    An installed card that refers to an answer which the saved version of another card lacks cannot come up, and is left out.

    Args:
        installed: The generic cards of this version.
        saved: The generic cards in the save.
        own: The scenario's cards, to which generic cards may also refer.
    """
    if not saved:
        return installed
    cards = {**installed, **saved}
    while True:
        every = {**cards, **own}
        broken = [name for name, card in cards.items() if name not in saved and any(answers_unknown(card, (), every))]
        if not broken:
            return cards
        for name in broken:
            del cards[name]
