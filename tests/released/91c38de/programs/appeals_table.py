"""A calendar of appeals at a table, with the facts of docs/reference/python-api.md."""
from sim.game import Table, judgement

table = Table.start("worlds/brigade", "CEL", "eve", 1)
facts = table.question.facts
assert {"vote:yes", "vote:abstain", "vote:no"} <= {move.id for move in table.question.answers}
assert {"full", "fit", "host", "missing"} <= set(facts["calendar"]["brigade"])
assert {"troops", "allied_troops", "odds"} <= set(facts["calendar"]["outlook"])
assert set("label whom objector bill tour pledged choice sent left_early ground_lost".split()) <= set(facts["appeal"])
table.play("vote:yes")
assert table.game.past_orders and table.game.seen_by("CEL") is not None
assert 0 <= table.play_out(judgement).score("CEL") <= 100
