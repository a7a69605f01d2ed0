"""Whether a state stays, leaves, freezes its membership, returns or joins. Dependence retains members; grievance repels them."""

from sim.rules.compiler import always_inlined, entry, rule
from sim.rules.judgement.attachment import tie, tie_apart_from_terms
from sim.rules.judgement.character import is_under_review, loyalty_to, new_since, rival_grouping
from sim.rules.judgement.terms import is_war
from sim.rules.vocab import kinds, questions
from sim.rules.vocab.arithmetic import clamp, exp, hazard_probability, logistic
from sim.rules.vocab.calendar import YEARS_IN_WEEK, week_of
from sim.rules.world.consultation import noted
from sim.rules.world.layout import Setting, World
from sim.rules.world.pools import open_decision
from sim.rules.world.queries import is_member, is_open_for_signature
from sim.rules.world.rng import L_MEMBERSHIP, L_RENEWAL, derive_key, partial_key, random_uniform, uniform_for_key
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.succession import serves_outsider

MONTH = 1.0 / 12.0
WEAKEST_TIE, STRONGEST_TIE = -2.0, 12.0
"""Bounds on the tie, in logits, for the exit rate. Even at the weakest tie an exit takes about a year. An assumption."""
FAINTEST_WISH, STRONGEST_WISH = -12.0, 4.0
"""The corresponding bounds for the application rate."""


@rule
def chance_to_sign(world: WorldRows, setting: SettingRows, organisation: int, support: float) -> float:
    """Return the chance that a member signs, if its habit and its tie add up to `support`.

    The end of a term is known months in advance, so this choice is less random than an everyday one. It is less random still
    where the treaty would renew automatically and membership is at stake only because of new law.
    """
    resolve = setting.parameters[0].renew_resolve * (2.0 if world.charters[organisation].renewed_by_signature == 0 else 1.0)
    return logistic((1.0 + resolve) * support)


@rule
def support_for_treaty(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> float:
    """Return a member's habit of signing and its tie, in logits."""
    return noted(world, questions.HABIT, setting.parameters[0].renew_habit) + tie(world, setting, organisation, state)


@rule
def judge_renewal(world, setting, organisation, state, cause):
    """Return (option, probability of renewing), where option 1 signs the renewal. The leading power always renews."""
    if world.organisations[organisation].leading == state:
        return 1, 1.0
    probability = chance_to_sign(world, setting, organisation, support_for_treaty(world, setting, organisation, state))
    u = random_uniform(world.now[0].seed, L_RENEWAL, cause, world.states[state].number, 0)
    return (1 if u < probability else 0), probability


@rule
def exit_rate(world, setting, organisation, state):
    """Return the annual rate at which a member seeks to leave. It falls as the tie grows."""
    p = setting.parameters[0]
    return p.exit_rate * exp(-p.exit_slope * clamp(tie(world, setting, organisation, state), WEAKEST_TIE, STRONGEST_TIE))


@rule
def highest_exit_rate(setting):
    """Return the exit rate at the weakest tie. Multiplied by time, it bounds the probability of an exit."""
    p = setting.parameters[0]
    return p.exit_rate * exp(p.exit_slope * -WEAKEST_TIE)


@rule
def highest_apply_rate(setting):
    """Return the maximum application rate, which bounds the probability of applying."""
    p = setting.parameters[0]
    return p.apply_rate * exp(p.apply_slope * STRONGEST_WISH)


@rule
def begin(world, setting):
    """Precompute, once per run, upper bounds on the monthly probabilities of leaving and of applying."""
    world.now[0].highest_exit = highest_exit_rate(setting) * MONTH
    world.now[0].highest_application = highest_apply_rate(setting) * MONTH


@always_inlined
@rule
def may_apply(world, setting, organisation, state):
    """Return True if a state might apply: it is neither neutral nor unfriendly, and the organisation is open.

    A great power never applies to an alliance led by another.
    """
    leading = world.organisations[organisation].leading
    if leading < 0 or world.states[state].neutral == 1 or world.charters[organisation].open_to_others == 0:
        return False
    if world.states[state].great_power == 1 and world.organisations[organisation].kind == kinds.ALLIANCE:
        return False
    is_friendly = world.pairs[state, leading].affinity >= setting.parameters[0].applicant_affinity
    is_friendly = is_friendly or is_under_review(world, setting, organisation, state, kinds.APPLY)
    return is_friendly and is_open_for_signature(world, organisation) and not serves_outsider(world, organisation, state)


@rule
def apply_rate_at(world: WorldRows, setting: SettingRows, organisation: int, state: int, attachment: float) -> float:
    """Return the annual rate at which a state applies if it may, and has this tie."""
    p = setting.parameters[0]
    strongest = clamp(attachment - p.apply_threshold, FAINTEST_WISH, STRONGEST_WISH)
    if is_under_review(world, setting, organisation, state, kinds.APPLY):
        return p.seat_review_rate * logistic(strongest)
    return p.apply_rate * exp(p.apply_slope * strongest)


@rule
def apply_rate(world, setting, organisation, state):
    """Return the annual rate at which a non-member applies. It grows with the tie, and is 0 unless `may_apply` holds."""
    if not may_apply(world, setting, organisation, state):
        return 0.0
    return apply_rate_at(world, setting, organisation, state, tie(world, setting, organisation, state))


@always_inlined
@rule
def is_open_to(world, setting, organisation, state, move):
    """Return True if a move fits a state's current status. Aggrieved members freeze or give notice; others request suspension."""
    seat = world.seats[organisation, state]
    status = seat.status
    if move == kinds.APPLY:
        return status == kinds.OUTSIDE or status == kinds.LEFT or status == kinds.SUSPENDED
    if is_under_review(world, setting, organisation, state, move):
        return True
    bitter = seat.grievance >= setting.parameters[0].freeze_grievance
    if move == kinds.FREEZE:
        return status == kinds.MEMBER and bitter
    if move == kinds.UNFREEZE:
        return status == kinds.FROZEN and not bitter
    if move == kinds.GIVE_NOTICE:
        return status == kinds.FROZEN or (status != kinds.LEAVING and bitter)
    if move == kinds.ASK_SUSPENSION:
        return status == kinds.MEMBER and not bitter
    if move == kinds.STOP_DUES:
        return status == kinds.FROZEN and seat.pays == 1
    if move == kinds.PAY_DUES:
        return status == kinds.MEMBER and seat.pays == 0
    if move == kinds.BOYCOTT:
        return status == kinds.MEMBER and seat.boycott_until <= world.now[0].day
    return False


@rule
def rate_of_move(world, setting, organisation, state, move):
    """Return the annual rate of a membership move for a state today, or 0 if the move is not open to it.

    Grievance alone does not cause a freeze. Public opinion must also be against the organisation, and the government's own tie
    to it weak. A freeze already ends a member's duties, so a frozen member is in no hurry to leave; its tie decides which way
    it goes in the end. A new government with a character reviews its seat by the tie alone.
    """
    p = setting.parameters[0]
    if not is_open_to(world, setting, organisation, state, move):
        return 0.0
    if move == kinds.APPLY:
        return apply_rate(world, setting, organisation, state)
    leading = world.organisations[organisation].leading
    if leading == state or not is_member(world, organisation, state):
        return 0.0
    seat = world.seats[organisation, state]
    if is_under_review(world, setting, organisation, state, move):
        attachment = tie(world, setting, organisation, state)
        return p.seat_review_rate * logistic(attachment if move == kinds.UNFREEZE else -attachment)
    if move == kinds.FREEZE:
        against = 2.0 * max(0.0, 0.5 - seat.opinion)
        estranged = 2.0 * logistic(-tie(world, setting, organisation, state))  # 1 for a government that is indifferent
        return p.freeze_rate * (seat.grievance - p.freeze_grievance) * against * against * estranged
    if move == kinds.UNFREEZE:
        return p.thaw_rate * (1.0 - seat.grievance) * logistic(tie(world, setting, organisation, state))
    if move == kinds.STOP_DUES:
        return p.stop_dues_rate
    if move == kinds.PAY_DUES:
        return p.pay_dues_rate
    if move == kinds.BOYCOTT:
        return p.boycott_rate * max(0.0, -world.pairs[state, leading].pressure) if leading >= 0 else 0.0
    rate = exit_rate(world, setting, organisation, state)
    return min(rate, p.frozen_exit_rate) if seat.status == kinds.FROZEN else rate


@rule
def may_move(world, setting, organisation, state, move):
    """Return False during the cooldown after a state's last major move. Dues, boycotts and a review have no cooldown."""
    if move == kinds.STOP_DUES or move == kinds.PAY_DUES or move == kinds.BOYCOTT:
        return True
    if is_under_review(world, setting, organisation, state, move):
        return True
    return world.now[0].day - world.seats[organisation, state].moved_on >= setting.parameters[0].move_pause_days


@rule
def move_rng_key(world, move):
    """Return the RNG key that all states share for a move in the current week."""
    return partial_key(world.now[0].seed, L_MEMBERSHIP, derive_key(week_of(world.now[0].day), move, 0))


@rule
def is_under_attack(world, state):
    """Return True if another state is attacking this one. States do not change alliances in the middle of a war."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.target == state and is_war(record.kind):
            return True
    return False


@rule
def has_new_leader(world, setting, state):
    """Return True early in a new leader's tenure, the only time at which a member without a grievance seeks to leave.

    The other opportunities, the end of a term and the ratification of new law, are separate decisions.
    """
    return world.now[0].day - new_since(world, state) < setting.parameters[0].occasion_days


@rule
def is_content(world, setting, organisation, state):
    """Return True for a paying member with little grievance and no new leader, which has no move to consider (`is_open_to`)."""
    seat = world.seats[organisation, state]
    if seat.status != kinds.MEMBER or seat.pays == 0 or seat.grievance >= setting.parameters[0].freeze_grievance:
        return False
    return not has_new_leader(world, setting, state)


@rule
def must_leave_first(world: WorldRows, setting: SettingRows, organisation: int, state: int, key: int) -> bool:
    """Return whether a new loyalist government still belongs to a rival grouping. It gives notice there as it would apply."""
    rival = (
        rival_grouping(world, organisation, state) if is_under_review(world, setting, organisation, state, kinds.APPLY) else -1
    )
    if rival >= 0 and world.seats[rival, state].status != kinds.LEAVING:
        probability = hazard_probability(apply_rate(world, setting, organisation, state), MONTH)
        if uniform_for_key(key, world.states[state].number, world.organisations[organisation].number) < probability:
            move_by(world, rival, state, kinds.GIVE_NOTICE, probability)
    return rival >= 0


@rule
def highest_chance(world: WorldRows, setting: SettingRows, organisation: int, state: int, move: int) -> float:
    """Return a bound on a member's monthly chance of a move, whatever its tie."""
    p = setting.parameters[0]
    if move == kinds.ASK_SUSPENSION or move == kinds.GIVE_NOTICE:
        return world.now[0].highest_exit
    if is_under_review(world, setting, organisation, state, move):
        return 1.0
    return MONTH * (2.0 * p.freeze_rate if move == kinds.FREEZE else p.thaw_rate) if move <= kinds.UNFREEZE else 1.0


@rule
def consider_membership(world, setting, organisation, state, asking, applying):
    """Sample a state's monthly membership moves and record the first that occurs as a decision for `sim.rules.charter` to apply.

    `asking` and `applying` are the shared RNG keys for the two most widely available moves: requesting suspension and applying.
    """
    status = world.seats[organisation, state].status
    if status == kinds.OUTSIDE or status == kinds.LEFT or status == kinds.SUSPENDED:
        if may_apply(world, setting, organisation, state) and not must_leave_first(world, setting, organisation, state, applying):
            consider_move(
                world,
                setting,
                organisation,
                state,
                move=kinds.APPLY,
                years=MONTH,
                highest=1.0 if loyalty_to(world, organisation, state) > 0.0 else world.now[0].highest_application,
                key=applying,
            )
    elif is_content(world, setting, organisation, state):
        return
    elif is_member(world, organisation, state) and not is_under_attack(world, state):
        for move in range(kinds.FREEZE, kinds.BOYCOTT):
            waits = move == kinds.ASK_SUSPENSION and not has_new_leader(world, setting, state)
            if not waits and is_open_to(world, setting, organisation, state, move):
                highest = highest_chance(world, setting, organisation, state, move)
                key = asking if move == kinds.ASK_SUSPENSION else move_rng_key(world, move)
                if consider_move(world, setting, organisation, state, move, years=MONTH, highest=highest, key=key):
                    return


@rule
def consider_boycotts(world, setting):
    """Let members under pressure from the leading power start a boycott. Runs weekly, as pressure often ends within a month."""
    focus = world.now[0].focus
    leading = world.organisations[focus].leading
    if leading < 0 or world.now[0].pressed == 0:
        return
    for state in range(world.states.shape[0]):
        if world.pairs[state, leading].pressure < 0.0 and world.states[state].played == 0:
            if is_open_to(world, setting, focus, state, kinds.BOYCOTT):
                key = move_rng_key(world, kinds.BOYCOTT)
                consider_move(
                    world,
                    setting,
                    organisation=focus,
                    state=state,
                    move=kinds.BOYCOTT,
                    years=YEARS_IN_WEEK,
                    highest=1.0,
                    key=key,
                )


@rule
def consider_move(world, setting, organisation, state, move, years, highest, key):
    """Sample whether a state makes an open move within a period of `years`, and return True if it does.

    `highest` is an upper bound on the probability, so a larger random number skips computing the tie. `key` is from
    `move_rng_key`.
    """
    if not may_move(world, setting, organisation, state, move):
        return False
    u = uniform_for_key(key, world.states[state].number, world.organisations[organisation].number)
    if u >= highest:
        return False
    if move == kinds.APPLY:  # the terms, which are slow to judge, can only lower an outsider's rate
        if u >= years * apply_rate_at(
            world, setting, organisation, state, tie_apart_from_terms(world, setting, organisation, state)
        ):
            return False
    rate = rate_of_move(world, setting, organisation, state, move)
    if u >= rate * years:  # the probability never exceeds rate times time
        return False
    probability = hazard_probability(rate, years)
    if u < probability:
        move_by(world, organisation, state, move, probability)
        return True
    return False


@rule
def move_by(world, organisation, state, move, probability):
    """Record a membership move as a decision already answered by the model."""
    legal = (1 << kinds.STAY) | (1 << move)
    question = open_decision(
        world,
        state,
        kind=kinds.CHANGE_MEMBERSHIP,
        subject=state,
        organisation=organisation,
        deadline=world.now[0].day + 1,
        legal=legal,
    )
    if question >= 0:
        world.decisions[question].option = move
        world.decisions[question].chosen_by = kinds.BY_JUDGEMENT
        world.decisions[question].probability = probability


@entry
def judge_invitation(world: World, setting: Setting, organisation: int, state: int, cause: int, legal: int) -> tuple[int, float]:
    """Decide whether an invited state applies. Return (`APPLY` or `STAY`, probability of applying).

    Unstable states join more readily. `cause` keys the random number, and `legal` is a bit mask of the lawful moves.
    """
    p = setting.parameters[0]
    if world.states[state].neutral == 1:
        return kinds.STAY, 0.0
    need = noted(world, questions.NEED, p.invite_need * (1.0 - world.states[state].stability))
    probability = logistic(tie(world, setting, organisation, state) + need + noted(world, questions.HABIT, -p.invite_threshold))
    u = random_uniform(
        world.now[0].seed, L_MEMBERSHIP, cause, world.states[state].number, world.organisations[organisation].number
    )
    lawful = (legal >> kinds.APPLY) & 1 == 1
    return (kinds.APPLY if u < probability and lawful else kinds.STAY), probability
