"""What a treaty's terms are worth to a member: the protection that it gains, less the obligations that it takes on.

This one judgement enters its vote on an amendment, its ratification and its tie. Both sides are measured from a plain treaty,
which covers attacks, decides by consensus and keeps no units, since the tie's other weights were set on such a one.

A member is protected as far as the council would send troops against its own risks. It is obliged as far as the council would
send them against its will. A majority rule therefore costs little among members with like interests, as in Maggi and Morelli
(Self-Enforcing Voting in International Organizations, 2006). A crisis that a campaign has announced is one more risk, which
every member weighs.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement import terms
from sim.rules.judgement.vote_count import NO_VOTES, chance_of_count, count_voter
from sim.rules.vocab import kinds, law
from sim.rules.vocab.arithmetic import clamp, exp, logistic, ratio
from sim.rules.world.disputes import dispute_between
from sim.rules.world.law import CLAUSE, CLAUSES, set_clause, value_of_clause
from sim.rules.world.military.at_hand import reach_at
from sim.rules.world.queries import has_measure, is_member, power_in, sits_in
from sim.rules.world.row_types import RiderRow, SettingRows, WorldRows
from sim.rules.world.units import MILLION, men_kept, share_of_leader, unit_readiness, unit_station, yearly_cost

PLAIN_NOTICE, LONGEST_NOTICE = 12.0, 60.0
"""The months of notice that keep nobody in, and those that count as a ban on leaving. The latter is the most that law allows."""
LEAST_CHANGE = 1e-9
"""A smaller change of obligations is rounding."""
TERMS_OF_TREATY = (
    "other_alliances", "evidence", "base_consent", "exit_months", "no_exit", "leader_pays", "contestable", "dissent", "force_men",
    "force_readiness", "force_station", "rule", "majority", "limited_format", "parties_vote", "abstention_counts", "veto",
    "aggressor_barred", "organ", "measures", "rung",
)  # fmt: skip
IS_JUDGED = tuple(int(clause.field.name in TERMS_OF_TREATY) for clause in CLAUSE)
"""For each clause, whether `judge_terms` reads it. An amendment of the others is not weighed at all, which saves time."""


@rule
def allows_troops_in(world: WorldRows, organisation: int, case: int) -> bool:
    """Return True if a charter allows, in a case, a kind of troops that the organisation has."""
    measures = world.powers[organisation, power_in(world, organisation, case)].measures
    for measure in range(kinds.PEACEKEEPERS, kinds.COLLECTIVE_DEFENCE + 1):
        if (measures >> measure) & 1 == 1 and has_measure(world, organisation, measure):
            return True
    return False


@rule
def cover_of(world: WorldRows, setting: SettingRows, organisation: int, case: int) -> float:
    """Return how far a treaty covers a case, from 0 to 1. It does so in part if the council may rule it to be a graver one."""
    if allows_troops_in(world, organisation, case):
        return 1.0
    is_contestable = (world.charters[organisation].contestable >> (case - 1)) & 1 == 1 and law.GRAVER_CASE[case] > 0
    is_claimable = is_contestable and allows_troops_in(world, organisation, law.GRAVER_CASE[case])
    return setting.parameters[0].treaty_contested if is_claimable else 0.0


@rule
def cover_at_home(world: WorldRows, setting: SettingRows, organisation: int) -> float:
    """Return how far a treaty covers trouble at home. The evidence of a foreign hand is mostly weak, hence the square."""
    doubt = 1.0 - world.charters[organisation].evidence
    own = 0.5 * (cover_of(world, setting, organisation, law.REVOLT) + cover_of(world, setting, organisation, law.TERROR))
    return own + doubt * doubt * (cover_of(world, setting, organisation, law.MEDDLING) - own)


@rule
def has_unagreed_border(world: WorldRows, first: int, second: int) -> bool:
    """Return True if a war between two states would be a border war."""
    dispute = dispute_between(world, first, second)
    return dispute >= 0 and world.disputes[dispute].delimited == 0


@rule
def foe_in(world: WorldRows, organisation: int, state: int, case: int) -> int:
    """Return the state that a state fears most in an attack, a border war or a quarrel of members, or -1."""
    found, most = -1, 0.0
    if case == law.BORDER:
        for index in range(world.disputes.shape[0]):
            dispute = world.disputes[index]
            if dispute.first < 0:
                break
            other = dispute.second if dispute.first == state else dispute.first if dispute.second == state else -1
            if other >= 0 and world.pairs[state, other].threat > most and not is_member(world, organisation, other):
                if has_unagreed_border(world, state, other):
                    found, most = other, world.pairs[state, other].threat
        return found
    for other in range(world.states.shape[0]):
        fear = world.pairs[state, other].threat
        if fear > most and other != state and is_member(world, organisation, other) == (case == law.QUARREL):
            if case == law.QUARREL or not has_unagreed_border(world, state, other):
                found, most = other, fear
    return found


@rule
def common_interest(world: WorldRows, setting: SettingRows, voter: int, target: int, foe: int) -> float:
    """Return a member's lasting motives to send troops to a target, against a state or (-1) against trouble at home."""
    p, support = setting.parameters[0], terms.solidarity(world, setting, voter, target, 1.0)
    if voter == target:
        return support
    if foe < 0:
        return support + terms.sovereignty(
            world, setting, voter, leading=-1, matter=kinds.USE_OF_FORCE, subject=-1, crisis_kind=kinds.UNREST, external=0.0,
            weight=p.weight_peacekeepers,
        )  # fmt: skip
    ties = terms.named_in_text(world, setting, voter, named=foe, shortfall=0.0, weight=p.weight_collective_defence)
    return support + ties + terms.fear_of_named(world, setting, voter, foe, 0.0)


@rule
def organ_for(world: WorldRows, organisation: int, case: int) -> int:
    """Return the organ that decides on troops in a case."""
    organ = world.powers[organisation, power_in(world, organisation, case)].organ
    return organ if organ > 0 else world.procedures[organisation, kinds.USE_OF_FORCE].organ


@rule
def chances_of_troops(
    world: WorldRows, setting: SettingRows, organisation: int, case: int, target: int, foe: int, opponent: int
) -> tuple[float, float]:
    """Return the chances that the council grants a target troops: by its rule, and by plain consensus. `opponent` votes no."""
    p, procedure = setting.parameters[0], world.procedures[organisation, kinds.USE_OF_FORCE]
    organ, count, plain = organ_for(world, organisation, case), NO_VOTES, 1.0
    band, unbound = exp(-p.vote_abstain_band), exp(-p.vote_unbound) if procedure.limited_format == 1 else 1.0
    for voter in range(world.states.shape[0]):
        if is_member(world, organisation, voter) or voter == opponent:
            odds_against = exp(-common_interest(world, setting, voter, target, foe))
            yes, bearable = 1.0 / (1.0 + odds_against), 1.0 / (1.0 + odds_against * band * unbound)
            plain /= 1.0 + odds_against * band
            is_barred = voter == foe and (procedure.parties_vote == 0 or procedure.aggressor_barred == 1)
            if sits_in(world, organisation, organ, voter) and not is_barred:
                yes, bearable = (0.0, 0.0) if voter == opponent else (yes, bearable)
                count = count_voter(world, organisation, kinds.USE_OF_FORCE, count, state=voter, yes=yes, bearable=bearable)
    return chance_of_count(world, organisation, kinds.USE_OF_FORCE, count), plain


@rule
def units_for(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> tuple[float, float, float]:
    """Return what the assigned units add to help for a state (0 to 1), its yearly bill for them, and those that it hosts."""
    p, quick, bill, guests = setting.parameters[0], 0.0, 0.0, 0.0
    borne, is_leader = share_of_leader(world, organisation), world.organisations[organisation].leading == state
    for index in range(world.units.shape[0]):
        unit = world.units[index]
        men = men_kept(world, unit) if unit.organisation == organisation else 0.0
        if men > 0.0:
            station = unit_station(world, unit)
            part = (1.0 - borne if unit.owner == state else 0.0) + (borne if is_leader else 0.0)
            bill += part * yearly_cost(world, setting, unit, men) if part > 0.0 else 0.0
            if unit.owner != state and station == state:
                quick, guests = quick + men, guests + men
            elif unit.owner != state:
                quick += men * unit_readiness(world, unit) * reach_at(setting.roads[station, state].distance, p.lift_range)
    return ratio(quick, quick + p.planned_rapid_reaction), bill, guests


@rule
def help_gained(
    world: WorldRows, setting: SettingRows, organisation: int, case: int, covered: float, plain: float, target: int, foe: int
) -> float:
    """Return how much more help a target can expect than from a plain treaty, which covers its case by `plain`."""
    granted, by_consensus = chances_of_troops(world, setting, organisation, case, target=target, foe=foe, opponent=-1)
    return covered * granted * (1.0 + units_for(world, setting, organisation, target)[0]) - plain * by_consensus


@rule
def holds_veto(world: WorldRows, organisation: int, state: int, case: int) -> bool:
    """Return True if a member can block troops in a case."""
    can_block = terms.can_block(world, organisation, kinds.USE_OF_FORCE, state)
    return can_block and sits_in(world, organisation, organ_for(world, organisation, case), state)


@rule
def duty_added(setting: SettingRows, covered: float, plain: float, outvoted: float) -> float:
    """Return how much more than under a plain treaty an unwilling member must refuse an ally, or be outvoted."""
    refusal = setting.parameters[0].treaty_refusal
    return covered * (outvoted + refusal * (1.0 - outvoted)) - plain * refusal


@rule
def judge_known_risk(world: WorldRows, setting: SettingRows, organisation: int, state: int, row: int) -> tuple[float, float]:
    """Return the (protection, obligation) that a crisis in `known_risks` gives a state. Help to its victim harms an attacker."""
    known, risk = world.known_risks[row], setting.parameters[0].treaty_known_risk
    case, target, foe = known.legal_case, known.target, known.foe
    covered, plain = cover_of(world, setting, organisation, case), 1.0 if case == law.ATTACK or case == law.MEDDLING else 0.0
    gained = help_gained(world, setting, organisation, case, covered=covered, plain=plain, target=target, foe=foe)
    if target == state:
        return risk * gained, 0.0
    willing, outvoted = 0.0 if foe == state else logistic(common_interest(world, setting, state, target, foe)), 0.0
    if foe == state or not holds_veto(world, organisation, state, case):
        outvoted = chances_of_troops(world, setting, organisation, case, target=target, foe=foe, opponent=state)[0]
    protection = -gained if foe == state else willing * gained
    return risk * protection, risk * (1.0 - willing) * duty_added(setting, covered, plain, outvoted)


@rule
def judge_case(
    world: WorldRows, setting: SettingRows, organisation: int, state: int, case: int, covered: float, quick: float
) -> tuple[float, float]:
    """Return the (protection, obligation) that the members' risks of one case give a state.

    It counts its own risk in full, with `quick` from `units_for`, and the mean of its allies' risks. The leading power gains
    only by help to others that it would back.
    """
    plain = 1.0 if case == law.ATTACK else 0.0
    if covered + plain == 0.0:
        return 0.0, 0.0
    is_leader = world.organisations[organisation].leading == state
    has_veto = holds_veto(world, organisation, state, case)
    owes_no_more = has_veto and covered == plain and not is_leader
    allies, own, backed, obligation = 0.0, 0.0, 0.0, 0.0
    for target in range(state if owes_no_more else 0, state + 1 if owes_no_more else world.states.shape[0]):
        if is_leader if target == state else not is_member(world, organisation, target):
            continue
        allies += 0.0 if target == state else 1.0
        foe = -1 if case == law.REVOLT else foe_in(world, organisation, target, case)
        if foe < 0 and case != law.REVOLT:
            continue
        risk = world.pairs[target, foe].threat if foe >= 0 else 1.0 - world.states[target].stability
        if target == state:
            granted, by_consensus = chances_of_troops(world, setting, organisation, case, target=target, foe=foe, opponent=-1)
            own = risk * (covered * granted * (1.0 + quick) - plain * by_consensus)
            continue
        willing = logistic(common_interest(world, setting, state, target, foe))
        if is_leader:
            gained = help_gained(world, setting, organisation, case, covered=covered, plain=plain, target=target, foe=foe)
            backed += risk * willing * gained
        is_safe = has_veto and foe != state
        outvoted = (
            0.0 if is_safe else chances_of_troops(world, setting, organisation, case, target=target, foe=foe, opponent=state)[0]
        )
        obligation += risk * (1.0 - willing) * duty_added(setting, covered, plain, outvoted)
    return own + ratio(backed, allies), ratio(obligation, allies)


@rule
def restraint_of(world: WorldRows, organisation: int, outside_patron: float) -> float:
    """Return how far a charter keeps a member in: by its notice, and by limits on its tie to an outside power."""
    charter = world.charters[organisation]
    notice = (
        1.0 if charter.no_exit == 1 else clamp((charter.exit_months - PLAIN_NOTICE) / (LONGEST_NOTICE - PLAIN_NOTICE), 0.0, 1.0)
    )
    return notice + outside_patron * (charter.other_alliances - 1 + charter.base_consent)


@rarely_called
@rule
def judge_terms(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> tuple[float, float]:
    """Return the (protection, obligations) of today's charter for a state, in logits.

    An outsider judges it as if it had joined. A member that the alliance has let down believes less in any protection.
    """
    p, record = setting.parameters[0], world.states[state]
    quick, bill, guests = units_for(world, setting, organisation, state)
    protection, obligations = 0.0, 0.0
    for case in (law.ATTACK, law.BORDER, law.QUARREL, law.REVOLT):
        is_at_home = case == law.REVOLT
        covered = cover_at_home(world, setting, organisation) if is_at_home else cover_of(world, setting, organisation, case)
        gained, owed = judge_case(world, setting, organisation, state, case=case, covered=covered, quick=quick)
        protection, obligations = protection + gained, obligations + owed
    for row in range(world.known_risks.shape[0] if organisation == world.now[0].focus else 0):
        if world.known_risks[row].legal_case == 0:
            break
        gained, owed = judge_known_risk(world, setting, organisation, state, row)
        protection, obligations = protection + gained, obligations + owed
    if world.organisations[organisation].leading == state:
        allies, kept_in = 0.0, 0.0
        for ally in range(world.states.shape[0]):
            if ally != state and is_member(world, organisation, ally):
                allies, kept_in = allies + 1.0, kept_in + restraint_of(world, organisation, world.states[ally].outside_patron)
        protection += ratio(kept_in, allies)
    else:
        obligations += p.treaty_restraint * restraint_of(world, organisation, record.outside_patron)
    for matter in range(len(kinds.MATTERS)):
        if matter != kinds.USE_OF_FORCE and matter != kinds.PROCEDURE and not terms.can_block(world, organisation, matter, state):
            obligations += p.treaty_veto
    obligations += p.treaty_bill * ratio(bill, p.treasury_share * record.gdp / MILLION)
    obligations += p.treaty_guests * 2.0 * ratio(guests, guests + record.active_military)
    trust = 1.0 - world.seats[organisation, state].grievance
    return p.treaty_protection * trust * protection, p.treaty_obligations * obligations


@rule
def worth_of_terms(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> float:
    """Return a state's protection less its obligations under today's charter, in logits."""
    protection, obligations = judge_terms(world, setting, organisation, state)
    return protection - obligations


@rule
def exchange(world: WorldRows, organisation: int, rider: RiderRow) -> None:
    """Exchange a rider's value with that of its clause."""
    present = value_of_clause(world, organisation, rider.clause)
    set_clause(world, organisation, rider.clause, rider.value)
    rider.value = present


@rarely_called
@rule
def judge_amendment(
    world: WorldRows, setting: SettingRows, organisation: int, state: int, clause: int, value: float, motion: int
) -> tuple[float, bool]:
    """Return what a member gains in logits by a new value for a clause, and whether it adds to its obligations.

    The riders of `motion` count too, unless that is -1. The charter is left as it was.
    """
    if not 0 <= clause < CLAUSES:
        return 0.0, False
    riders, is_judged = world.proposals[motion].riders if motion >= 0 else 0, IS_JUDGED[clause]
    for index in range(riders):
        is_judged += IS_JUDGED[world.riders[motion, index].clause]
    if is_judged == 0:
        return 0.0, False
    protection, obligations = judge_terms(world, setting, organisation, state)
    present = value_of_clause(world, organisation, clause)
    set_clause(world, organisation, clause, value)
    for index in range(riders):
        exchange(world, organisation, world.riders[motion, index])
    new_protection, new_obligations = judge_terms(world, setting, organisation, state)
    for index in range(riders):
        exchange(world, organisation, world.riders[motion, index])
    set_clause(world, organisation, clause, present)
    return (new_protection - protection) - (new_obligations - obligations), new_obligations > obligations + LEAST_CHANGE
