"""Format chronicle events as sentences, by filling in the templates of `sim.vocab.events`, and as JSON-compatible values."""

import re
from collections import namedtuple
from collections.abc import Callable, Mapping
from functools import cache
from string import Formatter
from types import MappingProxyType
from typing import NamedTuple

import numpy as np

from sim.report.deals import payment_words, term_words
from sim.report.history_phrases import OF_LIVING_HISTORY, POSTPONED, REWORDED, SETTLEMENTS, SUCCESSION
from sim.report.motions import finding_words, motion_phrase
from sim.report.names import date_text, describe_clause, display_name, sentence_case, state_or
from sim.report.phrases import (
    ASKED,
    BECAUSE,
    CLAIMS,
    CONCERNS,
    CRISES,
    ENDINGS,
    EXITS,
    OVER,
    RUSSIAN,
    SPOKE,
    listed,
    with_article,
)
from sim.scenario.models.name_index import Names
from sim.vocab import deals, kinds
from sim.vocab.events import EVENTS
from sim.vocab.number_format import percent
from sim.world.tables.log import CHRONICLE

UNASKED = (kinds.E_SPOKE, kinds.E_TABLED)
"""Events whose value is one of `kinds.CONCERNS`."""
STATEMENT_ISSUED = "{organisation} issues {motion} ({value:.0f} in favour)"
"""The English template for an adopted statement, which is issued rather than approved."""
Asked = Mapping[int, str]
NOTHING_KNOWN: Asked = MappingProxyType({})


Row = namedtuple("Row", [field.name for field in CHRONICLE.fields])  # type: ignore[bad-class-definition]
"""A chronicle row as Python values. Field access on a NumPy record is about a hundred times slower."""


class EventContext(NamedTuple):
    """The context for formatting an event: its row, the scenario's names and the formatting options."""

    row: np.record | Row
    names: Names
    motion: str = ""
    of_hundred: bool = False
    language: str = "en"
    group: tuple[int, ...] = ()
    """The states that did the same on the same day, if they share one sentence."""

    def state(self, place: int) -> str:
        """Return the display name of a state, or "" for none."""
        name = self.names.text("states", int(place), self.language)
        return with_article(name) if self.language == "en" else name


THOUSANDS = {"en": ",", "ru": "\N{NO-BREAK SPACE}"}
"""The separator of thousands. In Russian a comma is the decimal mark."""


def motion_words_of(told: EventContext) -> str:
    """Describe the motion that an event is about, as far as its row identifies it."""
    row, names = told.row, told.names
    if row.kind == kinds.E_PROPOSAL_OPENED:
        if told.motion and row.detail == kinds.NO_INSTRUMENT and row.value in (kinds.USE_OF_FORCE, kinds.AID, kinds.PROCEDURE):
            return told.motion  # a ruling or routine business, which the row does not identify
        matter = int(row.value) if 0 <= row.value < len(kinds.MATTERS) else kinds.PROCEDURE
        return motion_phrase(matter, int(row.detail), int(row.whom), names)
    if row.kind == kinds.E_INADMISSIBLE:
        if told.language == "ru":
            return told.motion or f"{'помощь' if row.subject > 0 else 'перемена в членстве'} ({told.state(row.who)})"
        return (
            told.motion or ("help for" if row.subject > 0 else "a change in the membership of") + f" {state_or(names, row.who)}"
        )
    if 0 < row.detail < len(kinds.INSTRUMENTS):
        return motion_phrase(kinds.AID, int(row.detail), int(row.who), names)
    if told.language == "ru":
        return told.motion or "предложение" + (f" ({told.state(row.who)})" if row.who >= 0 else "")
    return told.motion or "a motion" + (f" concerning {state_or(names, row.who)}" if row.who >= 0 else "")


def detail_words(told: EventContext) -> str:
    """Describe the `detail` field of an event, or return "" if it has none."""
    sort, detail = EVENTS[told.row.kind].detail, int(told.row.detail)
    words = kinds.DETAILS.get(sort, ())
    if not 0 < detail < len(words):
        return ""
    if sort == "reason":
        return BECAUSE[told.language][detail]
    if sort == "instrument":
        return ASKED[told.language].get(detail, display_name(words[detail]))
    if sort in OF_LIVING_HISTORY:
        return OF_LIVING_HISTORY[sort][told.language][detail]
    word = display_name(words[detail])
    return RUSSIAN.get(word, word) if told.language == "ru" else word


def crisis_words(told: EventContext) -> str:
    """Describe the start or end of a crisis."""
    table = CRISES if told.row.kind == kinds.E_CRISIS_OPENED else OVER
    return fill_first_complete(table[told.language].get(kinds.CRISIS_KINDS[told.row.detail], ("{who}",)), told)


def strength_words(told: EventContext) -> str:
    """Format a strength: from 0 to 1 in the chronicle, and out of 100 on the screens."""
    return f"{100 * told.row.value:.0f}" if told.of_hundred else f"{told.row.value:.2f}"


def script_text(names: Names, sort: str, event: int, number: int | None = None, language: str = "en") -> str:
    """Return a text of a scripted event (a message, its choice or an option), or "". `Names.title` gives its title."""
    if not 0 <= event < len(names.events):
        return ""
    name = names.events[event]
    return names.words(sort, name if number is None else f"{name}/{number}", language)


def title_words(context: EventContext) -> str:
    """Return the title of the scripted event that a row is about. An averted one has the title that it had in history."""
    row = context.row
    is_plain = bool(row.detail) if row.kind == kinds.E_HAPPENED else False if row.kind == kinds.E_AVERTED else None
    return context.names.title(int(row.subject), context.language, is_plain)


def name_of(sort: str) -> Callable[[EventContext], str]:
    """Return a formatter that names the entity of type `sort` indexed by an event's subject, or gives "" if there is none."""

    def words(told: EventContext) -> str:
        place = int(told.row.subject)
        return told.names.text(sort, place, told.language) if 0 <= place < len(getattr(told.names, sort)) else ""

    return words


WORDS: dict[str, Callable[[EventContext], str]] = {
    "who": lambda told: listed([told.state(place) for place in told.group or (told.row.who,)], told.language),
    "whom": lambda told: told.state(told.row.whom),
    "former": lambda told: told._replace(names=told.names.on(told.row.day, told.row.serial - 1)).state(told.row.who),
    "organisation": lambda told: (
        told.names.called(int(told.row.organisation), int(told.row.day), told.language) if told.row.organisation >= 0 else ""
    ),
    "treaty": lambda told: (
        told.names.treaty(int(told.row.organisation), int(told.row.day), told.language) if told.row.organisation >= 0 else ""
    ),
    "detail": detail_words,
    "help": detail_words,
    "crisis": crisis_words,
    "deed": lambda told: fill_first_complete(
        SPOKE[told.language].get(int(told.row.detail), SPOKE[told.language][kinds.STATEMENT]), told
    ),
    "concern": lambda told: CONCERNS[told.language][int(told.row.value)] if told.row.kind in UNASKED else "",
    "motion": motion_words_of,
    "finding": lambda told: finding_words(int(told.row.detail), int(told.row.who), told.names, told.language),
    "payment": lambda told: payment_words(int(told.row.detail) // deals.TERM_BASE, float(told.row.value), told.language),
    "request": lambda told: term_words(int(told.row.detail) % deals.TERM_BASE, told.language),
    "promise": lambda told: term_words(int(told.row.detail), told.language),
    "strength": strength_words,
    "share": lambda told: percent(float(told.row.value)),
    "troops": lambda told: f"{told.row.value:,.0f}".replace(",", THOUSANDS[told.language]) if told.row.value >= 0.5 else "",
    "clause": lambda told: (
        "" if told.row.who >= 0 else describe_clause(int(told.row.detail), float(told.row.value), told.names, told.language)
    ),
    "attack": lambda told: ("the attack on" if told.language == "en" else "нападение на") if told.row.whom >= 0 else "",
    "exit": lambda told: EXITS[told.language].get(int(told.row.detail), ""),
    "ending": lambda told: (
        fill_first_complete(ENDINGS[told.language][int(told.row.detail)], told)
        if told.row.detail in ENDINGS[told.language]
        else ""
    ),
    "claim": lambda told: CLAIMS[told.language][int(told.row.detail)],
    "base": name_of("bases"),
    "piece": name_of("pieces"),
    "unit": name_of("units"),
    "route": name_of("routes"),
    "stock": name_of("stocks"),
    "budget": name_of("budgets"),
    "garrison": name_of("garrisons"),
    "event": title_words,
    "message": lambda told: told.names.message(int(told.row.subject), int(told.row.detail), told.language) or "",
    "choice": lambda told: script_text(told.names, "choices", int(told.row.subject), None, told.language),
    "option": lambda told: (
        script_text(told.names, "options", int(told.row.subject), int(told.row.detail), told.language)
        or f"option {told.row.detail + 1}"
    ),
}
"""The formatter of each `{field}` in `sim.vocab.events`; each returns "" if unknown. `{value}` is the event's value."""

ARBITER_INFORMED = {
    "en": "{organisation} is informed of the collective measures for {who}",
    "ru": "{organisation}: получено уведомление о коллективных мерах ({who})",
}
"""A casus foederis is logged a second time, for the organisation to which the charter requires a report."""

UNKNOWN = {
    "en": {
        "who": "a state", "whom": "a state", "organisation": "the organisation", "treaty": "the treaty", "detail": "something",
        "crisis": "a crisis", "finding": "the crisis is a graver case",
    },
    "ru": {
        "who": "государство", "whom": "государство", "organisation": "организация", "treaty": "договор", "detail": "нечто",
        "crisis": "кризис", "finding": "кризис серьёзнее, чем считалось",
    },
}  # fmt: skip
"""Default text for an unknown field, if the template gives none."""
_VERB = re.compile(r"<([^<>|]*)\|([^<>|]*)>")


class TemplateSegment(NamedTuple):
    """A segment of a template: literal text, then a field with its format and its fallback text."""

    text: str
    word: str
    format: str
    otherwise: str


@cache
def parts_of(sentence: str) -> tuple[tuple[bool, tuple[TemplateSegment, ...]], ...]:
    """Split a template at its optional sections (in square brackets), and return (is optional, parts) for each section."""
    cut = []
    for number, stretch in enumerate(re.split(r"[\[\]]", sentence)):
        parts = []
        for text, field, form, _ in Formatter().parse(stretch):
            word, _, otherwise = (field or "").partition("|")
            parts.append(TemplateSegment(text, word, form or "", otherwise))
        cut.append((number % 2 == 1, tuple(parts)))
    return tuple(cut)


def filled(sentence: str, told: EventContext) -> tuple[str, bool]:
    """Fill in a template. Return the text and whether all required fields were known."""
    written, whole = "", True
    for optional, parts in parts_of(sentence):
        said, known = "", True
        for part in parts:
            word = format(told.row.value, part.format) if part.word == "value" else WORDS[part.word](told) if part.word else ""
            known = known and bool(word or not part.word)
            said += part.text + (word or part.otherwise or UNKNOWN[told.language].get(part.word, ""))
        written += said if known or not optional else ""
        whole = whole and (known or optional)
    return written, whole


@cache
def with_verbs(sentence: str, is_one: bool) -> str:
    """Resolve the `<singular|plural>` verb forms in a template."""
    return _VERB.sub(r"\1" if is_one else r"\2", sentence)


def fill_first_complete(sentences: tuple[str, ...], told: EventContext) -> str:
    """Fill in the first template whose fields are all known, or else the last one."""
    written = ""
    for text in sentences:
        written, whole = filled(with_verbs(text, len(told.group) < 2), told)
        if whole:
            break
    return written


def sentence(event: np.record, names: Names, asked: Asked = NOTHING_KNOWN, of_hundred: bool = False, motion: str = "") -> str:
    """Format one event as a sentence, without its date.

    Args:
        event: A row of the chronicle.
        names: The scenario's names, which also determine the language, with the run's renamings (`Names.with_renames`).
        asked: Descriptions of the motions that were ruled on (`motions.asked`).
        of_hundred: Show strengths as on the screens: 40 instead of 0.40.
        motion: What the event is about, if it has no motion of its own.
    """
    motion = motion or (asked.get(int(event.subject), "") if event.subject > 0 else "")
    row = Row(*event.item())
    told = EventContext(row, names.on(row.day, row.serial), motion, of_hundred, names.language)
    return format_event(told)


def format_event(told: EventContext) -> str:
    """Format an event as a sentence, using the options in its context."""
    templates = REWORDED[told.language].get(int(told.row.kind)) or EVENTS[told.row.kind].sentences[told.language]
    if told.row.kind == kinds.E_LEADER_LEFT and told.row.subject < 0:
        templates = (SUCCESSION[told.language],)
    if told.row.kind == kinds.E_AVERTED and told.row.whom >= 0:
        templates = (POSTPONED[told.language],)
    if told.row.kind == kinds.E_DISPUTE_SETTLED and told.row.subject < 0 and told.row.detail > 0:
        templates = (SETTLEMENTS[told.language][int(told.row.detail)],)
    if told.language == "en" and told.row.kind == kinds.E_PASSED and told.row.detail == kinds.STATEMENT:
        templates = (STATEMENT_ISSUED,)
    if told.row.kind == kinds.E_CASUS_FOEDERIS and told.names.is_arbiter(int(told.row.organisation)):
        templates = (ARBITER_INFORMED[told.language],)
    return sentence_case(fill_first_complete(templates, told))


def line(event: np.record, names: Names, asked: Asked = NOTHING_KNOWN) -> str:
    """Format one event as a dated line of the chronicle."""
    return f"{date_text(event.day)}  {sentence(event, names, asked)}"


def as_values(event: np.record, names: Names, asked: Asked = NOTHING_KNOWN) -> dict[str, object]:
    """Return one event as JSON-compatible values, for JSON Lines output."""
    return {
        "serial": int(event.serial),
        "date": date_text(event.day),
        "kind": kinds.EVENT_KINDS[event.kind],
        "who": names.states[event.who] if event.who >= 0 else None,
        "whom": names.states[event.whom] if event.whom >= 0 else None,
        "organisation": names.organisations[event.organisation] if event.organisation >= 0 else None,
        "subject": int(event.subject),
        "detail": int(event.detail),
        "value": float(event.value),
        "text": sentence(event, names, asked),
    }
