"""Word a year's routine as one line."""

from collections import Counter
from dataclasses import dataclass, field

from sim.report.phrases import listed, with_article
from sim.scenario.models.name_index import Names

WORDS = {
    "en": {
        "lead": "Also in {year}: {parts}", "pair": "{} and {}", "times": "{} ({} times)", "twice": "{} (twice)",
        "border_clash": "skirmishes between {}", "border": "border skirmishes in {}", "insurgency": "small armed risings in {}",
        "terror": "terrorist attacks in {}", "dead": "{} dead in these incidents", "disaster": "disasters in {}",
        "trafficking": "drug trafficking through {}", "exercise": "exercises in {}", "absent": "exercises missed by {}",
        "re-elected": "governments re-elected in {}", "appeals": "minor appeals: {}",
        "helped": "minor appeals: {} ({} met with aid or a mission)",
        "initiatives": "unasked statements and mediations: {}",
        "motions": "routine motions: {}", "deals": "votes traded: {}", "leaders": "new in office: {}",
    },
    "ru": {
        "lead": "Также в {year} году: {parts}", "pair": "{} и {}", "times": "{} ×{}", "twice": "{} ×2",
        "border_clash": "стычки ({})", "border": "стычки на границе ({})", "insurgency": "небольшие мятежи ({})",
        "terror": "теракты ({})", "dead": "погибших в этих происшествиях: {}", "disaster": "стихийные бедствия ({})",
        "trafficking": "поток наркотиков ({})", "exercise": "учения ({})", "absent": "неучастие в учениях ({})",
        "re-elected": "переизбрание правительства ({})", "appeals": "мелких обращений: {}",
        "helped": "мелких обращений: {} (помощь или миссию получили: {})",
        "initiatives": "заявлений и посредничеств без просьбы: {}",
        "motions": "текущих вопросов в совете: {}", "deals": "сделок о голосах: {}", "leaders": "смена власти: {}",
    },
}  # fmt: skip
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
    words, counts = WORDS[language], routine.counts

    def name_parties(parties: tuple[int, ...], times: int) -> str:
        states = [names.text("states", state, language) for state in parties]
        states = [with_article(state) for state in states] if language == "en" else states
        text = words["pair"].format(*states) if len(states) > 1 else states[0]
        return text if times == 1 else words["twice" if times == 2 else "times"].format(text, times)

    def describe(key: str) -> list[str]:
        occurrences = Counter(routine.places.get(key, ())).most_common()
        pairs = [name_parties(parties, times) for parties, times in occurrences if len(parties) > 1]
        single = [name_parties(parties, times) for parties, times in occurrences if len(parties) == 1]
        parts = [words[key].format(", ".join(pairs))] if pairs else []
        return parts + ([words["border" if key == FIGHTS[0] else key].format(listed(single, language))] if single else [])

    parts = [part for key in FIGHTS for part in describe(key)]
    parts += [words["dead"].format(counts["dead"])] if counts["dead"] else []
    parts += [words["leaders"].format(listed(routine.leaders, language))] if routine.leaders else []
    parts += [part for key in OTHERS for part in describe(key)]
    if counts["appeals"]:
        parts.append(words["helped" if counts["helped"] else "appeals"].format(counts["appeals"], counts["helped"]))
    parts += [words[key].format(counts[key]) for key in ("initiatives", "motions", "deals") if counts[key]]
    parts += routine.remarks.values()
    return words["lead"].format(year=year, parts="; ".join(parts)) if parts else ""
