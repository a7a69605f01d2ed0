"""The `World` and `Setting` table families. Documentation and tooltips are generated from their field definitions.

All mutable state is in one buffer, so forking is a copy, saving is a write and the digest is a hash. Every field is 8 bytes wide,
so records have no padding and equal states have equal bytes. Data that is constant during a run is in `SETTING`.

An index of -1 means none. Days are ordinals; see `sim.rules.vocab.calendar`.
"""

import numpy as np

from sim.rules.compiler.tables import Tables
from sim.rules.world.fields import Table
from sim.rules.world.parameters import SETTING
from sim.rules.world.records import record
from sim.rules.world.tables.order import WORLD


class World(Tables):
    """The mutable state of a run, as views of one buffer."""

    _fields = tuple(table.name for table in WORLD)
    now: np.ndarray
    states: np.ndarray
    seats: np.ndarray
    organisations: np.ndarray
    charters: np.ndarray
    procedures: np.ndarray
    powers: np.ndarray
    rungs: np.ndarray
    organs: np.ndarray
    disputes: np.ndarray
    crises: np.ndarray
    actors: np.ndarray
    theatres: np.ndarray
    theatre_sides: np.ndarray
    theatre_places: np.ndarray
    formations: np.ndarray
    proposals: np.ndarray
    riders: np.ndarray
    votes: np.ndarray
    decisions: np.ndarray
    deployments: np.ndarray
    contingents: np.ndarray
    positions: np.ndarray
    units: np.ndarray
    bases: np.ndarray
    years: np.ndarray
    year_seats: np.ndarray
    rulings: np.ndarray
    ruling_votes: np.ndarray
    chronicle: np.ndarray
    events: np.ndarray
    due_days: np.ndarray
    pairs: np.ndarray
    stretches: np.ndarray
    pair_stretches: np.ndarray
    variables: np.ndarray
    pieces: np.ndarray
    transfers: np.ndarray
    readings: np.ndarray
    fading: np.ndarray
    retention: np.ndarray
    due_checks: np.ndarray
    bands: np.ndarray
    computed: np.ndarray
    grants: np.ndarray
    scratch: np.ndarray
    governments: np.ndarray
    feuds: np.ndarray
    openings: np.ndarray
    situation: np.ndarray
    spare_situation: np.ndarray
    spare_crises: np.ndarray
    spare_proposals: np.ndarray
    spare_votes: np.ndarray
    spare_deployments: np.ndarray
    spare_contingents: np.ndarray
    deals: np.ndarray
    promises: np.ndarray
    dealings: np.ndarray
    interests: np.ndarray
    goals: np.ndarray
    goal_clock: np.ndarray
    setbacks: np.ndarray
    main_fight: np.ndarray
    places: np.ndarray
    resources: np.ndarray
    routes: np.ndarray
    stocks: np.ndarray
    supplies: np.ndarray
    shipments: np.ndarray
    voyages: np.ndarray
    budgets: np.ndarray
    budget_shares: np.ndarray
    garrisons: np.ndarray
    consulted: np.ndarray
    inquiry: np.ndarray
    questions: np.ndarray
    chances: np.ndarray
    motives: np.ndarray
    question_votes: np.ndarray
    question_deals: np.ndarray
    question_promises: np.ndarray
    advance_answers: np.ndarray
    calendar: np.ndarray
    asks: np.ndarray
    summit_motions: np.ndarray
    outcomes: np.ndarray
    chapters: np.ndarray
    acts: np.ndarray
    plate_steps: np.ndarray
    first_clauses: np.ndarray
    known_risks: np.ndarray
    clauses: np.ndarray
    clause_interests: np.ndarray
    office_risks: np.ndarray
    reals: np.ndarray
    wholes: np.ndarray


class Setting(Tables):
    """The static data of a run, as views of one buffer."""

    _fields = tuple(table.name for table in SETTING)
    parameters: np.ndarray
    traits: np.ndarray
    trends: np.ndarray
    pair_courses: np.ndarray
    pair_trends: np.ndarray
    pair_places: np.ndarray
    hazards: np.ndarray
    script: np.ndarray
    script_parts: np.ndarray
    follows: np.ndarray
    instructions: np.ndarray
    asked: np.ndarray
    checks: np.ndarray
    watched: np.ndarray
    computations: np.ndarray
    levels: np.ndarray
    draws: np.ndarray
    listeners: np.ndarray
    goal_definitions: np.ndarray
    goal_wants: np.ndarray
    resource_counts: np.ndarray
    route_definitions: np.ndarray
    route_states: np.ndarray
    stock_definitions: np.ndarray
    supply_definitions: np.ndarray
    budget_definitions: np.ndarray
    calendar_plan: np.ndarray
    calendar_steps: np.ndarray
    ask_definitions: np.ndarray
    motion_definitions: np.ndarray
    ally_definitions: np.ndarray
    appeal_definitions: np.ndarray
    appeal_terms: np.ndarray
    crisis_definitions: np.ndarray
    step_definitions: np.ndarray
    step_clauses: np.ndarray
    clause_definitions: np.ndarray
    clause_levels: np.ndarray
    clause_stakes: np.ndarray
    office_risk_definitions: np.ndarray
    grounds: np.ndarray
    ground_places: np.ndarray
    fronts: np.ndarray
    roads: np.ndarray
    quantities: np.ndarray
    history: np.ndarray
    recorded: np.ndarray
    pair_reference: np.ndarray
    state_reference: np.ndarray
    reference_inputs: np.ndarray
    consequences: np.ndarray


def dtypes_of(tables: tuple[Table, ...]) -> dict[str, tuple[np.dtype, int]]:
    """Return the dtype and number of dimensions of each table."""
    return {table.name: (record(table), len(table.shape)) for table in tables}


World.register(dtypes_of(WORLD))
Setting.register(dtypes_of(SETTING))
