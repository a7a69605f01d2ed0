"""Parameters of release 0.2.0 that no rule reads. They stay listed, so that a program that names them keeps working."""

from sim.world.params.definition import Parameter

RETIRED = "retired"
"""The `source` of such a parameter."""
NO_EFFECT = "retired: it is accepted with a warning, and has no effect"

UNUSED_PARAMETERS = (
    Parameter("deterrence_charter_cases", 4.0, 0.5, 16.0, "cases", NO_EFFECT, RETIRED),
    Parameter("deterrence_plain_reading", 0.5, 0.0, 1.0, "probability", NO_EFFECT, RETIRED),
    Parameter("fidelity_half_life", 10.0, 1.0, 100.0, "years", NO_EFFECT, RETIRED),
)
