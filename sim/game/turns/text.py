"""A brief as plain text. The form without effects and chances is for a player that has to judge by the story."""

from collections.abc import Iterable, Iterator, Mapping

from sim.game.briefs.records import Brief, Caption, Effect, Reading, Stand
from sim.game.turns.questions import Description
from sim.narration.names import sentence_case
from sim.scenario.models.name_index import Names
from sim.utils.language.translation import translate

ENDS = (".", "!", "?", "…", "”", "»")


def sentences(*texts: str) -> str:
    """Join the texts that are not empty, and end each as a sentence."""
    return " ".join(text if text.endswith(ENDS) else f"{text}." for text in texts if text)


def effect_texts(effects: Iterable[Effect], note: str = "") -> Iterator[str]:
    """Yield some effects with their figures, except those that a `note` repeats."""
    return (effect.exact or effect.text for effect in effects if effect.exact or effect.text not in note)


def describe_caption(caption: Caption) -> Description:
    """Return an answer with its price, its effects and its figures."""
    title = f"{caption.title} ({caption.price})" if caption.price else caption.title
    figures = "; ".join(f"{label}: {value}" for label, value in caption.figures)
    story = effect_texts(effect for effect in caption.effects if effect.is_story)
    return Description(
        sentences(title, *effect_texts(caption.effects, caption.note), figures, caption.note), {}, sentences(title, *story)
    )


def describe_briefs(briefs: Iterable[Brief], names: Names) -> Description:
    """Return the matter of a question, without its answers."""
    lines = [line for brief in briefs for line in _lines(brief, names) if line[0]]
    return Description(
        "\n".join(text for text, _ in lines), {}, "\n".join(text for text, is_forecast in lines if not is_forecast)
    )


def _lines(brief: Brief, names: Names) -> Iterator[tuple[str, bool]]:
    """Yield each line, and whether it is a forecast."""
    language, title = names.language, " · ".join(filter(None, (brief.kicker, brief.title)))
    yield translate("Card [{id}] {title}", language, id=brief.card, title=title) if brief.card else title, False
    quote = brief.quote and translate("“{line}”", language, line=brief.quote)
    yield from ((text, False) for text in (brief.text, quote, *(text for _, text in brief.lines), brief.note))
    yield from _stands(brief.stands, names)
    for reading in brief.readings:
        yield _reading(reading), bool(reading.figures)
        yield from _stands(reading.stands if reading.stands != brief.stands else {}, names)
    if brief.if_left:
        yield translate("If you pass: {result}", language, result=sentences(*effect_texts(brief.if_left))), True
    yield brief.ask, False


def _reading(reading: Reading) -> str:
    return sentences(f"{reading.heading}: {reading.result}", reading.detail, reading.figures)


def _stands(stands: Mapping[str, Stand], names: Names) -> Iterator[tuple[str, bool]]:
    for state, stand in stands.items():
        name = sentence_case(names.text("states", names.state(state)))
        yield f"* {name} ({state}): {sentences(stand.label, stand.reason, stand.demand, stand.figures)}", True
