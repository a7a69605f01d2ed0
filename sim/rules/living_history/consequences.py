"""What attacks and changes of government leave behind. They are read from the chronicle, whoever caused them."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.escalation import is_attack
from sim.rules.living_history.answers import answer_changes
from sim.rules.living_history.course import shift_without_turning
from sim.rules.living_history.holdings import note_deed, watch_seat
from sim.rules.living_history.new_governments import note_leader, note_scripted_change
from sim.rules.living_history.settlements import note_ending
from sim.rules.vocab import history, kinds, theatre
from sim.rules.vocab.calendar import year_of
from sim.rules.world.alignment import decline, forget_turn, turn_from
from sim.rules.world.chronicle import attribute_aftermath, log_event
from sim.rules.world.crises.expeditions import is_scripted_expedition
from sim.rules.world.crises.origin import has_written_successor, is_in_record
from sim.rules.world.disputes import dispute_between, leave_dispute
from sim.rules.world.military.belligerents import enemy_of_force, fighters_in, is_fighting_force, is_open_war
from sim.rules.world.pools import crisis_slot
from sim.rules.world.rng import L_RECORD, random_uniform
from sim.rules.world.row_types import ChronicleRow, CrisisRow, SettingRows, WorldRows
from sim.rules.world.succession import has_installed, install_leader, lose_office

RIVALRY = 3
"""An RNG step."""
DEADLY = 0.3
"""The intensity from which a clash has deaths."""


@rule
def estrange_by_war(world: WorldRows, setting: SettingRows, attacker: int, target: int, intensity: float, is_new: bool) -> None:
    """Lower two states' affinity for good, after a war that their series does not contain. A moved war is not `is_new`."""
    friendship = max(0.0, world.pairs[target, attacker].affinity)  # friends have further to fall
    loss = setting.parameters[0].war_lasting_affinity * intensity * (1.0 + friendship)
    shift_without_turning(world, setting, target, attacker, -loss)
    if is_new:
        forget_turn(world, setting, target, attacker)


@rule
def is_unscripted(setting: SettingRows, event: int) -> bool:
    """Return whether a deed is the model's (`event` is -1) or an author's change. A world's own script has its own reactions."""
    return event < 0 or setting.recorded[event].is_added == 1


@rule
def note_attack(world: WorldRows, setting: SettingRows, row: ChronicleRow) -> None:
    """Add an attack to the pair's feud, once a year. An unrecorded war opens a dispute, and a deadly clash may begin a
    rivalry."""
    attacker, target, now = row.whom, row.who, world.now[0]
    feud = world.feuds[attacker, target]
    if feud.heat == 0.0 or year_of(feud.last_attack) < year_of(now.day):
        feud.heat += 1.0
    feud.last_attack = now.day
    crisis = crisis_slot(world, row.subject)
    if crisis < 0:
        return
    is_new = not is_in_record(setting, world.crises[crisis])
    if row.detail == kinds.AGGRESSION and (is_new or world.events[world.crises[crisis].event].moved_by != 0):
        estrange_by_war(world, setting, attacker, target, intensity=row.value, is_new=is_new)
    if row.detail == kinds.AGGRESSION and is_new and is_unscripted(setting, world.crises[crisis].event):
        note_deed(world, setting, attacker, history.OF_WAR, target)
    if not is_new or row.value < DEADLY:
        return
    becomes_rival = (
        random_uniform(now.seed, L_RECORD, world.crises[crisis].occasion, RIVALRY, 0) < setting.parameters[0].rivalry_after_clash
    )
    if (becomes_rival or row.detail == kinds.AGGRESSION) and dispute_between(world, attacker, target) < 0:
        leave_dispute(world, setting, target, attacker)
        if dispute_between(world, attacker, target) >= 0:  # the table may be full
            log_event(world, kinds.E_DISPUTE_OPENED, who=target, whom=attacker)
    dispute = dispute_between(world, attacker, target)
    if becomes_rival and dispute >= 0:
        world.disputes[dispute].rivals = 1


@rule
def note_belligerent(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Estrange a state whose troops have arrived from each state that they fight, once in a war.

    The series of a recorded war contain the expeditions that its script sends.
    """
    for force in range(world.now[0].deployments_used):
        crisis = crisis_slot(world, world.deployments[force].crisis)
        if crisis < 0 or fighters_in(world, force, state) <= 0.0:
            continue
        record = world.crises[crisis]
        if is_open_war(record) and record.kind == kinds.AGGRESSION and is_fighting_force(world, force, record):
            enemy = enemy_of_force(world, force, record)
            is_new = not is_in_record(setting, record) or not is_scripted_expedition(world.deployments[force])
            if is_new and enemy != state and world.feuds[enemy, state].last_attack < record.opened:
                world.feuds[enemy, state].last_attack = world.now[0].day
                estrange_by_war(world, setting, enemy, state, intensity=record.peak, is_new=True)


@rule
def note_conflict(world: WorldRows, row: ChronicleRow) -> None:
    """Note the beginning or end of an armed conflict at home. It is a new one after two quiet years."""
    crisis, government, today = crisis_slot(world, row.subject), world.governments[row.who], world.now[0].day
    if crisis >= 0 and world.crises[crisis].treaty_territory == 0:
        return
    if row.kind == kinds.E_CRISIS_OPENED and year_of(today) - year_of(government.last_conflict) > 2:
        government.rising_heat += 1.0
    government.last_conflict = today


@rarely_called
@rule
def has_later_war(setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True if the record has a later war between the sides of a crisis, which shows that this one settled nothing."""
    for event in range(setting.script.shape[0]):
        recorded = setting.recorded[event]
        if recorded.risk == history.WAR and event != crisis.event and setting.script[event].at > crisis.opened:
            if crisis.target in (recorded.first, recorded.second) and crisis.aggressor in (recorded.first, recorded.second):
                return True
    return False


@rule
def note_outcome(world: WorldRows, setting: SettingRows, row: ChronicleRow) -> None:
    """Install the junta of a coup that holds, unless the scenario does, and remember how an attack has ended."""
    crisis = crisis_slot(world, row.subject)
    if crisis >= 0 and world.crises[crisis].kind == kinds.COUP and not has_written_successor(setting, world.crises[crisis]):
        if row.detail == theatre.HELD_OUT:
            lose_office(world, row.who, history.BY_COUP)
            install_leader(world, row.who, event=-1, how=kinds.DEPOSED, backer=-1, stability=0.0)
    if crisis >= 0 and world.crises[crisis].aggressor >= 0 and is_attack(world.crises[crisis].kind):
        record = world.crises[crisis]
        note_ending(world, record, row.detail)
        is_war = record.kind == kinds.AGGRESSION and setting.history[0].version >= history.WITH_FRIENDS
        if is_war and not has_later_war(setting, record):
            forget_turn(world, setting, record.target, record.aggressor)
            forget_turn(world, setting, record.aggressor, record.target)


@rule
def log_alienation(world: WorldRows, setting: SettingRows, state: int, organisation: int) -> None:
    """Log what a member's turn and the leading power's decline took from its tie when it chose to go, for `article4 explain`."""
    p, leading = setting.parameters[0], world.organisations[organisation].leading
    if leading < 0 or leading == state:
        return
    for motive in range(history.OWN_TURN, history.LEADERS_DECLINE + 1):
        is_turn = motive == history.OWN_TURN
        lost = p.tie_decline * decline(world, setting, leading)
        if is_turn:
            lost = p.tie_turn * turn_from(world, setting, state, leading)
        if lost > 0.0:
            log_event(world, kinds.E_ALIENATED, who=state, whom=leading, organisation=organisation, detail=motive, value=-lost)


@rule
def note_move(world: WorldRows, setting: SettingRows, row: ChronicleRow) -> None:
    """Let others answer a change of membership by a state that has left its course. On course, it is the record's own."""
    if row.kind == kinds.E_NOTICE or row.kind == kinds.E_NOT_RENEWED or row.kind == kinds.E_SUSPENDED:
        log_alienation(world, setting, row.who, row.organisation)
    if world.governments[row.who].on_course == 0:
        watch_seat(world, setting, row.who, row.organisation, before=row.subject)


@rule
def note_events(world: WorldRows, setting: SettingRows) -> None:
    """Apply the consequences of the chronicle's new rows."""
    now = world.now[0]
    while now.history_heard < now.chronicle_written:
        row = world.chronicle[now.history_heard % world.chronicle.shape[0]]
        now.history_heard += 1
        is_opened, written = row.kind == kinds.E_CRISIS_OPENED, now.chronicle_written
        if (is_opened or row.kind == kinds.E_CRISIS_ENDED) and row.detail == kinds.INSURGENCY:
            note_conflict(world, row)
        elif is_opened and row.whom >= 0 and (row.detail == kinds.AGGRESSION or row.detail == kinds.BORDER_CLASH):
            note_attack(world, setting, row)
        elif row.kind == kinds.E_ARRIVED or row.kind == kinds.E_TROOPS_ARRIVED:
            note_belligerent(world, setting, row.who)
        elif row.kind == kinds.E_OUTCOME:
            note_outcome(world, setting, row)
        elif row.kind == kinds.E_LEADER:
            note_leader(world, setting, row)
            if row.whom >= 0 and has_installed(world, row.whom, row.who):
                note_deed(world, setting, row.whom, history.OF_CONQUEST, row.who)
        elif row.kind == kinds.E_LEADER_LEFT and row.subject >= 0:
            note_scripted_change(world, setting, row.who, row.subject)
        elif row.kind in (kinds.E_NOTICE, kinds.E_NOT_RENEWED, kinds.E_SUSPENDED, kinds.E_LEFT, kinds.E_FROZE, kinds.E_JOINED):
            note_move(world, setting, row)
        attribute_aftermath(world, written, row.crisis)
    if now.is_watching == 1:
        answer_changes(world, setting)
