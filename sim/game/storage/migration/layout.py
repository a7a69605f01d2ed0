"""Copy saved tables into the installed layout, by the names of tables, fields and clauses."""

import math
from collections.abc import Container, Sequence
from typing import Any

import numpy as np

from sim.game.cards.generic_cards import FoundCard
from sim.game.cards.ledger import Ledger
from sim.game.core.replay_check import DERIVED_TABLES
from sim.game.storage.contents import Index, StoredTable
from sim.game.storage.world_validation import REFERENCES
from sim.rules.script.opcodes import BY_DATE
from sim.rules.vocab import deals, history, kinds, law, theatre
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.law import CLAUSE, FIRST_DECLARED, NUMBER
from sim.scenario.build import Start
from sim.scenario.migration.upgrade_keys import upgrade_entry

VOCABULARIES: dict[str, tuple[str, ...]] = {
    prefix + name: words
    for prefix, module in (("", kinds), ("theatre.", theatre), ("law.", law), ("history.", history), ("deals.", deals))
    for name, words in vars(module).items()
    if name.isupper() and isinstance(words, tuple) and words and all(isinstance(word, str) for word in words)
}
"""Every list of words whose positions may be stored as numbers. They are append-only."""
ROWS_MADE_IN_PLAY = frozenset((
    "crises", "theatres", "theatre_sides", "theatre_places", "formations", "proposals", "decisions", "deployments", "rulings",
    "chronicle", "deals", "promises",
))  # fmt: skip
"""Tables whose rows the scenario does not fill, so its first day has no useful value for a new field."""
ABOUT_EVENTS = (
    kinds.E_MESSAGE, kinds.E_CHOSEN, kinds.E_GAME_OVER, kinds.E_HAPPENED, kinds.E_CREATED, kinds.E_IN_FORCE, kinds.E_EXERCISE,
    kinds.E_EXERCISE_CANCELLED, kinds.E_EXERCISE_BOYCOTTED, kinds.E_POLL, kinds.E_LEADER, kinds.E_LEADER_LEFT, kinds.E_APPEARED,
    kinds.E_RISK_WEIGHED, kinds.E_ATTACK_MOTIVE, kinds.E_HELP_EXPECTED, kinds.E_AVERTED, kinds.E_DISPUTE_SETTLED,
    kinds.E_REFERENCE_ADJUSTED, kinds.E_EFFECT_SKIPPED,
)  # fmt: skip
"""Kinds of chronicle rows whose subject is the index of a scripted event."""
WANTED_CLAUSES = {"promises": "term", "interests": "kind"}
"""Tables whose subject is the number of a clause wherever this field is `deals.CLAUSE`."""
OLD_ECHELON = 2000.0
"""The troops that arrived first, up to release 0.3.0."""

Tables = dict[str, np.ndarray]


def layout_of(space: StateBuffer) -> tuple[StoredTable, ...]:
    """Return the layout of a world state as a save describes it."""
    return tuple(
        StoredTable.model_validate({"name": table.name, "shape": part.shape, "fields": [one[:2] for one in table.fields]})
        for table, part in zip(space.drawn.tables, space.drawn.parts, strict=True)
    )


class LayoutMigration:
    """Converts the world states, log rows and orders of one save.

    A new field gets its value from the scenario's first day; in rows made during play, a new reference gets -1. A field that no
    longer exists is dropped. A subclass handles what names cannot express.
    """

    def __init__(self, index: Index, start: Start, fresh: StateBuffer, same_rules: bool) -> None:
        """Prepare the conversion.

        Args:
            index: The save's index.
            start: The save's scenario, built by the installed version.
            fresh: The first day of a run of it.
            same_rules: Whether the save was made under the installed rules and parameters.

        Raises:
            ValueError: If a vocabulary or the ids were reordered, which only a migration could undo.
        """
        self.index, self.start, self.fresh = index, start, fresh
        self.today = 0
        """The day of the world state that is being converted."""
        for sort, ids in index.ids.items():
            # Loading a scenario generates some events, and later versions may generate more.
            if ids != [one for one in getattr(start.names, sort) if sort != "events" or one in ids]:
                raise ValueError(f"its {sort} are not those of its scenario")
        self.same_events = len(index.ids["events"]) == len(start.names.events)
        self._events = np.array([*map(start.names.event, index.ids["events"]), -1])
        """The installed index of each saved event. The last entry keeps -1 as it is."""
        self.stored = {table.name: table for table in index.layout}
        self.size = sum(table.dtype.itemsize * math.prod(table.shape) for table in index.layout)
        self.same_clauses = index.clauses == [clause.name for clause in CLAUSE]
        self.is_identity = same_rules and self.same_clauses and self.same_events and index.layout == layout_of(fresh)
        self._fields = {table.name: table.fields for table in fresh.drawn.tables}
        for name, words in index.vocabularies.items():
            installed = VOCABULARIES.get(name, ())
            moved = [word for number, word in enumerate(words) if word in installed and installed[number : number + 1] != (word,)]
            if moved:
                raise ValueError(f"it numbers the word {moved[0]!r} of {name} differently")

    def tables(self, content: bytes) -> Tables:
        """Return a saved world state as arrays in its own layout."""
        tables, offset = {}, 0
        for name, table in self.stored.items():
            tables[name] = np.frombuffer(content, table.dtype, math.prod(table.shape), offset).reshape(table.shape)
            offset += tables[name].nbytes
        return tables

    def world(self, content: bytes) -> StateBuffer:
        """Return a saved world state in the installed layout."""
        space = self.fresh.fork()
        if self.is_identity:
            space.take(content)
        else:
            self.convert(self.tables(content), space)
        return space

    def convert(self, tables: Tables, space: StateBuffer) -> None:
        """Fill `space`, which holds the first day, from the tables of a saved world state."""
        self.today = int(tables["now"]["day"][0])
        for name, old in tables.items():
            if name in self._fields and name not in DERIVED_TABLES:
                self.copy_table(name, old, getattr(space.world, name))
        if "budgets" in tables and "goodwill" not in (tables["budgets"].dtype.fields or {}):  # the holder had a second purse
            for index, budget in enumerate(self.start.scenario.budgets.values()):
                holder, states = self.start.names.state(budget.payer), space.world.states
                states["treasury"][holder] += space.world.budgets["balance"][index] * states["present"][holder]
        ring = space.world.chronicle
        if len(ring) != len(tables["chronicle"]):  # scripted events read the ring buffer at (serial - 1) % length
            rows = self.rows("chronicle", np.sort(tables["chronicle"], order="serial")[-len(ring) :].tobytes())
            ring[(rows["serial"] - 1) % len(ring)] = rows
        now = space.world.now
        now["chronicle_seen"] = -1
        if not self.same_events:
            script = self.start.setting.script
            now["next_dated"] = np.count_nonzero((script["trigger"] == BY_DATE) & (script["at"] < now["day"][0]))

    def card(self, entry: dict[str, Any]) -> FoundCard:
        """Return a generic card of the save. Raises ValidationError if it is damaged."""
        return FoundCard.model_validate(upgrade_entry(entry, "CardEntry"))

    def ledger(self, ledger: Ledger, space: StateBuffer, state: int) -> None:
        """Convert a checkpoint's ledger of a state in place, together with the checkpoint's world."""

    def link(self, events: Sequence[np.record], first: int, rulings: Sequence[np.record]) -> None:
        """Complete in place a branch's `events` from index `first` on, with what only its earlier rows and `rulings` show."""

    def rows(self, name: str, content: bytes) -> np.ndarray:
        """Return saved rows of a log table (`chronicle`, `rulings` or `ruling_votes`) in the installed layout."""
        table, installed = self.stored[name], getattr(self.fresh.world, name)
        old = np.frombuffer(content, table.dtype).reshape(-1, *table.shape[1:])
        new = np.zeros((len(old), *installed.shape[1:]), installed.dtype)
        self.copy_table(name, old, new)
        return new

    def copy_table(self, name: str, old: np.ndarray, new: np.ndarray) -> None:
        """Copy the fields that both arrays have, over the rows that both have."""
        shared = tuple(slice(min(sizes)) for sizes in zip(old.shape, new.shape, strict=True))
        saved = old.dtype.fields or {}
        moved = not self.same_events and name in ("events", "due_days", "grants")
        target = (self._events[:-1], *shared[1:]) if moved else shared
        for field in self._fields[name]:
            if field.name in saved:
                new[field.name][target] = old[field.name][shared]
            elif name in ROWS_MADE_IN_PLAY and field.span == "-1..":
                new[field.name] = -1
        if not self.same_events:
            self._renumber_events(name, new)
        if name == "governments" and "diverged_on" in saved:  # the record belonged to a leader, not to a kind of government
            new["recorded_regime"], new["on_course"] = new["regime"], new["on_record"]
            new["left_course_on"] = np.where(new["on_course"], NEVER, old["diverged_on"])
        if name == "chronicle" and not self.is_identity:  # up to 0.6.0, an offer logged the kind of crisis as its reason
            new["detail"][(new["kind"] == kinds.E_CEASEFIRE_OFFERED) & (new["detail"] < theatre.HAS_AIM)] = 0
        if name == "crises" and "first_asked" not in saved:  # a target had only one organisation to turn to
            new["first_asked"] = new["organisation"]
        if name == "contingents" and "first" not in saved:  # a main body followed its first echelon all together
            new["first"], new["standby"] = np.minimum(new["troops"], OLD_ECHELON), new["troops"]
            is_coming, has_begun = new["complete"] >= self.today, new["arrives"] < self.today
            new["unreported"] = is_coming * (new["troops"] - has_begun * new["first"])
        if name == "deployments" and "is_half_there" not in saved:
            new["is_half_there"] = new["arrives"] < self.today
        if not self.same_clauses and name in ("chronicle", "proposals", "rulings"):
            self._renumber_clauses(name, new, saved)
        if not self.same_clauses and name in WANTED_CLAUSES:
            for row in map(tuple, np.argwhere(new[WANTED_CLAUSES[name]][shared] == deals.CLAUSE)):
                new["subject"][row], new["value"][row] = self.clause(-1, int(new["subject"][row]), float(new["value"][row]))

    def _renumber_events(self, name: str, new: np.ndarray) -> None:
        for table, _, field in (one.partition(".") for one in REFERENCES["events"].split()):
            if table == name:
                new[field] = self._events[new[field]]
        if name in ("chronicle", "decisions"):
            about_events = np.isin(new["kind"], ABOUT_EVENTS if name == "chronicle" else kinds.CHOOSE)
            new["subject"][about_events] = self._events[new["subject"][about_events]]
        if name == "chronicle":
            transfers = new["kind"] == kinds.E_LAND  # their subject is the piece of land, and their value the event
            new["value"][transfers] = self._events[new["value"][transfers].astype(np.int64)]

    def _renumber_clauses(self, name: str, new: np.ndarray, saved: Container[str]) -> None:
        if name == "chronicle":
            column, amendments = "detail", (new["kind"] == kinds.E_AMENDED) & (new["who"] < 0)
        else:
            column, amendments = "subject", new["matter"] == kinds.AMENDMENT
        for row in np.flatnonzero(amendments & (new[column] >= 0) & (column in saved)):
            amendment = int(new["organisation"][row]), int(new[column][row]), float(new["value"][row])
            new[column][row], new["value"][row] = self.clause(*amendment)

    def clause(self, organisation: int, number: int, value: float) -> tuple[int, float]:
        """Return the installed number and value of an amendment. Raises ValueError if its clause no longer exists."""
        if number >= FIRST_DECLARED:  # the save holds the scenario that declares it
            return number, value
        name = self.index.clauses[number]
        if name not in NUMBER:
            raise ValueError(f"it amends the clause {name!r}, which this version does not have")
        return NUMBER[name], value

    def order(self, entry: dict[str, Any]) -> dict[str, Any]:
        """Return a logged order with the installed number of the clause or event that it is about, if any."""
        if entry["kind"] == "choose":
            return entry | {"subject": int(self._events[entry["subject"]])}
        if self.same_clauses or entry.get("option") != "table_amendment":
            return entry
        organisation = self.start.names.organisation(entry["organisation"] or self.start.scenario.focus)
        subject, value = self.clause(organisation, entry["subject"], entry["value"])
        return entry | {"subject": subject, "value": value}
