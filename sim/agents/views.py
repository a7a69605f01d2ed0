"""Attribute access to a row of the world state, on which the agents in `sim.agents.states` are built."""

from difflib import get_close_matches
from typing import TYPE_CHECKING, Any

from sim.agents.protocols import ModelView
from sim.rules.orders.edits import REFERS
from sim.rules.vocab import kinds
from sim.rules.world.fields import Field, Table

VOCABULARY = {
    ("organisations", "kind"): kinds.ORGANISATION_KINDS,
    ("seats", "status"): kinds.SEAT_STATUSES,
    ("charters", "other_alliances"): kinds.OTHER_ALLIANCES,
    ("procedures", "rule"): kinds.DECISION_RULES,
}
"""The names of each enumerated field's values, in numeric order."""


def is_flag(field: Field) -> bool:
    """Return whether a field is boolean."""
    return field.kind == "i8" and field.span == "0..1"


class View:
    """Attribute access to one row of a table. A subclass sets `table` and gets one property per field."""

    table: Table
    model: ModelView
    _stored: tuple[str, ...] = ("model",)
    """The attributes stored on the instance rather than in the world state. Until the last is set, any name is allowed."""

    if TYPE_CHECKING:  # the generated field properties

        def __getattr__(self, name: str) -> Any: ...

    def __setattr__(self, name: str, value: Any) -> None:
        """Set an attribute. Raises AttributeError for an unknown one, which the simulation would never read.

        Private names are allowed, and so is any name on a user's subclass.
        """
        kind = type(self)
        is_own = kind.__module__.startswith("sim.agents.") and self._stored[-1] in vars(self)
        if is_own and not (name in vars(self) or hasattr(kind, name) or name.startswith("_")):
            writable = [key for key in dir(kind) if getattr(getattr(kind, key), "fset", None)]
            near = get_close_matches(name, writable, 1)
            hint = f"did you mean {near[0]!r}?" if near else f"for data of your own, use a private name such as '_{name}'"
            raise AttributeError(f"{kind.__name__} has no attribute {name!r} to set; {hint}")
        super().__setattr__(name, value)

    def __init_subclass__(cls, **options: Any) -> None:
        """Add a property for each field of the subclass's table."""
        super().__init_subclass__(**options)
        if "table" in cls.__dict__:
            for field in cls.table.fields:
                setattr(cls, field.name, quantity(cls.table, field))

    @property
    def place(self) -> tuple[int, ...]:
        """The row's index, with one integer per table dimension."""
        raise NotImplementedError

    @property
    def row(self) -> tuple[str, ...]:
        """The row's ids, as the order log records them."""
        raise NotImplementedError


def quantity(table: Table, field: Field) -> property:
    """Return a property that reads and writes one field of a view's row. An unsigned key can only be read."""
    name, names = field.name, VOCABULARY.get((table.name, field.name))
    target = REFERS.get((table.name, name))
    flag, whole = is_flag(field), field.kind != "f8"

    def read(view: View) -> Any:
        value = getattr(view.model.space.world, table.name)[name][view.place]
        if not whole:
            return float(value)
        if names is not None:
            return names[value]
        if target is not None:
            return view.model.at(target, int(value))
        return bool(value) if flag else int(value)

    def write(view: View, value: Any) -> None:
        if names is not None and isinstance(value, str):
            if value not in names:
                raise ValueError(f"{name} must be one of {', '.join(names)}, not {value!r}")
            value = names.index(value)
        elif target is not None:
            value = -1 if value is None else value.place[0] if isinstance(value, View) else value
        try:
            number = float(value)
        except (TypeError, ValueError) as error:
            problem = f"{name} is a variable of the world ({field.meaning}) and takes a number, not {value!r:.60}"
            raise type(error)(f"{problem}; give an attribute of your own another name") from None
        view.model.edit(table.name, view.row, name, number)

    unit = f"Unit: {field.unit}. " if field.unit else ""
    span = f"Range: {field.span}." if field.span else "Any number."
    return property(
        read, None if field.kind == "u8" else write, doc=f"{field.meaning[:1].upper()}{field.meaning[1:]}. {unit}{span}"
    )
