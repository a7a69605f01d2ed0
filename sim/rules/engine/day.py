"""The simulation loop: what happens in a day, and in which order. Batches, Mesa, forecasts and the game all use it."""

from sim.rules.bargaining.agenda import table_routine_business
from sim.rules.bargaining.bidding import bid_for_votes
from sim.rules.bargaining.keeping import answer_deals, review_promises
from sim.rules.bargaining.troop_bids import bid_for_troops
from sim.rules.calendars.schedule import advance_calendar, review_calendar
from sim.rules.charter import enact as charter
from sim.rules.charter.appeals import refer_government_crises
from sim.rules.compiler import entry, rule
from sim.rules.dynamics import aftermath, crises, decay, diplomacy, logistics, operations, own_help, statistics, trends
from sim.rules.dynamics.monthly import monthly
from sim.rules.dynamics.stability import note_usual_levels
from sim.rules.dynamics.weekly import weekly
from sim.rules.fights.commands import obey
from sim.rules.fights.lifecycle import advance_theatres
from sim.rules.judgement import membership
from sim.rules.judgement.answers import answer_due
from sim.rules.judgement.arrangements import arrange_new_forces
from sim.rules.judgement.convoys import review_assignments
from sim.rules.judgement.finance import manage_finances
from sim.rules.judgement.initiatives import take_monthly_initiatives, work_on_motions
from sim.rules.judgement.secretariat import consider_official_actions
from sim.rules.living_history import consequences, reaction, record, schedule, successions
from sim.rules.script import triggers as script
from sim.rules.script.clauses import review_clauses, take_clause_initiatives
from sim.rules.script.office_risks import review_office_risks
from sim.rules.script.readings import take_daily
from sim.rules.script.recorded_events import weigh_recorded
from sim.rules.script.resources import review_quiet_week, review_resources
from sim.rules.vocab import calendars, kinds
from sim.rules.vocab.calendar import NEVER, is_new_year, is_week_start, month_start_from, next_week_start
from sim.rules.world.budgets import settle_budgets
from sim.rules.world.campaigns.assignments import account_for_week
from sim.rules.world.campaigns.clauses import has_clauses
from sim.rules.world.chronicle import must_drain
from sim.rules.world.layout import Setting, World
from sim.rules.world.memberships import build_decay_list, count_awaited, review_leader
from sim.rules.world.stocks import move_stocks

AT_THE_DAY, TO_BE_DRAINED, TO_BE_ANSWERED, AT_AN_ERROR = range(4)
"""Return values of `simulate_until`: the day was reached, a ring buffer is full, an answer is due, or the run failed."""
OF_NOBODY, OF_PEOPLE, OF_ANYBODY = range(3)
"""Values of `stop_for_answers`: never pause, pause for player-controlled states, or pause for any state."""


@entry
def begin(world: World, setting: Setting) -> None:
    """Initialise the world state from the scenario's dated values. Call once, before simulating the first day."""
    trends.start(world, setting)
    note_usual_levels(world)
    decay.begin(world, setting)
    membership.begin(world, setting)
    statistics.start(world)
    count_awaited(world)
    for organisation in range(world.organisations.shape[0]):
        review_leader(world, organisation)
    build_decay_list(world)
    if setting.resource_counts[0].is_used == 1:
        review_resources(world, setting)
    if has_clauses(world):
        review_clauses(world, setting)
    if world.office_risks[0].state >= 0:
        review_office_risks(world, setting)
    world.now[0].wake = world.now[0].day
    world.now[0].month_due = month_start_from(world.now[0].day)
    world.now[0].script_due = script.next_due(world, setting)


def begin_if_new(world: World, setting: Setting) -> None:
    """Call `begin` if the world is on its first day; leave a world that has already advanced unchanged."""
    if world.now["day"][0] == world.now["first_day"][0]:
        begin(world, setting)


@rule
def simulate_day(world, setting):
    """Simulate the current day and advance the clock to the next.

    Answers, the law and troop movements are processed only on days when one of them is due (`now.wake`). On a quiet Monday only
    the weekly processes run. A scripted day on which no event fires also counts as quiet.
    """
    now = world.now[0]
    today = now.day
    is_week, is_month = is_week_start(today), now.month_due == today
    is_due = now.wake <= today or (is_month and is_new_year(today))
    is_scripted = is_week or now.script_due <= today
    is_busy = is_due
    if now.daily_readings > 0:
        take_daily(world, setting)
    if is_week and setting.resource_counts[0].supplies > 0:  # first, so that a player has seen the troops that wait
        review_assignments(world, setting)
    if is_due:
        if world.calendar[0].due <= today:
            advance_calendar(world, setting)
        diplomacy.apply_due_initiatives(world, setting)
        obey(world, setting)
        answer_deals(world, setting)
        answer_due(world, setting)
        charter.enact(world, setting)
        own_help.take_answers(world, setting)
        reaction.carry_out_reactions(world, setting)
        script.take_answers(world, setting)
    is_living = now.history_due < NEVER
    if is_living and (now.history_due <= today or now.history_seed != now.seed):
        is_busy = schedule.weigh_due(world, setting) or is_busy
    dated = now.next_dated
    if is_scripted and is_living:
        weigh_recorded(world, setting)
    if is_scripted:
        is_busy = script.fire_due(world, setting) or is_busy
    if is_living and now.next_dated > dated:
        record.note_missing(world, setting, dated, now.next_dated)
    if now.election_due <= today:
        successions.hold_elections(world, setting)
    if is_week:
        weekly(world, setting)
        membership.consider_boycotts(world, setting)
    is_fought = now.theatre_due <= today
    if is_fought:
        if now.daily_readings > 0:  # a fight may end on the day on which it began
            take_daily(world, setting)
        if is_busy:  # today's turn must know of today's appeal
            reaction.follow_appeals(world, setting)
        advance_theatres(world, setting)
    is_troubled = is_fought or (is_week and has_crisis(world))
    is_moving = is_week and has_force(world)
    if is_week and is_troubled:
        crises.unfold(world, setting)
    if is_moving:
        operations.act(world, setting)
    if is_month:
        now.month_due = month_start_from(today + 1)
        monthly(world, setting)
        take_monthly_initiatives(world, setting)
        table_routine_business(world, setting)
    if is_month and has_clauses(world):
        take_clause_initiatives(world, setting)
    if (is_busy or is_month) and has_clauses(world):
        review_clauses(world, setting)
    if is_due or is_moving:
        logistics.move(world, setting)
    if is_busy:
        work_on_motions(world, setting)
        bid_for_votes(world, setting)
        arrange_new_forces(world, setting)
        bid_for_troops(world, setting)
        consider_official_actions(world, setting)
        refer_government_crises(world)  # states react on the next day
    if is_busy or is_month:
        review_promises(world, setting)
    if is_living and (now.history_heard < now.chronicle_written or now.is_watching == 1):
        consequences.note_events(world, setting)
    if is_busy or is_troubled:
        aftermath.settle(world, setting)
    if is_busy:
        reaction.follow_appeals(world, setting)
        if world.calendar[0].stage == calendars.IN_CRISIS or world.calendar[0].chapter >= 0 or world.calendar[0].motion > 0:
            review_calendar(world, setting)
    has_resources = setting.resource_counts[0].is_used == 1
    if has_resources and is_week:
        move_stocks(world, setting)
        account_for_week(world, setting)
    if has_resources and is_month:
        settle_budgets(world, setting)
        manage_finances(world, setting)
    if has_resources and (is_busy or is_month or (is_week and now.heard < now.chronicle_written)):
        review_resources(world, setting)
    elif has_resources and is_week:
        review_quiet_week(world, setting)
    if (is_busy or is_month) and world.office_risks[0].state >= 0:
        review_office_risks(world, setting)
    statistics.note(world)
    script.hear(world, setting)
    now.day = today + 1
    if now.script_due <= today:
        now.script_due = script.next_due(world, setting)
    if is_busy or now.wake <= today:  # an operation that moves a date forward updates `now.wake` itself
        now.wake = next_wake(world)


@rule
def has_crisis(world):
    """Return True if any crisis is open or its aftermath is still to be applied."""
    for crisis in range(world.now[0].crises_used):
        if world.crises[crisis].serial > 0:
            return True
    return False


@rule
def has_force(world):
    """Return True if any collective force is deployed. Its dates can change as its operation proceeds."""
    for force in range(world.now[0].deployments_used):
        if world.deployments[force].serial > 0:
            return True
    return False


@rule
def next_wake(world):
    """Return the first day, today or later, on which an answer, the law, a force or the calendar has something due."""
    due = min(charter.next_due(world), logistics.next_due(world))
    due = min(due, min(next_answer_due(world), next_in_force(world)))
    return max(world.now[0].day, min(due, world.calendar[0].due))


@rule
def next_due_day(world):
    """Return the first day, today or later, on which anything is due."""
    now = world.now[0]
    today = now.day
    due = min(min(now.month_due, next_week_start(today - 1)), now.wake)
    due = min(due, min(now.script_due, min(now.close_due, min(now.theatre_due, now.history_due))))
    return max(today, min(due, now.election_due))


@rule
def next_in_force(world):
    """Return the day on which the next treaty enters into force. Its offices are filled from that day."""
    due = NEVER
    for organisation in range(world.organisations.shape[0]):
        group = world.organisations[organisation]
        if group.present == 1 and group.in_force >= world.now[0].day:
            due = min(due, group.in_force)
    return due


@rule
def next_answer_due(world):
    """Return the earliest decision deadline or, if sooner, the day before a vote, when states lobby on motions."""
    due = NEVER
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0:
            eve = decision.deadline - 1
            if decision.kind == kinds.VOTE and eve >= world.now[0].day:
                due = min(due, eve)
            else:
                due = min(due, decision.deadline)
    return due


@rule
def awaits_answer(world, whose):
    """Return True if a player-controlled state (any state, with `OF_ANYBODY`) has an unanswered decision due today."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.option < 0 and decision.deadline <= world.now[0].day:
            if whose == OF_ANYBODY or world.states[decision.state].played == 1:
                return True
    return False


@entry
def simulate_until(world: World, setting: Setting, day: int, stop_for_answers: int) -> int:
    """Simulate up to, but not including, `day`.

    Args:
        day: The day ordinal at which to stop.
        stop_for_answers: `OF_NOBODY` never pauses. `OF_PEOPLE` pauses at the start of each day on which a player-controlled state
            has an answer due. `OF_ANYBODY` pauses for any state, for AI players. Pausing does not change the world state.

    Returns:
        `AT_THE_DAY`, `TO_BE_DRAINED` (drain the ring buffers and call again), `TO_BE_ANSWERED` or `AT_AN_ERROR`.
    """
    now = world.now[0]
    while now.day < day:
        if now.fault != kinds.NO_FAULT:
            return AT_AN_ERROR
        if must_drain(world):
            return TO_BE_DRAINED
        due = next_due_day(world)
        if due >= day:
            now.day = day
            return AT_THE_DAY
        now.day = due
        if stop_for_answers != OF_NOBODY and awaits_answer(world, stop_for_answers):
            return TO_BE_ANSWERED
        simulate_day(world, setting)
    return AT_THE_DAY
