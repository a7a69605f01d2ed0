"""Whether a state in a crisis asks for help. `sim.rules.judgement.request` chooses the measure."""

from sim.rules.compiler import entry, rarely_called, rule
from sim.rules.judgement.character import loyalty_to
from sim.rules.judgement.request import available_instrument, expected_answer, of_use, sought_by_target, troops_to_seek
from sim.rules.judgement.terms import is_attack_on_member, is_home_affair, is_internal, is_nonstate, is_troops, is_war, weight_of
from sim.rules.vocab import kinds, questions
from sim.rules.vocab.arithmetic import clamp, logistic, ratio, share
from sim.rules.vocab.theatre import HOLDER
from sim.rules.world.consultation import note_chance, noted
from sim.rules.world.queries import in_force, is_member, member_count
from sim.rules.world.rng import L_APPEAL, derive_key, random_uniform
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows

ESTRANGED = 4.0
"""Logits against calling an alliance into a crisis at home, for a member that is frozen or leaving. An assumption."""
WAVERING = 0.35
"""Resolve below which troops begin to desert (0.2 is wavering, 0.4 indifferent)."""


@rule
def share_of_strength(world: WorldRows, organisation: int, state: int) -> float:
    """Return a state's share of all members' forces, from 0 to 1. Pride depends on total forces, not on those available."""
    whole = 0.0
    for member in range(world.states.shape[0]):
        if is_member(world, organisation, member):
            whole += world.states[member].active_military
    return ratio(world.states[state].active_military, whole)


@rule
def self_reliance(world: WorldRows, crisis: CrisisRow) -> float:
    """Return how far a target is too proud to ask, from 0 to 1: its share of the alliance's forces, less if it is outnumbered."""
    own = share_of_strength(world, crisis.organisation, crisis.target)
    if not is_war(crisis.kind) or crisis.aggressor < 0:
        return own
    army, enemy = world.states[crisis.target].active_military, world.states[crisis.aggressor].active_military
    return own * army / enemy if enemy > army else own


@rule
def appeal_utility(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return the net utility, in logits, of appealing for the measure that the target would request."""
    return utility_of_asking(world, setting, crisis, sought_by_target(world, setting, crisis))


@rule
def utility_of_asking(world: WorldRows, setting: SettingRows, crisis: int, sought: int) -> float:
    """Return the net utility of asking for a measure: need beyond the state's own capacity, less pride, doubt and a weak case."""
    p = setting.parameters[0]
    record = world.crises[crisis]
    state = world.states[record.target]
    organisation = record.organisation
    custom = world.organisations[organisation].appeal_habit if is_attack_on_member(world, organisation, record) else 0.0
    utility = noted(world, questions.HABIT, p.appeal_habit + custom)
    utility += noted(world, questions.NEED, p.appeal_need * (record.intensity - 0.5 * state.stability))
    asked = weight_of(setting, kinds.USE_OF_FORCE, sought)
    claim = clamp(ratio(asked, p.weight_material_aid), 0.0, 1.0)  # statements cost no pride and need no legal case
    utility += noted(world, questions.MODESTY, p.appeal_modesty * max(0.0, 1.0 - asked))
    utility += noted(world, questions.CREDIBILITY, p.appeal_credibility * world.organisations[organisation].credibility)
    utility += noted(world, questions.PRIDE, -p.appeal_pride * self_reliance(world, record) * claim)
    utility += noted(world, questions.PATRON, -p.appeal_patron * bilateral_support(world, organisation, record.target))
    seat = world.seats[organisation, record.target]
    is_apart = seat.status in (kinds.FROZEN, kinds.LEAVING) and is_home_affair(record.kind)
    utility += noted(world, questions.GRIEVANCE, -p.appeal_grievance * seat.grievance - (ESTRANGED if is_apart else 0.0))
    utility += noted(world, questions.CHARACTER, p.character_appeal * loyalty_to(world, organisation, record.target))
    if record.self_inflicted == 1:
        utility += noted(world, questions.SELF_INFLICTED, -p.appeal_self_inflicted)
    if record.treaty_territory == 0:
        utility += noted(world, questions.OFF_TERRITORY, -p.appeal_off_territory * claim)
    if record.aggressor >= 0 and is_member(world, organisation, record.aggressor):
        utility += noted(world, questions.BETWEEN_MEMBERS, -p.appeal_between_members)
    if is_internal(record.kind):
        isolation = p.appeal_closedness * (1.0 - state.democracy) + p.appeal_forsaken * troop_disloyalty(world, record)
        utility += noted(world, questions.CLOSEDNESS, -isolation)
    utility += noted(world, questions.CONFESSION, -p.appeal_confession * confession(record, sought))
    if is_nonstate(record.kind):
        utility += noted(world, questions.NON_STATE_ENEMY, p.appeal_nonstate)
    if record.treaty_territory == 1:
        utility += noted(world, questions.FOREIGN_HAND, p.appeal_outside * record.external)
    dependence = dependence_on_leader(world, organisation, record.target)
    return utility + noted(world, questions.DEPENDENCE, p.appeal_client * dependence)


@rule
def confession(crisis: CrisisRow, sought: int) -> float:
    """Return how far an appeal would admit that the government cannot maintain order, from 0 to 1.

    This deters requests for anything less than troops: a government calls such a crisis an internal affair and obtains equipment
    quietly from a neighbour. Foreign involvement removes the stigma.
    """
    return 1.0 - crisis.external if is_home_affair(crisis.kind) and not is_troops(sought) else 0.0


@rule
def troop_disloyalty(world: WorldRows, crisis: CrisisRow) -> float:
    """Return the disloyalty of the government's forces, from 0 to 1. A government near collapse is less likely to appeal."""
    if crisis.theatre < 0 or crisis.against == 1:
        return 0.0
    return clamp(1.0 - world.theatre_sides[crisis.theatre, HOLDER].cause / WAVERING, 0.0, 1.0)


@rule
def dependence_on_leader(world: WorldRows, organisation: int, state: int) -> float:
    """Return a state's dependence on an organisation's leading power, from 0 to 1."""
    leading = world.organisations[organisation].leading
    return world.pairs[state, leading].dependence if leading >= 0 and leading != state else 0.0


@rule
def bilateral_support(world: WorldRows, organisation: int, state: int) -> float:
    """Return how far the leading power already supports a state bilaterally, by a garrison or a closer union, from 0 to 1.

    A state with such support turns to its patron instead of the council.
    """
    leading = world.organisations[organisation].leading
    if leading < 0 or leading == state or world.pairs[state, leading].affinity <= 0.0:
        return 0.0
    for closer in range(world.organisations.shape[0]):
        both = is_member(world, closer, state) and is_member(world, closer, leading)
        if both and in_force(world, closer) and world.organisations[closer].kind == kinds.UNION:
            if member_count(world, closer) < member_count(world, organisation):
                return 1.0
    garrison = 0.0
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.host == state and record.holder == leading and record.status == kinds.BASE_OPEN:
            garrison += record.personnel
    return ratio(garrison, garrison + world.states[state].active_military)


@rarely_called
@rule
def judge_second_appeal(world: WorldRows, setting: SettingRows, crisis: int, legal: int) -> tuple[int, float]:
    """Decide whether a refused target asks for troops again. A second refusal is costly, so it needs some hope."""
    record = world.crises[crisis]
    troops = available_instrument(troops_to_seek(world, setting, crisis), legal)
    hope = share(expected_answer(world, setting, crisis, troops) / setting.parameters[0].second_appeal_hope)
    probability = hope * logistic(utility_of_asking(world, setting, crisis, troops)) if is_troops(troops) else 0.0
    occasion = derive_key(record.occasion, record.places_lost, record.appeals)
    u = random_uniform(world.now[0].seed, L_APPEAL, occasion, world.states[record.target].number, 0)
    note_chance(world, troops, probability)
    return (troops if u < probability else kinds.NO_INSTRUMENT), probability


@entry
def judge_appeal(world: WorldRows, setting: SettingRows, crisis: int, legal: int) -> tuple[int, float]:
    """Decide whether the target appeals. Return (instrument requested or 0, probability of appealing).

    `crisis` is a crisis index and `legal` a bit mask of the lawful instruments.
    """
    record = world.crises[crisis]
    if record.second_appeal == kinds.SECOND_APPEAL_OFFERED:
        return judge_second_appeal(world, setting, crisis, legal)
    probability = logistic(appeal_utility(world, setting, crisis))
    occasion = derive_key(record.occasion, 0, record.appeals)
    u = random_uniform(world.now[0].seed, L_APPEAL, occasion, world.states[record.target].number, 0)
    instrument = available_instrument(sought_by_target(world, setting, crisis), of_use(record.kind, legal))
    note_chance(world, instrument, probability)
    return (instrument if u < probability else kinds.NO_INSTRUMENT), probability
