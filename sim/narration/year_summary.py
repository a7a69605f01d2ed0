"""Word a year's routine as one line."""

from collections import Counter
from dataclasses import dataclass, field

from sim.narration.names import state_in_sentence
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import translatable
from sim.utils.language.translation import list_names, translate

WORDS = translatable({
    "lead": "Also in {year}: {parts}", "pair": "between {first} and {second}", "times": "{place} ({n} times)",
    "twice": "{place} (twice)", "pairs": "skirmishes {pairs}", "border_clash": "border skirmishes in {states}",
    "insurgency": "small armed risings in {states}", "terror": "terrorist attacks in {states}",
    "dead": "{n} dead in these incidents", "disaster": "disasters in {states}",
    "trafficking": "drug trafficking through {states}", "exercise": "exercises in {states}",
    "absent": "exercises missed by {states}", "re-elected": "governments re-elected in {states}", "appeals": "minor appeals: {n}",
    "helped": "minor appeals: {n} ({helped} met with aid or a mission)", "initiatives": "unasked statements and mediations: {n}",
    "motions": "routine motions: {n}", "deals": "votes traded: {n}", "leaders": "new in office: {leaders}",
}, context="year summary")  # fmt: skip
FIGHTS = ("border_clash", "insurgency", "terror")
OTHERS = ("disaster", "trafficking", "exercise", "absent", "re-elected")


@dataclass
class Routine:
    """What was folded in one year."""

    places: dict[str, list[tuple[int, ...]]] = field(default_factory=dict)
    """The state or the two states of each occurrence, by its key in `FIGHTS` or `OTHERS`."""
    counts: Counter[str] = field(default_factory=Counter)
    """The numbers of `dead`, `appeals`, those of them that were `helped`, `initiatives`, `motions` and `deals`."""
    leaders: list[str] = field(default_factory=list)
    """The recorded leaders who came without a title, each with the state."""
    remarks: dict[tuple[int, int, int], str] = field(default_factory=dict)
    """Clauses that are given in full: the year's last for each kind of event, state and organisation."""


def summarise_year(routine: Routine, year: int, names: Names, language: str) -> str:
    """Return the line of a year's routine, or "" if it had none."""
    counts = routine.counts

    def fill(key: str, **values: object) -> str:
        return translate(WORDS[key], language, context="", **values)

    def name_parties(parties: tuple[int, ...], times: int) -> str:
        states = [state_in_sentence(names, state, language) for state in parties]
        text = fill("pair", first=states[0], second=states[1]) if len(states) > 1 else states[0]
        return text if times == 1 else fill("twice" if times == 2 else "times", place=text, n=times)

    def describe(key: str) -> list[str]:
        occurrences = Counter(routine.places.get(key, ())).most_common()
        pairs = [name_parties(parties, times) for parties, times in occurrences if len(parties) > 1]
        single = [name_parties(parties, times) for parties, times in occurrences if len(parties) == 1]
        parts = [fill("pairs", pairs=list_names(pairs, language))] if pairs else []
        return parts + ([fill(key, states=list_names(single, language))] if single else [])

    parts = [part for key in FIGHTS for part in describe(key)]
    parts += [fill("dead", n=counts["dead"])] if counts["dead"] else []
    parts += [fill("leaders", leaders=list_names(routine.leaders, language))] if routine.leaders else []
    parts += [part for key in OTHERS for part in describe(key)]
    if counts["appeals"]:
        parts.append(fill("helped" if counts["helped"] else "appeals", n=counts["appeals"], helped=counts["helped"]))
    parts += [fill(key, n=counts[key]) for key in ("initiatives", "motions", "deals") if counts[key]]
    parts += routine.remarks.values()
    return fill("lead", year=year, parts="; ".join(parts)) if parts else ""
