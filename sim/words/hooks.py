"""What an event of a scenario can wait for with `on:`. Whether it has come is asked in `sim.script.hooks`."""

from typing import NamedTuple

from sim.words import kinds
from sim.words.events import EVENTS


class Hook(NamedTuple):
    """Something to listen for, as the row of its kind of event says it (`sim.words.events`).

    `kind` is that of the chronicle; `detail` is the sort of what can be asked of it ("crisis", "instrument" or ""), `fixed` the
    detail that it must have (-1 for any).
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
"""Everything that an event can wait for with `on:`."""
