"""Collect a row for each crisis of a batch from the chronicle, because the world state reuses the rows of ended crises."""

from sim.rules.compiler import rule
from sim.rules.engine.harvest import Harvest
from sim.rules.script.choices import choice_of
from sim.rules.script.opcodes import CRISIS, END
from sim.rules.vocab import history, kinds
from sim.rules.vocab.theatre import RUNNING
from sim.rules.world.row_types import ChronicleRow, SettingRows, WorldRows


@rule
def has_room(harvested: Harvest, number: int) -> bool:
    """Return True if all crises that the run `number` has counted have a row."""
    run = harvested.runs[number]
    return run.first_crisis + run.crises <= harvested.crises.shape[0]


@rule
def add_row(harvested: Harvest, number: int, serial: int) -> int:
    """Count a crisis and return the index of its cleared row, or -1 if the rows have run out."""
    run = harvested.runs[number]
    run.crises += 1
    if not has_room(harvested, number):
        return -1
    index = run.first_crisis + run.crises - 1
    row = harvested.crises[index]
    row.serial, row.risk, row.first_asked, row.reaction = serial, history.NO_RISK, -1, kinds.NO_ESCALATION
    row.ended, row.outcome, row.chance, row.belief, row.dead, row.advance = 0, -1, 0.0, -1.0, 0.0, -1.0
    row.bought, row.price, row.renewals, row.lapsed, row.departures = 0, 0.0, 0, 0, 0
    for position in range(harvested.captures.shape[2]):
        harvested.captures[index, 0, position] = 0
        harvested.captures[index, 1, position] = 0
    for motive in range(harvested.motives.shape[1]):
        harvested.motives[index, motive] = 0.0
    for organisation in range(harvested.requests.shape[1]):
        harvested.requests[index, organisation] = kinds.NO_INSTRUMENT
    return index


@rule
def find_row(harvested: Harvest, number: int, serial: int) -> int:
    """Return the index of the row of a run's crisis, or -1."""
    run = harvested.runs[number]
    index = min(run.first_crisis + run.crises, harvested.crises.shape[0]) - 1
    while index >= run.first_crisis:
        if harvested.crises[index].serial == serial:
            return index
        index -= 1
    return -1


@rule
def note_request(harvested: Harvest, index: int, organisation: int, sought: int) -> None:
    """Record a target's appeal to an organisation."""
    harvested.requests[index, organisation] = max(harvested.requests[index, organisation], sought)
    if harvested.crises[index].first_asked < 0:
        harvested.crises[index].first_asked = organisation


@rule
def note_capture(harvested: Harvest, index: int, is_retaken: bool, place: int) -> None:
    """Add a place's number to those that fell in a crisis, or to those retaken, unless it is among them."""
    side = 1 if is_retaken else 0
    for position in range(harvested.captures.shape[2]):
        if harvested.captures[index, side, position] == 0 or harvested.captures[index, side, position] == place:
            harvested.captures[index, side, position] = place
            return


@rule
def note_earlier_captures(world: WorldRows, harvested: Harvest, index: int, theatre: int) -> None:
    """Record the places that the attacker holds when a run starts in the middle of a war."""
    for position in range(world.theatre_places.shape[1]):
        if world.theatres[theatre].is_front == 1 and world.theatre_places[theatre, position].has_fallen == 1:
            note_capture(harvested, index, False, int(world.theatre_places[theatre, position].number))


@rule
def note_open_crises(world: WorldRows, harvested: Harvest, number: int) -> None:
    """Add the crises that are open when a run starts in the middle of its span, with any appeal that awaits its answer."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        index = add_row(harvested, number, record.serial) if record.stage == kinds.CRISIS_OPEN else -1
        if index >= 0:
            row = harvested.crises[index]
            row.opened, row.event, row.kind = record.opened, record.event, record.kind
            row.target, row.aggressor, row.intensity, row.peak = record.target, record.aggressor, record.intensity, record.peak
            if record.appeal == kinds.APPEAL_ASKED:
                note_request(harvested, index, record.organisation, record.sought)
            if record.theatre >= 0:
                note_earlier_captures(world, harvested, index, record.theatre)


@rule
def is_opened_by(setting: SettingRows, cause: ChronicleRow, opening: ChronicleRow) -> bool:
    """Return True if `cause` is a scripted event, or a choice in one, whose effects include this crisis."""
    if cause.kind == kinds.E_HAPPENED:
        line = setting.script[cause.subject].effects
    elif cause.kind == kinds.E_CHOSEN:
        line = setting.instructions[choice_of(setting, cause.subject) + 1 + cause.detail].c
    else:
        return False
    while 0 < line < setting.instructions.shape[0] and setting.instructions[line].op != END:
        step = setting.instructions[line]
        if step.op == CRISIS and step.a == opening.detail and step.b == opening.who and step.c == opening.whom:
            return True
        line += 1
    return False


@rule
def is_weighing_of(cause: ChronicleRow, opening: ChronicleRow, event: int) -> bool:
    """Return True if `cause` logs the chance of this crisis, a motive or cause of it, or the attacker's belief."""
    if cause.kind == kinds.E_RISK_CAUSE:
        return cause.who == opening.who
    if cause.kind != kinds.E_RISK_WEIGHED and cause.kind != kinds.E_ATTACK_MOTIVE and cause.kind != kinds.E_HELP_EXPECTED:
        return False
    is_at_home = cause.whom < 0 and cause.who == opening.who
    return cause.subject == event and (is_at_home or (cause.who == opening.whom and cause.whom == opening.who))


@rule
def note_causes(world: WorldRows, setting: SettingRows, harvested: Harvest, index: int, opening: ChronicleRow) -> None:
    """Read back through the day on which a crisis opened, for its scripted event and for how the model weighed it.

    A generated crisis is weighed just before it opens. A scripted one is weighed before the day's events fire.
    """
    row, size = harvested.crises[index], world.chronicle.shape[0]
    row.event = -1
    position, is_adjacent = opening.serial - 2, True
    while position >= max(0, world.now[0].chronicle_written - size) and world.chronicle[position % size].day == opening.day:
        cause = world.chronicle[position % size]
        if row.event < 0 and is_opened_by(setting, cause, opening):
            row.event = cause.subject
        elif (is_adjacent or row.event >= 0) and is_weighing_of(cause, opening, row.event):
            if cause.kind == kinds.E_RISK_WEIGHED:
                row.risk, row.chance = cause.detail, cause.value
                return
            if cause.kind == kinds.E_ATTACK_MOTIVE:
                harvested.motives[index, cause.detail] = cause.value
            elif cause.kind == kinds.E_HELP_EXPECTED:
                row.belief = cause.value
        else:
            is_adjacent = False
        position -= 1


@rule
def note_crisis_event(world: WorldRows, setting: SettingRows, harvested: Harvest, number: int, event: ChronicleRow) -> None:
    """Record an event for which `is_about_crisis` holds in the row of its crisis."""
    is_new = event.kind == kinds.E_CRISIS_OPENED
    index = add_row(harvested, number, event.crisis) if is_new else find_row(harvested, number, event.crisis)
    if index < 0:
        return
    row = harvested.crises[index]
    if is_new:
        row.opened, row.kind, row.target, row.aggressor = event.day, event.detail, event.who, event.whom
        row.intensity, row.peak = event.value, event.value
        note_causes(world, setting, harvested, index, event)
    elif event.kind == kinds.E_APPEAL:
        note_request(harvested, index, event.organisation, event.detail)
    elif event.kind == kinds.E_CRISIS_ENDED:
        row.ended, row.peak = event.day, event.value
    elif event.kind == kinds.E_OUTCOME:
        row.outcome, row.dead = event.detail, event.value
    elif event.kind == kinds.E_FRONT_CLOSED:
        row.advance = event.value
    elif event.kind == kinds.E_PLACE_FELL or event.kind == kinds.E_PLACE_RETAKEN:
        note_capture(harvested, index, event.kind == kinds.E_PLACE_RETAKEN, event.detail)
    elif event.kind == kinds.E_HELP_BOUGHT or event.kind == kinds.E_CAVEAT_BOUGHT:
        row.bought, row.price = 1 if event.kind == kinds.E_HELP_BOUGHT else row.bought, row.price + event.value
    elif event.kind == kinds.E_MANDATE_RENEWED:
        row.renewals += 1
    elif event.kind == kinds.E_MANDATE_NOT_RENEWED:
        row.lapsed = 1
    elif event.kind in (kinds.E_GAVE_UP, kinds.E_LEFT_FORCE, kinds.E_SEPARATE_PEACE):
        row.departures += 1
    elif event.kind == kinds.E_ESCALATED:
        row.reaction = kinds.DO_ESCALATE
    else:
        row.reaction = kinds.STAND_DOWN if event.kind == kinds.E_ATTACKER_WITHDREW else kinds.HOLD


@rule
def is_about_crisis(event: ChronicleRow) -> bool:
    """Return True for the events that the row of a crisis records. An escalation counts if it answers a council."""
    kind = event.kind
    if kind == kinds.E_CRISIS_OPENED or kind == kinds.E_APPEAL or kind == kinds.E_CRISIS_ENDED or kind == kinds.E_OUTCOME:
        return True
    if kind == kinds.E_PLACE_FELL or kind == kinds.E_PLACE_RETAKEN or kind == kinds.E_FRONT_CLOSED:
        return True
    if kind == kinds.E_HELP_BOUGHT or kind == kinds.E_CAVEAT_BOUGHT:
        return True
    if kind == kinds.E_MANDATE_RENEWED or kind == kinds.E_MANDATE_NOT_RENEWED or kind == kinds.E_GAVE_UP:
        return True
    if kind == kinds.E_LEFT_FORCE or kind == kinds.E_SEPARATE_PEACE:
        return True
    if kind == kinds.E_ESCALATED:
        return event.organisation >= 0
    return kind == kinds.E_ATTACKER_WITHDREW or kind == kinds.E_ATTACKER_HELD


@rule
def note_unfinished_crises(world: WorldRows, harvested: Harvest, number: int) -> None:
    """Record the peak, and the dead and the advance so far, of the crises that outlast a run."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        index = find_row(harvested, number, record.serial) if record.serial > 0 else -1
        if index >= 0:
            row = harvested.crises[index]
            row.peak = record.peak
            if record.theatre >= 0:
                row.outcome, row.dead = RUNNING, world.theatres[record.theatre].dead + world.theatres[record.theatre].civilians
                if world.theatres[record.theatre].is_front == 1:
                    row.advance = world.theatres[record.theatre].deepest
