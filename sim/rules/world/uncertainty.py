"""Parameter uncertainty: sample the quantities coded from sources and the decision weights instead of fixing them.

Compiled code samples coded quantities for each run. Weights are sampled here, once per `RUNS_A_DRAW` consecutive seeds. Runs must
share a draw so that run-to-run noise can be separated from parameter uncertainty.
"""

import numpy as np

from sim.rules.compiler import call
from sim.rules.world.layout import Setting
from sim.rules.world.params.definition import Parameter
from sim.rules.world.params.history import HISTORY_ASSUMPTIONS
from sim.rules.world.params.judgement import JUDGEMENT_PARAMETERS
from sim.rules.world.rng import L_CODING, hash_id, random_uniform

UNCERTAIN = ("coding", "parameters")
"""The groups that can be sampled. `now.uncertain` has one bit for each, in this order."""
CODING, PARAMETERS = 1, 2
RUNS_A_DRAW = 20
"""The consecutive seeds that share one sample of the parameters, so that its effect can be told from chance."""
MOVED = 0.25
"""Default half-width of a weight's uncertainty, as a share of its allowed range. An estimate, not a measurement."""
VALUE, BELOW, ABOVE, MEASURED = range(4)
"""Row indices in `setting.parameters`: the value, its uncertainty below and above, and the value that the reference had."""

_OCCASION = hash_id("parameters")


def bits_of(words: tuple[str, ...] | list[str]) -> int:
    """Return the bit mask for names from `UNCERTAIN`. Raise ValueError for any other name."""
    for word in words:
        if word not in UNCERTAIN:
            raise ValueError(f"uncertain are {' and '.join(UNCERTAIN)}, not {word!r}")
    return sum(1 << index for index, word in enumerate(UNCERTAIN) if word in words)


def words_of(bits: int) -> list[str]:
    """Return the names in a bit mask from `bits_of`."""
    return [word for index, word in enumerate(UNCERTAIN) if bits >> index & 1]


def draw_of(seed: int) -> int:
    """Return the index of the parameter draw that a seed shares with its neighbours."""
    return seed // RUNS_A_DRAW


def drawn_parameters() -> tuple[Parameter, ...]:
    """Return the parameters that are sampled: those of `sim.rules.judgement`, and the assumptions of living history."""
    return (*JUDGEMENT_PARAMETERS, *HISTORY_ASSUMPTIONS)


def uncertainty_range(parameter: Parameter, value: float, given: tuple[float, float] | None) -> tuple[float, float]:
    """Return a parameter's uncertainty (below, above) its value, from the scenario's range if `given`, else from `MOVED`."""
    if given is not None:
        return value - given[0], given[1] - value
    return (MOVED * (parameter.high - parameter.low),) * 2


def with_sampled_parameters(setting: Setting, seed: int, into: Setting | None = None) -> Setting:
    """Return static data with the weights sampled for this seed. All other tables are shared with `setting`.

    Pass the result of an earlier call as `into` to reuse it.
    """
    if into is None:
        own = {"parameters": setting.parameters.copy()}
        into = Setting(*(own.get(name, table) for name, table in zip(setting._fields, setting, strict=True)))
    for parameter in drawn_parameters():
        here = setting.parameters[parameter.name]
        place = (
            2.0 * call(random_uniform, np.uint64(draw_of(seed)), L_CODING, _OCCASION, np.uint64(hash_id(parameter.name)), 0) - 1.0
        )
        moved = float(here[VALUE] + place * here[ABOVE if place > 0.0 else BELOW])
        into.parameters[parameter.name][VALUE] = min(max(moved, parameter.low), parameter.high)
    return into
