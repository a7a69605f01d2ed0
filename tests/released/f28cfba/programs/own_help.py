"""An agent decides on a patron's own help, and stored results keep such troops apart from the alliance's."""
import polars as pl

from sim import lab
from sim.model import AllianceModel, State

asked = []


class Reluctant(State):
    decides = ("own_help",)

    def decide(self, decision):
        asked.append((decision.kind, decision.state, decision.other))
        return "no"


for seed in range(1, 6):
    AllianceModel("worlds/variant-patron.yaml", rng=seed, state_class={"RUS": Reluctant}).go_to("2023-06-01")
assert ("own_help", "RUS", "BLR") in asked

results = lab.Results("results/batch")
assert results.deployments.filter(pl.col("organisation").is_null())["sent_RUS"].sum() > 0
assert results.crises["own_help_arrived"].any() and {"own_help", "rapid_force_served"} <= set(results.runs.columns)
