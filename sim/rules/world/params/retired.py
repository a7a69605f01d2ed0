"""Parameters of earlier releases that no rule reads. They stay listed, so that a program that names them keeps working."""

from sim.rules.world.params.definition import Parameter

RETIRED = "retired"
"""The `source` of such a parameter."""
NO_EFFECT = "retired: it is accepted with a warning, and has no effect"

ONCE_SAMPLED = (
    Parameter("contribute_solidarity", 1.6, 0.0, 4.0, "logit", NO_EFFECT, RETIRED),
    Parameter("contribute_dependence", 2.0, 0.0, 5.0, "logit", NO_EFFECT, RETIRED),
    Parameter("contribute_overstretch", 3.0, 0.0, 8.0, "logit", NO_EFFECT, RETIRED),
    Parameter("contribute_distance", 0.4, 0.0, 2.0, "logit", NO_EFFECT, RETIRED),
    Parameter("contribute_opinion", 1.5, 0.0, 4.0, "logit", NO_EFFECT, RETIRED),
    Parameter("contribute_grievance", 1.5, 0.0, 5.0, "logit", NO_EFFECT, RETIRED),
    Parameter("sought_noise", 0.0, 0.0, 0.4, "index", NO_EFFECT, RETIRED),
    Parameter("sought_step", 0.0, 0.0, 2.0, "rungs", NO_EFFECT, RETIRED),
)
"""Those that a release sampled. They keep their columns in the table of draws, with a constant value."""
UNUSED_PARAMETERS = (
    Parameter("deterrence_charter_cases", 4.0, 0.5, 16.0, "cases", NO_EFFECT, RETIRED),
    Parameter("deterrence_plain_reading", 0.5, 0.0, 1.0, "probability", NO_EFFECT, RETIRED),
    Parameter("fidelity_half_life", 10.0, 1.0, 100.0, "years", NO_EFFECT, RETIRED),
    Parameter("army_beaten", 0.1, 0.0, 1.0, "share", NO_EFFECT, RETIRED),
    Parameter("attack_skill", 1.0, 0.0, 2.0, "factor", NO_EFFECT, RETIRED),
    Parameter("will_halted", 0.005, 0.0, 0.05, "a day", NO_EFFECT, RETIRED),
    *ONCE_SAMPLED,
)
