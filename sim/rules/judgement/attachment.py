"""A state's tie to an organisation, on which every choice about its membership rests."""

from sim.rules.compiler import rule
from sim.rules.judgement.character import loyalty_to
from sim.rules.judgement.terms import outside_fear
from sim.rules.judgement.treaty import worth_of_terms
from sim.rules.vocab import deals, kinds, questions
from sim.rules.vocab.arithmetic import clamp, log
from sim.rules.world.alignment import decline, turn_from
from sim.rules.world.consultation import noted
from sim.rules.world.facts import interest_in
from sim.rules.world.promises import pull_to_stay
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def enemy_within(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> float:
    """Return a state's greatest fear of a fellow member, from 0 to 1, weighted by how far the leading power favours that member.

    An alliance that shelters a state's enemy does not retain that state. Grievance against the leading power is counted
    separately.
    """
    leading = world.organisations[organisation].leading
    worst = 0.0
    for other in range(world.states.shape[0]):
        is_feared_more = world.pairs[state, other].threat > worst
        if is_feared_more and other != state and other != leading and is_member(world, organisation, other):
            sided = 1.0
            if leading >= 0:
                closer = world.pairs[leading, other].affinity - world.pairs[leading, state].affinity
                sided = clamp(closer + setting.parameters[0].even_handed, 0.0, 1.0)
            worst = max(worst, world.pairs[state, other].threat * sided)
    return worst


@rule
def has_base(world: WorldRows, state: int, holder: int) -> bool:
    """Return True if `holder` has an open base on the state's territory."""
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.host == state and record.holder == holder and record.status == kinds.BASE_OPEN:
            return True
    return False


@rule
def tie(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> float:
    """Return a state's attachment to an organisation, in logits. Positive values favour membership.

    The treaty's terms can deter an outsider. They do not draw one in, as it has no proof of their protection.
    """
    worth = worth_of_terms(world, setting, organisation, state)
    worth = worth if is_member(world, organisation, state) else min(0.0, worth)
    return tie_apart_from_terms(world, setting, organisation, state) + noted(world, questions.TREATY, worth)


@rule
def tie_apart_from_terms(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> float:
    """Return the attachment that a state would have under a plain treaty, which is far quicker to compute."""
    p = setting.parameters[0]
    group = world.organisations[organisation]
    seat = world.seats[organisation, state]
    leading = group.leading
    total = noted(world, questions.THREAT, p.tie_threat * outside_fear(world, organisation, state))
    total += noted(world, questions.OPINION, p.tie_opinion * (seat.opinion - 0.5))
    total += noted(world, questions.CREDIBILITY, p.tie_credibility * (group.credibility - 0.5))
    grievance = noted(world, questions.GRIEVANCE, -p.tie_grievance * seat.grievance)
    total += grievance + noted(world, questions.PATRON, -p.tie_patron * world.states[state].outside_patron)
    total += noted(world, questions.PROMISES, pull_to_stay(world, setting, organisation, state))
    if organisation == world.now[0].focus:
        total += noted(world, questions.INTEREST, interest_in(world, state, deals.MEMBER, state) + seat.attachment)
        total += noted(world, questions.CHARACTER, p.character_tie * loyalty_to(world, organisation, state))
    if leading >= 0 and leading != state:
        pair = world.pairs[state, leading]
        dependence = p.tie_dependence * clamp(pair.dependence + 0.5 * pair.pressure, 0.0, 1.0)
        affinity = p.tie_affinity * pair.affinity
        total += noted(world, questions.DEPENDENCE, dependence) + noted(world, questions.RELATIONS, affinity)
        total += noted(world, questions.TURN, -p.tie_turn * turn_from(world, setting, state, leading))
        total += noted(world, questions.DECLINE, -p.tie_decline * decline(world, setting, leading))
        rivalry = p.tie_grievance_leading * pair.grievance + p.tie_size * standing(world, setting, state, leading)
        total += noted(world, questions.RIVALRY_WITH_LEADER, -rivalry)
        if pair.affinity >= p.welcome_affinity and has_base(world, state, leading):
            total += noted(world, questions.BASE, p.tie_base)  # an unwelcome base adds nothing
        total += noted(world, questions.ENEMY, -p.tie_enemy_within * enemy_within(world, setting, organisation, state))
    return total


@rule
def standing(world: WorldRows, setting: SettingRows, state: int, leading: int) -> float:
    """Return a state's size relative to the leading power: 0 for a small neighbour, 1 for an equal."""
    share = (1.0 + world.states[state].population) / (1.0 + world.states[leading].population)
    return clamp(1.0 + log(min(share, 1.0)) / setting.parameters[0].standing_span, 0.0, 1.0)
