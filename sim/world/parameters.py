"""The named numbers of all rules, floor by floor. A scenario may set any of them under `parameters:`.

A number that nobody measured says so: "judgement" is the source of what was set by reasoning, "fitted" of what reason gives
only a sign and a range, so that `article4 calibrate` finds it in the record; after the colon stands what there speaks of it.
"""

from sim.world.fields import Field, real
from sim.world.layout_tables import setting_tables
from sim.world.parameter import Parameter
from sim.world.parameters_charter import CHARTER_PARAMETERS
from sim.world.parameters_diplomacy import DIPLOMACY_PARAMETERS
from sim.world.parameters_dynamics import DYNAMICS_PARAMETERS
from sim.world.parameters_judgement import JUDGEMENT_PARAMETERS
from sim.world.parameters_script import SCRIPT_PARAMETERS
from sim.world.parameters_theatre import THEATRE_PARAMETERS

PARAMETERS: tuple[Parameter, ...] = (
    *CHARTER_PARAMETERS,
    *DIPLOMACY_PARAMETERS,
    *DYNAMICS_PARAMETERS,
    *JUDGEMENT_PARAMETERS,
    *SCRIPT_PARAMETERS,
    *THEATRE_PARAMETERS,
)


def parameter_fields() -> tuple[Field, ...]:
    """The parameters as fields of the setting's table `parameters`."""
    return tuple(real(p.name, p.unit, f"{p.low:g}..{p.high:g}", p.meaning) for p in PARAMETERS)


SETTING = setting_tables(parameter_fields())
"""The tables of the setting, the parameters among them."""
