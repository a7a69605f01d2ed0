"""The lifecycle of theatres: open one with its crisis, run its turns when due, and close it with an outcome."""

from sim.rules.compiler import rule
from sim.rules.fights.allied_forces import lose_patience, report_losses
from sim.rules.fights.axes import fallen_places, worth_occupied
from sim.rules.fights.briefing import brief
from sim.rules.fights.consequences import apply_theatre_consequences
from sim.rules.fights.entry_points import hold_back
from sim.rules.fights.front.chronicle import log_advance, log_capture, log_decisions, standing_of
from sim.rules.fights.front.patron import troops_to_raise
from sim.rules.fights.front.peace import imposed_end
from sim.rules.fights.front.weariness import review_allies
from sim.rules.fights.governments import has_new_character
from sim.rules.fights.main_fight import count_main_fight, end_main_fight, note_main_fight
from sim.rules.fights.outcome import count_places
from sim.rules.fights.positional_war import note_fallen_places
from sim.rules.fights.recorded_end import review_recorded_end
from sim.rules.fights.second_front import break_off_other_wars
from sim.rules.fights.setbacks import count_invaders, lose_security, record_setbacks, stake_lost
from sim.rules.fights.setup import has_places, open_theatre
from sim.rules.fights.step import simulate_step
from sim.rules.fights.turn import days_ahead, next_fighting
from sim.rules.fights.victors import install_victors
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import attribute_aftermath, log_event
from sim.rules.world.crises.appeals import is_losing_rising
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.forces import attach_to_next_crisis
from sim.rules.world.pools import crisis_slot, end_crisis


@rule
def read_intensity(setting, contest):
    """Return the current intensity: the initial level, adjusted for the ground taken since and for quiet turns."""
    p = setting.parameters[0]
    gained = ratio(contest.taken, contest.wanted) - contest.begun
    heat = 1.0 / (1.0 + float(contest.quiet))
    return share(contest.level * (1.0 - p.intensity_of_quiet + p.intensity_of_quiet * heat + p.intensity_of_land * gained))


@rule
def close_theatre(world, setting, theatre, outcome):
    """Log a theatre's outcome, apply its consequences, end its crisis and free its row."""
    contest = world.theatres[theatre]
    contest.outcome = outcome
    if contest.is_front == 1:
        log_advance(world, theatre)
    record_setbacks(world, theatre)
    if contest.crisis == world.main_fight[0].crisis:
        count_main_fight(world, setting, theatre, stake_lost(world, theatre))
        end_main_fight(world)
    lose_security(world, setting, theatre)
    target, other = world.theatre_sides[theatre, 0].state, world.theatre_sides[theatre, 1].state
    crisis = crisis_slot(world, contest.crisis)
    if contest.has_ceasefire == 1 and outcome != words.HELD_OUT and crisis >= 0:
        record = world.crises[crisis]
        log_event(
            world, kinds.E_CEASEFIRE, who=record.aggressor, whom=target, crisis=record.serial, detail=record.kind,
            value=record.intensity,
        )  # fmt: skip
    log_event(
        world,
        kinds.E_OUTCOME,
        who=target,
        whom=other,
        crisis=contest.crisis,
        detail=outcome,
        value=contest.dead + contest.civilians,
    )
    if contest.event >= 0 and world.events[contest.event].crisis == contest.crisis:
        world.events[contest.event].outcome = outcome
    if crisis >= 0:
        written = world.now[0].chronicle_written
        apply_theatre_consequences(world, setting, theatre, world.crises[crisis])
        world.crises[crisis].theatre, world.crises[crisis].outcome = -1, outcome
        if outcome == words.GOVERNMENT_FALLEN:
            install_victors(world, theatre)
        attribute_aftermath(world, written, contest.crisis)
        end_crisis(world, crisis)
    contest.crisis = 0


@rule
def take_turn(world, setting, theatre, crisis):
    """Run a theatre's turn or a front's day, exchanging help, losses and intensity with the rest of the world."""
    contest, record = world.theatres[theatre], world.crises[crisis]
    contest.until = record.until
    hold_back(world, setting, theatre, days_ahead(contest))
    brief(world, setting, theatre, crisis)
    count_invaders(world, theatre, record)
    if has_rounds(contest) and has_new_character(world, theatre):
        contest.round_on = world.now[0].day
    if has_rounds(contest) and contest.need > 0.0:
        review_allies(world, setting, theatre, crisis)
        if contest.patron_lift > 0.0:
            more = troops_to_raise(world, setting, theatre, world.now[0].seed)
            world.positions[crisis, contest.patron].would_add = more
            contest.has_patron_raised = 1 if more > 0.0 else contest.has_patron_raised
    if contest.until < NEVER:
        review_recorded_end(world, setting, theatre, record, days_ahead(contest))
    was_paused = contest.standoff != words.RUNNING
    note_fallen_places(world, theatre)  # what fell under the record is no news
    fallen = fallen_places(world, theatre)
    before = standing_of(world, theatre)
    simulate_step(world, setting, theatre, world.now[0].seed)
    note_fallen_places(world, theatre)
    for index in range(words.PLACES):
        if world.theatre_places[theatre, index].has_fallen != (fallen >> index) & 1:
            log_capture(world, theatre, index)
    if has_rounds(contest):
        log_decisions(world, theatre, before)
    if contest.standoff != words.RUNNING and not was_paused:
        attacker = world.theatre_sides[theatre, words.CHALLENGER].state  # -1 for rebels, whoever is behind them
        log_event(world, kinds.E_STANDOFF, who=attacker, whom=record.target, crisis=record.serial)
    report_losses(world, theatre)
    if contest.crisis == world.main_fight[0].crisis:
        lost = worth_occupied(world, theatre) if contest.is_front == 1 else ratio(contest.taken, contest.wanted)
        count_main_fight(world, setting, theatre, lost)
    lose_patience(world, setting, theatre)
    is_opening = contest.is_front == 1 and contest.turn < words.DAILY  # others first judge an invasion by its size
    record.intensity = contest.level if is_opening else read_intensity(setting, contest)
    record.peak = max(record.peak, record.intensity)
    if is_losing_rising(world, setting, record):  # others grow used to a long war, but not to a government's collapse
        record.intensity = record.peak
    if contest.outcome != words.RUNNING:
        close_theatre(world, setting, theatre, contest.outcome)


@rule
def open_theatres(world, setting):
    """Open a theatre for each crisis that began today and is of a kind that has one."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.theatre < 0 and record.opened == world.now[0].day:
            if has_places(record.kind):
                record.theatre = open_theatre(world, setting, record)
                if record.theatre >= 0:
                    note_main_fight(world, setting, record.theatre)
                break_off_other_wars(world, setting, record)
                for force in range(world.now[0].deployments_used):
                    deployment = world.deployments[force]
                    if deployment.serial > 0 and deployment.stage == kinds.IN_PLACE and deployment.crisis == 0:
                        attach_to_next_crisis(world, force)


@rule
def advance_theatres(world, setting):
    """Process everything due in any theatre today. A crisis ended from outside closes at its current positions."""
    now = world.now[0]
    open_theatres(world, setting)
    due, is_repeated = NEVER, True
    while is_repeated:  # victorious rebels end their other uprisings, which may come earlier in the table
        due, is_repeated = NEVER, False
        for theatre in range(world.theatres.shape[0]):
            contest = world.theatres[theatre]
            if contest.crisis > 0:
                crisis = crisis_slot(world, contest.crisis)
                if crisis < 0 or world.crises[crisis].stage != kinds.CRISIS_OPEN:
                    count_places(world, theatre)
                    close_theatre(world, setting, theatre, imposed_end(world, setting, theatre))
                elif next_fighting(contest) <= now.day:
                    take_turn(world, setting, theatre, crisis)
                is_repeated = is_repeated or (contest.crisis == 0 and contest.outcome == words.GOVERNMENT_FALLEN)
            if contest.crisis > 0:
                due = min(due, next_fighting(contest))
    now.theatre_due = due
