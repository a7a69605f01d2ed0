"""Whether a patron sends troops without its council. It does exactly if it would vote for them, so no veto removes it."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.compiler.row_views import reals_at
from sim.rules.judgement.imagined import weigh_troops
from sim.rules.judgement.position import reluctance
from sim.rules.vocab import kinds, questions
from sim.rules.world.chronicle import log_event
from sim.rules.world.consultation import noted
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.tables.vote_terms import FIRST_TERM, TERMS, deciding_term


@rarely_called
@rule
def judge_own_help(world: WorldRows, setting: SettingRows, crisis: int, patron: int) -> tuple[int, float]:
    """Return (option, probability of helping), where option 1 sends the troops, and log the chance and the deciding motive."""
    record, row = world.crises[crisis], weigh_troops(world, setting, crisis, patron, 0.0)
    if row < 0:
        return 0, 0.0
    vote = world.votes[row, patron]
    values = reals_at(vote, FIRST_TERM, TERMS)
    for term in range(TERMS):
        noted(world, questions.OF_VOTE_TERM[term], values[term])
    vote.choice = kinds.YES if reluctance(world, crisis, patron) < vote.probability else kinds.NO
    vote.term_legality = min(0.0, vote.term_legality)  # the charter is no reason to act outside it
    log_event(
        world, kinds.E_OWN_HELP_WEIGHED, who=patron, whom=record.target, organisation=record.organisation, subject=record.serial,
        detail=1 + deciding_term(vote), value=vote.probability,
    )  # fmt: skip
    return (1 if vote.choice == kinds.YES else 0), vote.probability
