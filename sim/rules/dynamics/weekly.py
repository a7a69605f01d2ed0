"""The weekly processes. Called on Mondays."""

from sim.rules.compiler import rule
from sim.rules.dynamics import disputes


@rule
def weekly(world, setting):
    """Generate new random crises. Open crises advance in `crises.unfold`, and deployed forces in `operations.act`."""
    disputes.draw(world, setting)
