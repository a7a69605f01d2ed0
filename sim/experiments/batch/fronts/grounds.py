"""Find the fights over linked places that a scripted event may open, in the tables from which its runs are simulated."""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from sim.rules.script import opcodes
from sim.rules.vocab import kinds
from sim.scenario.start import Start


class Fight(NamedTuple):
    """A scripted fight. It takes place in `country`, and the attacker comes from `origin`, if that is another state."""

    event: str
    kind: str
    target: str
    country: str
    origin: str | None
    places: np.ndarray
    """Its rows of `ground_places`."""


def linked_fights(start: Start, event: str) -> Iterator[Fight]:
    """Yield an event's fights over linked places, except different ones of one kind and target: a batch counts those as one."""
    setting, states = start.setting, start.names.states
    fights: dict[tuple[int, int], list[Fight]] = {}
    for line in _crisis_lines(setting.instructions, int(setting.script["effects"][start.names.event(event)])):
        kind, target, enemy = (int(setting.instructions[field][line]) for field in "abc")
        row = setting.instructions["a"][line + 2]
        ground, places = setting.grounds[row], setting.ground_places[row]
        country = int(ground["country"]) - 1 if ground["country"] else target
        refuge = int(start.space.world.actors["refuge"][ground["actor"]]) if ground["actor"] >= 0 else -1
        origin = next((states[state] for state in (refuge, enemy) if state not in (-1, country)), None)
        fight = Fight(event, kinds.CRISIS_KINDS[kind], states[target], states[country], origin, places[places["number"] > 0])
        fights.setdefault((kind, target), []).append(fight)
    for first, *others in fights.values():
        is_linked = ((first.places["behind"] >= 0) | (first.places["km"] > 0.0)).any()
        if is_linked and all(np.array_equal(first.places, other.places) for other in others):
            yield first


def _crisis_lines(instructions: np.ndarray, line: int) -> Iterator[int]:
    """Yield the lines that open a crisis among the effects that begin at `line`, including those of a choice's options."""
    while line > 0 and (op := instructions["op"][line]) != opcodes.END:
        if op == opcodes.CRISIS:
            yield line
        elif op == opcodes.CHOICE:
            for effects in instructions["c"][line + 1 : line + 1 + instructions["c"][line]].tolist():
                yield from _crisis_lines(instructions, effects)
        line += 1


def sought_places(places: np.ndarray) -> np.ndarray:
    """Return whether the attacker wants each of a fight's places, or has to pass through it."""
    is_sought = places["wanted"] == 1
    for _ in places:
        is_sought[places["behind"][is_sought & (places["behind"] >= 0)]] = True
    return is_sought
