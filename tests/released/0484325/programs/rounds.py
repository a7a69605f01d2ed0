"""An agent answers a patron's price, and stored results count renewals, departures and bought help."""
from sim import lab
from sim.model import AllianceModel, State

asked = []


class Proud(State):
    decides = ("appeal", "price")

    def decide(self, decision):
        asked.append(decision.kind)
        return "no" if decision.kind == "price" else "none"


for seed in range(1, 9):
    AllianceModel("worlds/variant-rounds.yaml", rng=seed, state_class={"TJK": Proud}).go_to("2023-06-01")
assert "price" in asked

results = lab.Results("results/batch")
assert {"renewals", "mandate_lapsed", "departures", "help_bought", "price_paid"} <= set(results.crises.columns)
