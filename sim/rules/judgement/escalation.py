"""Whether an aggressor escalates, holds or stands down: in a routine review, and after a council's answer."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, questions
from sim.rules.vocab.arithmetic import clamp, log, logistic, ratio, share
from sim.rules.world.consultation import note_chance, noted
from sim.rules.world.crises.standoff import reaction_at
from sim.rules.world.queries import appeal_organisation, may_escalate, strength
from sim.rules.world.rng import L_ESCALATION, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

REACTION = 2
"""RNG step of the reaction to a council's answer."""


@rule
def deterrence(world: WorldRows, setting: SettingRows, organisation: int) -> float:
    """Return the deterrence of the target's alliance: its credibility, increased by joint air defence and interoperability."""
    p, group = setting.parameters[0], world.organisations[organisation]
    raised = 1.0 + p.deter_air_defence * group.air_defence + p.deter_interoperability * group.interoperability
    return clamp(group.credibility * raised, 0.0, 1.0)


@rule
def feared_backing(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return how far an aggressor fears the target's alliance in a routine review, from 0 to 1."""
    record = world.crises[crisis]
    organisation = appeal_organisation(world, record.target)
    if organisation < 0:
        return 0.0
    news = world.theatres[record.theatre].surprise if record.theatre >= 0 else 0.0  # troops were granted, or refused
    return clamp(deterrence(world, setting, organisation) + news, 0.0, 1.0)


@rule
def escalation_utility(world: WorldRows, setting: SettingRows, crisis: int, feared: float) -> float:
    """Return the aggressor's net utility of escalating, in logits, if it fears this allied backing, from 0 to 1."""
    p = setting.parameters[0]
    record = world.crises[crisis]
    aggressor, target = record.aggressor, record.target
    forces = log((1.0 + strength(world, aggressor)) / (1.0 + strength(world, target)))
    utility = noted(world, questions.HABIT, p.escalate_habit)
    utility += noted(world, questions.BOLDNESS, p.escalate_boldness * world.states[aggressor].boldness)
    utility += noted(world, questions.STRENGTH, p.escalate_strength * clamp(forces, -2.0, 2.0))
    utility += noted(world, questions.GRIEVANCE, p.escalate_grievance * world.pairs[aggressor, target].grievance)
    utility += noted(world, questions.DEPENDENCE, -p.escalate_dependence * world.pairs[aggressor, target].dependence)
    organisation = appeal_organisation(world, target)
    if organisation >= 0:
        utility += noted(world, questions.DETERRENCE, -p.escalate_deterrence * feared)
        leading = world.organisations[organisation].leading
        if leading >= 0 and leading != aggressor:
            dependence_on_leader = -p.escalate_dependence * world.pairs[aggressor, leading].dependence
            utility += noted(world, questions.DEPENDENCE_ON_LEADER, dependence_on_leader)
    return utility


@rule
def judge_escalation(world: WorldRows, setting: SettingRows, crisis: int, step: int) -> tuple[int, float]:
    """Return (option, probability of escalating) from an ordered logit over escalate, hold and stand down."""
    utility = escalation_utility(world, setting, crisis, feared_backing(world, setting, crisis))
    record = world.crises[crisis]
    probability = logistic(utility) if may_escalate(world, setting, record) else 0.0
    u = random_uniform(
        world.now[0].seed, L_ESCALATION, derive_key(record.occasion, 1, step), world.states[record.aggressor].number, 0
    )
    at_least_hold = logistic(utility + setting.parameters[0].escalate_hold_band)
    note_chance(world, kinds.DO_ESCALATE, probability)
    note_chance(world, kinds.HOLD, at_least_hold - probability)
    if u < probability:
        return kinds.DO_ESCALATE, probability
    if u < at_least_hold:
        return kinds.HOLD, probability
    return kinds.STAND_DOWN, probability


@rule
def reaction_odds(world: WorldRows, setting: SettingRows, crisis: int, feared: float, faced: float) -> tuple[float, float]:
    """Return the probabilities that an attacker (withdraws, presses on) when it faces another backing than it feared.

    Its plan was the right one for what it feared, so its private inclination lies in the band of holding. Only news moves that
    band: an answer that it expected changes nothing.
    """
    band = setting.parameters[0].escalate_hold_band
    before, after = escalation_utility(world, setting, crisis, feared), escalation_utility(world, setting, crisis, faced)
    low, high = logistic(before), logistic(before + band)
    return share(ratio(high - logistic(after + band), high - low)), share(ratio(logistic(after) - low, high - low))


@rule
def judge_reaction(world: WorldRows, setting: SettingRows, crisis: int) -> tuple[int, float]:
    """Return (option, probability of pressing on) after a council's answer, by the odds that the theatre holds."""
    record = world.crises[crisis]
    if record.theatre < 0:
        note_chance(world, kinds.HOLD, 1.0)
        return kinds.HOLD, 0.0
    contest = world.theatres[record.theatre]
    escalation_utility(world, setting, crisis, contest.feared)  # records the motives for a user's agent
    note_chance(world, kinds.DO_ESCALATE, contest.presses)
    note_chance(world, kinds.HOLD, 1.0 - contest.presses - contest.withdraws)
    occasion = derive_key(record.occasion, REACTION, record.appeals)
    u = random_uniform(world.now[0].seed, L_ESCALATION, occasion, world.states[record.aggressor].number, 0)
    return reaction_at(contest, u), contest.presses
