"""Parameters of `sim.rules.script`."""

from sim.rules.world.params.definition import Parameter, assumed

SCRIPT_PARAMETERS: tuple[Parameter, ...] = (
    assumed("script_decided_habit", 2.0, -2.0, 5.0, "logit",
           "baseline tendency to carry out a documented act, before boldness and deterrence"),
    assumed("script_decided_boldness", 2.0, 0.0, 6.0, "logit", "weight of the decider's boldness"),
    assumed("script_decided_deterrence", 4.0, 0.0, 8.0, "logit", "weight of doubt in the target's alliance"),
    assumed("exercise_habit", 4.0, 0.0, 6.0, "logit", "a member's inclination to attend an exercise"),
    assumed("exercise_grievance", 5.0, 0.0, 8.0, "logit", "weight of its disappointment with the organisation"),
    assumed("exercise_boycott", 5.0, 0.0, 10.0, "logit", "weight of its boycott of sessions and exercises"),
    assumed("exercise_affinity", 1.0, 0.0, 4.0, "logit", "weight of its affinity with the host for attending"),
    assumed("exercise_distance", 0.1, 0.0, 2.0, "logit", "cost of travel to an exercise, per distance unit to its host"),
    assumed("vacancy_cohesion", 0.03, 0.0, 0.3, "index", "cohesion lost when an office falls vacant early"),
    assumed("exercise_gain", 0.02, 0.0, 0.05, "index", "interoperability gained by an exercise that every member attends"),
    assumed("exercise_host_habit", 4.0, 0.0, 6.0, "logit", "a host's inclination to hold an exercise on its territory"),
    assumed("exercise_truce", 60.0, 0.0, 365.0, "days", "how long a host refuses exercises after fighting with a member"),
    assumed(
        "ratification_spread", 0.5, 0.0, 0.9, "share",
        "how much ratification time may deviate from the charter's typical time, as a share of it",
    ),
)  # fmt: skip
