"""Fill the initial world state of a scenario, with one function per mutable table. The pools start empty."""

from sim.rules.script.opcodes import ASK_BASE, SET_BASE
from sim.rules.vocab import history, kinds, theatre
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.readings import AT_DAY
from sim.rules.world.layout import Setting, World
from sim.rules.world.rng import hash_id
from sim.scenario.geography.base_sites import base_site
from sim.scenario.models.card_logic.card_events import TRIGGER_PREFIX
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import PairEntry, Scenario
from sim.scenario.models.series import knots, ordinal, value_on
from sim.scenario.reader.pair_keys import split_pair
from sim.scenario.tables.law import LONG_AGO, NOBODY, fill_law, fill_organisations, fill_seats

MIDDLING = 0.5
"""Default value of a share that has no data."""
AS_DATED = -2
"""Owner code of a map piece that no event has transferred, so that the scenario's dated owner applies."""


def fill_world(world: World, setting: Setting, scenario: Scenario, names: Names) -> None:
    """Fill all mutable tables for the first day. The pools stay empty."""
    _fill_now(world, scenario, names)
    _fill_states(world, scenario)
    _fill_pairs(world, scenario, names)
    fill_organisations(world, scenario, names)
    fill_seats(world, scenario)
    fill_law(world, scenario, names)
    _fill_disputes(world, scenario, names)
    _fill_units(world, scenario, names)
    _fill_bases(world, setting, scenario, names)
    world.events["last_day"] = LONG_AGO
    world.events["cancelled"][: len(names.events)] = [name.startswith(TRIGGER_PREFIX) for name in names.events]  # until a game
    world.due_days["day"] = NEVER
    dated = setting.asked["day"][setting.asked["way"] == AT_DAY]
    world.now["reading_due"] = dated.min(initial=NEVER)
    world.events["chosen"] = -1
    _fill_pieces(world, scenario)
    _fill_actors(world, scenario, names)
    world.now["theatre_due"] = NEVER
    values = [float(value) for value in (*scenario.flags.values(), *scenario.variables.values())]
    world.variables["value"][: len(values)] = values


def _fill_pieces(world: World, scenario: Scenario) -> None:
    """Fill the map pieces. Their owners follow the scenario's dates until an event transfers them."""
    world.pieces["owner"] = world.pieces["control"] = AS_DATED
    # A piece with the number of a state is its whole country (`sim.rules.world.crises.occupation`).
    shown = scenario.map.shown_as.items()
    countries = {pieces[0]: state for state, pieces in shown if len(pieces) == 1 and state not in scenario.map.pieces}
    for index, name in enumerate(scenario.map.pieces):
        world.pieces[index].number = hash_id(countries.get(name, name))


def _fill_actors(world: World, scenario: Scenario, names: Names) -> None:
    """Fill the armed groups. The placeholder row has no fighters."""
    first_day = scenario.span.first.toordinal()
    world.actors["sponsor"] = world.actors["refuge"] = NOBODY
    for index, (name, group) in enumerate(scenario.actors.items()):
        row = world.actors[index]
        row.number = hash_id(name)
        row.sponsor, row.refuge = names.state(group.sponsor), names.state(group.base)
        row.homeland = group.homeland
        row.men = row.strength = group.men
        row.skill, row.cause = theatre.SKILLS[theatre.TROOPS.index(group.troops)], group.cause
        row.since, row.until = ordinal(group.since, first_day), ordinal(group.until, NEVER)
        row.last = first_day


def _fill_now(world: World, scenario: Scenario, names: Names) -> None:
    """Set the clock to the first day."""
    now = world.now[0]
    now.day = now.first_day = now.wake = scenario.span.first.toordinal()
    now.last_day = scenario.span.last.toordinal()
    now.next_serial = 1
    now.focus = names.organisation(scenario.focus)
    now.outcome_state = now.outcome_event = NOBODY


def _fill_states(world: World, scenario: Scenario) -> None:
    """Fill each state's first-day quantities, using defaults for those that a scenario cannot specify."""
    first_day = scenario.span.first.toordinal()
    world.states["heir"], world.transfers["factor"] = NOBODY, 1.0
    for index, (name, state) in enumerate(scenario.states.items()):
        row = world.states[index]
        row.number = hash_id(name)
        row.present = state.appears is None or state.appears <= scenario.span.first
        for quantity in ("population", "gdp", "active_military", "democracy", "stability", "readiness"):
            row[quantity] = value_on(knots(getattr(state, quantity), first_day), first_day)
        row.front = -1
        row.engaged, row.neutral, row.great_power = state.engaged, state.neutral, state.great_power
        row.at_home_since, row.party_army_since = ordinal(state.troops_at_home, 0), ordinal(state.party_army, 0)
        row.legitimacy = row.stability
        row.reputation = MIDDLING
        row.leader_since = first_day


def _fill_pairs(world: World, scenario: Scenario, names: Names) -> None:
    """Fill the bilateral relations. Affinity is symmetric; dependence and grievance are directed."""
    first_day = scenario.span.first.toordinal()
    for first, second, pair in pairs_of(scenario, names):
        there, back = world.pairs[first, second], world.pairs[second, first]
        there.affinity = back.affinity = value_on(knots(pair.affinity, first_day), first_day)
        there.dependence = value_on(knots(pair.dependence, first_day), first_day)
        back.dependence = value_on(knots(pair.dependence_back, first_day), first_day)
        there.grievance, back.grievance = pair.grievance, pair.grievance_back


def _fill_disputes(world: World, scenario: Scenario, names: Names) -> None:
    """Fill the declared disputes. The remaining rows are reserved for disputes left by wars."""
    first_day = scenario.span.first.toordinal()
    table = world.disputes
    table["first"] = table["second"] = NOBODY
    table["since"] = table["until"] = NEVER
    table["last_clash"] = LONG_AGO
    for index, dispute in enumerate(scenario.disputes.values()):
        row = table[index]
        row.number = hash_id("-".join(sorted(dispute.between)))
        row.first, row.second = (names.state(side) for side in dispute.between)
        row.since, row.until = ordinal(dispute.since, first_day), ordinal(dispute.until, NEVER)
        row.severity, row.tension = dispute.severity, dispute.tension
        row.delimited, row.first_initiates = dispute.delimited, dispute.first_initiates
        row.rivals, row.off_territory = dispute.rivals, not dispute.treaty_territory
        row.claim, row.piece = history.CLAIMS.index(dispute.claim or "unstated"), hash_id(dispute.piece) if dispute.piece else 0


def _fill_units(world: World, scenario: Scenario, names: Names) -> None:
    """Fill the units of collective forces. The placeholder row has no owner."""
    first_day = scenario.span.first.toordinal()
    world.contingents["unit"] = world.contingents["lifter"] = NOBODY
    table = world.units
    table["organisation"] = table["owner"] = table["home"] = NOBODY
    table["since"] = table["until"] = NEVER
    for index, (name, unit) in enumerate(scenario.units.items()):
        row = table[index]
        row.number = hash_id(name)
        row.organisation, row.owner = names.organisation(unit.organisation), names.state(unit.owner)
        row.home = names.state(unit.home)
        row.force = kinds.INSTRUMENTS.index(unit.force)
        row.personnel, row.readiness = unit.personnel, unit.readiness
        row.since = ordinal(unit.since, first_day) if unit.formed else NEVER
        row.until = ordinal(unit.until, NEVER)


def _fill_bases(world: World, setting: Setting, scenario: Scenario, names: Names) -> None:
    """Fill the foreign bases. An organisation with index o is stored as holder -2 - o. The placeholder row is closed.

    If an event opens, closes or requests a base, the corresponding date is ignored, because a run may diverge from history.
    """
    steps = setting.instructions
    are_set = steps["op"] == SET_BASE
    opened = steps["a"][(are_set & (steps["b"] == kinds.BASE_OPEN)) | (steps["op"] == ASK_BASE)]
    closed = steps["a"][are_set & (steps["b"] == kinds.BASE_CLOSED)]
    first_day = scenario.span.first.toordinal()
    table = world.bases
    table["host"] = table["holder"] = table["piece"] = NOBODY
    table["since"] = table["until"] = NEVER
    table["status"] = kinds.BASE_CLOSED
    for index, (name, base) in enumerate(scenario.bases.items()):
        row = table[index]
        row.number = hash_id(name)
        row.host = names.state(base.host)
        held_by_state = names.knows("states", base.holder)
        row.holder = names.state(base.holder) if held_by_state else -2 - names.organisation(base.holder)
        row.since, row.until = base.since.toordinal(), ordinal(base.until, NEVER)
        row.personnel, row.combat = base.personnel, base.combat
        row.longitude, row.latitude = base_site(scenario, name)
        row.piece = NOBODY if base.piece is None else names.place("pieces", base.piece)
        row.status = (
            kinds.BASE_NOT_YET if row.since > first_day else kinds.BASE_CLOSED if row.until <= first_day else kinds.BASE_OPEN
        )
        row.since = NEVER if index in opened else row.since
        row.until = NEVER if index in closed else row.until


def pairs_of(scenario: Scenario, names: Names) -> list[tuple[int, int, PairEntry]]:
    """Return each pair as (first state index, second state index, entry)."""
    found = []
    for key, pair in scenario.pairs.items():
        two = split_pair(key, scenario.states)
        if two is None:
            raise AssertionError(f"the pair {key} passed the check of references")
        found.append((names.state(two[0]), names.state(two[1]), pair))
    return found
