"""Format chronicle events as sentences, from the templates of `sim.rules.vocab.events`, and as JSON-compatible values."""

from collections import namedtuple
from collections.abc import Callable, Iterator, Mapping
from types import MappingProxyType
from typing import NamedTuple

import numpy as np

from sim.narration import phrases
from sim.narration.deals import payment_words, term_words
from sim.narration.front_captures import find_place, name_place
from sim.narration.history_phrases import ALARMS, OF_LIVING_HISTORY, POSTPONED, SETTLEMENTS, SUCCESSION
from sim.narration.motions import finding_words, motion_phrase
from sim.narration.names import date_text, describe_clause, instrument_words, sentence_case, state_in_sentence, state_or
from sim.narration.outcomes import ENDINGS
from sim.narration.rounds import reason_words, wave_words
from sim.narration.templates import CONTEXT, fill_template
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.contingents import AFTER_LOSSES
from sim.rules.vocab.events import EVENTS
from sim.rules.vocab.number_format import percent
from sim.rules.vocab.theatre import THOUSANDTHS
from sim.rules.world.tables.log import CHRONICLE
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import format_number, list_names, translate, translate_message

UNASKED = (kinds.E_SPOKE, kinds.E_TABLED)
"""Events whose value is one of `kinds.CONCERNS`."""
STATEMENT_ISSUED = Message("{organisation} issues {motion} ({value:.0f} in favour)", context="chronicle")
"""The template for an adopted statement, which is issued rather than approved."""
ARBITER_INFORMED = Message("{organisation} is informed of the collective measures for {who}", context="chronicle")
"""A casus foederis is logged a second time, for the organisation to which the charter requires a report."""
LOSSES_TOO_HIGH = Message("{who} will bear no more losses, and brings its troops home from {whom}", context="chronicle")
"""The template for an expedition that leaves a fight without an order."""
DETAIL_WORDS = OF_LIVING_HISTORY | {"outcome": translatable(kinds.OUTCOMES, context="outcome")}
"""The vocabularies of an event's `detail` that have words of their own. Each name is the context of its words."""
Asked = Mapping[int, str]
NOTHING_KNOWN: Asked = MappingProxyType({})


Row = namedtuple("Row", [field.name for field in CHRONICLE.fields], defaults=(0, 0, -1))  # type: ignore[bad-class-definition]
"""A chronicle row as Python values. Field access on a NumPy record is about a hundred times slower.

By default it has no `crisis`, `motion` or `event`.
"""


class EventContext(NamedTuple):
    """The context for formatting an event: its row, the scenario's names and the formatting options."""

    row: np.record | Row
    names: Names
    motion: str = ""
    of_hundred: bool = False
    language: str = "en"
    group: tuple[int, ...] = ()
    """The states that did the same on the same day, if they share one sentence."""

    def state(self, index: int) -> str:
        """Return the display name of a state, or "" for none."""
        return state_in_sentence(self.names, index, self.language)


def motion_words_of(context: EventContext) -> str:
    """Describe the motion that an event is about, as far as its row identifies it."""
    row, names = context.row, context.names
    if row.kind == kinds.E_PROPOSAL_OPENED:
        if context.motion and row.detail == kinds.NO_INSTRUMENT and row.value in (kinds.USE_OF_FORCE, kinds.AID, kinds.PROCEDURE):
            return context.motion  # a ruling or routine business, which the row does not identify
        matter = int(row.value) if 0 <= row.value < len(kinds.MATTERS) else kinds.PROCEDURE
        return motion_phrase(matter, int(row.detail), int(row.whom), names)
    if row.kind != kinds.E_INADMISSIBLE and 0 < row.detail < len(kinds.INSTRUMENTS):
        return motion_phrase(kinds.AID, int(row.detail), int(row.who), names)
    state, language = state_or(names, row.who), context.language
    if context.motion:
        return context.motion
    if row.kind == kinds.E_INADMISSIBLE:
        return translate(
            "help for {state}" if row.subject > 0 else "a change in the membership of {state}", language, state=state
        )
    return translate("a motion concerning {state}" if row.who >= 0 else "a motion", language, context="motion", state=state)


def detail_words(context: EventContext) -> str:
    """Describe the `detail` field of an event, or return "" if it has none."""
    vocabulary, detail = EVENTS[context.row.kind].detail, int(context.row.detail)
    terms = kinds.DETAILS.get(vocabulary, ())
    if not 0 < detail < len(terms):
        return ""
    if vocabulary == "reason":
        return translate(phrases.BECAUSE[detail], context.language)
    if vocabulary == "instrument":
        return instrument_words(detail, context.language)
    if vocabulary in DETAIL_WORDS:
        return translate(DETAIL_WORDS[vocabulary][detail], context.language)
    return translate_message(terms[detail], context.language)


def crisis_words(context: EventContext) -> str:
    """Describe the start or end of a crisis."""
    table = phrases.CRISES if context.row.kind == kinds.E_CRISIS_OPENED else phrases.OVER
    return fill_first_complete(table.get(kinds.CRISIS_KINDS[context.row.detail], ("{who}",)), context)


def strength_words(context: EventContext) -> str:
    """Format a strength: from 0 to 1 in the chronicle, and out of 100 on the screens."""
    return f"{100 * context.row.value:.0f}" if context.of_hundred else format_number(context.row.value, context.language, 2)


def share_words(context: EventContext) -> str:
    """Format a share. One that is reported because it falls short of the whole is never rounded up to 100 %."""
    is_shortfall = context.row.kind in (kinds.E_BUDGET_SHORT, kinds.E_AMENDED)
    return percent(min(float(context.row.value), 0.99) if is_shortfall else float(context.row.value))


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

    def words(context: EventContext) -> str:
        index = int(context.row.subject)
        return context.names.text(sort, index, context.language) if 0 <= index < len(getattr(context.names, sort)) else ""

    return words


def calendar_text(sort: str) -> Callable[[EventContext], str]:
    """Return a formatter for a text of the ask or motion that is an event's subject."""
    return lambda context: context.names.words(sort, str(context.row.subject), context.language)


def odds_words(odds: float, language: str) -> str:
    """Return a ratio of forces as "2.5 to 1" or "1 to 12"."""
    larger = max(odds, 1.0 / max(odds, 0.001))
    number = format_number(larger, language, int(larger < 10.0))
    return translate("{n} to 1", language, n=number) if odds >= 1.0 else translate("1 to {n}", language, n=number)


def place_words(context: EventContext) -> str:
    """Name the place that changes hands in an event, or return "" if the scenario does not know it."""
    row = context.row
    place = find_place(context.names, int(row.detail), int(row.value), int(row.who))
    return "" if place is None else name_place(context.names, place, int(row.day), context.language)


def alarm_words(context: EventContext) -> str:
    """Name the deed that a state answers, or return "" if the row has no known cause or victim."""
    cause, victim = ALARMS.get(int(context.row.detail)), int(context.row.subject)
    return (
        translate(cause, context.language, victim=context.state(victim))
        if cause and 0 <= victim < len(context.names.states)
        else ""
    )


WORDS: dict[str, Callable[[EventContext], object]] = {
    "value": lambda context: context.row.value,
    "who": lambda context: list_names(map(context.state, context.group or (context.row.who,)), context.language),
    "whom": lambda context: context.state(context.row.whom),
    "former": lambda context: context._replace(names=context.names.on(context.row.day, context.row.serial - 1)).state(
        context.row.who
    ),
    "organisation": lambda context: (
        context.names.called(int(context.row.organisation), int(context.row.day), context.language)
        if context.row.organisation >= 0
        else ""
    ),
    "treaty": lambda context: (
        context.names.treaty(int(context.row.organisation), int(context.row.day), context.language)
        if context.row.organisation >= 0
        else ""
    ),
    "rapid_force": lambda context: (
        context.names.words("rapid_forces", context.names.organisations[int(context.row.organisation)], context.language)
        if context.row.organisation >= 0
        else ""
    ),
    "detail": detail_words,
    "help": detail_words,
    "alarm": alarm_words,
    "why": lambda context: reason_words(int(context.row.detail), context.language),
    "wave": lambda context: wave_words(float(context.row.value), context.language),
    "crisis": crisis_words,
    "deed": lambda context: fill_first_complete(
        phrases.SPOKE.get(int(context.row.detail), phrases.SPOKE[kinds.STATEMENT]), context
    ),
    "concern": lambda context: (
        translate(phrases.CONCERNS[int(context.row.value)], context.language) if context.row.kind in UNASKED else ""
    ),
    "motion": motion_words_of,
    "finding": lambda context: finding_words(int(context.row.detail), int(context.row.who), context.names, context.language),
    "payment": lambda context: payment_words(
        int(context.row.detail) // deals.TERM_BASE, float(context.row.value), context.language
    ),
    "request": lambda context: term_words(int(context.row.detail) % deals.TERM_BASE, context.language),
    "promise": lambda context: term_words(int(context.row.detail), context.language),
    "strength": strength_words,
    "odds": lambda context: odds_words(float(context.row.value), context.language),
    "recorded": lambda context: odds_words(int(context.row.detail) / THOUSANDTHS, context.language),
    "share": share_words,
    "troops": lambda context: format_number(context.row.value, context.language) if context.row.value >= 0.5 else "",
    "clause": lambda context: (
        ""
        if context.row.who >= 0
        else describe_clause(int(context.row.detail), float(context.row.value), context.names, context.language)
    ),
    "threat": lambda context: fill_first_complete((phrases.THREATS[int(context.row.whom >= 0)],), context),
    "exit": lambda context: translate(phrases.EXITS.get(int(context.row.detail), ""), context.language),
    "ending": lambda context: fill_first_complete(ENDINGS[int(context.row.detail)].templates, context),
    "claim": lambda context: fill_first_complete(phrases.CLAIMS[int(context.row.detail)], context),
    "base": name_of("bases"),
    "piece": lambda context: name_of("pieces")(context) or translate("a piece of land", context.language),
    "place": place_words,
    "unit": name_of("units"),
    "route": name_of("routes"),
    "stock": name_of("stocks"),
    "budget": name_of("budgets"),
    "garrison": name_of("garrisons"),
    "ask": calendar_text("asks"),
    "taken": calendar_text("asks_taken"),
    "summit_motion": calendar_text("summit_motions"),
    "plot": calendar_text("plots"),
    "rival": lambda context: context.names.words("calendar", "rival", context.language),
    "event": title_words,
    "message": lambda context: context.names.message(int(context.row.subject), int(context.row.detail), context.language) or "",
    "choice": lambda context: script_text(context.names, "choices", int(context.row.subject), None, context.language),
    "option": lambda context: (
        script_text(context.names, "options", int(context.row.subject), int(context.row.detail), context.language)
        or translate("option {n}", context.language, n=context.row.detail + 1)
    ),
}
"""The formatter of each `{field}` in `sim.rules.vocab.events`; each returns "" if unknown."""


def list_event_messages() -> Iterator[tuple[str, str]]:
    """Yield the context and text of the templates and terms that the vocabulary defines, for the catalogue update."""
    yield from ((CONTEXT, template) for kind in EVENTS for template in kind.sentences)
    yield from ((vocabulary, str(word)) for vocabulary, words in DETAIL_WORDS.items() for word in words if word != "none")


def fill_first_complete(templates: tuple[str, ...], context: EventContext) -> str:
    """Fill in the first template whose fields are all known, or else the last one."""
    return fill_template(templates, context.language, lambda field: WORDS[field](context))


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
    context = EventContext(row, names.on(row.day, row.serial), motion, of_hundred, names.language)
    return format_event(context)


def describe_event(context: EventContext) -> str:
    """Describe an event as a clause, without a capital letter of its own."""
    row, templates = context.row, EVENTS[context.row.kind].sentences
    if row.kind == kinds.E_LEADER_LEFT and row.subject < 0:
        templates = (SUCCESSION,)
    elif row.kind == kinds.E_AVERTED and row.whom >= 0:
        templates = (POSTPONED,)
    elif row.kind == kinds.E_DISPUTE_SETTLED and row.subject < 0 and row.detail > 0:
        templates = (SETTLEMENTS[int(row.detail)],)
    elif row.kind == kinds.E_PASSED and row.detail == kinds.STATEMENT:
        templates = (STATEMENT_ISSUED,)
    elif row.kind == kinds.E_CASUS_FOEDERIS and context.names.is_arbiter(int(row.organisation)):
        templates = (ARBITER_INFORMED,)
    elif row.kind == kinds.E_TROOPS_RETURNED and row.detail == AFTER_LOSSES:
        templates = (LOSSES_TOO_HIGH,)
    elif row.kind == kinds.E_VOTE and row.detail in phrases.VOTES:
        templates = (phrases.VOTES[int(row.detail)],)
    return fill_first_complete(templates, context)


def format_event(context: EventContext) -> str:
    """Format an event as a sentence, using the options in its context."""
    return sentence_case(describe_event(context))


def line(event: np.record, names: Names) -> str:
    """Format one event as a dated line of the chronicle."""
    return f"{date_text(event.day)}  {sentence(event, names)}"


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
