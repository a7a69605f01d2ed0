"""The rule of thumb by which the computer answers a calendar's decisions.

It weighs each bill against the factor by which the move raises the chance of the ruling. `resolve` is the bill, in points, that
it pays for a factor of e. Factors are used because under consensus the first member won barely shows in the chance itself.
In a calendar of appeals it also counts the men who would come and the defenders who would be missing (`worth_of_position`).
"""

from sim.rules.calendars.brigade import MOST_WEAR, forfeit_favour, has_appeals, share_absent
from sim.rules.calendars.chapters import chance_of_appeal, enter_side_favours, foresee_thanks, office_for_position
from sim.rules.calendars.motions import chance_at_summit, warm_members
from sim.rules.calendars.night import answers_phone, move_stances_by_phone
from sim.rules.calendars.outlook import (
    chance_of_ruling,
    is_ally,
    restore_stances,
    rival_strength,
    save_stances,
    shift_stance,
    troops_in_prospect,
)
from sim.rules.calendars.pledges import (
    arouse_jealousy,
    bill_factor,
    is_displaced_by,
    move_stances_by_answer,
    offered_by,
    price_factor,
    relation_of,
)
from sim.rules.calendars.plots import cool_targets
from sim.rules.calendars.summits import advise_reform
from sim.rules.calendars.visits import cool_courted, enter_visit_favours, next_appellant, next_chapter
from sim.rules.compiler import rule
from sim.rules.vocab import calendars, kinds
from sim.rules.vocab.arithmetic import log, ratio, square_root
from sim.rules.world.calendars import has_plates
from sim.rules.world.row_types import SettingRows, WorldRows

FLOOR = 0.005
"""Added to a chance before its logarithm is taken, so that a hopeless state does not chase tiny odds."""
LAST_FACTOR = 2.718
"""What certain troops are worth in the last night, as a multiple of `resolve`: the slope of the logarithm at a chance of 1/e."""
MENDABLE = 0.5
"""The share of the missing defenders that counts while a later visit can still bring them back."""
FAVOUR_USED = 0.5
"""The share of a friend's favour that is counted on before the last night, in which not every friend can be called."""


@rule
def prospect(world: WorldRows, setting: SettingRows, resolve: float) -> float:
    """Return the worth of the present stances in points, and restore the saved ones."""
    worth = resolve * log(FLOOR + chance_of_ruling(world, setting))
    restore_stances(world)
    return worth


@rule
def points_of(setting: SettingRows, office: float, independence: float, troops: float) -> float:
    """Return a bill as one number."""
    return office + independence + troops * setting.parameters[0].calendar_troops_bill


@rule
def bill_of(world: WorldRows, setting: SettingRows, ask: int) -> float:
    """Return the points that keeping an ask costs."""
    definition = setting.ask_definitions[ask]
    return bill_factor(world, setting, ask) * points_of(setting, definition.office, definition.independence, definition.troops)


@rule
def forestall_rival(world: WorldRows, setting: SettingRows, member: int) -> None:
    """Credit a member with the stance that the rival would have taken at even odds, if it is the one that is courted."""
    if member == world.calendar[0].courted:
        shift_stance(world, member, rival_strength(world, setting))


@rule
def is_pledged_elsewhere(world: WorldRows, setting: SettingRows, ask: int) -> bool:
    """Return True if what an ask wants is already owed to another member."""
    for other in range(world.asks.shape[0]):
        if is_displaced_by(world, setting, other, ask):
            return True
    return False


@rule
def gain_of_pledge(world: WorldRows, setting: SettingRows, ask: int, present: float, resolve: float) -> float:
    """Return what pledging an ask adds to the prospect `present`, less the bill and the offence that keeping it may bring."""
    p, definition = setting.parameters[0], setting.ask_definitions[ask]
    shift_stance(world, definition.holder, p.calendar_pledge)
    if definition.offends >= 0:
        shift_stance(world, definition.offends, -p.calendar_call * p.calendar_red_line)
    return prospect(world, setting, resolve) - p.calendar_call * bill_of(world, setting, ask) - present


@rule
def advise_visit(world: WorldRows, setting: SettingRows, legal: int, resolve: float) -> tuple[int, int]:
    """Return the option of a visit, and the member to be pledged or -1. It never pledges one thing twice."""
    option, whom, best, present = calendars.STAY, -1, 0.0, prospect(world, setting, resolve)
    if (legal >> calendars.ABROAD) & 1 == 1:
        arouse_jealousy(world, setting)
        gain = prospect(world, setting, resolve) + setting.parameters[0].calendar_abroad - present
        if gain > best:
            option, best = calendars.ABROAD, gain
    for member in range(world.states.shape[0]):
        ask = offered_by(world, setting, member)
        if ask >= 0 and not is_pledged_elsewhere(world, setting, ask):
            forestall_rival(world, setting, member)
            gain = gain_of_pledge(world, setting, ask, present, resolve)
            if gain > best:
                option, whom, best = calendars.PLEDGE, member, gain
    return option, whom


@rule
def advise_call(world: WorldRows, setting: SettingRows, ask: int, resolve: float) -> int:
    """Return whether to keep a pledge that is called."""
    holder = setting.ask_definitions[ask].holder
    move_stances_by_answer(world, setting, ask, True)
    if setting.ally_definitions[holder].has_phone == 1:
        move_stances_by_phone(world, setting, holder, True, FAVOUR_USED)
    kept = prospect(world, setting, resolve) - bill_of(world, setting, ask)
    move_stances_by_answer(world, setting, ask, False)
    return calendars.KEEP if kept >= prospect(world, setting, resolve) else calendars.BREAK


@rule
def credit_later_effects(world: WorldRows, setting: SettingRows, motion: int) -> None:
    """Share among the allies the stance that a motion will gain later, from a weaker rival or from better telephone calls."""
    definition, logits, allies = setting.motion_definitions[motion], 0.0, 0.0
    saved = definition.weakens_rival * rival_strength(world, setting)
    for index in range(world.calendar[0].next_step, setting.calendar_steps.shape[0]):
        kind = setting.calendar_steps[index].kind
        if kind == calendars.VISIT or kind == calendars.SUMMIT or kind == calendars.PHONE:
            logits += saved
        if kind == calendars.PHONE:
            logits += definition.strengthens_phone * setting.parameters[0].calendar_phone
    for member in range(world.states.shape[0]):
        allies += 1.0 if is_ally(world, member) else 0.0
    for member in range(world.states.shape[0]):
        if is_ally(world, member):
            shift_stance(world, member, logits / allies)


@rule
def worth_of_motion(world: WorldRows, setting: SettingRows, motion: int, resolve: float) -> float:
    """Return the prospect after a summit that adopts a motion, less its bill."""
    charter, definition = world.charters[world.now[0].focus], setting.motion_definitions[motion]
    dissent = charter.dissent
    charter.dissent = max(dissent, definition.dissent)
    warm_members(world, setting, motion)
    if motion != world.calendar[0].plot:
        cool_targets(world, setting)
    credit_later_effects(world, setting, motion)
    worth = prospect(world, setting, resolve)
    charter.dissent = dissent
    return worth - points_of(setting, definition.office, definition.independence, definition.troops)


@rule
def advise_summit(world: WorldRows, setting: SettingRows, legal: int, resolve: float) -> int:
    """Return the option of a summit."""
    cool_targets(world, setting)
    option, best, present = calendars.NOTHING, 0.0, prospect(world, setting, resolve)
    for motion in range(calendars.MOST_MOTIONS):
        if (legal >> (motion + 1)) & 1 == 1:
            passes = chance_at_summit(world, setting, motion)
            gain = passes * (worth_of_motion(world, setting, motion, resolve) - present)
            gain -= (1.0 - passes) * setting.parameters[0].calendar_rebuff
            if gain > best:
                option, best = motion + 1, gain
    return option


@rule
def advise_phone(world: WorldRows, setting: SettingRows, resolve: float) -> tuple[int, int]:
    """Return the option of a telephone call, and the member or -1. No later move builds on it, so it weighs the chance itself."""
    whom, best, present = -1, 0.0, chance_of_ruling(world, setting)
    for member in range(world.states.shape[0]):
        if answers_phone(world, setting, member):
            ally, is_friend = setting.ally_definitions[member], relation_of(world, setting, member) == calendars.FRIEND
            move_stances_by_phone(world, setting, member, is_friend, 1.0)
            forestall_rival(world, setting, member)
            gain = LAST_FACTOR * resolve * (chance_of_ruling(world, setting) - present)
            restore_stances(world)
            if not is_friend:
                gain -= price_factor(world, setting, member) * points_of(setting, ally.office, ally.independence, ally.troops)
            if gain > best:
                whom, best = member, gain
    return calendars.DIAL if whom >= 0 else calendars.WAIT, whom


@rule
def worth_of_position(world: WorldRows, setting: SettingRows, resolve: float, wear: float, is_away: bool) -> float:
    """Return the worth in points of the present favours with a brigade in this condition, and restore the saved favours.

    `resolve` is the worth of certain help from all. Before the last move, early gains count more, since later ones build on them.
    """
    expected, whole = troops_in_prospect(world, setting)
    help_in_sight = chance_of_ruling(world, setting) * square_root(ratio(expected, whole))
    missing = setting.parameters[0].calendar_troops_bill * share_absent(setting, wear, is_away)
    restore_stances(world)
    if setting.calendar_steps[world.calendar[0].next_step].kind == calendars.CRISIS:
        return resolve * help_in_sight - missing
    return resolve * square_root(help_in_sight) - MENDABLE * missing


@rule
def worth_of_ballot(world: WorldRows, setting: SettingRows, choice: int, is_sent: bool, resolve: float) -> float:
    """Return the worth of a position in the open chapter, with or without the brigade's leaving."""
    calendar, office = world.calendar[0], office_for_position(world, setting, choice)
    enter_side_favours(world, setting, choice)
    foresee_thanks(world, setting, choice, is_sent)
    if not is_sent:
        return office + worth_of_position(world, setting, resolve, calendar.wear, False)
    forfeit_favour(world, setting)
    wear, is_long = min(MOST_WEAR, calendar.wear + setting.calendar_plan[0].tour_wear), world.chapters[calendar.chapter].is_long
    return 2.0 * office + worth_of_position(world, setting, resolve, wear, is_long == 1)


@rule
def advise_position(world: WorldRows, setting: SettingRows, passes: float, resolve: float) -> int:
    """Return the ballot on the open chapter's appeal, which passes with this chance if the state says yes."""
    save_stances(world)
    sending = passes * worth_of_ballot(world, setting, kinds.YES, True, resolve)
    sending += (1.0 - passes) * worth_of_ballot(world, setting, kinds.YES, False, resolve)
    aside = worth_of_ballot(world, setting, kinds.ABSTAIN, False, resolve)
    against = worth_of_ballot(world, setting, kinds.NO, False, resolve)
    if sending >= max(aside, against):
        return kinds.YES
    return kinds.ABSTAIN if aside >= against else kinds.NO


@rule
def worth_of_visit(world: WorldRows, setting: SettingRows, option: int, whom: int, resolve: float) -> float:
    """Return the worth of an answer to a visit between appeals, less its bill."""
    calendar, bill = world.calendar[0], 0.0
    is_away = calendar.tour >= 0 and option != calendars.RECALL
    wear = 0.0 if option == calendars.STAY and not is_away else calendar.wear
    enter_visit_favours(world, setting, option, whom)
    cool_courted(world, setting, whom)
    if option == calendars.RECALL:
        forfeit_favour(world, setting)
    elif option == calendars.PAY:
        bill = bill_of(world, setting, offered_by(world, setting, whom))
    is_back_in_time = next_chapter(world, setting) >= 0  # a tour ends with the next chapter
    return worth_of_position(world, setting, resolve, wear, is_away and not is_back_in_time) - bill


@rule
def advise_visit_between_appeals(world: WorldRows, setting: SettingRows, legal: int, resolve: float) -> tuple[int, int]:
    """Return the option of a visit, and the member that it names or -1."""
    option, whom, best = calendars.STAY, -1, worth_of_visit(world, setting, calendars.STAY, -1, resolve)
    if (legal >> calendars.RECALL) & 1 == 1:
        worth = worth_of_visit(world, setting, calendars.RECALL, -1, resolve)
        if worth > best:
            option, best = calendars.RECALL, worth
    if (legal >> calendars.PLEDGE) & 1 == 1:
        worth = worth_of_visit(world, setting, calendars.PLEDGE, next_appellant(world, setting), resolve)
        if worth > best:
            option, whom, best = calendars.PLEDGE, next_appellant(world, setting), worth
    for member in range(world.states.shape[0]):
        if offered_by(world, setting, member) >= 0:
            worth = worth_of_visit(world, setting, calendars.PAY, member, resolve)
            if worth > best:
                option, whom, best = calendars.PAY, member, worth
    return option, whom


@rule
def advise_loan(world: WorldRows, setting: SettingRows) -> int:
    """Return the ballot on an ally's appeal in a campaign: yes if that was promised, and otherwise an abstention."""
    return kinds.YES if world.chapters[world.calendar[0].chapter].is_pledged == 1 else kinds.ABSTAIN


@rule
def advise(world: WorldRows, setting: SettingRows, question: int, resolve: float) -> tuple[int, int]:
    """Return the option for one of the calendar's decisions, and the member that it names or -1."""
    decision = world.decisions[question]
    if has_plates(setting):
        is_vote = decision.kind == kinds.VOTE
        return advise_loan(world, setting) if is_vote else advise_reform(world, setting, decision.legal), -1
    if decision.kind == kinds.VOTE:
        return advise_position(world, setting, chance_of_appeal(world, setting, question, kinds.YES), resolve), -1
    save_stances(world)
    if decision.kind == kinds.VISIT and has_appeals(setting):
        return advise_visit_between_appeals(world, setting, decision.legal, resolve)
    if decision.kind == kinds.VISIT:
        return advise_visit(world, setting, decision.legal, resolve)
    if decision.kind == kinds.PHONE:
        return advise_phone(world, setting, resolve)
    if decision.kind == kinds.CALL:
        return advise_call(world, setting, setting.calendar_steps[decision.subject].subject, resolve), -1
    return advise_summit(world, setting, decision.legal, resolve), -1
