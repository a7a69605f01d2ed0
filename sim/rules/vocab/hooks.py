"""The triggers that scenario events can use with `on:`. `sim.rules.script.hooks` does the matching."""

from typing import NamedTuple

from sim.rules.vocab import kinds
from sim.rules.vocab.events import EVENTS


class Hook(NamedTuple):
    """A trigger, derived from the row of its event kind in `sim.rules.vocab.events`.

    Attributes:
        kind: The chronicle's event kind.
        detail: What a scenario can filter on: "crisis", "instrument" or "".
        fixed: The detail that the event must have, or -1 for any.
    """

    name: str
    kind: int
    meaning: str
    state: str
    other: str
    detail: str
    fixed: int


HOOKS = tuple(
    Hook(
        hook.name, kind, hook.meaning, hook.state, hook.other,
        row.detail if row.detail in ("crisis", "instrument") and not hook.only else "",
        kinds.DETAILS[row.detail].index(hook.only) if hook.only else -1,
    )
    for kind, row in enumerate(EVENTS) for hook in row.hooks
)  # fmt: skip
"""All triggers available with `on:`."""
