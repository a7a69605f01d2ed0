"""Early endings: those of the `end_game` effect, and the end of a player's state."""

from datetime import date
from typing import NamedTuple

import numpy as np

from sim.narration.sentences import EventContext, Row, format_event
from sim.rules.script.opcodes import DISSOLVE, END_GAME, MERGE, SPLIT
from sim.rules.vocab import kinds
from sim.rules.world.layout import Setting, World
from sim.scenario.models.name_index import Names


class Ending(NamedTuple):
    """A scenario ending: its day, outcome (won, lost or drawn), state (None for all), event and text."""

    day: date
    outcome: str
    state: str | None
    event: str | None
    words: str

    def concerns(self, state: str) -> bool:
        """Return whether the ending applies to this state."""
        return self.state is None or self.state == state


def ending_of(world: World, names: Names) -> Ending | None:
    """Return the first ending that the scenario has triggered, or None."""
    if world.now["over_on"].item(0) == 0:
        return None
    now = world.now[0]
    state, event = int(now.outcome_state), int(now.outcome_event)
    outcome = kinds.OUTCOMES[int(now.outcome)]
    words = names.title(event)
    return Ending(
        date.fromordinal(int(now.over_on)), outcome, names.states[state] if state >= 0 else None,
        names.events[event] if 0 <= event < len(names.events) else None, words,
    )  # fmt: skip


def end_of_states(world: World, names: Names, people: tuple[str, ...]) -> Ending | None:
    """Return a lost game if the states of all players have ended, or None."""
    if world.now["states_ended"].item(0) == 0:
        return None
    ended = [names.state(state) for state in people if world.states["ended"][names.state(state)]]
    if not ended or len(ended) < len(people):
        return None
    last = max(ended, key=lambda state: int(world.states["ended_on"][state]))
    day, heir = int(world.states["ended_on"][last]), int(world.states["heir"][last])
    row = Row(0, day, kinds.E_STATE_ENDED, last, heir, -1, 0, 0, 0.0)
    words = format_event(EventContext(row, names, language=names.language))
    return Ending(date.fromordinal(day), "lost", None if len(ended) > 1 else names.states[last], None, words)


def can_end(setting: Setting) -> bool:
    """Return whether an effect of the scenario can end the game or a state, in which case the clock must check daily."""
    return bool(np.isin(setting.instructions["op"], (END_GAME, DISSOLVE, MERGE, SPLIT)).any())
