"""Format dates, identifiers and charter clauses for display."""

import math
from datetime import date

from sim.narration import clause_phrases as wording
from sim.narration.phrases import CLAUSES, INSTRUMENTS, SETTLED, ZERO_CLAUSES, with_article
from sim.narration.templates import DEFAULT_CONTEXT
from sim.rules.vocab import kinds, law
from sim.rules.vocab.number_format import percent
from sim.rules.world.facts import TROOP_MEASURES
from sim.rules.world.law import CLAUSE, FIRST_DECLARED, clause_name
from sim.scenario.models.name_index import Names
from sim.utils.language.grammar import join_names
from sim.utils.language.translation import format_number, list_names, translate, translate_message


def date_text(day: int) -> str:
    """Format an ordinal day as YYYY-MM-DD."""
    return date.fromordinal(int(day)).isoformat()


def display_name(word: str) -> str:
    """Format an identifier for display by replacing underscores with spaces."""
    return word.replace("_", " ")


def sentence_case(words: str) -> str:
    """Capitalise the first letter and leave the rest unchanged."""
    return words[:1].upper() + words[1:]


def state_or(names: Names, index: int, otherwise: str = "a state") -> str:
    """Return the name of a state, or `otherwise` for a negative index."""
    return names.text("states", int(index)) if index >= 0 else translate(otherwise, names.language, context=DEFAULT_CONTEXT)


def state_in_sentence(names: Names, index: int, language: str) -> str:
    """Return the name of a state with its article, or "" for a negative index."""
    return with_article(names.text("states", int(index), language), language)


SITES = ("base", "airfield", "garrison", "port", "station", "range", "site")
"""Words that already identify a name as that of a base."""


def base_words(names: Names, index: int) -> str:
    """Name a base for use in a sentence: "the base Baikonur", but "102nd base, Gyumri"."""
    name, english = names.text("bases", index), names.text("bases", index, "en")
    return name if any(word in english for word in SITES) else translate("the base {name}", names.language, name=name)


UNSET_VALUES = {
    "veto": -1, "arbiter": -1, "needs": 1 << len(law.NEEDS), "force_men": law.AS_LISTED, "force_readiness": law.AS_LISTED,
    "force_station": law.AT_HOMES,
}  # fmt: skip
"""The value that stands for none or for the default, where it is not 0."""


def measure_name(measure: int, language: str) -> str:
    """Return the name of one of `kinds.INSTRUMENTS`."""
    return translate_message(kinds.INSTRUMENTS[measure], language)


def instrument_words(instrument: int, language: str) -> str:
    """Return a noun phrase for one of `kinds.INSTRUMENTS`, for use in a sentence: "a mission"."""
    return translate(INSTRUMENTS[instrument], language) if instrument in INSTRUMENTS else measure_name(instrument, language)


def clause_scope(name: str, language: str) -> str:
    """Return the matter, case or measure that a clause concerns ("on aid", "in a revolt"), or "" for a general clause."""
    table, _, rest = name.partition(".")
    row = rest.partition(".")[0]
    if table == "ladder":
        return measure_name(kinds.INSTRUMENTS.index(row), language)
    return translate((wording.MATTERS if table == "council" else wording.CASES)[row], language) if row else ""


def clause_title(name: str, language: str = "en") -> str:
    """Return the display title of a charter clause: `council.aid.rule` gives "voting rule on aid"."""
    return translate(wording.TITLES[name.rpartition(".")[2]], language, on=clause_scope(name, language)).strip()


def describe_clause(clause: int, value: float, names: Names, language: str = "en", is_brief: bool = False) -> str:
    """Describe a clause's value as a sentence: "a mandate lasts 14 days", "a simple majority decides on aid".

    With `is_brief`, the measures of a case are reduced to whether they include troops.
    """
    if clause >= FIRST_DECLARED:
        return names.words("clause_levels", f"{names.clauses[clause - FIRST_DECLARED]}/{int(value)}", language)
    name = clause_name(clause)
    if value == 0.0 and name in ZERO_CLAUSES:
        return translate(ZERO_CLAUSES[name], language)
    if name in CLAUSES:
        return translate(CLAUSES[name], language, n=value)
    if name in SETTLED:
        return translate(SETTLED[name][int(value)], language)
    field, scope, whole = name.rpartition(".")[2], clause_scope(name, language), math.floor(value)
    if field == "contestable":  # the other cases have no graver one, so their bits mean nothing
        whole &= sum(1 << law.CASES.index(case) for case in law.GRAVER)
    is_of_case, held = name.startswith("in_case_of."), ""
    if field in wording.OPTIONS:
        phrase = wording.OPTIONS[field][whole]
    elif field == "organ" and whole == (CLAUSE[clause].field.range[1] if is_of_case else 0):
        phrase = wording.ALL_DECIDE
    elif field in wording.UNSET and whole == UNSET_VALUES.get(field, 0):
        phrase = wording.UNSET[field]
    elif field == "force_station" and whole == law.AT_OWNERS:
        phrase = wording.AT_HOME
    elif field in wording.EMPTY and not whole:
        phrase = wording.EMPTY[field]
    elif field == "measures":
        troops = translate(wording.TROOPS[bool(whole & TROOP_MEASURES)], language, on=scope)
        return (
            troops if is_brief else translate(wording.ALLOWED, language, troops=troops, n=held_by(clause, value, names, language))
        )
    else:
        phrase, held = wording.SENTENCES[field], held_by(clause, value, names, language)
    return translate(phrase, language, on=scope, n=held).replace("  ", " ")


def held_by(clause: int, value: float, names: Names, language: str) -> str:
    """Format the value of a clause that holds a list, a state, an organisation, a share or a number."""
    field, whole = CLAUSE[clause].field, int(value)
    if field.name in ("measures", "observers_may", "partners_may"):
        held = [measure_name(bit, language) for bit in range(1, len(kinds.INSTRUMENTS)) if whole >> bit & 1]
    elif field.name == "needs":
        held = [translate(need, language) for bit, need in enumerate(wording.NEEDS) if whole >> bit & 1]
    elif field.name == "contestable":
        held = [translate(text, language) for case, text in wording.CONTESTABLE.items() if whole >> law.CASES.index(case) & 1]
        return list_names(held, language)
    elif field.name in ("veto", "arbiter", "force_station"):
        return names.text("organisations" if field.name == "arbiter" else "states", whole, language)
    elif field.unit == "persons":
        return format_number(value, language)
    else:
        return percent(value) if field.unit in ("share", "index") else f"{value:g}"
    return join_names(held, ("", *[", "] * (len(held) - 1))) if held else translate(wording.NOTHING, language)
