"""Schema of the event triggers beyond dates and conditions: hazards with multipliers, and hooks."""

from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import BeforeValidator, Discriminator, Field, Tag, model_validator

from sim.rules.vocab.events import TARGET
from sim.rules.vocab.hooks import HOOKS, Hook
from sim.scenario.models.common import CrisisKind, Identifier, Matter, Strict, unknown_word
from sim.scenario.models.rungs import Rung

Rate = Annotated[float, Field(ge=0, le=365)]


class RateEntry(Strict):
    """A hazard: a yearly rate, with a condition and a multiplier."""

    per_year: Rate
    condition: str | None = Field(None, alias="if", description="condition required for it to occur")
    times: str | None = Field(None, description="a number that multiplies the rate, such as `2 - stability(KGZ)`")
    clock: Literal["memoryless", "waiting"] = Field(
        "memoryless", description="a new random draw each week, or a waiting time that elapses only while the condition holds"
    )


def _sort(written: Any) -> str | None:
    if isinstance(written, dict | RateEntry):
        return "entry"
    return "rate" if isinstance(written, int | float) and not isinstance(written, bool) else None


Hazard = Annotated[
    Annotated[Rate, Tag("rate")] | Annotated[RateEntry, Tag("entry")],
    Discriminator(
        _sort, custom_error_type="wrong_sort", custom_error_message="a yearly rate, or a mapping such as {per_year: 0.2}"
    ),
]

if TYPE_CHECKING:  # a type checker cannot evaluate these Literal values
    HookName = str
else:
    HookName = Literal[tuple(hook.name for hook in HOOKS)]

OF_A_CRISIS = ("vote_passed", "vote_failed", "voted_no", "abstained", "host_consented", "host_refused", "option_chosen")
"""Hooks that can be filtered by an event's crisis or choice, in addition to those that name a crisis's target."""
HOOK = {hook.name: hook for hook in HOOKS}


def narrowed_by(hook: Hook) -> dict[str, bool]:
    """Return whether each filter key applies to a hook."""
    return {
        "state": bool(hook.state),
        "other": bool(hook.other),
        "kind": hook.detail == "crisis",
        # Chronicle rows identify a force by its own serial, not by its crisis, so filter those by `other` and `measure`.
        "crisis": TARGET in (hook.state, hook.other) or hook.name in OF_A_CRISIS,
        "measure": hook.detail == "instrument",
        "matter": hook.name.startswith(("vote", "abstained")),
    }


class HookEntry(Strict):
    """An engine event that triggers a scripted event, with optional filters. An omitted filter matches anything."""

    what: HookName
    state: Identifier | None = None
    other: Identifier | None = Field(None, description="the other state concerned, such as the aggressor")
    organisation: Identifier | None = None
    crisis: Identifier | None = Field(None, description="the event that opened the crisis, or that offered the choice")
    kind: CrisisKind | None = Field(None, description="kind of the crisis")
    instrument: Rung | None = Field(None, alias="measure", description="rung of the ladder")
    matter: Matter | None = Field(None, description="matter of the motion")

    @model_validator(mode="after")
    def _askable(self) -> "HookEntry":
        hook, given = HOOK[self.what], self.model_dump(by_alias=True, exclude_none=True)
        for key, may in narrowed_by(hook).items():
            if key in given and not may:
                raise ValueError(f"`{key}` is not a valid filter for {self.what} ({hook.meaning})")
        return self


def _named(written: object) -> object:
    """Expand a bare hook name to a hook without filters."""
    if isinstance(written, str):
        if written not in HOOK:
            raise unknown_word("hook", written, HOOK, "a date goes with `at`" if written[:1].isdigit() else None)
        return {"what": written}
    return written


Hooked = Annotated[HookEntry, BeforeValidator(_named, json_schema_input_type=HookName | HookEntry)]
