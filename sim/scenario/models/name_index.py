"""Map a scenario's ids to array indices and back, and to their display texts.

Events are ordered by trigger type, and dated ones by date, because the engine tracks where each trigger's events begin and keeps
a cursor into the dated events. Everything else is in file order.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property
from typing import Any, NamedTuple, TypeVar

from sim.rules.script import opcodes
from sim.rules.vocab import kinds, law
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.tables.quantities import RESOURCE_SORTS
from sim.scenario.models.display_texts import display_texts
from sim.scenario.models.schema import EventEntry, Scenario
from sim.utils.countries.state_lookup import state_id
from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.translation import translate

T = TypeVar("T")
ITS_OWN_RULES = "its own rules"
"""The citation used when an organisation names no article."""
SORTS = (
    "states", "organisations", "events", "disputes", "bases", "units", "hazards", "variables", "pieces", "actors",
    *RESOURCE_SORTS.values(),
)  # fmt: skip
"""The entity types that have ids. Flags are variables of value 0 or 1, and come first in the variables list."""


class Renaming(NamedTuple):
    """A `rename` that happened: its day, the serial of its chronicle row, the state's id and the key of the new name."""

    day: int
    serial: int
    state: str
    label: str


@dataclass(frozen=True)
class Names:
    """The ids of each entity type by index, with their display texts."""

    states: tuple[str, ...]
    organisations: tuple[str, ...]
    events: tuple[str, ...]
    disputes: tuple[str, ...]
    bases: tuple[str, ...]
    units: tuple[str, ...]
    hazards: tuple[str, ...]
    variables: tuple[str, ...]
    pieces: tuple[str, ...]
    actors: tuple[str, ...]
    texts: Mapping[tuple[str, str], Mapping[Any, Any]]
    """Maps (type, id) to its text by language, where the scenario gives one."""
    language: str = "en"
    """The default display language."""
    renames: tuple[Renaming, ...] = ()
    """The renamings of a run that are known so far, oldest first."""
    renames_applied: int = 0
    """How many of `renames` the names and flags in `texts` reflect."""
    routes: tuple[str, ...] = ()
    stocks: tuple[str, ...] = ()
    supplies: tuple[str, ...] = ()
    budgets: tuple[str, ...] = ()
    garrisons: tuple[str, ...] = ()
    known: Mapping[str, str] = field(default_factory=dict)
    """Translations into `language`, by English text, for names that the scenario gives only in English."""
    plain_events: frozenset[int] = frozenset()
    """The events whose `presumes` did not hold when they last happened in a run."""
    preferred: str = ""
    """A further language, in which the scenario's texts are shown if they have it."""
    clauses: tuple[str, ...] = ()
    """The scenario's own clauses. The texts of their levels are `clause_levels`, by `clause/number`."""
    office_risks: tuple[str, ...] = ()

    @property
    def text_languages(self) -> str:
        """The languages for the scenario's texts in order of preference, such as `pl:ru`."""
        return f"{self.preferred}:{self.language}" if self.preferred else self.language

    @property
    def has_renames(self) -> bool:
        """Whether the scenario can rename a state."""
        return ("renames", "0") in self.texts

    def with_renames(self, rows: Iterable[Any]) -> "Names":
        """Return the names and titles after further chronicle rows, which have to be passed once and in order.

        `on` gives earlier names of states.
        """
        if not self.has_renames and not self._has_plain_titles:
            return self
        if hasattr(rows, "dtype"):  # an array is filtered much faster as a whole
            kind = rows["kind"]  # type: ignore[bad-index]
            chosen = rows[(kind == kinds.E_RENAMED) | (kind == kinds.E_HAPPENED)]  # type: ignore[bad-index]
            rows = [dict(zip(chosen.dtype.names, row, strict=True)) for row in chosen.tolist()]  # a record's fields are slow
        rows = [row for row in rows if row["kind"] in (kinds.E_RENAMED, kinds.E_HAPPENED)]
        latest = {int(row["subject"]): bool(row["detail"]) for row in rows if row["kind"] == kinds.E_HAPPENED}
        plain = self.plain_events.difference(latest).union(event for event, is_plain in latest.items() if is_plain)
        names = self if plain == self.plain_events else replace(self, plain_events=plain)
        found = [
            Renaming(int(row["day"]), int(row["serial"]), self.states[row["who"]], str(row["detail"]))
            for row in rows
            if row["kind"] == kinds.E_RENAMED
        ]
        return (replace(names, renames=(*self.renames, *found)) if found else names).on(NEVER)

    @cached_property
    def _has_plain_titles(self) -> bool:
        return any(sort == "plain_titles" for sort, _ in self.texts)

    def title(self, event: int, language: str | None = None, is_plain: bool | None = None) -> str:
        """Return the title to show for a scripted event that has happened, or "" if it has none.

        Args:
            event: The event's index. One out of range has no title.
            language: By default that of these names.
            is_plain: Whether its `presumes` failed, which the `detail` of its chronicle row says. By default as when it last
                happened in the rows passed to `with_renames`.
        """
        if not 0 <= event < len(self.events):
            return ""
        is_plain = event in self.plain_events if is_plain is None else is_plain
        return self.words("plain_titles" if is_plain else "events", self.events[event], language)

    def starting_from(self, states: Any) -> "Names":
        """Return the names for a chronicle that begins in the middle of a run, given that day's table of states."""
        changed = {}
        for sort, first, source, column in (
            ("states", "first_names", "renames", "name_number"),
            ("flags", "first_flags", "rename_flags", "flag_number"),
        ):
            for state, number in zip(self.states, states[column].tolist(), strict=True):
                if text := self.texts.get((source, str(number - 1))):
                    changed[sort, state] = changed[first, state] = text
        return replace(self, texts={**self.texts, **changed}) if changed else self

    def without_renames(self) -> "Names":
        """Return the names as the scenario declares them, for following another run or branch."""
        return replace(self.on(0), renames=(), plain_events=frozenset()) if self.renames or self.plain_events else self

    def on(self, day: int, serial: int = 0) -> "Names":
        """Return the names of states as they were at the start of a day, or at the chronicle row of that day with `serial`."""
        if not self.renames:
            return self
        count = sum((one.day, one.serial) <= (day, serial) for one in self.renames)
        if count == self.renames_applied:
            return self
        if count not in self._versions:
            texts = dict(self.texts)
            for one in self.renames:
                texts["states", one.state] = texts["first_names", one.state]
                texts["flags", one.state] = texts["first_flags", one.state]
            for one in self.renames[:count]:
                texts["states", one.state] = texts["renames", one.label]
                texts["flags", one.state] = texts["rename_flags", one.label] or texts["flags", one.state]
            self._versions[count] = replace(self, texts=texts, renames_applied=count)
        return self._versions[count]

    @cached_property
    def _versions(self) -> dict[int, "Names"]:
        return {}

    def in_language(self, language: str, known: Mapping[str, str], preferred: str = "") -> "Names":
        """Return a copy with another default language. `known` supplies missing translations, keyed by the English text.

        A text that has the further language `preferred` is shown in that one.
        """

        def with_it(text: Any) -> Any:
            if isinstance(text, Mapping):
                text = ALPHABET.filter_text(text, (preferred, language))
                if preferred in text:
                    return {**text, language: text[preferred]}
                if language not in text and text.get("en") in known:
                    return {**text, language: known[text["en"]]}
                return {key: with_it(one) for key, one in text.items()} if any(isinstance(key, int) for key in text) else text
            return text

        texts = {key: with_it(text) for key, text in self.texts.items()}
        return replace(self, texts=texts, language=language, known=known, preferred=preferred)

    @classmethod
    def of(cls, scenario: Scenario) -> "Names":
        """Collect the names of a scenario."""
        return cls(
            states=tuple(scenario.states),
            organisations=tuple(scenario.organisations),
            events=tuple(in_script_order(scenario.events)),
            disputes=tuple(scenario.disputes),
            bases=tuple(scenario.bases),
            units=tuple(scenario.units),
            hazards=tuple(scenario.hazards),
            variables=(*scenario.flags, *scenario.variables),
            pieces=tuple(scenario.map.pieces),
            actors=tuple(scenario.actors),
            texts=dict(display_texts(scenario)),
            routes=tuple(scenario.routes),
            stocks=tuple(scenario.stocks),
            supplies=tuple(scenario.supplies),
            budgets=tuple(scenario.budgets),
            garrisons=tuple(scenario.garrisons),
            clauses=tuple(scenario.clauses),
            office_risks=tuple(scenario.office_risks),
        )

    @cached_property
    def _places(self) -> dict[tuple[str, str], int]:
        return {(sort, name): index for sort in SORTS for index, name in enumerate(getattr(self, sort))}

    @cached_property
    def place_texts(self) -> dict[str, dict[str, Mapping[Any, str]]]:
        """The names of places by id: a state's towns under its id, and a crisis's written places under `event/target`.

        The event is empty for the effects of the calendar.
        """
        grouped: dict[str, dict[str, Mapping[Any, str]]] = {}
        for (sort, key), text in self.texts.items():
            if sort == "places":
                owner, _, place = key.rpartition("/")
                grouped.setdefault(owner, {})[place] = text
        return grouped

    def place(self, sort: str, name: str | None) -> int:
        """Return the index of an id within its type (`SORTS`), or -1 for None. Raises KeyError for an unknown id."""
        return -1 if name is None else self._places[sort, name]

    def knows(self, sort: str, name: str) -> bool:
        """Return whether an id exists."""
        return (sort, name) in self._places

    def state(self, name: str | None) -> int:
        """Return the index of a state, or -1 for None."""
        return self.place("states", name)

    def state_id(self, word: str) -> str:
        """Return the id for a state's id or name, or else the word. Raises ValueError if several states have the name."""
        if ("states", word) in self._places or not word or not isinstance(word, str):
            return word
        texts = {code: [self.texts.get((sort, code), {}) for sort in ("states", "first_names")] for code in self.states}
        return state_id(word, {code: [name for text in own for name in text.values()] for code, own in texts.items()})

    def by_state_id(self, values: Mapping[str, T]) -> dict[str, T]:
        """Return a mapping with `state_id` of each key. Raises ValueError as that does, or if one state has two values."""
        by_id: dict[str, T] = {}
        for word, value in values.items():
            if by_id.setdefault(code := self.state_id(word), value) != value:
                words = " and ".join(repr(one) for one in values if self.state_id(one) == code)
                raise ValueError(f"{code} is given twice, as {words}")
        return by_id

    def organisation(self, name: str | None) -> int:
        """Return the index of an organisation, or -1 for None."""
        return self.place("organisations", name)

    def event(self, name: str | None) -> int:
        """Return the index of a scripted event, or -1 for None."""
        return self.place("events", name)

    def base(self, name: str | None) -> int:
        """Return the index of a base, or -1 for None."""
        return self.place("bases", name)

    def variable(self, name: str | None) -> int:
        """Return the index of a flag or variable, or -1 for None."""
        return self.place("variables", name)

    def text(self, sort: str, place: int, language: str | None = None) -> str:
        """Return the display text for an index, falling back to another language and then to the id. Index -1 gives ""."""
        if place < 0:
            return ""
        name = getattr(self, sort)[place]
        return self.words(sort, name, language) or name

    def words(self, sort: str, name: str, language: str | None = None) -> str:
        """Return the scenario's text for an id, falling back to another language and then to "".

        In addition to `SORTS`, the type can be `flags` (SVG, by state), `choices` or `choice_texts` (by event), or `messages`,
        `options`, `option_ids` or `option_texts` (by `event/number`, counted from 0).
        """
        texts = self.texts.get((sort, name), {})
        return texts.get(language or self.language) or next(iter(texts.values()), "")

    def called(self, organisation: int, day: int, language: str | None = None) -> str:
        """Return an organisation's short name on a day with its article ("the CSTO"), or its full name if it has none."""
        language = language or self.language
        dated = self.texts.get(("shorts", self.organisations[organisation]), {})
        begun = [since for since in dated if since <= day]
        if begun:
            return dated[max(begun)].get(language) or next(iter(dated[max(begun)].values()))
        name = self.text("organisations", organisation, language)
        return translate("the {organisation}", language, organisation=name.removeprefix("The ")) if " " in name else name

    def is_arbiter(self, organisation: int) -> bool:
        """Return whether an organisation is of the kind that others report to, such as the Security Council."""
        return organisation >= 0 and ("arbiters", self.organisations[organisation]) in self.texts

    def treaty(self, organisation: int, day: int, language: str | None = None) -> str:
        """Return the name of an organisation's treaty, with its article."""
        language = language or self.language
        written = self.words("treaties", self.organisations[organisation], language)
        if written:
            return written
        return translate("the treaty of {whose}", language, whose=self.called(organisation, day, language))

    def article(self, organisation: int, function: int, day: int) -> str:
        """Return the citation for a legal function (`sim.rules.vocab.law`) on a day.

        It is "" for no function, and "its own rules" if uncited.
        """
        if function == law.NO_FUNCTION:
            return ""
        if function >= law.ELSEWHERE:  # an article of another organisation, which is then named
            other, function = function // law.ELSEWHERE - 1, function % law.ELSEWHERE
            found = self._cited(other, function, day)
            return f"{self.organisations[other]}: {found or ITS_OWN_RULES}"
        return self._cited(organisation, function, day) or ITS_OWN_RULES

    def _cited(self, organisation: int, function: int, day: int) -> str:
        """Return the citation on a day for a function or the nearest broader one, or "" if there is none."""
        name: str | None = law.FUNCTIONS[function - 1]
        while name is not None:
            dated = self.texts.get(("articles", f"{self.organisations[organisation]}/{name}"), {})
            begun = [since for since in dated if since <= day]
            if begun:
                return dated[max(begun)]
            name = law.BROADER.get(name)
        return ""

    def message(self, event: int, number: int, language: str | None = None) -> str:
        """Return an event's message by its number in the chronicle, or "" if there is none."""
        if not 0 <= event < len(self.events):
            return ""
        return self.words("messages", f"{self.events[event]}/{number}", language)


def in_script_order(events: Mapping[str, EventEntry]) -> list[str]:
    """Return the event ids sorted by trigger type, then date, then file order."""
    return sorted(events, key=lambda name: (trigger_of(events[name]), events[name].at or date.min))


def trigger_of(event: EventEntry) -> int:
    """Return an event's trigger type (`sim.rules.script.opcodes.TRIGGERS`)."""
    if event.at is not None:
        return opcodes.BY_DATE
    if event.after is not None:
        return opcodes.BY_EVENT
    if event.on is not None:
        return opcodes.BY_HOOK
    return opcodes.BY_CONDITION if event.hazard is None else opcodes.BY_HAZARD
