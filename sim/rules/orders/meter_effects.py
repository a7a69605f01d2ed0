"""What a card's points of `threat`, `home` and `trust` do to the world. The meters then follow by the model's own rules.

The sizes are assumptions. They keep a card of ten points small beside the model's own events: a third of the tension of a clash,
one week of foreign troops in the streets, and less than the favour owed for one vote.
"""

import numpy as np

from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.world.deals import add_favour, add_grievance
from sim.rules.world.layout import World
from sim.rules.world.queries import appeal_organisation

INTENSITY, TENSION, STABILITY = 0.004, 0.01, 0.005
"""Per point of threat: the intensity of the fighting under way, else the tension of the worst dispute, else stability lost."""
LEGITIMACY = 0.005
"""Per point of home."""
FAVOUR = 0.005
"""Per point of trust: the favour that the other state owes or, for negative points, its grievance."""


def apply_points(world: World, state: int, whom: int, points: tuple[float, float, float]) -> None:
    """Apply a card's points of threat, home and trust. Without another state `whom`, all allies share the points of trust."""
    threat, home, trust = points
    if threat:
        _raise_threat(world, state, threat)
    if home:
        _shift(world.states["legitimacy"], state, LEGITIMACY * home)
    if trust:
        others = [whom] if whom not in (-1, state) else _allies(world, state)
        for other in others:
            share = FAVOUR * abs(trust) / len(others)
            if trust > 0.0:  # the shipped program exports only functions that a `call` names directly
                call(add_favour, world, other, state, share)
            else:
                call(add_grievance, world, other, state, share)


def _shift(column: np.ndarray, row: int, by: float) -> None:
    column[row] = min(1.0, max(0.0, float(column[row]) + by))


def _raise_threat(world: World, state: int, points: float) -> None:
    crises, disputes, today = world.crises, world.disputes, world.now["day"][0]
    fighting = (crises["stage"] == kinds.CRISIS_OPEN) & (crises["target"] == state) & (crises["kind"] <= kinds.TERROR)
    disputed = (disputes["first"] == state) | (disputes["second"] == state)
    disputed &= (disputes["since"] <= today) & (today < disputes["until"])
    if fighting.any():
        worst = int(np.argmax(np.where(fighting, crises["intensity"], -1.0)))
        _shift(crises["intensity"], worst, INTENSITY * points)
        if crises["theatre"][worst] >= 0:  # each turn of a theatre derives the intensity from its level
            _shift(world.theatres["level"], int(crises["theatre"][worst]), INTENSITY * points)
    elif disputed.any():
        _shift(disputes["tension"], int(np.argmax(np.where(disputed, disputes["severity"], -1.0))), TENSION * points)
    else:
        _shift(world.states["stability"], state, -STABILITY * points)


def _allies(world: World, state: int) -> list[int]:
    organisation = int(call(appeal_organisation, world, state))
    statuses = world.seats["status"][organisation] if organisation >= 0 else ()
    return [other for other, status in enumerate(statuses) if other != state and status in kinds.IN]
