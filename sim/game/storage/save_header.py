"""The schema of a save's header. Types and ranges are validated before use.

Validation is strict because saves are shared: a day beyond the span would be simulated, and a branch could be its own parent.
"""

from datetime import date
from itertools import pairwise
from typing import Annotated, Any

from packaging.version import Version
from pydantic import BaseModel, ConfigDict, Field, ValidationError

from sim import __version__
from sim.game.storage.save_file import SaveError
from sim.rules.orders.order_log import check_entry

Day = Annotated[int, Field(ge=1, le=date.max.toordinal())]
Seconds = Annotated[float, Field(ge=0, lt=1e9, allow_inf_nan=False, strict=False)]
Count = Annotated[int, Field(ge=0, lt=2**63)]
LAST_NUMBER = 10**9
"""The highest save number. A save that uses it leaves no number for a later one."""


class Part(BaseModel):
    """Base model with strict types. Fields added by newer versions are ignored."""

    model_config = ConfigDict(strict=True, frozen=True, extra="ignore")


class Branch(Part):
    """A branch of the game with all its orders from the first day on; days are ordinals."""

    name: str
    parent: Count | None
    forked_on: Day
    tip: Day
    orders: list[dict[str, Any]]
    moments: list[Seconds] = Field(default_factory=list, description="seconds of play after which each order was given")

    def order_days(self) -> list[int]:
        """Return the day of each order. Raises ValueError for a malformed order."""
        for place, entry in enumerate(self.orders, 1):
            check_entry(place, entry)
        return [date.fromisoformat(entry["day"]).toordinal() for entry in self.orders]


class Header(Part):
    """The metadata of a save: everything except the world state."""

    version: str
    rules: str = Field("", description="digest of the rules (`sim.rules.compiler.sources.rules_digest`)")
    title: str
    number: Annotated[int, Field(ge=0, le=LAST_NUMBER, description="the higher, the later, whatever the clock says")]
    saved: str
    scenario: str = Field(description="id of the scenario")
    scenario_title: str
    scenario_digest: str
    world_bytes: Count = Field(0, description="format 1: length of the scenario's text in the content; 0 if shipped")
    overrides: list[str]
    crises: str
    uncertain: bool
    seed: Annotated[int, Field(ge=0, lt=2**64)]
    governors: dict[str, str]
    bookmark: str = Field("", description="where the player came in; nothing for the first day of the scenario")
    length: str = "hour"
    known: list[str] = Field(default_factory=list, description="cards that the player had seen in other games when it began")
    seconds: Seconds = Field(0.0, description="for how long the game was open, in all sittings")
    branch: Count
    day: Day
    given_today: Count
    branches: Annotated[list[Branch], Field(min_length=1)]
    notes: dict[str, Any] = Field(default_factory=dict, description="data of the programs that played (`Game.notes`)")


def header_from(data: dict[str, Any], name: str, verdict: str = "is damaged") -> Header:
    """Validate the header data of the file `name`. Raises SaveError with the `verdict` and the first invalid field."""
    try:
        return Header.model_validate(data)
    except ValidationError as error:
        first = error.errors(include_url=False, include_input=False)[0]
        where = ".".join(map(str, first["loc"]))
        raise SaveError(f"{name} {verdict}: {where}: {first['msg'].lower()}") from None


def check_days(header: Header, first: int, last: int) -> None:
    """Raise ValueError unless all branches, orders and the current day are in the span and parents precede branches."""
    for number, branch in enumerate(header.branches):
        if (branch.parent is None) != (number == 0) or (branch.parent or 0) > max(0, number - 1):
            raise ValueError(f"branch {number} leaves a branch that is not there")
        end = last + 1 if branch.parent is None else header.branches[branch.parent].tip
        if not first <= branch.forked_on <= min(branch.tip, end) or branch.tip > last + 1:
            raise ValueError(f"branch {number} does not lie within the span of the scenario")
        days = branch.order_days()
        if any(before > after for before, after in pairwise([first, *days, branch.tip])):
            raise ValueError(f"the orders of branch {number} are out of order")
    if header.branch >= len(header.branches):
        raise ValueError("it has no present branch")
    if not first <= header.day <= header.branches[header.branch].tip:
        raise ValueError(f"day {header.day} is not in it")


def is_newer(version: str) -> bool:
    """Return whether a version is newer than the installed one; False if it is not a valid version."""
    try:
        return Version(version) > Version(__version__)
    except ValueError:
        return False
