"""Which routine motion a member may table, and which one computer states table each month."""

from sim.rules.bargaining.offers import TABLING
from sim.rules.bargaining.wants import MODERATE, clause_wanted, want
from sim.rules.charter.business import table_business
from sim.rules.compiler import rule
from sim.rules.judgement.interests import need_for_help
from sim.rules.judgement.terms import outside_fear
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.calendar import week_of
from sim.rules.world.business import is_election_near
from sim.rules.world.calendars import has_calendar
from sim.rules.world.promises import binds, deals_to_scan
from sim.rules.world.queries import in_force, is_boycotting, is_dormant, is_member, member_count
from sim.rules.world.rng import L_DEAL, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

MONTH = 1.0 / 12.0
FAINTEST_WISH = 0.15
"""The strength, after chance, below which a member does not trouble the council. An assumption."""
SMALLEST_COUNCIL = 3
"""Two allies settle their business without a vote."""
MAY_TABLE, NOT_SEATED, TOO_SOON, IS_PENDING, NO_ELECTION = range(5)
"""Results of `tabling_obstacle`."""


@rule
def tabling_obstacle(world: WorldRows, setting: SettingRows, organisation: int, state: int, business: int) -> int:
    """Return why a state cannot table a routine motion today, or `MAY_TABLE`."""
    is_seated = in_force(world, organisation) and world.seats[organisation, state].status == kinds.MEMBER
    if not is_seated or is_boycotting(world, organisation, state) or is_dormant(world, organisation):
        return NOT_SEATED
    if world.now[0].day - world.dealings[state].tabled_on < setting.parameters[0].business_pause_days:
        return TOO_SOON
    if business == deals.SECRETARY and (
        not is_election_near(world, organisation) or world.organisations[organisation].secretary == state
    ):
        return NO_ELECTION
    for motion in range(world.now[0].proposals_used):
        proposal = world.proposals[motion]
        if proposal.serial > 0 and proposal.organisation == organisation and proposal.business == business:
            return IS_PENDING
    return MAY_TABLE


@rule
def rival_of(world: WorldRows, organisation: int, state: int) -> int:
    """Return the outside state that a member fears most, or -1."""
    found, worst = -1, 0.0
    for other in range(world.states.shape[0]):
        if world.pairs[state, other].threat > worst and world.states[other].present == 1:
            if not is_member(world, organisation, other):
                found, worst = other, world.pairs[state, other].threat
    return found


@rule
def desire(world: WorldRows, setting: SettingRows, organisation: int, state: int, business: int) -> tuple[float, int, float]:
    """Return (strength, subject, value) of a member's wish to table a routine motion. Votes that it is owed add to it."""
    strength, subject, value, leads = 0.0, -1, 0.0, world.organisations[organisation].leading == state
    if business == deals.STATEMENT:
        subject = rival_of(world, organisation, state)
        strength = outside_fear(world, organisation, state) if subject >= 0 else 0.0
    elif business == deals.EXERCISE:
        strength = MODERATE if leads else MODERATE * need_for_help(world, organisation, state)
    elif business == deals.PROGRAMME:
        strength = 0.0 if leads else 1.0 - world.states[state].stability
    elif business == deals.SECRETARY:
        strength, _, _ = want(world, setting, organisation, state, deals.OFFICE, motion=-1, giver=-1)
    else:
        strength, subject, value = clause_wanted(world, setting, organisation, state)
    own = deals.CLAUSE if business == deals.AMENDMENT else deals.OFFICE if business == deals.SECRETARY else deals.SUPPORT
    for deal in range(deals_to_scan(world)):
        for side in range(2):
            promise = world.promises[deal, side]
            if promise.creditor == state and promise.term == own and binds(world, promise, promise.debtor):
                strength *= 2.0
    return strength, subject, value


@rule
def is_business_tabled(world: WorldRows, setting: SettingRows) -> bool:
    """Return True if computer states table routine motions in this run (parameter `routine_business`).

    While a calendar runs, its summits are the council's agenda.
    """
    if has_calendar(world, world.calendar[0].state):
        return False
    mode = int(setting.parameters[0].routine_business)
    if mode != deals.WHILE_PLAYED:
        return mode == deals.ALWAYS_TABLED
    for state in range(world.states.shape[0]):
        if world.states[state].played == 1:
            return True
    return False


@rule
def table_routine_business(world: WorldRows, setting: SettingRows) -> None:
    """Let the computer state with the strongest wish, weighted by chance, table a routine motion in the focus organisation."""
    if not is_business_tabled(world, setting):
        return
    p, now = setting.parameters[0], world.now[0]
    focus = now.focus
    cause = derive_key(world.organisations[focus].number, week_of(now.day), TABLING)
    # Months are sampled systematically, so that the council has neither idle years nor crowded ones.
    now.business_owed += p.business_rate * MONTH
    if random_uniform(now.seed, L_DEAL, cause, 0, 0) >= now.business_owed:
        return
    now.business_owed -= 1.0
    if member_count(world, focus) < SMALLEST_COUNCIL:
        return
    sponsor, business = keenest_sponsor(world, setting, cause)
    if sponsor < 0:
        now.business_done = 0
        sponsor, business = keenest_sponsor(world, setting, cause)
    if sponsor >= 0:
        _, subject, value = desire(world, setting, focus, sponsor, business)
        world.states[sponsor].influence -= p.lobby_cost
        now.business_done |= 1 << business
        table_business(world, setting, focus, sponsor, business=business, subject=subject, value=value)


@rule
def keenest_sponsor(world: WorldRows, setting: SettingRows, cause: int) -> tuple[int, int]:
    """Return (state, business) of the strongest wish on a subject that this round of the agenda has not had; -1 for no state."""
    now, sponsor, chosen, best = world.now[0], -1, deals.NO_BUSINESS, FAINTEST_WISH
    for state in range(world.states.shape[0]):
        if world.states[state].played == 1 or world.states[state].influence < setting.parameters[0].lobby_cost:
            continue
        for business in range(deals.STATEMENT, deals.AMENDMENT + 1):
            is_new = (now.business_done >> business) & 1 == 0
            if is_new and tabling_obstacle(world, setting, now.focus, state, business) == MAY_TABLE:
                strength, _, _ = desire(world, setting, now.focus, state, business)
                strength *= random_uniform(now.seed, L_DEAL, cause, world.states[state].number, business)
                if strength > best:
                    sponsor, chosen, best = state, business, strength
    return sponsor, chosen
