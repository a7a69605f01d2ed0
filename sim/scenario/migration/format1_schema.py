"""Validation of format-1 charters, so that the migration never drops or misreads an invalid key."""

from collections.abc import Iterator
from functools import cache
from typing import Annotated, Any, Literal, TypedDict

from pydantic import ConfigDict, Field, TypeAdapter, ValidationError

from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.migration.format1_law import DEFAULTS, MATTERS
from sim.scenario.reader.document import Document, KeyPath

Share = Annotated[float, Field(ge=0, le=1)]
Amount = Annotated[float, Field(ge=0)]
Instrument = Literal[
    "consultation", "statement", "mission", "material_aid", "peacekeepers", "rapid_reaction_force", "collective_defence"
]
PROCEDURE: dict[str, Any] = {
    "rule": Literal["consensus", "unanimity", "simple_majority", "qualified_majority", "weighted_majority", "ballot"],
    "majority": Share,
    "quorum": Share,
    "veto": str | None,
    **dict.fromkeys(("limited_format", "absence_blocks", "parties_vote", "abstention_counts"), bool),
}
"""The keys of a voting procedure and their types."""


def _mapping_type(name: str, keys: dict[str, Any]) -> Any:
    """Return a strict mapping type in which every key is optional."""
    mapping: Any = TypedDict(name, keys, total=False)  # type: ignore[misc]
    mapping.__pydantic_config__ = ConfigDict(extra="forbid", strict=True)
    return mapping


CHARTER: dict[str, Any] = {key: bool if isinstance(default, bool) else Amount for key, default in DEFAULTS.items()} | {
    "exclusivity": Literal["none", "directed_against_a_member", "strict"],
    "scope": list[Literal["external", "internal"]],
    "arbiter": str | None,
    "tasks": list[Literal["repel_aggression", "counter_terror", "crime_and_drugs", "disaster_relief", "guard"]],
    "instruments": list[Instrument],
    "council": _mapping_type("Council", dict.fromkeys(MATTERS, _mapping_type("Procedure", PROCEDURE))),
    "articles": Any,
}
"""The keys of a charter and their types. Upper bounds are checked after the migration."""


@cache
def _validator() -> TypeAdapter[Any]:
    """Return the validator of a charter, built on first use to keep start-up fast."""
    return TypeAdapter(_mapping_type("Charter", CHARTER))


def charter_errors(charter: Any) -> Iterator[tuple[KeyPath, str, str, str | None]]:
    """Yield the path, diagnostic code, message and suggestion of each error in a format-1 charter or a part of one."""
    try:
        _validator().validate_python(charter)
    except ValidationError as errors:
        for error in errors.errors(include_url=False):
            path = error["loc"]
            if error["type"] == "extra_forbidden":
                known = (CHARTER, MATTERS, PROCEDURE)[len(path) - 1]
                yield path, "unknown-key", f"a charter of format 1 has no key {quote(path[-1])}", did_you_mean(path[-1], known)
            else:
                yield path, "wrong-type", f"{'.'.join(map(str, path)) or 'charter'}: {error['msg']}", None


def charter_diagnostics(document: Document, path: KeyPath, charter: Any) -> list[Diagnostic]:
    """Return the diagnostics for the format-1 charter at `path` in a document."""
    return [
        document.fault(code, (*path, *inside), message, hint, at_key=code == "unknown-key")
        for inside, code, message, hint in charter_errors(charter)
    ]
