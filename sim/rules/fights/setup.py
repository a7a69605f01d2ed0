"""Set up a theatre's locations, sides and formations from the scenario, with defaults from kind, intensity and army sizes."""

from sim.rules.compiler import rule
from sim.rules.fights.axes import entry_of
from sim.rules.fights.first_day import FOR_CAPITAL, LIMITED_AIM, bring, count_reserves, limit_attacker, meet_challenger
from sim.rules.fights.front_setup import open_front
from sim.rules.fights.insurgency import can_hide
from sim.rules.fights.marches import UNARMED
from sim.rules.fights.prospects import share_taken
from sim.rules.fights.protests import call_out
from sim.rules.fights.recorded_end import compare_armies
from sim.rules.fights.resolve import resolve_from_politics
from sim.rules.fights.rising_size import rising_scale
from sim.rules.vocab import history, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import clamp, exp, log, ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import fail
from sim.rules.world.crises.origin import is_in_record
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.garrisons import army_at_home, coup_tilt, loyal_army, loyal_share
from sim.rules.world.military.at_hand import army_in_country
from sim.rules.world.military.flows import clear_flow
from sim.rules.world.military.guards import edge_over
from sim.rules.world.queries import hearing_organisation
from sim.rules.world.rng import L_COURSE, derive_key, partial_key, uniform_for_key
from sim.rules.world.row_types import SettingRows, WorldRows

DRAW_HIDDEN = 9999
"""The turn number that keys the hidden initial values. No crisis reaches it."""
CROWD, FIGHTERS, BRIGADE = 22000.0, 20000.0, 7000.0
"""Participants at full intensity: in a protest, in an uprising, and on each side of a border. Assumed from recorded cases."""
POLICE, MOST_POLICE = 0.2, 10000.0
"""A government's forces against a crowd: a fifth of its army, up to this maximum."""
STREETS = 100000.0
"""Crowd size at which only half can take part in a clash, because streets limit the frontage. An assumption."""
SOLDIERS_CALLED = 0.1
"""Police and soldiers present or soon called per protester, whatever the crowd's size.

An assumption: Beijing in 1989 had three for every four, Bangkok in 2010 one for one, and Cairo in 2011 one for ten.
"""
PUTSCHISTS = 0.3
"""Share of the army that supports a government that has seized power or is killing its people."""
IN_THE_CAPITAL = 8000.0
"""Maximum troops in a coup, which involves the capital's garrison, not the army. Assumed from Moscow 1993 and Ankara 2016."""
BLOODSHED = 0.68
"""Intensity at which police and soldiers use full force against their own people. Below it, fire falls as the fifth power.

About 90 died in Bishkek in April 2010 (0.65), 14 to 21 at Zhanaozen and Nukus (0.5), and almost none where a protest was
dispersed or a coup met no resistance.
"""
COMRADES = 0.33
"""Level of fire between soldiers of the same army, relative to that against an enemy.

An assumption: about 250 died in Ankara in 2016, 150 in Moscow in 1993, and almost none in most coups.
"""
RAIDERS = 0.1
"""Size of a raid relative to an uprising."""
OF_ARMIES = 0.8
"""Intensity at or above which both full armies fight. At 0.6 two brigades fight and the rest stay in barracks."""
MONTHLY = 12
"""Starting turn of a randomly generated insurgency. It skips the daily and weekly turns, since none is decided in days."""
REGROWTH_PAID, REGROWTH = 0.03, 0.01
"""Share of full strength that a defeated armed group regains per month, with and without a sponsor."""
MONTH = 30
"""Approximate length of a month in days."""
LEAST_CAUSE, MOST_CAUSE = 0.12, 0.98
"""Bounds on initial resolve: no side starts defeated (it gives up at 0.1) or completely certain."""
MODEST = 0.45
"""Share of crowds, where the scenario does not say, whose demands a government can meet without leaving office.

Based on 15 of 34 large protests in the states of the real timeline (model-labelled, from memory).
"""
SMALL = 0.5
"""Intensity below which the size of a clash or raid falls as the fourth power.

Two or three died at 0.2 (Imia 1996), about 55 at 0.4 and 140 at 0.55 (the Kyrgyz-Tajik border in 2021 and 2022).
"""
BEST_EQUIPPED = 2.0
"""The largest factor that equipment puts on a soldier's combat value."""
A_RISING = 0.5
"""Intensity at or above which an insurgency aims at power. Below it, it only raids."""


@rule
def has_places(kind):
    """Return True for the kinds of crisis that have a theatre: all but trafficking, disasters and pressure."""
    return (
        kind == kinds.AGGRESSION
        or kind == kinds.BORDER_CLASH
        or kind == kinds.UNREST
        or kind == kinds.INSURGENCY
        or kind == kinds.TERROR
        or kind == kinds.COUP
        or kind == kinds.ATROCITIES
    )


@rule
def aim_of(kind, intensity):
    """Return the challenger's default aim."""
    if kind == kinds.AGGRESSION:
        return words.LAND
    if kind == kinds.BORDER_CLASH:
        return words.CLASH
    if kind == kinds.UNREST:
        return words.PROTEST
    if kind == kinds.COUP or kind == kinds.ATROCITIES or (kind == kinds.INSURGENCY and intensity >= A_RISING):
        return words.POWER
    return words.RAID


@rule
def size_of(level):
    """Return a crisis's size relative to full intensity: patrols at 0.2, whole brigades and bands from `SMALL` on."""
    part = min(1.0, level / SMALL)
    return level * part * part * part


@rule
def shots(kind, aim, level):
    """Return the default level of fire. It grows with intensity in coups and unrest, and is 1 otherwise.

    An armed march on the capital does not count as a crowd.
    """
    if kind != kinds.COUP and (kind != kinds.UNREST or aim == words.POWER):
        return 1.0
    part = min(1.0, level / BLOODSHED)
    return part * part * part * part * part * (COMRADES if kind == kinds.COUP else 1.0)


@rule
def set_side(side, men, cause, flow=0.0, reserve=0.0, state=-1, actor=-1):
    """Initialise a side, with no losses and no plans."""
    side.state = state
    side.actor = actor
    side.men = men
    side.start = men
    side.cause = cause
    side.will = cause
    side.flow = flow
    side.reserve, side.distant = reserve, 0.0
    side.called, side.announced, side.called_on, side.away = 0.0, 0.0, 0, 0.0
    side.course, side.reason, side.is_led, side.is_wave_new, side.has_escalated = words.HOLDS, 0, 0, 0, 0
    side.lost, side.has_widened, side.least_zeal, side.most_zeal = 0.0, 0, 0.0, 0.0
    side.moved_by_ground, side.moved_by_losses, side.moved_by_allies = 0.0, 0.0, 0.0
    side.strike = 0.0
    side.power = 0.0
    side.help, side.allied = 0.0, 0.0
    side.odds = 0.0
    side.target = -1
    side.shown = -1
    side.gap = -1


@rule
def skill_of(world: WorldRows, setting: SettingRows, state: int, host: int, readiness: float) -> float:
    """Return the combat value of a state's soldier in a fight for `host`, as defender, attacker or ally.

    It follows readiness, a great power's aircraft, and equipment, for which income per head relative to the host's stands.
    """
    p, own = setting.parameters[0], world.states[state]
    skill = (p.skill_unready + (1.0 - p.skill_unready) * readiness) * (p.skill_great_power if own.great_power == 1 else 1.0)
    if host < 0 or host == state:
        return skill
    richer = (1.0 + own.gdp * world.states[host].population) / (1.0 + world.states[host].gdp * own.population)
    return skill * clamp(exp(p.skill_of_income * log(richer)), 1.0 / BEST_EQUIPPED, BEST_EQUIPPED)


@rule
def own_skill(world: WorldRows, setting: SettingRows, state: int, host: int) -> float:
    """Return `skill_of` for a state's army at its present readiness."""
    return skill_of(world, setting, state, host, world.states[state].readiness)


@rule
def deployed_share(level):
    """Return the share of available front-line troops that is deployed at the start: all of them in a full-scale war.

    The rest are in barracks and remain available.
    """
    part = min(1.0, level / OF_ARMIES)
    return part * part


@rule
def despair(world, setting, crisis):
    """Return the resolve that a defender loses against an overwhelming attacker. Credible allies reduce the loss."""
    if crisis.aggressor < 0:
        return 0.0
    p, ally = setting.parameters[0], hearing_organisation(world, crisis.target)
    odds = ratio(world.states[crisis.aggressor].active_military, world.states[crisis.target].active_military)
    alone = 1.0 - (world.organisations[ally].credibility if ally >= 0 else 0.0)
    return p.despair * alone * max(0.0, 1.0 - ratio(p.army_of_giants, odds))


@rule
def set_holder(world, setting, theatre, crisis):
    """Initialise the government's side according to the kind of crisis, and return its troops' skill."""
    p, contest, target, record = setting.parameters[0], world.theatres[theatre], crisis.target, world.states[crisis.target]
    side, skill, at_home = world.theatre_sides[theatre, 0], own_skill(world, setting, target, target), 1.0 - crisis.target_away
    army, loyal = at_home * army_in_country(world, setting, target), at_home * loyal_army(world, setting, target)
    if contest.aim == words.PROTEST:
        men, cause = min(POLICE * loyal, MOST_POLICE), p.police_cause + 0.5 * record.stability
        set_side(side, men, cause, flow=p.police_recruits, reserve=POLICE * loyal, state=target)
        return words.SKILLS[1]
    if contest.aim == words.CLASH:
        men = min(army, BRIGADE * size_of(contest.level))
        set_side(side, men, p.clash_cause, flow=p.clash_recruits, reserve=p.clash_reserve, state=target)
        return skill
    if crisis.kind == kinds.AGGRESSION or crisis.kind == kinds.BORDER_CLASH:
        men, cause = p.army_at_front * army, p.defence_cause + p.cause_of_stability * record.stability
        cause -= despair(world, setting, crisis)
        part = deployed_share(contest.level)
        set_side(side, men * part, cause, flow=ratio(p.defence_recruits, part), reserve=men, state=target)
        return skill
    if crisis.kind == kinds.COUP or crisis.kind == kinds.ATROCITIES:
        men, cause = PUTSCHISTS * army_at_home(world, setting, target), p.junta_cause + p.junta_stability * record.stability
        if crisis.kind == kinds.COUP:
            men = min(men, IN_THE_CAPITAL) * (1.0 + coup_tilt(world, setting, target))
        set_side(side, men, cause, flow=p.war_recruits, reserve=men, state=target)
        return skill
    scale = RAIDERS if contest.aim == words.RAID else rising_scale(world, setting, contest, target)
    fighters = FIGHTERS * size_of(contest.level) * scale
    sent, cause = p.army_at_home * loyal, p.order_cause + p.cause_of_stability * record.stability
    set_side(side, min(sent, p.soldiers_a_fighter * fighters), cause, flow=p.war_recruits, reserve=sent, state=target)
    return p.skill_at_home * skill if can_hide(world, theatre) else skill


@rule
def set_attacker(world, setting, theatre, crisis):
    """Initialise a state that attacks another or starts a border clash, and return its troops' skill."""
    p, contest, side = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, 1]
    state = crisis.aggressor
    army, skill = (
        world.states[state].active_military * (1.0 - crisis.aggressor_away),
        own_skill(world, setting, state, crisis.target),
    )
    if contest.aim == words.CLASH:
        men = min(army, p.clash_odds * BRIGADE * size_of(contest.level))
        set_side(side, men, p.clash_cause_attacker, flow=p.clash_recruits, reserve=p.clash_reserve, state=state)
        return skill
    sent = min(army, p.attack_odds * world.states[crisis.target].active_military)
    men, part = p.army_at_front * sent, deployed_share(contest.level)
    set_side(side, men * part, p.attack_cause, flow=ratio(p.war_recruits, part), reserve=0.5 * sent, state=state)
    return skill


@rule
def set_challenger(world, setting, theatre, crisis):
    """Initialise the challenger according to the kind of crisis, and return its troops' skill."""
    p, contest, side = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, 1]
    army = army_at_home(world, setting, crisis.target)
    scale = rising_scale(world, setting, contest, crisis.target)
    fighters = min(FIGHTERS * size_of(contest.level) * scale, p.rebels_to_soldiers * army)
    if contest.aim == words.PROTEST:
        set_side(side, CROWD * contest.level, p.crowd_cause + p.crowd_anger * (0.5 - world.states[crisis.target].stability))
        return words.SKILLS[0]
    if (crisis.kind == kinds.AGGRESSION or crisis.kind == kinds.BORDER_CLASH) and crisis.aggressor >= 0:
        return set_attacker(world, setting, theatre, crisis)
    if crisis.kind == kinds.COUP:
        men = min(PUTSCHISTS * army, IN_THE_CAPITAL) * contest.level / p.coup_even
        men *= 1.0 - coup_tilt(world, setting, crisis.target)
        set_side(side, men, p.loyalists_cause + p.loyalists_stability * world.states[crisis.target].stability)
        return own_skill(world, setting, crisis.target, crisis.target)
    if crisis.kind == kinds.ATROCITIES:
        set_side(
            side, RAIDERS * FIGHTERS * size_of(contest.level), p.persecuted_cause, flow=p.persecuted_recruits, reserve=fighters
        )
        return p.skill_persecuted
    if contest.aim == words.RAID:
        set_side(side, fighters * RAIDERS, p.raiders_cause)
    else:
        set_side(side, fighters, p.rising_cause, flow=p.war_recruits, reserve=2.0 * fighters)
    return p.skill_fighters


@rule
def lay_out(world, setting, theatre, ground):
    """Initialise the locations from the scenario. Where it gives no status, derive one from the intensity.

    The first wanted location is always contested. Further ones are contested, in order, as the intensity rises above one half.
    One that lies behind another is held.
    """
    contest, wanted = world.theatres[theatre], 0.0
    for index in range(words.PLACES):
        drawn = setting.ground_places[ground, index]
        wanted += drawn.worth if drawn.wanted == 1 else 0.0
    steps = max(0.0, 2.0 * contest.level - 1.0) * wanted
    for index in range(words.PLACES):
        drawn, place = setting.ground_places[ground, index], world.theatre_places[theatre, index]
        place.number, place.kind = drawn.number, drawn.kind
        place.longitude, place.latitude = drawn.longitude, drawn.latitude
        place.wanted, place.kept, place.behind, place.use = drawn.wanted, drawn.kept, drawn.behind, drawn.use
        place.worth, place.cover, place.people = drawn.worth, drawn.cover, drawn.people
        place.inhabitants, place.piece = drawn.inhabitants, drawn.piece
        place.km, place.gained, place.advance, place.has_fallen, place.dug = drawn.km, 0.0, 0.0, 0, 0.0
        place.status = drawn.status
        if drawn.status < 0:
            step = 0.5 * drawn.worth
            contested = drawn.worth > 0.0 and drawn.wanted == 1 and drawn.behind < 0 and (index == 0 or steps > 0.5 * step)
            place.status = words.CONTESTED if contested else words.HELD
            steps -= step if contested else 0.0


@rule
def stand_of(world, theatre, side, order):
    """Return the starting location of a side's formation number `order`, ranking the locations it may occupy by value."""
    if world.theatres[theatre].is_front == 1:
        return entry_of(world, theatre, side)
    found = 0
    for index in range(words.PLACES):
        found += 1 if is_ground_of(world.theatre_places[theatre, index], side) else 0
    if found == 0:
        return 0
    rank = order % found
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if is_ground_of(place, side):
            before = 0
            for other in range(words.PLACES):
                rival = world.theatre_places[theatre, other]
                if is_ground_of(rival, side) and (rival.worth > place.worth or (rival.worth == place.worth and other < index)):
                    before += 1
            if before == rank:
                return index
    return 0


@rule
def is_ground_of(place, side):
    """Return True if a side may start at this location."""
    return place.worth > 0.0 and (place.status < words.HELD if side == words.CHALLENGER else place.status > words.LOST)


@rule
def clear_formation(formation):
    """Reset a formation row to its free state."""
    formation.owner, formation.deployment, formation.opposes = -1, 0, 0
    formation.side, formation.guest, formation.may_assault, formation.garrison, formation.ordered = 0, 0, 0, 0, 0
    formation.place, formation.stood, formation.task = 0, 0, words.REST
    formation.promised, formation.arrives, formation.by_road, formation.leaves = NEVER, NEVER, NEVER, NEVER
    formation.complete, formation.en_route, formation.marched, formation.depth = NEVER, 0.0, 0.0, 0.0
    formation.caveat, formation.stationed, formation.might = 0, 0, 0.0
    clear_flow(formation)
    formation.men, formation.skill, formation.ready, formation.tempo, formation.lost = 0.0, 0.0, 0.0, 0.0, 0.0


@rule
def form_up(world, setting, theatre, side, skill):
    """Create a side's three formations. The first garrisons its most valuable location."""
    p, record, aim = setting.parameters[0], world.theatre_sides[theatre, side], world.theatres[theatre].aim
    record.power = record.men * skill  # a force that is voted before the first turn is sized from this
    for order in range(words.EACH_SIDE):
        formation = world.formations[theatre, words.FIRST[side] + order]
        clear_formation(formation)
        formation.owner, formation.side, formation.task = record.state, side, words.GUARD
        formation.place = stand_of(world, theatre, side, order)
        formation.stood = formation.place
        formation.garrison = 1 if order == 0 else 0
        formation.arrives = world.now[0].day
        formation.men, formation.skill, formation.ready = record.men / words.EACH_SIDE, skill, p.rested_first
        formation.tempo = p.rest_in_streets if aim == words.PROTEST else p.rest_unskilled + p.rest_of_skill * skill * skill


@rule
def hide(world, setting, theatre, seed, fog):
    """Sample the hidden values: perturb each side's resolve and skill within a range, scaled by `fog`."""
    spread = fog * setting.parameters[0].hidden_spread
    key = partial_key(seed, L_COURSE, derive_key(world.theatres[theatre].occasion, DRAW_HIDDEN, 0))
    for side in range(2):
        record = world.theatre_sides[theatre, side]
        shift = spread * (uniform_for_key(key, 0, side) - 0.5)
        record.cause = clamp(record.cause + shift, LEAST_CAUSE, MOST_CAUSE)
        record.will = clamp(record.will + shift, LEAST_CAUSE, MOST_CAUSE)
        worth = 1.0 + 2.0 * spread * (uniform_for_key(key, 1, side) - 0.5)
        for index in range(words.FIRST[side], words.FIRST[side + 1]):
            world.formations[theatre, index].skill *= worth
    contest = world.theatres[theatre]
    if fog > 0.0:
        contest.margin = uniform_for_key(key, 2, 1)
    if contest.event < 0 and contest.turn == 0:
        contest.modest = 1 if uniform_for_key(key, 2, 0) < MODEST else 0


@rule
def free_row(world):
    """Return a free theatre index. If the pool is full, fail the run and return -1."""
    for theatre in range(world.theatres.shape[0]):
        if world.theatres[theatre].crisis == 0:
            return theatre
    fail(world, kinds.FULL_THEATRES)
    return -1


@rule
def ground_of(setting, crisis):
    """Return a crisis's index in `grounds`: its scripted one, else the default for its kind on the front with its enemy."""
    if crisis.ground >= 0:
        return crisis.ground
    enemy = crisis.aggressor if crisis.aggressor >= 0 else crisis.target
    first, layout = setting.fronts[crisis.target, enemy].ground, words.LAYOUT_OF[crisis.kind]
    if enemy == crisis.target and layout == words.RISING_LAYOUT:
        return first + words.LAYOUTS + crisis.opened % words.RISING_SCENES
    if crisis.kind == kinds.AGGRESSION and crisis.treaty_territory == 0:  # the land in dispute has none of the state's towns
        return first + words.LAYOUT_OF[kinds.BORDER_CLASH]
    return first + layout


@rule
def begin_theatre(world, contest, crisis):
    """Initialise a theatre's clock and totals."""
    today = world.now[0].day
    contest.crisis, contest.kind, contest.event, contest.occasion = crisis.serial, crisis.kind, crisis.event, crisis.occasion
    contest.outcome, contest.until = words.RUNNING, crisis.until
    contest.opened, contest.next_turn = today, today + 1
    contest.turn = MONTHLY if crisis.event < 0 and crisis.kind == kinds.INSURGENCY else 0
    contest.quiet, contest.commands, contest.offer, contest.supplied = 0, 0, 0, 0
    contest.level, contest.fed, contest.mediation, contest.shield = crisis.intensity, 1.0, 0.0, 0.0
    contest.dead, contest.civilians, contest.own_dead = 0.0, 0.0, 0.0
    contest.answered, contest.has_expedition, contest.held_fire, contest.round_on = 0, 0, 0, 0
    contest.is_front, contest.objective, contest.rally, contest.plan, contest.staff_plan = 0, -1, -1, words.NO_PLAN, words.NO_PLAN
    contest.next_step, contest.moved_on, contest.regained_on, contest.has_ceasefire, contest.deepest = 0, 0, 0, 0, 0.0
    contest.most_occupied, contest.patron_lift, contest.attacked_on = 0.0, 0.0, 0
    contest.patron_first, contest.has_patron_raised, contest.captured_on = 0.0, 0, 0
    contest.mobilising, contest.need, contest.relieved = 0.0, 0.0, 0.0
    contest.rival, contest.reach, contest.expected, contest.surprise = 0.0, 0.0, 0.0, 0.0
    contest.standoff, contest.reacts_on = words.RUNNING, 0
    contest.feared, contest.withdraws, contest.presses = 0.0, 0.0, 0.0


@rule
def muster(world, actor):
    """Return an armed group's current number of fighters. It recovers after a defeat, faster if it has a sponsor."""
    group = world.actors[actor]
    months = (world.now[0].day - group.last) / MONTH
    growth = REGROWTH_PAID if group.sponsor >= 0 else REGROWTH
    return min(group.strength, group.men + growth * months * group.strength)


@rule
def lead(world, setting, side, actor):
    """Make an armed group the challenger, with its own fighters and resolve, and return its skill."""
    group = world.actors[actor]
    men = muster(world, actor)
    p, paid = setting.parameters[0], group.sponsor >= 0
    flow, reserve = p.war_recruits if paid else p.unpaid_recruits, (2.0 if paid else 0.5) * men
    set_side(side, men, group.cause, flow=flow, reserve=reserve, actor=actor)
    return group.skill


@rule
def apply_scenario_overrides(world, setting, theatre, crisis, ground, skill0, skill1):
    """Override each side's defaults with the scenario's values, and create both sides' formations."""
    written = setting.grounds[ground]
    holder, challenger = world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    more_holders, more_men = compare_armies(world, setting, theatre, crisis, written)
    if written.holders > 0.0:
        bring(holder, more_holders * written.holders * loyal_share(world, setting, holder.state))
    if written.men > 0.0:
        bring(challenger, more_men * written.men)
        if world.theatres[theatre].aim == words.PROTEST and written.holders == 0.0 and holder.state >= 0:
            called = min(POLICE * loyal_army(world, setting, holder.state), SOLDIERS_CALLED * written.men)
            bring(holder, max(holder.men, called))
    limit_attacker(world, setting, theatre, crisis, written)
    if written.holders == 0.0:
        meet_challenger(world, setting, theatre, crisis)
    if holder.state >= 0 and world.outcomes[holder.state].troops_away > 0.0:
        bring(holder, holder.men * (1.0 - world.outcomes[holder.state].troops_away))
    world.theatres[theatre].modest, world.theatres[theatre].minority = written.modest, written.minority
    if written.united == 1:
        call_out(setting, challenger)
    if written.aged_ruler == 1:
        holder.cause -= setting.parameters[0].aged_ruler
        holder.will = holder.cause
    if written.loyalty > 0.0:
        holder.cause, holder.will = written.loyalty, written.loyalty
    if written.cause > 0.0:
        challenger.cause, challenger.will = written.cause, written.cause
    skill = written.skill if written.skill > 0.0 else skill1
    if skill < UNARMED:
        skill *= ratio(STREETS, STREETS + challenger.men)
    form_up(world, setting, theatre, words.HOLDER, skill0)
    form_up(world, setting, theatre, words.CHALLENGER, skill)
    for index in range(words.FIRST[2], words.FIRST[3]):
        clear_formation(world.formations[theatre, index])


@rule
def open_theatre(world, setting, crisis):
    """Open the theatre of a crisis that began today. Return its index, or fail the run and return -1 if the pool is full."""
    theatre = free_row(world)
    if theatre < 0:
        return -1
    contest, ground = world.theatres[theatre], ground_of(setting, crisis)
    written = setting.grounds[ground]
    begin_theatre(world, contest, crisis)
    contest.aim = written.aim if written.aim > 0 else aim_of(crisis.kind, crisis.intensity)
    contest.ends, contest.against, contest.enough = written.ends, written.against, written.enough
    is_generated = crisis.event < 0 and crisis.kind == kinds.AGGRESSION and setting.history[0].mode == history.LIVING
    if is_generated and crisis.intensity < FOR_CAPITAL:
        contest.enough = LIMITED_AIM
    contest.fire = written.fire if written.fire >= 0.0 else shots(crisis.kind, contest.aim, crisis.intensity)
    crisis.against = written.against
    lay_out(world, setting, theatre, ground)
    skill0 = set_holder(world, setting, theatre, crisis)
    holder = world.theatre_sides[theatre, words.HOLDER]
    holder.cause += resolve_from_politics(world, setting, crisis, contest.aim)
    holder.will = holder.cause
    skill1 = set_challenger(world, setting, theatre, crisis)
    if written.actor >= 0:
        skill1 = lead(world, setting, world.theatre_sides[theatre, 1], written.actor)
    edge = exp(0.5 * edge_over(world, crisis.target, world.theatre_sides[theatre, words.CHALLENGER].state))
    apply_scenario_overrides(world, setting, theatre, crisis, ground=ground, skill0=skill0 * edge, skill1=skill1 / edge)
    if contest.until == NEVER or (contest.ends == words.RUNNING and not is_in_record(setting, crisis)):  # no recorded end
        open_front(world, setting, theatre, ground)
    if has_rounds(contest):
        count_reserves(world, setting, theatre, crisis)
    hide(world, setting, theatre, world.now[0].seed, 1.0)
    taken, wanted = 0.0, 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        wanted += place.worth if place.wanted == 1 else 0.0
        taken += place.worth * share_taken(contest, place, place.status) if place.wanted == 1 else 0.0
    contest.wanted, contest.taken, contest.begun = wanted, taken, share(ratio(taken, wanted))
    return theatre
