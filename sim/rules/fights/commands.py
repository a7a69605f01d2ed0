"""Apply a government's orders to its troops in a theatre, at the start of the day they are given."""

from sim.rules.compiler import rule
from sim.rules.fights.allied_forces import bring_home
from sim.rules.fights.axes import entry_of
from sim.rules.fights.marches import is_in_reach
from sim.rules.fights.recorded_end import open_end
from sim.rules.fights.setup import clear_formation, own_skill
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.contingents import AS_ORDERED
from sim.rules.world.crises.rounds import call_wave, has_rounds, relieve_tired_ally
from sim.rules.world.gauges import charge_call_up, charge_gauges
from sim.rules.world.pools import close_decision, crisis_slot, deployment_slot
from sim.rules.world.row_types import WorldRows

CALL_UP = 0.2
"""Readiness lost at home by calling up as many troops as the side started with."""
BRIGADE, PART_OF_ARMY = 3000.0, 0.05
"""Size of a new brigade: a twentieth of the army, up to this maximum. An assumption."""
WEAKNESS = 0.08
"""Will lost by committing a new brigade, which signals weakness to both sides. An assumption."""
CALLED = 0.2
"""Will lost to domestic discontent by calling up as many troops as the side started with. An assumption."""
TRAVELS = 1
"""Days a new brigade takes to arrive."""


@rule
def side_led(world, theatre, state):
    """Return CHALLENGER if the state leads that side, otherwise HOLDER."""
    return words.CHALLENGER if world.theatre_sides[theatre, 1].state == state else words.HOLDER


@rule
def brigade_of(world, theatre, state):
    """Return the size of the next brigade that a state can send. It is drawn from the side's reserves."""
    reserve = world.theatre_sides[theatre, side_led(world, theatre, state)].reserve
    return min(reserve, min(BRIGADE, PART_OF_ARMY * world.states[state].active_military))


@rule
def free_brigade_row(world, theatre):
    """Return a free formation index for a new brigade, or -1."""
    for index in range(words.FIRST[2], words.BRIGADES):
        formation = world.formations[theatre, index]
        if formation.men == 0.0 and formation.deployment == 0 and formation.stationed == 0:
            return index
    return -1


@rule
def assign(world, setting, theatre, state, place):
    """Send a new brigade to a location, at a cost in readiness at home, will and reserves."""
    index = free_brigade_row(world, theatre)
    if index < 0:
        return
    formation, men = world.formations[theatre, index], brigade_of(world, theatre, state)
    clear_formation(formation)
    formation.owner, formation.side = state, side_led(world, theatre, state)
    formation.task, formation.ordered = words.GUARD, words.ORDERS_STAND
    formation.place, formation.stood = place, place
    if world.theatres[theatre].is_front == 1:
        formation.stood = entry_of(world, theatre, formation.side)
    formation.arrives = world.now[0].day + TRAVELS
    formation.men, formation.skill = men, own_skill(world, setting, state, world.theatre_sides[theatre, 0].state)
    formation.ready, formation.tempo = setting.parameters[0].rested_first, setting.parameters[0].guests_rest
    world.states[state].readiness = share(world.states[state].readiness - CALL_UP * PART_OF_ARMY)
    side = world.theatre_sides[theatre, formation.side]
    side.will = share(side.will - WEAKNESS)
    side.reserve -= men
    charge_call_up(world, setting, state, men / max(1.0, side.start))


@rule
def recall(world, setting, theatre, formation):
    """Withdraw a formation. Its troops return to the reserves and can be called up again.

    In a what-if's game, an attacked government that sends a share of its army home loses that share of its first office.
    """
    record = world.formations[theatre, formation]
    world.theatre_sides[theatre, record.side].reserve += record.men
    if record.side == words.HOLDER and world.theatres[theatre].crisis == world.main_fight[0].crisis:
        fight, contest = world.main_fight[0], world.theatres[theatre]
        fight.recalled += record.men
        if fight.has_gauges == 1 and (contest.aim == words.LAND or contest.aim == words.CLASH):
            charge_gauges(world, record.owner, setting.parameters[0].gauge_start * share(ratio(record.men, fight.army)), 0.0)
    record.men = 0.0
    if formation >= words.FIRST[2]:
        clear_formation(record)


@rule
def hold_fire(world, theatre, state):
    """Offer talks or accept the enemy's offer, and cancel the state's planned assaults in the meantime."""
    world.theatres[theatre].offer |= 1 << side_led(world, theatre, state)
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.owner == state and formation.task == words.ASSAULT:
            formation.task = words.GUARD
            if world.theatre_places[theatre, formation.place].status == words.LOST:
                formation.place = formation.stood


@rule
def leave_to_staff(world, theatre, state):
    """Cancel a state's standing orders and return command to its General Staff."""
    if world.theatre_sides[theatre, words.HOLDER].state == state:
        world.theatres[theatre].plan = words.NO_PLAN
    for index in range(words.FORMATIONS):
        if world.formations[theatre, index].owner == state:
            world.formations[theatre, index].ordered = 0


@rule
def stand(world, theatre, state, rally):
    """Make a state's formations without orders guard their last location, or `rally` if reachable (-1 for none)."""
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.owner == state and formation.guest == 0 and formation.ordered == 0:
            formation.place, formation.task = formation.stood, words.GUARD
            formation.ordered = world.theatres[theatre].is_front  # there, the staff would plan again before they fight
            if rally >= 0 and formation.garrison == 0 and is_in_reach(world, theatre, formation, rally):
                formation.place = rally


@rule
def set_task(world, theatre, option, formation, place):
    """Order a formation to perform a task at a location for `ORDERS_STAND` turns, as `count_down_order` counts them."""
    record = world.formations[theatre, formation]
    record.place = place
    record.task = option - words.FIRST_TASK
    record.ordered = words.ORDERS_STAND


@rule
def send_reserves(world, setting, theatre, side, men):
    """Add reserves to a side's formations at once, half of them not ready to attack. This costs will and home readiness.

    An invader in a war with rounds has to gather them first.
    """
    record = world.theatre_sides[theatre, side]
    if side == words.CHALLENGER and has_rounds(world.theatres[theatre]):
        call_wave(world, setting, theatre, men)
        return
    sent = min(men, record.reserve)
    record.reserve, record.called_on = record.reserve - sent, world.now[0].day
    relieve_tired_ally(world, theatre, sent if side == words.HOLDER else 0.0)
    record.will = share(record.will - CALLED * sent / max(1.0, record.start))
    for index in range(words.FIRST[side], words.FIRST[side + 1]):
        formation = world.formations[theatre, index]
        formation.ready = share(formation.ready - 0.5 * sent / max(1.0, words.EACH_SIDE * formation.men + sent))
        formation.men += sent / words.EACH_SIDE
    if record.state >= 0:
        state = world.states[record.state]
        state.readiness = share(state.readiness - CALL_UP * sent / max(1.0, record.start))
    charge_call_up(world, setting, record.state, sent / max(1.0, record.start))


@rule
def enlist(world, theatre, side, men):
    """Apply `enlist`: divide recruits equally among a side's formations. Half of them count as not ready to attack."""
    for index in range(words.FIRST[side], words.FIRST[side + 1]):
        formation = world.formations[theatre, index]
        more = men / words.EACH_SIDE
        formation.ready = share(formation.ready - 0.5 * ratio(more, formation.men + more))
        formation.men += more


@rule
def stay_longer(world, theatre, state, days):
    """Extend the mandate of the force in which a state has troops."""
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        force = deployment_slot(world, guest.deployment)
        if guest.owner == state and force >= 0 and world.deployments[force].mandate_until < NEVER:
            world.deployments[force].mandate_until += days
            world.deployments[force].leaves += days
            return


@rule
def take_lead(world: WorldRows, theatre: int, state: int, is_led: bool) -> None:
    """Give a party's decisions in the rounds to its player, who fights on until offering talks, or back to its ministers."""
    contest, side = world.theatres[theatre], side_led(world, theatre, state)
    record = world.theatre_sides[theatre, side]
    if record.state == state:
        if is_led and record.is_led == 0 and has_rounds(contest):
            record.course, contest.has_ceasefire = words.HOLDS, contest.has_ceasefire if side == words.HOLDER else 0
        record.is_led = 1 if is_led else 0


@rule
def obey_one(world, setting, decision):
    """Apply one order, unless its crisis has ended."""
    crisis = crisis_slot(world, decision.subject)
    if crisis < 0 or world.crises[crisis].theatre < 0 or world.crises[crisis].stage != kinds.CRISIS_OPEN:
        return
    theatre, option, value = world.crises[crisis].theatre, decision.option, int(decision.value)
    contest = world.theatres[theatre]
    if option == words.STAND:
        stand(world, theatre, decision.state, value - 1)
        return
    open_end(world, world.crises[crisis])  # a player now decides its course
    take_lead(world, theatre, decision.state, option != words.STAFF)
    if option == words.LEAD:
        return
    if option == words.STAFF:
        leave_to_staff(world, theatre, decision.state)
        return
    if option in (words.ORDER_FORWARD, words.ORDER_FALL_BACK):
        leave_to_staff(world, theatre, decision.state)
        contest.plan = words.FORWARD if option == words.ORDER_FORWARD else words.FALL_BACK
        return
    contest.commands += 1
    if contest.commands > words.FREE_COMMANDS or option == words.ASSIGN:
        world.states[decision.state].influence = max(0.0, world.states[decision.state].influence - 1.0)
    if option <= words.LAST_TASK:
        set_task(world, theatre, option, value // words.PACKED, value % words.PACKED)
    elif option == words.REINFORCE:
        send_reserves(
            world, setting, theatre, 0 if world.theatre_sides[theatre, 0].state == decision.state else 1, decision.value
        )
    elif option == words.ASSIGN:
        assign(world, setting, theatre, decision.state, value)
    elif option == words.RECALL:
        recall(world, setting, theatre, value // words.PACKED)
    elif option == words.TALKS:
        hold_fire(world, theatre, decision.state)
    elif option == words.EXTEND:
        stay_longer(world, theatre, decision.state, value)
    else:
        for force in range(world.now[0].deployments_used):
            if world.deployments[force].serial > 0 and world.deployments[force].crisis == contest.crisis:
                if world.contingents[force, decision.state].troops > 0.0:
                    bring_home(world, theatre, force, decision.state, reason=AS_ORDERED)


@rule
def obey(world, setting):
    """Apply and close every order to troops that is due."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.kind == kinds.COMMAND and decision.serial > 0 and decision.deadline <= world.now[0].day:
            obey_one(world, setting, decision)
            close_decision(world, question)
