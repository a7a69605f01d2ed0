"""Parameters of `sim.rules.dynamics.diplomacy`."""

from sim.rules.world.params.definition import Parameter, assumed

DIPLOMACY_PARAMETERS: tuple[Parameter, ...] = (
    assumed("lobby_debt", 0.05, 0.0, 0.5, "index", "favour owed for one lobbied vote"),
    assumed("postponement_cost", 3.0, 0.0, 50.0, "points", "influence cost of postponing a vote"),
    assumed("postponement_days", 60.0, 1.0, 365.0, "days", "longest time between a motion and its vote"),
    assumed("lowest_burden", 0.4, 0.1, 1.0, "share", "how far a motion's cost and length can be cut"),
    assumed(
        "reward_share",
        0.006,
        0.0005,
        0.05,
        "share",
        "cost of a full reward, as a share of the receiver's annual GDP",
        "judgement: Kyrgyz debt of 488 m USD was written off over ten years from 2012, 0.7 % of a GDP of 6.6 bn a year",
    ),
    assumed("reward_debt", 0.12, 0.0, 1.0, "index", "favour owed for a full reward"),
    assumed("reward_affinity", 0.05, 0.0, 0.5, "index", "gain in affinity from a full reward"),
    assumed("pressure_grievance", 0.2, 0.0, 1.0, "index", "grievance left by full pressure"),
    assumed("pressure_affinity", 0.06, 0.0, 0.5, "index", "loss of affinity from full pressure"),
    assumed("mediation_cost", 4.0, 0.0, 50.0, "points", "influence spent on an attempt to mediate"),
    assumed("mediation_success", 0.35, 0.0, 1.0, "share", "probability that mediation reduces the fighting"),
    assumed("mediation_effect", 0.5, 0.0, 1.0, "share", "share of the intensity removed by successful mediation"),
    assumed(
        "readiness_cost",
        60000.0,
        5000.0,
        1000000.0,
        "USD per person",
        "spending per soldier that raises readiness from 0 to 1",
        "judgement: Kazakhstan spent some 40,000 USD a soldier in 2020",
    ),
)
