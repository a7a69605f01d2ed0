"""The texts of an event or a card, each with the conditions under which it is shown."""

from collections.abc import Iterator
from typing import NamedTuple

from sim.scenario.models.cards import CardEntry, WordsEntry
from sim.scenario.models.common import Text
from sim.scenario.models.effects import choice_in
from sim.scenario.models.schema import EventEntry
from sim.scenario.models.triggers import RateEntry
from sim.scenario.reader.document import KeyPath


class Passage(NamedTuple):
    """A text of an event or a card.

    Attributes:
        path: Where it is written, within its event or card.
        text: The text by language.
        guards: The conditions that hold whenever it is shown.
        moment: When it is shown. For an event: `title`, `plain_title`, `happened`, or `chosen` and an option's id. For a card:
            `dealt` and a wording (`CardEntry.worded`), `taken`, `works` or `fails` and an answer's id, or `left`.
    """

    path: KeyPath
    text: Text
    guards: tuple[str, ...]
    moment: tuple[str, ...]


def _passages(path: KeyPath, entry: object, keys: str, guards: tuple[str | None, ...], *moment: str) -> Iterator[Passage]:
    """Yield the texts that an entry has under some keys, which are separated by spaces."""
    for key in keys.split():
        if text := getattr(entry, key, None):
            yield Passage((*path, key), text, tuple(filter(None, guards)), moment)


def event_passages(event: EventEntry) -> Iterator[Passage]:
    """Yield the titles of an event, its messages and the texts of its choice."""
    choice = choice_in(event.do)
    hazard = event.hazard.condition if isinstance(event.hazard, RateEntry) else None
    guards = event.when, hazard, event.requires, *((choice.presumes, f"present({choice.state})") if choice else ())
    yield from _passages((), event, "title", (*guards, event.presumes), "title")
    yield from _passages((), event, "plain_title", guards, "plain_title")
    for index, effect in enumerate(event.do):
        path = "do", index, effect.key()
        if effect.key() in ("message", "choice"):
            yield from _passages(path, effect.body(), "title text", guards, "happened")
        for name, option in choice.options.items() if choice is not None and effect.key() == "choice" else ():
            yield from _passages((*path, "options", name), option, "title text", (*guards, option.condition), "chosen", name)


def card_passages(card: CardEntry) -> Iterator[Passage]:
    """Yield the texts of a card in all its wordings, and those of its answers and results."""
    dealt = card.guard, card.trigger_condition, card.presumes, "present(me)"
    yield from _passages((), card, "title text stake", dealt, "dealt", "")
    yield from _passages(("speaker",), card.speaker, "line", dealt, "dealt", "")
    wordings: dict[str, list[WordsEntry]] = {"variants": [*card.variants], "again": card.again}
    for key, entries in wordings.items():
        for index, words in enumerate(entries):
            guards = *dealt, getattr(words, "guard", None)
            yield from _passages((key, index), words, "title text stake line left", guards, "dealt", f"{key} {index}")
    for name, answer in card.answers.items():
        yield from _passages(("answers", name), answer, "title button later", (*dealt, answer.guard), "taken", name)
        # By the day of a delayed result, only what is checked again is still certain.
        certain = (card.presumes, "present(me)") if answer.days else (*dealt, answer.guard)
        for way, outcome in (("works", answer.works), ("fails", answer.fails)):
            if outcome is not None:
                yield from _passages(("answers", name, way), outcome, "says", (*certain, outcome.when), way, name)
    yield from _passages(("leave",), card.leave, "says", dealt, "left")
