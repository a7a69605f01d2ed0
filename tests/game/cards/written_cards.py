"""Games with cards that a test writes itself."""

from typing import Any

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.dealing import available_cards
from sim.game.session import Game
from sim.scenario.models.cards import CardEntry

WAIT = {"title": "Wait", "works": {"says": "You wait.", "do": [{"shift": {"legitimacy": "me", "by": 0.01}}]}}


def january(*states: str, seed: int = 3) -> Game:
    """A game on 5 January 2022, the day on which Kazakhstan is asked whether to appeal."""
    return Game.start("real-timeline", seed, dict.fromkeys(states or ("KAZ",), "person"), bookmark="bloody-january")


def card_with(answer: dict[str, Any], **keys: Any) -> CardEntry:
    """A card whose answer `it` is the given one, beside the answer `wait`."""
    plain = {
        "bookmark": "bloody-january", "seats": ["KAZ"], "place": "capital", "speaker": {"office": "minister"}, "title": "Test",
        "text": "A test.", "stake": "A test", "leave": {"says": "Nothing."},
        "answers": {"it": {"title": "Do it", "works": {"says": "Done."}} | answer, "wait": WAIT},
    }  # fmt: skip
    return CardEntry.model_validate(plain | keys)


def add(cabinet: Cabinet, card: CardEntry, name: str = "test") -> None:
    """Add a written card to a government's deck."""
    cabinet.cards[name] = card
    cabinet.own |= {name}
    if card.follows is not None:
        cabinet.sequels.append((name, card.follows))
    elif not card.is_by_itself:
        cabinet.dealable[name] = card


def in_hand(cabinet: Cabinet, answer: dict[str, Any], **keys: Any) -> Cabinet:
    """Put the card `test` into a government's hand, in place of all dealt cards."""
    cabinet.dealable.clear()
    cabinet.deal_cards()
    add(cabinet, card_with(answer, **keys))
    assert cabinet.put("test")
    cabinet.dealable.clear()
    return cabinet


def does(*effects: dict[str, Any], **keys: Any) -> dict[str, Any]:
    """An answer with these effects on success."""
    return {"works": {"says": "Done.", "do": list(effects), **keys}}


def candidates(cabinet: Cabinet) -> list[tuple[str, str]]:
    """Every card that could be dealt today, each with the state that it is about."""
    return [(name, whom) for name in available_cards(cabinet) if (whom := cabinet.find_subject(name)) is not None]
