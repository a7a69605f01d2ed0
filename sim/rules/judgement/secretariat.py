"""What an organisation's officials do without a request: call for calm, offer mediation, or stay silent.

Most documented statements were not preceded by an appeal. An official speaks for all members and depends on the leading power.
Officials therefore rarely ignore a conflict between members, but tend to ignore what embarrasses the leading power.
"""

from sim.rules.compiler import rule
from sim.rules.judgement.terms import is_home_affair
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import logistic
from sim.rules.world.pools import open_decision
from sim.rules.world.queries import is_member
from sim.rules.world.rng import L_MEDIATION, derive_key, random_uniform

OF_OFFICES = (1 << kinds.ENVOYS_RECALLED) - 1
"""Bit mask of the measures an official may take alone. Measures against a government are reserved for the council."""
VOICE = 3
"""RNG step that separates an official's decision from that of a mediating government."""


@rule
def voice_utility(world, setting, crisis):
    """Return an official's net utility of speaking in a crisis, in logits."""
    p = setting.parameters[0]
    record = world.crises[crisis]
    organisation, leading = record.organisation, world.organisations[record.organisation].leading
    utility = p.voice_habit + p.voice_intensity * record.peak
    if record.kind == kinds.TERROR and record.aggressor < 0:
        return utility + p.voice_terror  # condemning terrorism takes no side
    if is_home_affair(record.kind):
        utility -= p.voice_home_affair * (1.0 - record.external)
    if record.self_inflicted == 1:
        utility -= p.appeal_self_inflicted  # the same penalty as for the member's own appeal
    if record.aggressor >= 0 and is_member(world, organisation, record.aggressor):
        utility += p.voice_quarrel
    if leading >= 0:
        if leading == record.target or leading == record.aggressor:
            utility -= p.voice_leading
        elif record.aggressor >= 0:
            utility -= p.voice_ties * max(0.0, world.pairs[leading, record.aggressor].affinity)
    return utility


@rule
def is_passed_over(world, crisis):
    """Return True for a crisis on which no official speaks without a request.

    These are crises outside the modelled states' territory, such as a war in Syria, and the leading power's domestic crises.
    Terrorism is condemned wherever it occurs.
    """
    if crisis.aggressor >= 0 or crisis.kind == kinds.TERROR:
        return False
    own_house = crisis.target == world.organisations[crisis.organisation].leading and is_home_affair(crisis.kind)
    return crisis.treaty_territory == 0 or (own_house and crisis.against == 0)


@rule
def gravest_act(measures):
    """Return the strongest measure above a statement in a bit mask, or `kinds.STATEMENT` if there is none."""
    for measure in range(kinds.AWARD, kinds.STATEMENT, -1):
        if (measures >> measure) & 1 == 1:
            return measure
    return kinds.STATEMENT


@rule
def censure_in(measures):
    """Return the first sanction to propose from a bit mask: suspension, else the strongest ban. It is never expulsion."""
    for measure in range(kinds.SUSPENSION, kinds.AWARD, -1):
        if (measures >> measure) & 1 == 1:
            return measure
    return kinds.NO_INSTRUMENT


@rule
def censure_utility(world, setting, crisis):
    """Return the net utility, in logits, of bringing a government before the council for its conduct at home.

    It rises with the clarity of the breach, and is much lower for the leading power and its friends.
    """
    p, record = setting.parameters[0], world.crises[crisis]
    leading = world.organisations[record.organisation].leading
    utility = p.censure_habit + p.censure_clarity * (2.0 * record.clarity - 1.0)
    if leading == record.target:
        return utility - p.voice_leading - p.censure_leading
    return utility if leading < 0 else utility - p.voice_ties * max(0.0, world.pairs[leading, record.target].affinity)


@rule
def consider_official_actions(world, setting):
    """Let officials decide once on each crisis on which the council did not act. The decision takes effect the next day."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.serial > 0 and record.unheard > 0:
            measures, utility = record.unheard, voice_utility(world, setting, crisis)
            record.unheard = 0
            if is_passed_over(world, record):
                continue
            group = world.organisations[record.organisation]
            occasion = derive_key(record.occasion, VOICE, 0)
            u = random_uniform(world.now[0].seed, L_MEDIATION, occasion, group.number, world.states[record.target].number)
            act = gravest_act(measures)
            censure = censure_in(measures)
            if censure != kinds.NO_INSTRUMENT:
                wanted = logistic(censure_utility(world, setting, crisis))
                mover = random_uniform(world.now[0].seed, L_MEDIATION, occasion, group.number, censure)
                if mover < wanted:
                    speak(world, crisis, censure, wanted, True)
                    continue
                measures &= OF_OFFICES
                act = gravest_act(measures)
            if act == kinds.STATEMENT or u >= logistic(utility - setting.parameters[0].voice_restraint):
                act = kinds.STATEMENT if (measures >> kinds.STATEMENT) & 1 == 1 else kinds.NO_INSTRUMENT
            if act != kinds.NO_INSTRUMENT and u < logistic(utility):
                before_council = chair_tables(world, setting, crisis, occasion)
                speak(world, crisis, act, logistic(utility), before_council)


@rule
def chair_tables(world, setting, crisis, occasion):
    """Return True if the chair brings to the council what the secretary general would otherwise do alone.

    This happens at most once per crisis, and never in the chair's own conflict. If the council does not agree, the secretary
    general may still speak.
    """
    record = world.crises[crisis]
    group = world.organisations[record.organisation]
    chair = group.chair
    if chair < 0 or chair == record.target or chair == record.aggressor or record.sought != kinds.NO_INSTRUMENT:
        return False
    u = random_uniform(world.now[0].seed, L_MEDIATION, occasion, group.number, world.states[chair].number)
    return u < setting.parameters[0].voice_council


@rule
def speak(world, crisis, act, probability, before_council):
    """Record an official's action as an answered decision: by the secretary general alone, or by the chair in the council."""
    record = world.crises[crisis]
    group = world.organisations[record.organisation]
    holder = group.chair if group.secretary < 0 or (before_council and group.chair >= 0) else group.secretary
    question = open_decision(
        world,
        max(0, holder),
        kind=kinds.SPEAK,
        subject=record.serial,
        organisation=record.organisation,
        deadline=world.now[0].day + 1,
        legal=1 << act,
    )
    if question >= 0:
        world.decisions[question].option = act
        world.decisions[question].value = 1.0 if before_council else 0.0
        world.decisions[question].chosen_by = kinds.BY_JUDGEMENT
        world.decisions[question].probability = probability
