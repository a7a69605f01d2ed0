"""Whether a patron offers troops without its council, and whether its ally pays their price.

It offers them exactly if it would vote for them, so no veto removes it.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.compiler.row_views import reals_at
from sim.rules.judgement.imagined import weigh_troops
from sim.rules.judgement.position import reluctance
from sim.rules.vocab import kinds, questions
from sim.rules.vocab.arithmetic import logistic, ratio
from sim.rules.vocab.theatre import CHALLENGER, HOLDER
from sim.rules.world.chronicle import log_event
from sim.rules.world.consultation import noted
from sim.rules.world.crises.patrons import share_of_help
from sim.rules.world.rng import L_CONSENT, derive_key, random_uniform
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
        world, kinds.E_OWN_HELP_WEIGHED, who=patron, whom=record.target, organisation=record.organisation, crisis=record.serial,
        detail=1 + deciding_term(vote), value=vote.probability,
    )  # fmt: skip
    return (1 if vote.choice == kinds.YES else 0), vote.probability


@rarely_called
@rule
def judge_price(world: WorldRows, setting: SettingRows, crisis: int, patron: int, troops: float) -> tuple[int, float]:
    """Return (option, probability of paying) for a host that is asked a price. It has one reluctance for the whole war."""
    p, record = setting.parameters[0], world.crises[crisis]
    if record.theatre < 0:
        return 0, 0.0
    own, enemy = world.theatre_sides[record.theatre, HOLDER].power, world.theatre_sides[record.theatre, CHALLENGER].power
    pair = world.pairs[record.target, patron]
    utility = noted(world, questions.NEED, p.price_need * ratio(enemy, own + enemy) * share_of_help(world, record, troops))
    utility += noted(world, questions.RELATIONS, p.consent_affinity * pair.affinity - p.consent_fear * pair.threat)
    utility += noted(world, questions.SOVEREIGNTY, -p.price_aversion * record.price)
    host, guest = world.states[record.target].number, world.states[patron].number
    u = random_uniform(world.now[0].seed, L_CONSENT, derive_key(record.occasion, kinds.PRICE, 0), host, guest)
    return (1 if u < logistic(utility) else 0), logistic(utility)
