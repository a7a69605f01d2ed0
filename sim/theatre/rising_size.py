"""The size of a generated armed rising."""

from sim.compiler import rule
from sim.vocab import history, kinds
from sim.vocab import theatre as words
from sim.vocab.arithmetic import exp, log
from sim.world.rng import L_OUTBREAK, random_uniform
from sim.world.row_types import SettingRows, TheatreRow, WorldRows

SIZE = 3
"""An RNG step of an outbreak."""


@rule
def rising_scale(world: WorldRows, setting: SettingRows, contest: TheatreRow, target: int) -> float:
    """Return the factor on the fighters of a rising for power that living history has generated; 1 for any other crisis.

    Armed conflicts differ in size by orders of magnitude, and most are small, so the factor's logarithm is uniform. Those in
    democracies kill far fewer (Lacina, Explaining the Severity of Civil Wars, 2006), so a full democracy has only the smallest.
    """
    is_generated = contest.event < 0 and setting.history[0].mode != history.SCRIPTED
    if not is_generated or contest.kind != kinds.INSURGENCY or contest.aim != words.POWER:
        return 1.0
    u = random_uniform(world.now[0].seed, L_OUTBREAK, contest.occasion, SIZE, 0)
    p = setting.parameters[0]
    u = max(u, (world.states[target].democracy - p.small_risings_from) / (1.0 - p.small_risings_from))
    return exp(u * log(p.smallest_rising))
