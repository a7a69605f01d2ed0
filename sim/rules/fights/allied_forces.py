"""Allied troops ("guests") in a theatre. Each contingent is a formation, with a task set by its mandate."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.battle import troops_by
from sim.rules.fights.commitment import engaged_by
from sim.rules.fights.front_setup import station_of
from sim.rules.fights.losses import KILLED, count_soldiers_lost, lethality
from sim.rules.fights.setup import clear_formation, deployed_share, skill_of, stand_of
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.expeditions import is_scripted_expedition
from sim.rules.world.crises.memory import remember_leaving
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.crises.stakes import stake_in_force
from sim.rules.world.forces import withdraw_contingent
from sim.rules.world.journeys import arrival_without_airhead, readiness_of, troops_in_host
from sim.rules.world.military.arrivals import troops_there
from sim.rules.world.military.at_hand import might_of, stationed_in
from sim.rules.world.military.flows import clear_flow, pool_flow
from sim.rules.world.pools import deployment_slot
from sim.rules.world.row_types import CrisisRow, FormationRow, SettingRows, WorldRows
from sim.rules.world.troops import is_played, side_helped, to_hold

OF_SEVERAL = -1
"""Owner value of the formation that pools the contingents for which no row was free."""


@rule
def is_here(contest, deployment):
    """Return True if a force is in transit to this crisis or in place."""
    moving = deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE
    return deployment.serial > 0 and deployment.crisis == contest.crisis and moving


@rule
def is_by_choice(world: WorldRows, theatre: int, force: int) -> bool:
    """Return True for a force that a council or a patron has sent to a war with rounds."""
    contest, deployment = world.theatres[theatre], world.deployments[force]
    return has_rounds(contest) and is_here(contest, deployment) and not is_scripted_expedition(deployment)


@rule
def row_of(world, theatre, serial, state):
    """Return a contingent's formation index: its own, else a free one, else the last, which is shared.

    Beside an expedition, which may be on the other side, only a row of the same force is shared; -1 if it has none.
    A player's row is shared only if the force has no other.
    """
    for index in range(words.FIRST[2], words.FIRST[3]):
        formation = world.formations[theatre, index]
        if formation.deployment == serial and formation.owner == state:
            return index
    last = words.FIRST[3] - 1 - world.formations[theatre, words.FIRST[3] - 1].stationed
    for index in range(words.FIRST[2], last + 1):
        if world.formations[theatre, index].deployment == 0 and world.formations[theatre, index].men == 0.0:
            return index
    shared = last_row_of(world, theatre, serial) if world.theatres[theatre].has_expedition == 1 else last
    if shared >= 0 and is_played(world, world.formations[theatre, shared]):
        for index in range(words.FIRST[2], words.FIRST[3]):
            if world.formations[theatre, index].deployment == serial and not is_played(world, world.formations[theatre, index]):
                shared = index
    return shared


@rule
def last_row_of(world: WorldRows, theatre: int, serial: int) -> int:
    """Return the last formation of the force with this serial, or -1."""
    last = -1
    for index in range(words.FIRST[2], words.FIRST[3]):
        if world.formations[theatre, index].deployment == serial:
            last = index
    return last


@rarely_called
@rule
def give_each_force_a_row(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Give the largest contingent of each force without a formation a free row, or one of a force that has several."""
    for force in range(world.now[0].deployments_used):
        deployment, largest = world.deployments[force], 0
        if not is_here(world.theatres[theatre], deployment) or last_row_of(world, theatre, deployment.serial) >= 0:
            continue
        for state in range(world.states.shape[0]):
            largest = state if world.contingents[force, state].troops > world.contingents[force, largest].troops else largest
        row = row_of(world, theatre, deployment.serial, largest)
        for index in range(words.FIRST[2], words.FIRST[3]):
            other = world.formations[theatre, index].deployment
            if row < 0 and other > 0 and last_row_of(world, theatre, other) > index:
                row = last_row_of(world, theatre, other)
        if row >= 0 and world.contingents[force, largest].troops > 0.0:
            arrive(world, setting, theatre, row, force=force, state=largest)


@rarely_called
@rule
def give_players_rows(world: WorldRows, setting: SettingRows, theatre: int, force: int) -> None:
    """Give free rows to the players' contingents in a force, since a pooled formation takes no orders from them."""
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if world.states[state].played == 1 and contingent.answer == 1 and contingent.troops > 0.0:
            row = row_of(world, theatre, world.deployments[force].serial, state)
            if row >= 0 and world.formations[theatre, row].deployment == 0:
                arrive(world, setting, theatre, row, force=force, state=state)


@rule
def take_task(world, theatre, formation, instrument):
    """Set a formation's side and task from its mandate and caveat.

    Peacekeepers separate armies, and other troops guard. Without a caveat, any force but peacekeepers may attack an armed enemy.
    """
    contest = world.theatres[theatre]
    armies = contest.aim == words.LAND or contest.aim == words.CLASH
    formation.side = side_helped(contest)
    formation.task = words.GUARD
    if instrument == kinds.PEACEKEEPERS and armies:
        formation.side, formation.task = words.BETWEEN, words.SEPARATE
    if formation.caveat == contingents.NO_COMBAT:
        formation.task = words.RELIEF
    may_fight = instrument == kinds.COLLECTIVE_DEFENCE or (instrument != kinds.PEACEKEEPERS and contest.kind != kinds.UNREST)
    formation.may_assault = 1 if may_fight and formation.caveat == contingents.NO_CAVEAT else 0
    formation.garrison = 1 - formation.may_assault


@rule
def arrive(world, setting, theatre, index, force, state):
    """Initialise a contingent's formation: its location, task and skill."""
    p, formation = setting.parameters[0], world.formations[theatre, index]
    deployment = world.deployments[force]
    clear_formation(formation)
    formation.owner, formation.deployment, formation.guest = state, deployment.serial, 1
    formation.caveat = world.contingents[force, state].caveat
    take_task(world, theatre, formation, deployment.instrument)
    if deployment.organisation < 0 and deployment.side != formation.side:
        formation.side, formation.opposes = deployment.side, 1
    formation.place = stand_of(world, theatre, min(formation.side, 1), index - words.FIRST[2])
    if world.theatres[theatre].is_front == 1 and formation.side != words.CHALLENGER:
        is_stationed = world.contingents[force, state].route == contingents.IN_COUNTRY
        formation.place = station_of(world, theatre, state)[0] if is_stationed else stand_of(world, theatre, words.HOLDER, 0)
    formation.stood, base = formation.place, world.formations[theatre, words.FIRST[3] - 1]
    is_from_base = world.contingents[force, state].route == contingents.IN_COUNTRY and base.stationed == 1 and base.owner == state
    if world.theatres[theatre].is_front == 1 and is_from_base:  # they go on from where the attack has drawn them
        formation.place, formation.stood, formation.depth = base.place, base.stood, base.depth
    drill = world.organisations[deployment.organisation].interoperability if deployment.organisation >= 0 else 0.0
    host = world.theatre_sides[theatre, words.HOLDER].state
    formation.skill = skill_of(world, setting, state, host, readiness_of(world, force, state)) + p.skill_of_drill * drill
    formation.ready, formation.tempo = p.guests_rested, p.guests_rest
    formation.promised = deployment.decided


@rule
def add_contingent(world: WorldRows, setting: SettingRows, formation: FormationRow, force: int, state: int, need: float) -> None:
    """Add a contingent's troops and its government's might to a formation. A pooled one arrives with its larger part."""
    deployment, contingent = world.deployments[force], world.contingents[force, state]
    if contingent.troops > formation.men:
        formation.by_road = contingent.arrives
        if contingent.arrives >= world.now[0].day:
            formation.by_road = arrival_without_airhead(world, setting, force, state)
    formation.might += might_of(world, setting, state, deployment.host) * engaged_by(contingent.troops, need)
    pool_flow(formation, contingent)
    formation.men += contingent.troops
    may_stay = deployment.organisation >= 0 and deployment.leaves >= deployment.mandate_until
    formation.leaves = NEVER if may_stay else min(deployment.leaves, deployment.mandate_until)


@rarely_called
@rule
def troops_that_commit(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the foreign troops that commit their senders in full: enough to hold every location, but at most a full force."""
    p = setting.parameters[0]
    most = p.planned_collective_defence * world.theatres[theatre].level
    return max(1.0, p.first_echelon, min(most, to_hold(world, setting, theatre)))


@rule
def call_guests(world, setting, theatre):
    """Synchronise the allied formations with the contingents that are in the theatre or on their way today."""
    contest = world.theatres[theatre]
    for index in range(words.FIRST[2], words.FIRST[3]):
        formation = world.formations[theatre, index]
        if formation.deployment > 0:  # leave a party's own brigade alone
            formation.men, formation.might = 0.0, 0.0
            clear_flow(formation)
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == contest.crisis and contest.need == 0.0:
            contest.need = troops_that_commit(world, setting, theatre)
        if deployment.organisation < 0 and is_here(contest, deployment):
            contest.has_expedition = 1
    if world.theatres[theatre].has_expedition == 1:
        give_each_force_a_row(world, setting, theatre)
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if is_here(world.theatres[theatre], deployment):
            for state in range(world.states.shape[0]):
                contingent = world.contingents[force, state]
                if contingent.answer == 1 and contingent.troops > 0.0:
                    index = row_of(world, theatre, deployment.serial, state)
                    if index < 0:  # it waits in reserve
                        continue
                    if world.formations[theatre, index].deployment == 0 and last_row_of(world, theatre, deployment.serial) >= 0:
                        give_players_rows(world, setting, theatre, force)  # the force's first row stays open to the others
                        index = row_of(world, theatre, deployment.serial, state)
                    formation = world.formations[theatre, index]
                    if formation.deployment == 0:
                        arrive(world, setting, theatre, index, force=force, state=state)
                    elif formation.owner != state:
                        formation.owner = OF_SEVERAL
                    elif formation.caveat != contingent.caveat:  # its government has lifted it
                        formation.caveat = contingent.caveat
                        take_task(world, theatre, formation, deployment.instrument)
                    add_contingent(world, setting, formation, force, state, need=contest.need)
    for index in range(words.FIRST[2], words.FIRST[3]):
        if world.formations[theatre, index].men == 0.0 and world.formations[theatre, index].deployment != 0:
            clear_formation(world.formations[theatre, index])


@rarely_called
@rule
def call_stationed(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow) -> None:
    """Keep a formation for the allies that stand in an attacked state. It defends, and commits nobody to more.

    The attack draws in the share `tripwire` of them, and their main owner's decision to fight all that no contingent has
    taken.
    """
    p, index = setting.parameters[0], words.FIRST[3] - 1
    formation, owner = world.formations[theatre, index], crisis.stationed_by
    troops, readiness, _ = stationed_in(world, crisis.target, crisis.aggressor)
    if formation.stationed == 0:
        if world.theatres[theatre].turn > 0 or formation.men > 0.0:
            return
        formation.owner, formation.guest, formation.stationed, formation.caveat = owner, 1, 1, contingents.GUARD_ONLY
        formation.task, formation.place = words.GUARD, stand_of(world, theatre, words.HOLDER, 0)
        formation.arrives, formation.promised = world.now[0].day, world.now[0].day
        if world.theatres[theatre].is_front == 1:
            formation.place, km = station_of(world, theatre, owner)
            formation.arrives += int(km / p.march_speed)
        formation.stood = formation.place
        formation.skill = skill_of(world, setting, owner, crisis.target, readiness)
        formation.ready, formation.tempo = p.guests_rested, p.guests_rest
    drawn_in, taken = p.tripwire * deployed_share(world.theatres[theatre].level) * troops, 0.0
    for force in range(world.now[0].deployments_used):
        for state in range(world.states.shape[0] if is_here(world.theatres[theatre], world.deployments[force]) else 0):
            contingent = world.contingents[force, state]
            if contingent.troops > 0.0:
                is_decided = not is_scripted_expedition(world.deployments[force]) and contingent.caveat != contingents.NO_COMBAT
                there = troops_there(contingent, world.now[0].day) if world.theatres[theatre].is_front == 1 else contingent.troops
                taken += min(there, troops_in_host(world, force, state))
                drawn_in = troops if is_decided and state == owner else drawn_in
    formation.men = max(0.0, min(drawn_in, troops - taken) - formation.lost)


@rule
def strength_at_home(world, theatre, index, deployment):
    """Return the total troops of the contingents that make up a formation, before this turn's losses."""
    total = 0.0
    for state in range(world.states.shape[0]):
        contingent = world.contingents[deployment, state]
        if contingent.answer == 1 and contingent.troops > 0.0:
            if row_of(world, theatre, world.deployments[deployment].serial, state) == index:
                total += contingent.troops
    return total


@rule
def report_losses(world, theatre):
    """Deduct the allied formations' losses in this turn from their contingents."""
    for force in range(world.now[0].deployments_used):
        if is_here(world.theatres[theatre], world.deployments[force]):
            for index in range(words.FIRST[2], words.FIRST[3]):
                formation = world.formations[theatre, index]
                if formation.deployment == world.deployments[force].serial:
                    left = ratio(formation.men, strength_at_home(world, theatre, index, force))
                    for state in range(world.states.shape[0]):
                        contingent = world.contingents[force, state]
                        if contingent.answer == 1 and row_of(world, theatre, world.deployments[force].serial, state) == index:
                            lost = contingent.troops * max(0.0, 1.0 - left)
                            count_soldiers_lost(world, theatre, state, KILLED * lost)
                            if contingent.arrives < NEVER:
                                world.states[state].troops_abroad = max(0.0, world.states[state].troops_abroad - lost)
                            contingent.troops *= min(1.0, left)


HELPERS = 1000.0
"""Troops needed for the full effect of evacuation, relief or training in a turn. Fewer have a proportional effect."""
MOVED_OUT = 0.1
"""Share of a location's civilians evacuated per turn."""
HELP_SEEN = 0.005
"""Stability that a government gains per turn of relief work."""
TAUGHT = 0.05
"""Skill that the host's soldiers gain from four weeks of training, where 1 is a trained regular."""
BEST_TAUGHT = 1.0
"""Maximum skill attainable by training: that of a regular."""


@rule
def serve(world, theatre, days):
    """Apply the effects of non-combat tasks: evacuation, relief, and training of the supported side."""
    for index in range(words.FORMATIONS):
        troops = world.formations[theatre, index]
        if troops.task >= words.EVACUATE and troops.men > 0.0 and troops.arrives <= world.now[0].day:
            side = side_helped(world.theatres[theatre]) if troops.guest == 1 and troops.opposes == 0 else troops.side
            host = world.theatre_sides[theatre, side].state
            done = min(1.0, troops_by(troops, world.now[0].day) / HELPERS)
            if troops.task == words.EVACUATE:
                there = troops.stood if world.theatres[theatre].is_front == 1 else troops.place
                world.theatre_places[theatre, there].people *= 1.0 - MOVED_OUT * done
            elif troops.task == words.RELIEF and host >= 0:
                world.states[host].stability = share(world.states[host].stability + HELP_SEEN * done)
            elif troops.task == words.TRAIN:
                teach(world, theatre, side, TAUGHT * done * days / words.LONG_TURN)


@rule
def teach(world, theatre, side, lesson):
    """Raise the skill of a side's own formations, up to `BEST_TAUGHT`."""
    for index in range(words.FIRST[side], words.FIRST[side + 1]):
        formation = world.formations[theatre, index]
        if formation.skill < BEST_TAUGHT:
            formation.skill = min(BEST_TAUGHT, formation.skill + lesson)


@rule
def tolerated_losses(world: WorldRows, setting: SettingRows, theatre: int, force: int, state: int) -> float:
    """Return the share of its contingent that a government will lose. It is lower in democracies, and grows with the stake."""
    p = setting.parameters[0]
    borne = p.patience * (p.patience_unfree - world.states[state].democracy) * lethality(world, setting, theatre)
    return borne / max(borne, 1.0 - stake_in_force(world, setting, force, state)) if borne > 0.0 else 0.0


@rule
def has_lost_patience(world: WorldRows, setting: SettingRows, theatre: int, index: int) -> bool:
    """Return True if a contingent's losses exceed `tolerated_losses`, unless its government decides that in rounds."""
    guest = world.formations[theatre, index]
    force = deployment_slot(world, guest.deployment) if guest.owner >= 0 and guest.men > 0.0 else -1
    if force < 0 or is_by_choice(world, theatre, force):
        return False
    return ratio(guest.lost, guest.lost + guest.men) > tolerated_losses(world, setting, theatre, force, guest.owner)


@rule
def lose_patience(world, setting, theatre):
    """Withdraw the contingents whose governments will bear no more losses."""
    for index in range(words.FIRST[2], words.FIRST[3]):
        if has_lost_patience(world, setting, theatre, index):
            guest = world.formations[theatre, index]
            bring_home(world, theatre, deployment_slot(world, guest.deployment), guest.owner, reason=contingents.AFTER_LOSSES)


@rule
def bring_home(world, theatre, force, state, reason):
    """Withdraw a contingent before its mandate ends."""
    deployment = world.deployments[force]
    withdraw_contingent(world, force, state, reason)
    remember_leaving(world, force, state)
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.owner == state and guest.deployment == deployment.serial:
            clear_formation(guest)
