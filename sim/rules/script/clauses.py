"""Evaluate the clauses that a scenario declares, and table motions on them. Orders, effects and computer states all end here."""

from sim.rules.bargaining.prices import poll
from sim.rules.compiler import entry, rarely_called, rule
from sim.rules.judgement.headcount import chance_of_adoption
from sim.rules.living_history.borrowed_rows import borrow_rows, return_rows
from sim.rules.script.interpreter import truth, value
from sim.rules.vocab import deals, kinds, law
from sim.rules.vocab.calendar import week_of
from sim.rules.world.campaigns.clauses import IS_PENDING, MAY_TABLE, TOO_SOON, clause_obstacle, gain_from_level, is_before_council
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.law import FIRST_DECLARED
from sim.rules.world.pools import IMAGINED, clear_vote, open_proposal
from sim.rules.world.queries import in_force, is_boycotting, is_member
from sim.rules.world.rng import L_AMENDMENT, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

MONTH = 1.0 / 12.0


@rarely_called
@rule
def review_clause(world: WorldRows, setting: SettingRows, index: int) -> None:
    """Evaluate which levels of a declared clause can be tabled, and what each is worth to each member."""
    clause = world.clauses[index]
    is_open = truth(world, setting, setting.clause_definitions[index].condition)
    clause.open_levels = 0
    for level in range(clause.levels):
        definition = setting.clause_levels[index, level]
        if is_open and definition.is_votable == 1 and truth(world, setting, definition.condition):
            clause.open_levels |= 1 << level
        for state in range(world.states.shape[0]):
            first, worth = setting.clause_stakes[index, level, state].interest, 0.0
            if first > 0 and is_member(world, clause.organisation, state):
                worth = value(world, setting, first)
            world.clause_interests[index, level, state].worth = worth


@rarely_called
@rule
def review_clauses(world: WorldRows, setting: SettingRows) -> None:
    """Bring up to date the clauses that somebody may read: all in a game, and otherwise those of a council with a motion."""
    is_played = False
    for state in range(world.states.shape[0]):
        is_played = is_played or world.states[state].played == 1
    for index in range(world.clauses.shape[0]):
        is_read = is_played or world.now[0].day == world.now[0].first_day
        for motion in range(world.now[0].proposals_used):
            proposal = world.proposals[motion]
            is_read = is_read or (proposal.serial > 0 and proposal.organisation == world.clauses[index].organisation)
        if is_read:
            review_clause(world, setting, index)


@entry
def present_obstacle(world: WorldRows, setting: SettingRows, index: int, level: int, state: int) -> int:
    """Return `clause_obstacle` with the conditions as they stand this moment, leaving the world unchanged."""
    clause, definition = world.clauses[index], setting.clause_levels[index, level]
    is_open = definition.is_votable == 1 and truth(world, setting, setting.clause_definitions[index].condition)
    is_open = is_open and truth(world, setting, definition.condition)
    stored = clause.open_levels
    clause.open_levels = 1 << level if is_open else 0
    obstacle = clause_obstacle(world, setting, index, level, state)
    clause.open_levels = stored
    return obstacle


@rarely_called
@rule
def table_clause(world: WorldRows, setting: SettingRows, index: int, level: int, state: int, occasion: int) -> None:
    """Open a member's motion for a level of a declared clause. It is an amendment, which does not wait for the yearly session."""
    clause, today, none = world.clauses[index], world.now[0].day, kinds.NO_INSTRUMENT
    deadline = today + max(int(setting.parameters[0].business_days), int(world.charters[clause.organisation].days))
    review_clause(world, setting, index)
    motion = open_proposal(
        world, clause.organisation, matter=kinds.AMENDMENT, instrument=none, sought=none, crisis=0, target=-1, proposer=state,
        subject=FIRST_DECLARED + index, value=float(level), deadline=deadline, occasion=occasion, attempt=0,
    )  # fmt: skip
    if motion >= 0:
        world.proposals[motion].business = deals.AMENDMENT
        clause.closed_until = deadline + setting.clause_definitions[index].pause
        schedule_wakeup(world, deadline - 1)


@rarely_called
@rule
def table_scripted_clause(world: WorldRows, setting: SettingRows, index: int, level: int, state: int, occasion: int) -> None:
    """Apply `propose_clause`. An event has its own timing, so neither the pause nor a motion for another level stops it."""
    obstacle = present_obstacle(world, setting, index, level, state)
    if obstacle in (MAY_TABLE, TOO_SOON) or (obstacle == IS_PENDING and not is_before_council(world, index, level)):
        table_clause(world, setting, index, level, state, occasion=occasion)


@rarely_called
@rule
def table_at_own_cost(world: WorldRows, setting: SettingRows, index: int, level: int, state: int) -> None:
    """Table a government's own motion, at the price of any amendment. A retry in the same week has the same result."""
    world.states[state].influence -= setting.parameters[0].lobby_cost
    cause = derive_key(setting.clause_definitions[index].number, level, 0)
    occasion = derive_key(cause, week_of(world.now[0].day), world.states[state].number)
    table_clause(world, setting, index, level, state, occasion=occasion)


@rule
def chance_if_tabled(world: WorldRows, setting: SettingRows, index: int, level: int, state: int) -> float:
    """Return the chance that a motion would pass before any bargaining, leaving the world unchanged."""
    row, organisation = world.now[0].proposals_used, world.clauses[index].organisation
    if row >= world.proposals.shape[0]:
        return 0.0
    borrow_rows(world)
    proposal = world.proposals[row]
    proposal.serial, proposal.organisation, proposal.matter = IMAGINED, organisation, kinds.AMENDMENT
    proposal.instrument, proposal.sought, proposal.claim = kinds.NO_INSTRUMENT, kinds.NO_INSTRUMENT, law.NO_FUNCTION
    proposal.crisis, proposal.target, proposal.proposer, proposal.business = 0, -1, state, deals.AMENDMENT
    proposal.subject, proposal.value, proposal.burden = FIRST_DECLARED + index, float(level), 1.0
    proposal.organ = world.procedures[organisation, kinds.AMENDMENT].organ
    for voter in range(world.states.shape[0]):
        clear_vote(world.votes[row, voter])
    poll(world, setting, row)
    chance = chance_of_adoption(world, setting, row)
    return_rows(world)
    return chance


@rarely_called
@rule
def table_best_level(world: WorldRows, setting: SettingRows, index: int) -> None:
    """Let the computer state that expects most from a change of a clause table it, if any expects to gain.

    A sponsor has the same preference for the status quo as a voter, and does not table a motion that it would have to withdraw.
    """
    p, clause = setting.parameters[0], world.clauses[index]
    review_clause(world, setting, index)
    sponsor, wanted, best = -1, 0, 0.0
    for state in range(world.states.shape[0]):
        if world.states[state].played == 1 or world.states[state].influence < p.lobby_cost:
            continue
        for level in range(clause.levels):
            gain = gain_from_level(world, index, level, state) - p.interest_status_quo
            if gain > best and clause_obstacle(world, setting, index, level, state) == MAY_TABLE:
                chance = chance_if_tabled(world, setting, index, level, state)
                if chance >= p.withdraw_doubt and chance * gain > best and not is_boycotting(world, clause.organisation, state):
                    sponsor, wanted, best = state, level, chance * gain
    if sponsor >= 0:
        table_at_own_cost(world, setting, index, wanted, sponsor)


@rarely_called
@rule
def take_clause_initiatives(world: WorldRows, setting: SettingRows) -> None:
    """Once a month, give computer states an occasion to table each declared clause, at its rate of `initiative`."""
    now = world.now[0]
    for index in range(world.clauses.shape[0]):
        clause, definition = world.clauses[index], setting.clause_definitions[index]
        u = random_uniform(now.seed, L_AMENDMENT, derive_key(definition.number, week_of(now.day), 0), definition.number, 0)
        if u < definition.initiative * MONTH:
            if now.day >= clause.closed_until and in_force(world, clause.organisation):
                table_best_level(world, setting, index)
