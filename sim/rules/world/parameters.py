"""All model parameters, grouped by package. A scenario can override any of them under `parameters:`.

Each parameter states its source. "judgement" means it was set by reasoning. "fitted" means that reasoning gives only a sign and a
range, and `article4 calibrate` estimates it from the historical record. The evidence follows after a colon.
"""

from sim.rules.world.fields import Field, real
from sim.rules.world.params.bargaining import BARGAINING_PARAMETERS
from sim.rules.world.params.calendars import CALENDAR_PARAMETERS
from sim.rules.world.params.charter import CHARTER_PARAMETERS
from sim.rules.world.params.definition import Parameter
from sim.rules.world.params.deployment import DEPLOYMENT_PARAMETERS
from sim.rules.world.params.diplomacy import DIPLOMACY_PARAMETERS
from sim.rules.world.params.dynamics import DYNAMICS_PARAMETERS
from sim.rules.world.params.finance import FINANCE_PARAMETERS
from sim.rules.world.params.history import HISTORY_PARAMETERS
from sim.rules.world.params.judgement import JUDGEMENT_PARAMETERS
from sim.rules.world.params.script import SCRIPT_PARAMETERS
from sim.rules.world.params.theatre import THEATRE_PARAMETERS
from sim.rules.world.params.treaty import TREATY_PARAMETERS
from sim.rules.world.params.wars import WAR_PARAMETERS
from sim.rules.world.tables.order import setting_tables

PARAMETERS: tuple[Parameter, ...] = (
    *CHARTER_PARAMETERS,
    *DIPLOMACY_PARAMETERS,
    *DYNAMICS_PARAMETERS,
    *JUDGEMENT_PARAMETERS,
    *SCRIPT_PARAMETERS,
    *THEATRE_PARAMETERS,
    *DEPLOYMENT_PARAMETERS,
    *HISTORY_PARAMETERS,
    *BARGAINING_PARAMETERS,
    *CALENDAR_PARAMETERS,
    *FINANCE_PARAMETERS,
    *WAR_PARAMETERS,
    *TREATY_PARAMETERS,
)


def parameter_fields() -> tuple[Field, ...]:
    """Return the parameters as fields of the static table `parameters`."""
    return tuple(real(p.name, p.unit, f"{p.low:g}..{p.high:g}", p.meaning) for p in PARAMETERS)


SETTING = setting_tables(parameter_fields())
"""The static data tables, including the parameters."""
