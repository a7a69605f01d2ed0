"""How leaders leave office peacefully: by election, at the end of their terms, by resigning, or by dying."""

from sim.rules.compiler import rule
from sim.rules.living_history.course import follows_record, has_record
from sim.rules.living_history.governments import chance_at_home, discontent
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import exp
from sim.rules.vocab.calendar import DAYS_IN_YEAR, NEVER, civil, ordinal, year_of
from sim.rules.world.chronicle import log_event
from sim.rules.world.rng import L_LEADER, derive_key, random_uniform
from sim.rules.world.row_types import OpeningRow, SettingRows, WorldRows
from sim.rules.world.succession import install_leader, lose_office

CAMPAIGN_DAYS = 180
"""Days of a game in which no government loses a regular election, because no player has had a hand in its campaign."""
USUAL_TERMS = 2
"""The terms after which an unrecorded leader retires before a late start, where the law sets no limit. An assumption."""
ELECTION = 6
"""An RNG step."""


@rule
def has_named_leader(world: WorldRows, setting: SettingRows, state: int) -> bool:
    """Return whether the record keeps a state's leader in office."""
    government, today = world.governments[state], world.now[0].day
    if government.on_record == 0 or government.named_until == NEVER or not has_record(world, setting):
        return False
    if government.on_course == 0:  # the record knows neither this government's elections nor its end
        return False
    age = float(today - government.leader_born) / DAYS_IN_YEAR
    return today <= government.named_until or age < setting.parameters[0].named_leader_age


@rule
def usual_defeat_odds(world: WorldRows, setting: SettingRows, state: int, years: int) -> float:
    """Return the usual odds that a democracy's government loses an election, if one is held every `years` years."""
    yearly, survival = setting.parameters[0].election_share * chance_at_home(world, setting, state, history.SUCCESSION), 1.0
    for _ in range(years):
        survival *= 1.0 - yearly
    return (1.0 - survival) / survival


@rule
def early_defeat_chance(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the yearly chance that discontent forces a democracy into an early election, and its government loses."""
    p = setting.parameters[0]
    excess = discontent(world, setting, state) - p.hold_legitimacy * p.bearable_discontent
    if excess <= 0.0 or world.governments[state].regime != history.DEMOCRACY:
        return 0.0
    usual = usual_defeat_odds(world, setting, state, 1)
    return usual * (exp(excess) - 1.0) / (1.0 + usual * exp(excess))


@rule
def regular_defeat_chance(world: WorldRows, setting: SettingRows, state: int, day: int) -> float:
    """Return the chance that a democracy's government loses a regular election on a day, for one who has not read the record."""
    government = world.governments[state]
    is_too_early = day < world.now[0].game_began + CAMPAIGN_DAYS
    if government.regime != history.DEMOCRACY or is_too_early:
        return 0.0
    odds = exp(discontent(world, setting, state)) * usual_defeat_odds(world, setting, state, government.term_years)
    return odds / (1.0 + odds)


@rule
def election_defeat_chance(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the chance that a government is voted out within a year."""
    day = world.governments[state].next_election
    regular = regular_defeat_chance(world, setting, state, day) if float(day - world.now[0].day) <= DAYS_IN_YEAR else 0.0
    return 1.0 - (1.0 - regular) * (1.0 - early_defeat_chance(world, setting, state))


@rule
def replace_leader(world: WorldRows, state: int, how: int) -> None:
    """Install the successor of a leader who leaves office peacefully (`kinds.EXITS`)."""
    if how == kinds.VOTED_OUT:
        lose_office(world, state, history.BY_ELECTION)
    log_event(world, kinds.E_LEADER_LEFT, who=state, subject=-1, detail=how)
    install_leader(world, state, event=-1, how=how, backer=-1, stability=0.0)


@rule
def schedule_election(world: WorldRows, state: int, last: int) -> None:
    """Set a state's next election to one term after the day `last`."""
    government = world.governments[state]
    year, month, day = civil(last)
    government.next_election = ordinal(year + government.term_years, month, day)
    world.now[0].election_due = min(world.now[0].election_due, government.next_election)


@rule
def consider_exit(world: WorldRows, setting: SettingRows, opening: OpeningRow) -> None:
    """Weigh a change of leader outside the calendar: an early election, a resignation, an autocrat's succession or a death."""
    state, government = opening.first, world.governments[opening.first]
    defeat = early_defeat_chance(world, setting, state) if opening.risk == history.SUCCESSION else 0.0
    if opening.draw < defeat:
        schedule_election(world, state, world.now[0].day)
        replace_leader(world, state, kinds.VOTED_OUT)
    elif not has_named_leader(world, setting, state):
        chance, how = chance_at_home(world, setting, state, opening.risk), kinds.DIED
        if opening.risk == history.SUCCESSION:
            how = kinds.RESIGNED if government.regime == history.DEMOCRACY else kinds.TERM_ENDED
        if how == kinds.RESIGNED:  # a president serves out the term
            chance *= 1.0 - setting.parameters[0].election_share if government.term_limit == 0 else 0.0
        is_new = float(world.now[0].day - world.states[state].leader_since) < setting.parameters[0].shortest_tenure
        if opening.draw < defeat + chance and (how == kinds.DIED or not is_new):
            replace_leader(world, state, how)


@rule
def is_election_open(world: WorldRows, setting: SettingRows, state: int) -> bool:
    """Return whether a government can lose a regular election. A record that names its leaders has the defeats too.

    On the recorded course, a player is voted out only through discontent, so that chance alone ends no campaign.
    """
    is_unrecorded = world.governments[state].named_until == NEVER and world.states[state].played == 0
    return is_unrecorded or not follows_record(world, setting, state)


@rule
def hold_election(world: WorldRows, setting: SettingRows, state: int) -> None:
    """End a democracy's term: its government is voted out, its leader has served the last term, or it is re-elected."""
    government, now = world.governments[state], world.now[0]
    government.term += 1
    if has_named_leader(world, setting, state):
        return
    u = random_uniform(now.seed, L_LEADER, derive_key(world.states[state].number, year_of(now.day), 0), ELECTION, 0)
    if is_election_open(world, setting, state) and u < regular_defeat_chance(world, setting, state, now.day):
        replace_leader(world, state, kinds.VOTED_OUT)
    elif 0 < government.term_limit < government.term:
        replace_leader(world, state, kinds.TERM_ENDED)
    else:
        log_event(world, kinds.E_REELECTED, who=state)


@rule
def replay_election(world: WorldRows, setting: SettingRows, state: int) -> None:
    """End a term on the way to a late start. Nobody is voted out, but a leader whom the record does not name still retires."""
    government = world.governments[state]
    government.term += 1
    limit = government.term_limit if government.term_limit > 0 else USUAL_TERMS
    if government.term > limit and government.named_until == NEVER and has_record(world, setting):
        replace_leader(world, state, kinds.TERM_ENDED)


@rule
def hold_elections(world: WorldRows, setting: SettingRows) -> None:
    """Hold today's elections. Call this after the script, whose change of leader takes the place of one."""
    now = world.now[0]
    now.election_due = NEVER
    for state in range(world.states.shape[0]):
        government, record = world.governments[state], world.states[state]
        is_due = government.next_election == now.day and record.leader_since < now.day and record.present == 1
        is_due = is_due and record.occupied == 0
        while government.next_election <= now.day:
            schedule_election(world, state, government.next_election)
        if is_due and government.regime == history.DEMOCRACY and setting.history[0].mode == history.LIVING:
            hold_election(world, setting, state)
        elif is_due and government.regime == history.DEMOCRACY:
            replay_election(world, setting, state)
        if government.regime == history.DEMOCRACY:
            now.election_due = min(now.election_due, government.next_election)
