"""Format dates, identifiers and charter clauses for display."""

from datetime import date

from sim.report import clause_phrases as wording
from sim.report.phrases import CLAUSES, MEASURES, SETTLED, listed
from sim.scenario.models.name_index import Names
from sim.vocab import kinds, law
from sim.vocab.number_format import percent
from sim.world.facts import TROOP_MEASURES
from sim.world.law import CLAUSE, clause_name


def date_text(day: int) -> str:
    """Format an ordinal day as YYYY-MM-DD."""
    return date.fromordinal(int(day)).isoformat()


def format_short_date(day: date | int) -> str:
    """Format a day as in "6 Jan 2022"."""
    when = date.fromordinal(int(day)) if not isinstance(day, date) else day
    return f"{when.day} {when:%b %Y}"


def display_name(word: str) -> str:
    """Format an identifier for display by replacing underscores with spaces."""
    return word.replace("_", " ")


def sentence_case(words: str) -> str:
    """Capitalise the first letter and leave the rest unchanged."""
    return words[:1].upper() + words[1:]


def state_or(names: Names, index: int, otherwise: str = "a state") -> str:
    """Return the name of a state, or `otherwise` for a negative index."""
    return names.text("states", int(index)) if index >= 0 else otherwise


SITES = ("base", "airfield", "garrison", "port", "station", "range", "site")
"""Words that already identify a name as that of a base."""


def base_words(names: Names, place: int) -> str:
    """Name a base for use in a sentence: "the base Baikonur", but "102nd base, Gyumri". An invalid index gives "a base"."""
    if not 0 <= place < len(names.bases):
        return "a base"
    name = names.text("bases", place)
    return name if any(word in name for word in SITES) else f"the base {name}"


def organisation_or(names: Names, index: int, otherwise: str = "the organisation") -> str:
    """Return the short name (id) of an organisation, or `otherwise` for a negative index."""
    return display_name(names.organisations[int(index)]) if index >= 0 else otherwise


UNSET_VALUES = {"veto": -1, "arbiter": -1, "needs": 1 << len(law.NEEDS)}
"""The value that stands for none or for the default, where it is not 0."""


def measure_name(measure: int, language: str) -> str:
    """Return the name of one of `kinds.INSTRUMENTS`."""
    return MEASURES.get(measure, "ничего") if language == "ru" else display_name(kinds.INSTRUMENTS[measure])


def clause_scope(name: str, language: str) -> str:
    """Return the matter, case or measure that a clause concerns ("on aid", "in a revolt"), or "" for a general clause."""
    table, _, rest = name.partition(".")
    row = rest.partition(".")[0]
    if table == "ladder":
        return measure_name(kinds.INSTRUMENTS.index(row), language)
    return (wording.MATTERS if table == "council" else wording.CASES)[row].of(language) if row else ""


def clause_title(name: str, language: str = "en") -> str:
    """Return the display title of a charter clause: `council.aid.rule` gives "voting rule on aid"."""
    return wording.TITLES[name.rpartition(".")[2]].of(language).format(on=clause_scope(name, language)).strip()


def describe_clause(clause: int, value: float, names: Names, language: str = "en", is_brief: bool = False) -> str:
    """Describe a clause's value as a sentence: "a mandate lasts 14 days", "a simple majority decides on aid".

    With `is_brief`, the measures of a case are reduced to whether they include troops.
    """
    name = clause_name(clause)
    if name in CLAUSES[language]:
        return CLAUSES[language][name].format(n=f"{value:g}")
    if name in SETTLED[language]:
        return SETTLED[language][name][int(value)]
    field, scope, whole = name.rpartition(".")[2], clause_scope(name, language), int(value)
    if field == "contestable":  # the other cases have no graver one, so their bits mean nothing
        whole &= sum(1 << law.CASES.index(case) for case in law.GRAVER)
    is_of_case, held = name.startswith("in_case_of."), ""
    if field in wording.OPTIONS:
        phrase = wording.OPTIONS[field][whole]
    elif field == "organ" and whole == (CLAUSE[clause].field.range[1] if is_of_case else 0):
        phrase = wording.ALL_DECIDE
    elif field in wording.UNSET and whole == UNSET_VALUES.get(field, 0):
        phrase = wording.UNSET[field]
    elif field == "measures":
        troops = wording.TROOPS[bool(whole & TROOP_MEASURES)].of(language).format(on=scope)
        return (
            troops if is_brief else wording.ALLOWED.of(language).format(troops=troops, n=held_by(clause, value, names, language))
        )
    else:
        phrase, held = wording.SENTENCES[field], held_by(clause, value, names, language)
    return phrase.of(language).format(on=scope, n=held).replace("  ", " ")


def held_by(clause: int, value: float, names: Names, language: str) -> str:
    """Format the value of a clause that holds a list, a state, an organisation, a share or a number."""
    field, whole = CLAUSE[clause].field, int(value)
    if field.name in ("measures", "observers_may", "partners_may"):
        held = [measure_name(bit, language) for bit in range(1, len(kinds.INSTRUMENTS)) if whole >> bit & 1]
    elif field.name == "needs":
        held = [need.of(language) for bit, need in enumerate(wording.NEEDS) if whole >> bit & 1]
    elif field.name == "contestable":
        held = [text.of(language) for case, text in wording.CONTESTABLE.items() if whole >> law.CASES.index(case) & 1]
        return listed(held, language)
    elif field.name in ("veto", "arbiter"):
        return names.text("states" if field.name == "veto" else "organisations", whole)
    else:
        return percent(value) if field.unit in ("share", "index") else f"{value:g}"
    return ", ".join(held) or wording.NOTHING.of(language)
