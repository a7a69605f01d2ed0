"""Types that several effects share: amounts that may be expressions or percentages, and one state or several."""

import re
from typing import Annotated, Any

from pydantic import AfterValidator, Discriminator, Field, Tag

from sim.scenario.models.common import Identifier, Positive, Share, Signed

_PERCENTAGE = re.compile(r"\s*([+-]?(?:[0-9]{1,9}(?:\.[0-9]+)?|\.[0-9]+))\s*%\s*")
COMPUTED = re.compile(r"[(*/%<>=]|\s[+-]\s|\b(?:year|month|today)\b")
"""What tells an expression from a mistyped number, for the loader and the JSON Schema alike."""


def share_in(amount: object) -> float | None:
    """Return the share that a percentage such as `-20%` stands for, or None for any other amount."""
    match = _PERCENTAGE.fullmatch(amount) if isinstance(amount, str) else None
    return float(match[1]) / 100.0 if match else None


def is_expression(value: object) -> bool:
    """Return whether a value is meant to be computed. Other text, such as `much` or `1,000`, is reported as a wrong number."""
    return isinstance(value, str) and COMPUTED.search(value) is not None


def _amount_sort(value: Any) -> str:
    """Return the union tag of an amount, so that an error is reported once and not for both alternatives."""
    return "an expression" if is_expression(value) else "a number"


def _states_sort(value: Any) -> str:
    return "several states" if isinstance(value, list) else "one state"


def _distinct(states: list[str]) -> list[str]:
    if twice := next((state for index, state in enumerate(states) if state in states[:index]), None):
        raise ValueError(f"{twice} is listed twice: remove one")
    return states


EXPRESSION = Tag("an expression")
"""Marks the text of an amount, which messages call an expression."""
_Expression = Annotated[str, Field(json_schema_extra={"pattern": COMPUTED.pattern}), EXPRESSION]
_NUMBER, _BY_TYPE = Tag("a number"), Discriminator(_amount_sort)
Amount = Annotated[Annotated[float, _NUMBER] | _Expression, _BY_TYPE]
"""A number, or an expression that is evaluated when the effect is applied. Likewise the others, with their ranges."""
ShareAmount = Annotated[Annotated[Share, _NUMBER] | _Expression, _BY_TYPE]
SignedAmount = Annotated[Annotated[Signed, _NUMBER] | _Expression, _BY_TYPE]
PositiveAmount = Annotated[Annotated[Positive, _NUMBER] | _Expression, _BY_TYPE]
MOST_TROOPS = 1e8
TroopAmount = Annotated[Annotated[float, Field(ge=0, le=MOST_TROOPS), _NUMBER] | _Expression, _BY_TYPE]
TroopsByState = Annotated[
    Annotated[TroopAmount, Tag("for all")] | Annotated[dict[Identifier, TroopAmount], Tag("by state")],
    Discriminator(lambda value: "by state" if isinstance(value, dict) else "for all"),
]
MOST_MONEY = 1e7
MoneyAmount = Annotated[Annotated[float, Field(ge=0, le=MOST_MONEY), _NUMBER] | _Expression, _BY_TYPE]

States = Annotated[
    Annotated[Identifier, Tag("one state")]
    | Annotated[list[Identifier], Field(min_length=1), AfterValidator(_distinct), Tag("several states")],
    Discriminator(_states_sort),
]
"""The id of a state, or a list of them."""


def listed(states: str | list[str]) -> list[str]:
    """Return one state or several as a list."""
    return [states] if isinstance(states, str) else states
