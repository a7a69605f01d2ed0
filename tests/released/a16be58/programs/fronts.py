"""States go by their names, and stored results say how far the invader came."""
from sim import lab
from sim.game import Table
from sim.model import AllianceModel

model = AllianceModel("worlds/variant-front.yaml", rng=1, policies={"Belarus": lambda model, decision: decision.options[0]})
assert model.state("Kazakhstan") is model.state("KAZ")
assert model.state("KAZ").defeat >= 0 and model.state("KAZ").guarding >= 0 and model.state("KAZ").demobilising >= 0

assert Table.start("worlds/variant-front.yaml", "Kazakhstan", bookmark="added-crisis", seed=1).question.seat == "KAZ"

results = lab.Results("results/batch")
assert results.crises["advance"].max() > 0 and {"places_fallen", "places_retaken"} <= set(results.crises.columns)
assert "stated_reasons" in results.decisions.columns
