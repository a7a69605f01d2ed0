"""Name the ways in which a deeper treaty can protect less, where a decision on troops shows one (`docs/treaty.md`)."""

from collections.abc import Iterator

from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.rules.world.layout import World
from sim.scenario.models.name_index import Names

VETO = "This decision would bind every member, so that only a no keeps its troops at home: {}."
OUTVOTED_LEADER = "{} is outvoted, so nobody had to win it with a smaller request. No vote can make the leading power fight."
FIGHTING_MANDATE = "This force attacks the rebels. Peacekeepers would guard the capital, which wins less often but risks less."


def treaty_effects(one: Ruling, world: World, names: Names) -> Iterator[str]:
    """Yield a sentence for each such effect in a decision. `world` is that of its day."""
    row, organisation = one.ruling, int(one.ruling.organisation)
    if row.instrument not in kinds.TROOPS or row.claim or row.business:
        return
    against = (one.votes["choice"] == kinds.NO).nonzero()[0].tolist()
    leader, procedure = int(world.organisations["leading"][organisation]), world.procedures[organisation, kinds.USE_OF_FORCE]
    if row.verdict in (kinds.ADOPTED, kinds.ADOPTED_LIMITED):
        if leader in against:
            yield OUTVOTED_LEADER.format(names.text("states", leader))
        if row.instrument == kinds.RAPID_REACTION_FORCE and row.crisis_kind == kinds.INSURGENCY:
            yield FIGHTING_MANDATE
    elif against and leader not in against and procedure["rule"] == kinds.CONSENSUS and not procedure["limited_format"]:
        yield VETO.format(", ".join(names.text("states", state) for state in against))
