"""The order log, and an API for giving orders by name. Scenario, seed and orders fully determine a run.

Screens, models and tools hold a `Desk`. It accepts orders and edits in terms of scenario ids, validates and applies them, and
logs the accepted ones. `sim.rules.engine.replay` reproduces a run from the log.
"""

import json
from collections.abc import Iterator
from datetime import date
from typing import Any, NamedTuple, Protocol

from sim.rules.orders import card_actions
from sim.rules.orders.card_actions import Act, Cards
from sim.rules.orders.dispatch import Named, order
from sim.rules.orders.edits import EDITABLE, TABLES, Refusal, edit
from sim.rules.orders.initiatives import OPTIONS
from sim.rules.orders.law_edits import LAW_ROWS, edit_law
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting

FORMAT = 3
ORDER_KEYS = ("day", "by", "state", "kind", "subject", "option", "value", "whom", "organisation")
EDIT_KEYS = ("day", "by", "kind", "table", "row", "field", "value")
EDIT_KIND = kinds.DECISION_KINDS[kinds.EDIT]

SORTS = {
    "S": "states", "O": "organisations", "X": "disputes", "U": "units", "B": "bases", "V": "variables",
}  # fmt: skip
"""The attribute of `Names` that names the rows of each layout dimension. Matters are named by `kinds.MATTERS`."""


class Names(Named, Protocol):
    """The ids of everything that can be edited; implemented by `sim.scenario.models.name_index.Names`."""

    @property
    def disputes(self) -> tuple[str, ...]:
        """The disputes."""
        ...

    @property
    def units(self) -> tuple[str, ...]:
        """The units."""
        ...

    @property
    def bases(self) -> tuple[str, ...]:
        """The bases."""
        ...

    @property
    def variables(self) -> tuple[str, ...]:
        """The author's flags and variables."""
        ...

    def article(self, organisation: int, function: int, day: int) -> str:
        """Return an organisation's citation for a legal function on a given day."""
        ...


class OrderRefused(ValueError):
    """Raised for a refused order where returning a `Refusal` is not possible."""

    def __init__(self, refusal: Refusal) -> None:
        super().__init__(refusal.text)
        self.refusal = refusal


class Orders:
    """The accepted orders of a run, oldest first, as plain dictionaries."""

    def __init__(self, scenario: str = "", entries: list[dict[str, Any]] | None = None) -> None:
        """`scenario` is the digest of the scenario that they belong to."""
        self.scenario = scenario
        self.entries = [] if entries is None else entries

    def __len__(self) -> int:
        """Return the number of orders."""
        return len(self.entries)

    def __iter__(self) -> Iterator[dict[str, Any]]:
        """Iterate over the orders, oldest first."""
        return iter(self.entries)

    def __eq__(self, other: object) -> bool:
        """Return whether both logs have the same scenario and orders."""
        return isinstance(other, Orders) and (self.scenario, self.entries) == (other.scenario, other.entries)

    __hash__ = None  # type: ignore[assignment]

    def __repr__(self) -> str:
        """Return the number of orders and the start of the scenario digest."""
        return f"Orders({len(self.entries)} for scenario {self.scenario[:12]})"

    def to_json(self) -> str:
        """Serialise the log as JSON, one order per line. Floats round-trip exactly."""
        lines = ",\n".join(json.dumps(entry, ensure_ascii=False, allow_nan=False) for entry in self.entries)
        head = f'"format": {FORMAT}, "scenario": {json.dumps(self.scenario)}'
        return f'{{{head}, "orders": [\n{lines}\n]}}\n' if lines else f'{{{head}, "orders": []}}\n'

    @classmethod
    def from_json(cls, text: str) -> "Orders":
        """Parse a log. Raise ValueError, with the cause and location, if it is invalid."""
        try:
            read = json.loads(_without_mark(text), parse_constant=_no_constant, object_pairs_hook=_no_repeated_keys)
        except (json.JSONDecodeError, RecursionError) as error:
            raise ValueError(f"this is not an order log, because it is not valid JSON: {error}") from None
        if not isinstance(read, dict) or set(read) != {"format", "scenario", "orders"}:
            raise ValueError("this is not an order log: it needs `format`, `scenario` and `orders`, and nothing else")
        if read["format"] not in range(1, FORMAT + 1):
            raise ValueError(f"this order log has format {read['format']!r}; this version reads formats 1 to {FORMAT}")
        if not isinstance(read["scenario"], str) or not isinstance(read["orders"], list):
            raise ValueError("this is not an order log: `scenario` must be a string and `orders` a list")
        for number, entry in enumerate(read["orders"], 1):
            check_entry(number, entry)
        return cls(read["scenario"], read["orders"])


def _without_mark(text: str) -> str:
    """Remove a byte-order mark. `json.loads` does that itself only for bytes, which it also accepts."""
    return text.removeprefix("\ufeff") if isinstance(text, str) else text


def _no_repeated_keys(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Build a JSON object. Raise ValueError for a repeated key, whose earlier value would be lost."""
    data: dict[str, Any] = {}
    for key, value in pairs:
        if key in data:
            raise ValueError(f"the key {key!r} is given twice in one mapping of this order log; remove one of the two")
        data[key] = value
    return data


def _no_constant(word: str) -> float:
    raise ValueError(f"this is not an order log: {word} is not a number")


def check_entry(number: int, entry: Any) -> None:
    """Raise ValueError if a log entry is not a valid order."""
    if not isinstance(entry, dict):
        raise ValueError(f"order {number} is not a mapping")
    if entry.get("kind") == card_actions.KIND:
        card_actions.check_act(number, entry)
        return
    keys = EDIT_KEYS if entry.get("kind") == EDIT_KIND else ORDER_KEYS
    if set(entry) != set(keys):
        wrong = sorted(set(entry) ^ set(keys))
        raise ValueError(f"order {number} needs {', '.join(keys)}, and nothing else; check {', '.join(wrong)}")
    types: dict[str, tuple[type, ...]] = {"value": (int, float), "subject": (int,), "row": (list,)}
    if keys == ORDER_KEYS:
        types |= {"whom": (str, type(None)), "organisation": (str, type(None))}
    for key in keys:
        if not isinstance(entry[key], types.get(key, (str,))) or isinstance(entry[key], bool):
            raise ValueError(f"order {number}: {key} cannot be {entry[key]!r}")
    if not all(isinstance(place, str) for place in entry.get("row", ())):
        raise ValueError(f"order {number}: row must be a list of names, not {entry['row']!r}")
    try:
        date.fromisoformat(entry["day"])
    except ValueError:
        raise ValueError(f"order {number}: day must be a date such as 2010-06-11, not {entry['day']!r}") from None
    if entry["by"] not in kinds.DECIDERS:
        raise ValueError(f"order {number}: unknown issuer {entry['by']!r}; expected one of: {', '.join(kinds.DECIDERS)}")


class NameLookup(NamedTuple):
    """A lookup from names of one type to their indices."""

    sort: str
    names: tuple[str, ...]

    def of(self, name: str | None) -> int:
        """Return the index of a name, or -1 for None. Raise ValueError, listing the valid names, for an unknown one."""
        if name is None:
            return -1
        if name not in self.names:
            raise ValueError(f"there is no {name!r} among the {self.sort}: {', '.join(self.names)}")
        return self.names.index(name)


class Desk:
    """Applies orders and edits, given by name, to one world and logs the accepted ones."""

    def __init__(self, space: StateBuffer, setting: Setting, names: Names, log: Orders, cards: Cards | None = None) -> None:
        """Attach to a world. Accepted orders are appended to `log`. `cards` provides card effects in games that have cards."""
        self.space = space
        self.setting = setting
        self.names = names
        self.log = log
        self.cards = cards

    def act(self, act: Act, by: str = "person") -> Refusal | None:
        """Apply and log a card action. Return None on success, or a `Refusal` with the world state unchanged."""
        if self.cards is None:
            return Refusal(None, "no cards are dealt in this game")
        done = card_actions.carry_and_measure(self.space, self.setting, self.cards, tuple(self.names.states), act)
        if isinstance(done, Refusal):
            return done
        self.log.entries.append(done.entry(self.today, by))
        return None

    def order(
        self,
        state: str,
        kind: str,
        subject: int,
        option: str,
        value: float = 0.0,
        whom: str | None = None,
        organisation: str | None = None,
        by: str = "person",
    ) -> Refusal | None:
        """Apply and log an order given by name. See `sim.rules.orders.dispatch.order` for the arguments.

        Returns:
            None on success, or a `Refusal` with the world state unchanged.

        Raises:
            ValueError: A name does not exist.
        """
        number = NameLookup("kinds of decision", kinds.DECISION_KINDS).of(kind)
        if number not in OPTIONS:
            raise ValueError(
                f"{kind} is not an order; expected one of: {', '.join(kinds.DECISION_KINDS[one] for one in OPTIONS)}"
            )
        choice = NameLookup(f"options of {kind}", OPTIONS[number]).of(option)
        states, organisations = NameLookup("states", self.names.states), NameLookup("organisations", self.names.organisations)
        day = self.today
        refusal = order(
            self.space, self.setting, states.of(state), number, int(subject), choice, float(value), states.of(whom),
            organisations.of(organisation), NameLookup("deciders", kinds.DECIDERS).of(by),
        )  # fmt: skip
        if refusal is not None:
            return refusal.cited(self.names, int(self.space.world.now["day"][0]))
        values = (day, by, state, kind, int(subject), option, float(value), whom, organisation)
        self.log.entries.append(dict(zip(ORDER_KEYS, values, strict=True)))
        return None

    def edit(self, table: str, row: tuple[str, ...], field: str, value: float, by: str = "person") -> Refusal | None:
        """Apply and log a manual edit (`sim.rules.orders.edits.edit`). `row` has one name per dimension of the table.

        Returns:
            None on success, or a `Refusal` with the world state unchanged.

        Raises:
            ValueError: The table is not editable, or `row` has the wrong length or an unknown name.
        """
        if table not in EDITABLE and table not in LAW_ROWS:
            raise ValueError(f"{table} cannot be edited; only {', '.join((*EDITABLE, *LAW_ROWS))} can be")
        places = row_names(self.names, table)
        if len(row) != len(places):
            raise ValueError(f"a row of {table} is identified by {' and '.join(place.sort for place in places)}, not by {row!r}")
        day = self.today
        apply = edit_law if table in LAW_ROWS else edit
        refusal = apply(self.space, table, tuple(p.of(name) for p, name in zip(places, row, strict=True)), field, value)
        if refusal is None:
            values = (day, by, EDIT_KIND, table, list(row), field, float(value))
            self.log.entries.append(dict(zip(EDIT_KEYS, values, strict=True)))
        return refusal

    @property
    def today(self) -> str:
        """The next day to be simulated, as YYYY-MM-DD."""
        return date.fromordinal(int(self.space.world.now["day"][0])).isoformat()

    def give(self, entry: dict[str, Any]) -> Refusal | None:
        """Apply a log entry today, whatever its recorded date."""
        if entry["kind"] == card_actions.KIND:
            return self.act(Act.of(entry), entry["by"])
        given = {key: value for key, value in entry.items() if key != "day"}
        if entry["kind"] == EDIT_KIND:
            del given["kind"]
            given["row"] = tuple(entry["row"])
            return self.edit(**given)
        return self.order(**given)


def row_names(names: Names, table: str) -> tuple[NameLookup, ...]:
    """Return the name lookup for each dimension of an editable table."""
    if table in LAW_ROWS:
        return NameLookup("organisations", tuple(names.organisations)), NameLookup(*LAW_ROWS[table])
    found = []
    for letter in TABLES[table][1].shape:
        if letter == "K":
            found.append(NameLookup("matters", kinds.MATTERS))
        else:
            found.append(NameLookup(SORTS[letter], tuple(getattr(names, SORTS[letter]))))
    return tuple(found)
