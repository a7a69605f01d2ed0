"""Static types of the tables and their rows, for annotating compiled functions. The classes are never instantiated.

Generated from the table and parameter definitions. Do not edit: run `python -m sim.rules.engine.write_row_types`.
"""

from typing import Annotated, Protocol, TypeVar

Index = TypeVar("Index", contravariant=True)
Item = TypeVar("Item")


class Rows(Protocol[Index, Item]):
    """A table as compiled code sees it: one index per dimension selects a row."""

    @property
    def shape(self) -> tuple[int, ...]: ...
    def __getitem__(self, index: Index, /) -> Item: ...
    def __setitem__(self, index: Index, value: Item, /) -> None: ...


class NowRow:
    """A row of `world.now`."""

    day: int
    first_day: int
    last_day: int
    seed: int
    fault: int
    fault_day: int
    next_serial: int
    crises_used: int
    proposals_used: int
    decisions_used: int
    deployments_used: int
    deals_used: int
    deals_open: int
    deals_proposed: int
    business_owed: float
    business_done: int
    seats_awaited: int
    wake: int
    events_due: int
    month_due: int
    close_due: int
    chronicle_seen: int
    reading_due: int
    daily_readings: int
    counted_from: int
    script_due: int
    theatre_due: int
    chronicle_written: int
    chronicle_drained: int
    rulings_written: int
    rulings_drained: int
    history_due: int
    election_due: int
    game_began: int
    events_moved: int
    history_year: int
    history_seed: int
    is_watching: int
    history_heard: int
    openings_used: int
    crises_mode: int
    uncertain: int
    next_dated: int
    pressed: int
    highest_exit: float
    highest_application: float
    pairs_fading: int
    focus: int
    states_ended: int
    year_count: int
    orders: int
    heard: int
    over_on: int
    outcome: int
    outcome_state: int
    outcome_event: int
    settling: int


class StateRow:
    """A row of `world.states`."""

    number: int
    present: int
    ended: int
    ended_on: int
    heir: int
    name_number: int
    flag_number: int
    population: float
    gdp: float
    active_military: float
    democracy: float
    stability: float
    readiness: float
    engaged: float
    demobilising: float
    guarding: float
    defeat: float
    fell_on: int
    successor_due: int
    front: int
    legitimacy: float
    reputation: float
    boldness: float
    treasury: float
    influence: float
    troops_abroad: float
    outside_patron: float
    leader_since: int
    victors_sponsor: int
    played: int
    protest: float
    neutral: int
    great_power: int
    at_home_since: int
    party_army_since: int
    occupied: int
    stood_down: float


class SeatRow:
    """A row of `world.seats`."""

    status: int
    since: int
    joined: int
    ratify_on: int
    leaves_on: int
    weight: float
    dues_share: float
    arrears: float
    pays: int
    vote_lost: int
    opinion: float
    grievance: float
    attachment: float
    breaches: int
    signed_force: int
    case_by_case: int
    asked: int
    helped: int
    asked_before: int
    helped_before: int
    troops_granted: int
    boycott: float
    boycott_until: int
    moved_on: int
    vetoes: int
    sits_in: int
    closed: int
    upheld: int


class OrganisationRow:
    """A row of `world.organisations`."""

    number: int
    kind: int
    present: int
    in_force: int
    credibility: float
    cohesion: float
    interoperability: float
    leading: int
    absent_leader: int
    chair: int
    chair_until: int
    secretary: int
    secretary_until: int
    next_renewal: int
    next_session: int
    budget_paid: float
    rotation: int
    force_created: int
    peacekeepers_created: int
    channel: float
    air_defence: float
    arms_discount: float
    appeal_habit: float
    help_habit: float


class CharterRow:
    """A row of `world.charters`."""

    other_alliances: int
    peace: int
    evidence: float
    arbiter: int
    base_consent: int
    term_years: float
    renewed_by_signature: int
    exit_months: float
    ratification_months: float
    ratification_needed: int
    open_to_others: int
    may_freeze: int
    arrears_years: float
    days: float
    mandate_days: float
    chair_months: float
    secretary_years: float
    session_month: int
    leader_pays: float
    no_exit: int
    observers_may: int
    partners_may: int
    needs: int
    contestable: int
    dissent: int
    force_men: float
    force_readiness: float
    force_station: int


class ProcedureRow:
    """A row of `world.procedures`."""

    rule: int
    majority: float
    quorum: float
    limited_format: int
    absence_blocks: int
    parties_vote: int
    abstention_counts: int
    veto: int
    great_powers_veto: int
    aggressor_barred: int
    organ: int


class PowerRow:
    """A row of `world.powers`."""

    measures: int
    needs: int
    organ: int


class RungRow:
    """A row of `world.rungs`."""

    rung: int


class OrganRow:
    """A row of `world.organs`."""

    seats: int
    months: float
    until: int
    turn: int
    always: int
    may: int
    may_propose: int


class DisputeRow:
    """A row of `world.disputes`."""

    number: int
    first: int
    second: int
    since: int
    until: int
    severity: float
    delimited: int
    tension: float
    usual_tension: float
    last_clash: int
    first_initiates: int
    rivals: int
    off_territory: int
    claim: int
    piece: int
    first_guards: float
    second_guards: float
    first_edge: float


class CrisisRow:
    """A row of `world.crises`."""

    serial: int
    stage: int
    kind: int
    target: int
    aggressor: int
    intensity: float
    peak: float
    external: float
    clarity: float
    treaty_territory: int
    delimited: int
    self_inflicted: int
    event: int
    dispute: int
    opened: int
    until: int
    decay: float
    occasion: int
    appeal: int
    organisation: int
    sought: int
    needed: int
    granted: int
    granted_elsewhere: int
    granted_so_far: int
    first_asked: int
    asked_below: int
    ruling: int
    mandated: int
    host_consents: int
    reviewed: int
    appeals: int
    settled: int
    owed: int
    against: int
    unheard: int
    ground: int
    theatre: int
    outcome: int
    stationed: float
    stationed_by: int
    idle_troops: float
    target_away: float
    aggressor_away: float
    refused_by: int
    second_appeal: int
    places_lost: int
    price: float
    tired_ally: int
    is_price_of_caveat: int
    force_at_a_price: int


class ActorRow:
    """A row of `world.actors`."""

    number: int
    sponsor: int
    refuge: int
    men: float
    strength: float
    skill: float
    cause: float
    homeland: int
    since: int
    until: int
    last: int


class TheatreRow:
    """A row of `world.theatres`."""

    crisis: int
    kind: int
    event: int
    occasion: int
    aim: int
    outcome: int
    ends: int
    until: int
    against: int
    opened: int
    next_turn: int
    turn: int
    quiet: int
    commands: int
    offer: int
    modest: int
    minority: int
    level: float
    begun: float
    enough: float
    fire: float
    fed: float
    supplied: int
    mediation: float
    shield: float
    answered: int
    is_front: int
    objective: int
    plan: int
    staff_plan: int
    rally: int
    next_step: int
    moved_on: int
    captured_on: int
    attacked_on: int
    regained_on: int
    deepest: float
    most_occupied: float
    round_on: int
    patron: int
    patron_army: float
    patron_first: float
    has_patron_raised: int
    patron_stake: float
    patron_lift: float
    held_fire: int
    has_ceasefire: int
    has_expedition: int
    mobilising: float
    need: float
    margin: float
    relieved: float
    changed_odds: float
    is_hastened: int
    rival: float
    reach: float
    expected: float
    surprise: float
    standoff: int
    reacts_on: int
    feared: float
    withdraws: float
    presses: float
    taken: float
    wanted: float
    dead: float
    civilians: float
    own_dead: float


class TheatreSideRow:
    """A row of `world.theatre_sides`."""

    state: int
    actor: int
    will: float
    cause: float
    moved_by_ground: float
    moved_by_losses: float
    moved_by_allies: float
    men: float
    start: float
    reserve: float
    called: float
    announced: float
    has_escalated: int
    has_widened: int
    is_wave_new: int
    called_on: int
    course: int
    reason: int
    least_zeal: float
    most_zeal: float
    is_led: int
    away: float
    distant: float
    flow: float
    lost: float
    strike: float
    power: float
    allied: float
    help: float
    target: int
    shown: int
    odds: float
    gap: int


class TheatrePlaceRow:
    """A row of `world.theatre_places`."""

    number: int
    kind: int
    longitude: float
    latitude: float
    status: int
    wanted: int
    kept: int
    behind: int
    use: int
    worth: float
    cover: float
    people: float
    inhabitants: float
    piece: int
    km: float
    gained: float
    advance: float
    has_fallen: int
    dug: float
    guests: float
    guard0: float
    guard1: float
    strike0: float
    strike1: float
    between: float
    watch: float
    men0: float
    men1: float
    toll0: float
    toll1: float


class FormationRow:
    """A row of `world.formations`."""

    owner: int
    deployment: int
    side: int
    guest: int
    stationed: int
    opposes: int
    may_assault: int
    garrison: int
    ordered: int
    place: int
    stood: int
    marched: float
    depth: float
    task: int
    promised: int
    arrives: int
    complete: int
    present: float
    notice: int
    lag: int
    first: float
    standby: float
    rate: float
    second_rate: float
    second_lag: int
    detached: float
    detached_lag: int
    detached_first: float
    detached_standby: float
    detached_rate: float
    detached_second_rate: float
    detached_second_lag: int
    en_route: float
    by_road: int
    leaves: int
    caveat: int
    might: float
    men: float
    skill: float
    ready: float
    tempo: float
    lost: float


class ProposalRow:
    """A row of `world.proposals`."""

    serial: int
    stage: int
    organisation: int
    matter: int
    instrument: int
    sought: int
    crisis: int
    target: int
    proposer: int
    subject: int
    value: float
    burden: float
    opened: int
    deadline: int
    attempt: int
    verdict: int
    reason: int
    article: int
    occasion: int
    organ: int
    business: int
    claim: int
    riders: int
    holdout: int


class RiderRow:
    """A row of `world.riders`."""

    clause: int
    value: float


class VoteRow:
    """A row of `world.votes`."""

    choice: int
    chosen_by: int
    probability: float
    utility: float
    lobbied: float
    pays: float
    pledge: float
    own_motive: float
    deed: int
    deed_day: int
    front: int
    beneficiary: int
    patron: int
    on_claim: int
    treaty_gain: float
    is_obliged: int
    term_habit: float
    term_solidarity: float
    term_shared_threat: float
    term_patrons_pull: float
    term_ties_to_aggressor: float
    term_sovereignty: float
    term_cost: float
    term_overstretch: float
    term_opinion: float
    term_legality: float
    term_credibility: float
    term_reciprocity: float
    term_prospects: float
    term_entrapment: float
    term_anticipation: float
    term_interest: float
    term_promises: float
    term_character: float
    term_weariness: float
    term_treaty: float


class DecisionRow:
    """A row of `world.decisions`."""

    serial: int
    state: int
    kind: int
    subject: int
    organisation: int
    opened: int
    deadline: int
    legal: int
    whom: int
    option: int
    value: float
    chosen_by: int
    probability: float


class DeploymentRow:
    """A row of `world.deployments`."""

    serial: int
    stage: int
    organisation: int
    instrument: int
    crisis: int
    event: int
    host: int
    task: int
    decided: int
    arrives: int
    mandate_until: int
    leaves: int
    gone: int
    troops: float
    planned: float
    peak: float
    cost: float
    occasion: int
    side: int
    has_priced: int
    awaited_decision: int
    is_half_there: int


class ContingentRow:
    """A row of `world.contingents`."""

    asked: float
    quota: float
    troops: float
    from_units: float
    obedience: float
    arrives: int
    probability: float
    answer: int
    complete: int
    present: float
    notice: int
    lag: int
    first: float
    standby: float
    rate: float
    second_rate: float
    second_lag: int
    detached: float
    detached_lag: int
    detached_first: float
    detached_standby: float
    detached_rate: float
    detached_second_rate: float
    detached_second_lag: int
    unreported: float
    caveat: int
    caveat_ordered: int
    route: int
    origin: int
    unit: int
    lifter: int


class PositionRow:
    """A row of `world.positions`."""

    excluded_below: float
    excluded_above: float
    deed: int
    entry: float
    asked_alone: int
    appeased: float
    dead: float
    has_priced_staying: int
    would_add: float
    weariness: float
    has_made_peace: int
    has_priced_caveat: int


class UnitRow:
    """A row of `world.units`."""

    number: int
    organisation: int
    owner: int
    force: int
    personnel: float
    since: int
    until: int
    readiness: float
    home: int


class BaseRow:
    """A row of `world.bases`."""

    number: int
    host: int
    holder: int
    piece: int
    since: int
    until: int
    personnel: float
    combat: float
    status: int
    requested: int
    longitude: float
    latitude: float


class YearRow:
    """A row of `world.years`."""

    year: int
    crises: int
    appeals: int
    granted_words: int
    granted_mission: int
    granted_aid: int
    granted_force: int
    refused: int
    deployments: int
    troops_peak: float
    deployment_days: float
    credibility: float
    cohesion: float
    interoperability: float
    members: int
    drugs_seized: float
    unit_cost: float
    deployment_cost: float
    members_lost: int


class YearSeatRow:
    """A row of `world.year_seats`."""

    status: int
    opinion: float
    grievance: float
    stability: float


class RulingRow:
    """A row of `world.rulings`."""

    serial: int
    day: int
    organisation: int
    matter: int
    event: int
    crisis_kind: int
    target: int
    aggressor: int
    sought: int
    instrument: int
    verdict: int
    reason: int
    article: int
    yes: int
    no: int
    abstain: int
    absent: int
    barred: int
    attempt: int
    last: int
    crisis: int
    asked_on: int
    subject: int
    value: float
    business: int
    claim: int
    riders: int
    holdout: int


class RulingVoteRow:
    """A row of `world.ruling_votes`."""

    choice: int
    chosen_by: int
    probability: float
    utility: float
    lobbied: float
    pays: float
    pledge: float
    own_motive: float
    deed: int
    deed_day: int
    front: int
    beneficiary: int
    patron: int
    on_claim: int
    treaty_gain: float
    is_obliged: int
    term_habit: float
    term_solidarity: float
    term_shared_threat: float
    term_patrons_pull: float
    term_ties_to_aggressor: float
    term_sovereignty: float
    term_cost: float
    term_overstretch: float
    term_opinion: float
    term_legality: float
    term_credibility: float
    term_reciprocity: float
    term_prospects: float
    term_entrapment: float
    term_anticipation: float
    term_interest: float
    term_promises: float
    term_character: float
    term_weariness: float
    term_treaty: float


class ChronicleRow:
    """A row of `world.chronicle`."""

    serial: int
    day: int
    kind: int
    who: int
    whom: int
    organisation: int
    subject: int
    detail: int
    value: float
    crisis: int
    motion: int
    event: int


class EventRow:
    """A row of `world.events`."""

    fired: int
    last_day: int
    was_true: int
    fell_away: int
    cancelled: int
    averted: int
    moved_by: int
    waited: float
    crisis: int
    chosen: int
    granted: int
    outcome: int
    defenders: float
    attackers: float
    help: float


class DueDayRow:
    """A row of `world.due_days`."""

    day: int


class PairRow:
    """A row of `world.pairs`."""

    affinity: float
    dependence: float
    grievance: float
    debt: float
    deed: int
    deed_day: int
    deed_worth: float
    pressure: float
    threat: float
    recognition: int
    stance: float
    invaders: float


class StretchRow:
    """A row of `world.stretches`."""

    until: int
    since: int
    documented: int
    value: float
    slope: float
    lasting: float


class PairStretchRow:
    """A row of `world.pair_stretches`."""

    until: int
    since: int
    documented: int
    value: float
    slope: float
    lasting: float
    turned: float
    bound_side: int
    bound: float


class VariableRow:
    """A row of `world.variables`."""

    value: float


class PieceRow:
    """A row of `world.pieces`."""

    number: int
    owner: int
    control: int
    owned_since: int
    held_since: int


class TransferRow:
    """A row of `world.transfers`."""

    factor: float
    added: float


class ReadingRow:
    """A row of `world.readings`."""

    value: float
    weeks: int
    taken: int


class FadingRow:
    """A row of `world.fading`."""

    first: int
    second: int


class RetentionRow:
    """A row of `world.retention`."""

    pair_grievance: float
    debt: float
    pressure: float
    seat_grievance: float
    protest: float
    engaged: float
    skill: float
    tension: float
    boldness: float
    treasury: float
    influence: float


class DueCheckRow:
    """A row of `world.due_checks`."""

    flag: int


class BandRow:
    """A row of `world.bands`."""

    word: int
    seen: float
    low: float
    high: float


class ComputedRow:
    """A row of `world.computed`."""

    value: float


class GrantRow:
    """A row of `world.grants`."""

    granted: int


class ScratchRow:
    """A row of `world.scratch`."""

    value: float


class GovernmentRow:
    """A row of `world.governments`."""

    regime: int
    regime_set_on: int
    leader_born: int
    orientation: float
    on_record: int
    is_ahead: int
    on_course: int
    left_course_on: int
    recorded_regime: int
    recorded_turn: float
    named_until: int
    is_observed: int
    usual_lean: float
    usual_strength: float
    last_democracy: float
    next_election: int
    term_years: int
    term_limit: int
    term: int
    fall_heat: float
    rising_heat: float
    coup_heat: float
    last_fall: int
    last_conflict: int
    income: float
    prices: float
    growth: float
    usual_legitimacy: float
    usual_stability: float
    lost_on: int
    lost_by: int
    character_since: int
    character: int
    applied_turn: float
    regime_left: int
    hardness: float
    turn: float
    loyalty: float
    appeals_ended_on: int
    defected_from: int
    is_watched: int
    noted_hardness: float
    deed: int
    victim: int


class FeudRow:
    """A row of `world.feuds`."""

    heat: float
    last_attack: int
    ended_by: int
    ended_on: int
    war_ended_on: int
    affinity: float
    bases: float
    alliance: int
    menace: float


class OpeningRow:
    """A row of `world.openings`."""

    day: int
    risk: int
    first: int
    second: int
    draw: float


class SituationRow:
    """A row of `world.situation`."""

    land_border: float
    sea_border: float
    great_powers: float
    deterrent: float
    friendship: float
    rivals: float
    disputed: float
    gravity: float
    tension: float
    power_share: float
    heat: float
    peace_years: float
    democracy: float
    own_conflict: float
    defeat: float
    turmoil: float
    estrangement: float
    hardness: float
    allies_share: float
    belief: float


class DealRow:
    """A row of `world.deals`."""

    number: int
    stage: int
    giver: int
    taker: int
    proposer: int
    organisation: int
    money: float
    opened: int
    finished: int
    first_serial: int
    probability: float
    motive_worth: float
    motive_reluctance: float
    motive_leverage: float
    motive_relations: float


class PromiseRow:
    """A row of `world.promises`."""

    term: int
    debtor: int
    creditor: int
    subject: int
    value: float
    status: int
    due: int
    compensated: float
    worth: float


class DealingRow:
    """A row of `world.dealings`."""

    made: int
    kept: int
    broken: int
    paid: float
    received: float
    tabled_on: int
    visits_full_on: int


class InterestRow:
    """A row of `world.interests`."""

    kind: int
    subject: int
    value: float
    weight: float


class GoalRow:
    """A row of `world.goals`."""

    number: int
    definition: int
    result: int
    since: int
    due: int
    decided: int
    rival: int
    value: float


class GoalClockRow:
    """A row of `world.goal_clock`."""

    began: int
    round_ends: int
    next_ends: int
    me: int
    rival: int


class SetbackRow:
    """A row of `world.setbacks`."""

    overthrown: int
    lost_land: int
    soldiers_lost: float
    ground_lost: float
    fight_soldiers_lost: float


class MainFightRow:
    """A row of `world.main_fight`."""

    number: int
    crisis: int
    troops: float
    army: float
    recalled: float
    army_lost: float
    ground_lost: float
    ground_taken: float
    deaths: float
    judges_until: int
    judged_on: int
    has_gauges: int


class PlaceRow:
    """A row of `world.places`."""

    number: int
    is_town: int
    longitude: float
    latitude: float
    same_as: int
    lost: int
    fell_with_government: int


class ResourceRow:
    """A row of `world.resources`."""

    lift: float
    lift_used: float
    lift_free: float
    lift_wanted: float
    lift_for_troops: float
    lift_reserved: float
    lift_held: float
    troops_commanded: float
    most_back_pay: float


class RouteRow:
    """A row of `world.routes`."""

    days: float
    is_open: int


class StockRow:
    """A row of `world.stocks`."""

    amount: float
    capacity: float
    use: float
    is_empty: int


class SupplyRow:
    """A row of `world.supplies`."""

    lift: float
    served: float
    is_active: int
    is_assignable: int
    is_manual: int
    extra: float
    assigned: float
    promised: float
    shipped: float
    committed_until: int
    ordered_until: int


class ShipmentRow:
    """A row of `world.shipments`."""

    load: float


class VoyageRow:
    """A row of `world.voyages`."""

    deployment: int
    origin: int
    route: int
    troops: float
    waiting: float


class BudgetRow:
    """A row of `world.budgets`."""

    balance: float
    revenue: float
    spending: float
    income: float
    outlays: float
    funded: float
    goodwill: float
    may_withhold: int
    may_hand_over: int


class BudgetShareRow:
    """A row of `world.budget_shares`."""

    contribution: float
    withheld: float
    transfer: float
    step: float
    transfer_fixed_until: int
    payment_fixed_until: int


class GarrisonRow:
    """A row of `world.garrisons`."""

    location: int
    commander: int
    payer: int
    troops: float
    pay: float
    patience: float
    back_pay: float
    paid_by_other: float
    rank: int
    establishment: float
    fixed_until: int
    budget: int
    deduction: float
    deducted: float


class ConsultedRow:
    """A row of `world.consulted`."""

    kinds: int


class InquiryRow:
    """A row of `world.inquiry`."""

    count: int
    skipped: int
    current: int


class QuestionRow:
    """A row of `world.questions`."""

    kind: int
    state: int
    subject: int
    whom: int
    organisation: int
    serial: int
    legal: int
    value: float


class ChanceRow:
    """A row of `world.chances`."""

    probability: float


class MotiveRow:
    """A row of `world.motives`."""

    weight: float


class AdvanceAnswerRow:
    """A row of `world.advance_answers`."""

    day: int
    kind: int
    state: int
    subject: int
    whom: int
    option: int


class CalendarRow:
    """A row of `world.calendar`."""

    stage: int
    state: int
    due: int
    next_step: int
    pending: int
    defender: int
    courted: int
    plot: int
    plot_effort: float
    has_flown: int
    is_rebuffed: int
    chance: float
    chapter: int
    tour: int
    wear: float
    announced: int
    act: int
    tabled: int
    motion: int


class AskRow:
    """A row of `world.asks`."""

    status: int
    since: int
    is_outbid: int
    won: float


class SummitMotionRow:
    """A row of `world.summit_motions`."""

    passed: int
    is_on_agenda: int
    dealings: int


class OutcomeRow:
    """A row of `world.outcomes`."""

    security: float
    office: float
    independence: float
    troops_away: float
    change_of_mind: float
    has_spoken: int
    has_heard_rival: int
    saved_stance: float
    saved_debt: float
    cost_of_war: float
    tokens: float
    was_ally: int
    assent: float
    demand: int
    is_paid: int


class ChapterRow:
    """A row of `world.chapters`."""

    objector: int
    bill: float
    is_long: int
    is_pledged: int
    choice: int
    sent: float
    earned: float
    is_forfeited: int
    dead_before: float
    casualties: float
    ground_lost: float


class ActRow:
    """A row of `world.acts`."""

    crisis: int
    kept: float


class PlateStepRow:
    """A row of `world.plate_steps`."""

    in_force: int


class FirstClauseRow:
    """A row of `world.first_clauses`."""

    value: float


class KnownRiskRow:
    """A row of `world.known_risks`."""

    legal_case: int
    event: int
    target: int
    foe: int


class ClauseRow:
    """A row of `world.clauses`."""

    organisation: int
    variable: int
    levels: int
    open_levels: int
    closed_until: int


class ClauseInterestRow:
    """A row of `world.clause_interests`."""

    worth: float


class OfficeRiskRow:
    """A row of `world.office_risks`."""

    state: int
    chance: float


class WorldTables(Protocol):
    """The tables of a `World`. Annotate with `WorldRows`."""

    @property
    def now(self) -> Rows[int, NowRow]: ...
    @property
    def states(self) -> Rows[int, StateRow]: ...
    @property
    def seats(self) -> Rows[tuple[int, int], SeatRow]: ...
    @property
    def organisations(self) -> Rows[int, OrganisationRow]: ...
    @property
    def charters(self) -> Rows[int, CharterRow]: ...
    @property
    def procedures(self) -> Rows[tuple[int, int], ProcedureRow]: ...
    @property
    def powers(self) -> Rows[tuple[int, int], PowerRow]: ...
    @property
    def rungs(self) -> Rows[tuple[int, int], RungRow]: ...
    @property
    def organs(self) -> Rows[tuple[int, int], OrganRow]: ...
    @property
    def disputes(self) -> Rows[int, DisputeRow]: ...
    @property
    def crises(self) -> Rows[int, CrisisRow]: ...
    @property
    def actors(self) -> Rows[int, ActorRow]: ...
    @property
    def theatres(self) -> Rows[int, TheatreRow]: ...
    @property
    def theatre_sides(self) -> Rows[tuple[int, int], TheatreSideRow]: ...
    @property
    def theatre_places(self) -> Rows[tuple[int, int], TheatrePlaceRow]: ...
    @property
    def formations(self) -> Rows[tuple[int, int], FormationRow]: ...
    @property
    def proposals(self) -> Rows[int, ProposalRow]: ...
    @property
    def riders(self) -> Rows[tuple[int, int], RiderRow]: ...
    @property
    def votes(self) -> Rows[tuple[int, int], VoteRow]: ...
    @property
    def decisions(self) -> Rows[int, DecisionRow]: ...
    @property
    def deployments(self) -> Rows[int, DeploymentRow]: ...
    @property
    def contingents(self) -> Rows[tuple[int, int], ContingentRow]: ...
    @property
    def positions(self) -> Rows[tuple[int, int], PositionRow]: ...
    @property
    def units(self) -> Rows[int, UnitRow]: ...
    @property
    def bases(self) -> Rows[int, BaseRow]: ...
    @property
    def years(self) -> Rows[int, YearRow]: ...
    @property
    def year_seats(self) -> Rows[tuple[int, int], YearSeatRow]: ...
    @property
    def rulings(self) -> Rows[int, RulingRow]: ...
    @property
    def ruling_votes(self) -> Rows[tuple[int, int], RulingVoteRow]: ...
    @property
    def chronicle(self) -> Rows[int, ChronicleRow]: ...
    @property
    def events(self) -> Rows[int, EventRow]: ...
    @property
    def due_days(self) -> Rows[int, DueDayRow]: ...
    @property
    def pairs(self) -> Rows[tuple[int, int], PairRow]: ...
    @property
    def stretches(self) -> Rows[tuple[int, int], StretchRow]: ...
    @property
    def pair_stretches(self) -> Rows[int, PairStretchRow]: ...
    @property
    def variables(self) -> Rows[int, VariableRow]: ...
    @property
    def pieces(self) -> Rows[int, PieceRow]: ...
    @property
    def transfers(self) -> Rows[tuple[int, int], TransferRow]: ...
    @property
    def readings(self) -> Rows[int, ReadingRow]: ...
    @property
    def fading(self) -> Rows[int, FadingRow]: ...
    @property
    def retention(self) -> Rows[int, RetentionRow]: ...
    @property
    def due_checks(self) -> Rows[int, DueCheckRow]: ...
    @property
    def bands(self) -> Rows[int, BandRow]: ...
    @property
    def computed(self) -> Rows[int, ComputedRow]: ...
    @property
    def grants(self) -> Rows[tuple[int, int], GrantRow]: ...
    @property
    def scratch(self) -> Rows[int, ScratchRow]: ...
    @property
    def governments(self) -> Rows[int, GovernmentRow]: ...
    @property
    def feuds(self) -> Rows[tuple[int, int], FeudRow]: ...
    @property
    def openings(self) -> Rows[int, OpeningRow]: ...
    @property
    def situation(self) -> Rows[int, SituationRow]: ...
    @property
    def spare_situation(self) -> Rows[int, SituationRow]: ...
    @property
    def spare_crises(self) -> Rows[int, CrisisRow]: ...
    @property
    def spare_proposals(self) -> Rows[int, ProposalRow]: ...
    @property
    def spare_votes(self) -> Rows[tuple[int, int], VoteRow]: ...
    @property
    def spare_deployments(self) -> Rows[int, DeploymentRow]: ...
    @property
    def spare_contingents(self) -> Rows[tuple[int, int], ContingentRow]: ...
    @property
    def deals(self) -> Rows[int, DealRow]: ...
    @property
    def promises(self) -> Rows[tuple[int, int], PromiseRow]: ...
    @property
    def dealings(self) -> Rows[int, DealingRow]: ...
    @property
    def interests(self) -> Rows[tuple[int, int], InterestRow]: ...
    @property
    def goals(self) -> Rows[tuple[int, int], GoalRow]: ...
    @property
    def goal_clock(self) -> Rows[int, GoalClockRow]: ...
    @property
    def setbacks(self) -> Rows[int, SetbackRow]: ...
    @property
    def main_fight(self) -> Rows[int, MainFightRow]: ...
    @property
    def places(self) -> Rows[int, PlaceRow]: ...
    @property
    def resources(self) -> Rows[int, ResourceRow]: ...
    @property
    def routes(self) -> Rows[int, RouteRow]: ...
    @property
    def stocks(self) -> Rows[int, StockRow]: ...
    @property
    def supplies(self) -> Rows[int, SupplyRow]: ...
    @property
    def shipments(self) -> Rows[tuple[int, int], ShipmentRow]: ...
    @property
    def voyages(self) -> Rows[tuple[int, int], VoyageRow]: ...
    @property
    def budgets(self) -> Rows[int, BudgetRow]: ...
    @property
    def budget_shares(self) -> Rows[tuple[int, int], BudgetShareRow]: ...
    @property
    def garrisons(self) -> Rows[int, GarrisonRow]: ...
    @property
    def consulted(self) -> Rows[int, ConsultedRow]: ...
    @property
    def inquiry(self) -> Rows[int, InquiryRow]: ...
    @property
    def questions(self) -> Rows[int, QuestionRow]: ...
    @property
    def chances(self) -> Rows[tuple[int, int], ChanceRow]: ...
    @property
    def motives(self) -> Rows[tuple[int, int], MotiveRow]: ...
    @property
    def question_votes(self) -> Rows[int, VoteRow]: ...
    @property
    def question_deals(self) -> Rows[int, DealRow]: ...
    @property
    def question_promises(self) -> Rows[tuple[int, int], PromiseRow]: ...
    @property
    def advance_answers(self) -> Rows[int, AdvanceAnswerRow]: ...
    @property
    def calendar(self) -> Rows[int, CalendarRow]: ...
    @property
    def asks(self) -> Rows[int, AskRow]: ...
    @property
    def summit_motions(self) -> Rows[int, SummitMotionRow]: ...
    @property
    def outcomes(self) -> Rows[int, OutcomeRow]: ...
    @property
    def chapters(self) -> Rows[int, ChapterRow]: ...
    @property
    def acts(self) -> Rows[int, ActRow]: ...
    @property
    def plate_steps(self) -> Rows[int, PlateStepRow]: ...
    @property
    def first_clauses(self) -> Rows[tuple[int, int], FirstClauseRow]: ...
    @property
    def known_risks(self) -> Rows[int, KnownRiskRow]: ...
    @property
    def clauses(self) -> Rows[int, ClauseRow]: ...
    @property
    def clause_interests(self) -> Rows[tuple[int, int, int], ClauseInterestRow]: ...
    @property
    def office_risks(self) -> Rows[int, OfficeRiskRow]: ...
    @property
    def reals(self) -> Rows[int, float]: ...
    @property
    def wholes(self) -> Rows[int, int]: ...


WorldRows = Annotated[WorldTables, "World"]


class ParameterRow:
    """A row of `setting.parameters`."""

    planned_peacekeepers: float
    planned_rapid_reaction: float
    planned_collective_defence: float
    planned_odds: float
    planned_between: float
    planned_battalion: float
    planned_relief_share: float
    ad_hoc_contingent: float
    mobilisation_cost: float
    organisation_budget: float
    rival_affinity: float
    ballot_rounding: float
    strength_of_recall: float
    strength_of_travel_ban: float
    strength_of_arms_ban: float
    strength_of_trade_ban: float
    settlement_months: float
    boycott_months: float
    session_month_day: float
    lobby_debt: float
    postponement_cost: float
    postponement_days: float
    lowest_burden: float
    reward_share: float
    reward_debt: float
    reward_affinity: float
    pressure_grievance: float
    pressure_affinity: float
    mediation_cost: float
    mediation_success: float
    mediation_effect: float
    readiness_cost: float
    affinity_pull: float
    pair_grievance_half_life: float
    debt_half_life: float
    pressure_half_life: float
    pressure_floor: float
    hostile_below: float
    fear_distance: float
    fear_of_dispute: float
    fear_of_attack: float
    balancing_rate: float
    cohesion_pull: float
    cohesion_boycott: float
    cohesion_grievance: float
    credibility_pull: float
    credibility_base: float
    credibility_of_cohesion: float
    credibility_of_command: float
    credibility_of_air_defence: float
    credibility_overstretch: float
    opinion_pull: float
    opinion_credibility: float
    opinion_grievance: float
    opinion_affinity: float
    seat_grievance_half_life: float
    protest_half_life: float
    protest_discontent: float
    protest_told: float
    stability_pull: float
    stability_protest: float
    stability_crisis: float
    legitimacy_pull: float
    legitimacy_floor: float
    legitimacy_democracy: float
    intervention_host_cost: float
    intervention_sender_cost: float
    intervention_protest: float
    readiness_pull: float
    readiness_rest: float
    readiness_discount: float
    readiness_drill: float
    readiness_abroad: float
    readiness_war: float
    war_binding: float
    insurgency_binding: float
    engaged_pull: float
    engaged_half_life: float
    engaged_floor: float
    skill_half_life: float
    clash_boldness: float
    clash_tension: float
    clash_strength: float
    deterrence: float
    deterrence_air_defence: float
    deterrence_command: float
    tension_half_life: float
    tension_floor: float
    tension_clash: float
    hazard_instability: float
    hazard_protest: float
    hazard_channel: float
    intensity_spread: float
    drawn_clarity: float
    disputed_clarity: float
    decay_attack: float
    decay_unrest: float
    decay_insurgency: float
    decay_terror: float
    decay_trafficking: float
    decay_disaster: float
    crisis_over: float
    aid_relief: float
    wound_grievance: float
    wound_affinity: float
    review_weeks: float
    escalation_step: float
    escalation_evidence: float
    clash_to_war: float
    rupture_intensity: float
    rupture_grievance: float
    stand_down_keeps: float
    stand_down_days: float
    appeal_again_days: float
    appeals_most: float
    appeal_again_intensity: float
    appeal_again_rising: float
    losing_will: float
    losing_appeal_days: float
    losing_appeals: float
    mobilisation_days: float
    mobilisation_unready: float
    lift_speed: float
    lift_capacity: float
    lift_others: float
    upkeep_cost: float
    withdrawal_days: float
    relief_crime: float
    relief_disaster: float
    half_force_crime: float
    half_force_disaster: float
    off_task: float
    under_control: float
    winding_down_days: float
    watch_over_peace: float
    seizure_tonnes: float
    credibility_kept: float
    credibility_refused: float
    domestic_duty: float
    credibility_silent: float
    silent_grievance: float
    soft_stake: float
    refused_grievance: float
    claim_at_home: float
    claim_off_territory: float
    helped_relief: float
    refused_opinion: float
    helped_opinion: float
    watching_opinion: float
    refused_affinity: float
    helped_affinity: float
    refused_boldness: float
    helped_boldness: float
    boldness_half_life: float
    favour_of_vote: float
    favour_of_troops: float
    favour_of_backing: float
    slight_of_standing_aside: float
    slight_of_vote: float
    slight_of_breach: float
    slight_of_troops: float
    reputation_kept: float
    reputation_shirked: float
    treasury_share: float
    treasury_years: float
    treasury_half_life: float
    influence_half_life: float
    influence_of_chair: float
    influence_regain: float
    influence_of_size: float
    influence_most: float
    influence_small: float
    pressure_damage: float
    pressure_price: float
    pressure_unrest: float
    pressure_wear: float
    discount_price: float
    weight_consultation: float
    weight_statement: float
    weight_mission: float
    weight_material_aid: float
    weight_peacekeepers: float
    weight_rapid_reaction_force: float
    weight_collective_defence: float
    weight_membership: float
    weight_sanctions: float
    weight_amendment: float
    weight_recognition: float
    weight_foreign_base: float
    vote_habit: float
    vote_habit_rung: float
    vote_own_case: float
    vote_solidarity: float
    vote_shared_threat: float
    vote_contagion: float
    vote_patrons_pull: float
    vote_ties_to_aggressor: float
    vote_ties_unweighed: float
    vote_trade_with_aggressor: float
    vote_sovereignty: float
    vote_recognition_precedent: float
    vote_next_in_line: float
    vote_rival_base: float
    vote_meddling: float
    vote_cost: float
    vote_price: float
    vote_idle: float
    vote_prospects: float
    vote_entrapment: float
    vote_anticipation: float
    vote_overstretch: float
    vote_opinion: float
    vote_legality_unweighed: float
    vote_legality: float
    legality_off_territory: float
    legality_undelimited: float
    legality_self_inflicted: float
    legality_uncovered: float
    vote_credibility: float
    abandonment_floor: float
    vote_reciprocity: float
    vote_grievance: float
    vote_disaffection: float
    vote_lobbying: float
    vote_abstain_band: float
    vote_unbound: float
    vote_plainly: float
    vote_resolve: float
    vote_pull_scale: float
    distance_scale: float
    appeal_habit: float
    appeal_need: float
    appeal_modesty: float
    appeal_credibility: float
    appeal_pride: float
    appeal_patron: float
    appeal_grievance: float
    appeal_self_inflicted: float
    appeal_off_territory: float
    appeal_between_members: float
    appeal_closedness: float
    appeal_confession: float
    appeal_forsaken: float
    appeal_outside: float
    appeal_client: float
    appeal_nonstate: float
    sought_defence_intensity: float
    sought_force_intensity: float
    sought_mission_intensity: float
    request_hope: float
    request_rebuff: float
    request_custom: float
    coding_doubt: float
    ruling_commitment: float
    ruling_scale: float
    voice_habit: float
    voice_council: float
    voice_intensity: float
    voice_quarrel: float
    voice_home_affair: float
    voice_terror: float
    voice_leading: float
    voice_ties: float
    censure_habit: float
    censure_clarity: float
    censure_leading: float
    voice_restraint: float
    aid_price: float
    aid_enough: float
    aid_debt: float
    pay_habit: float
    pay_affinity: float
    pay_threat: float
    pay_overstretch: float
    pay_disaster: float
    pay_leading: float
    contribute_habit: float
    contribute_case_by_case: float
    contribute_leading: float
    contribute_unled: float
    contribute_enemy: float
    consent_habit: float
    consent_affinity: float
    consent_need: float
    consent_fear: float
    consent_enemy: float
    consent_reward: float
    escalate_habit: float
    escalate_boldness: float
    escalate_strength: float
    escalate_deterrence: float
    deter_air_defence: float
    deter_interoperability: float
    escalate_dependence: float
    escalate_grievance: float
    escalate_hold_band: float
    renew_habit: float
    renew_resolve: float
    tie_dependence: float
    tie_affinity: float
    tie_threat: float
    tie_opinion: float
    tie_base: float
    welcome_affinity: float
    even_handed: float
    tie_enemy_within: float
    tie_grievance: float
    tie_grievance_leading: float
    tie_patron: float
    standing_span: float
    tie_size: float
    tie_credibility: float
    exit_rate: float
    exit_slope: float
    occasion_days: float
    outvoted_grievance: float
    outvoted_own_case: float
    freeze_grievance: float
    freeze_rate: float
    thaw_rate: float
    frozen_exit_rate: float
    stop_dues_rate: float
    pay_dues_rate: float
    apply_rate: float
    apply_slope: float
    apply_threshold: float
    applicant_affinity: float
    invite_threshold: float
    invite_need: float
    move_pause_days: float
    boycott_rate: float
    lobby_cost: float
    lobby_reserve: float
    lobby_will: float
    lobby_doubt_low: float
    lobby_doubt_high: float
    amend_burden: float
    withdraw_doubt: float
    record_grievance: float
    press_rate: float
    press_grievance: float
    press_strength: float
    pay_rate: float
    pay_strength: float
    pay_cost: float
    mediate_rate: float
    mediate_cost: float
    budget_rate: float
    budget_cost: float
    script_decided_habit: float
    script_decided_boldness: float
    script_decided_deterrence: float
    exercise_habit: float
    exercise_grievance: float
    exercise_boycott: float
    exercise_affinity: float
    exercise_distance: float
    vacancy_cohesion: float
    exercise_gain: float
    exercise_host_habit: float
    exercise_truce: float
    ratification_spread: float
    skill_unready: float
    skill_great_power: float
    war_recruits: float
    cause_of_stability: float
    police_cause: float
    police_recruits: float
    crowd_cause: float
    clash_cause: float
    clash_cause_attacker: float
    clash_odds: float
    clash_recruits: float
    clash_reserve: float
    army_at_front: float
    defence_cause: float
    attack_odds: float
    attack_cause: float
    skill_of_income: float
    junta_cause: float
    junta_stability: float
    loyalists_cause: float
    persecuted_cause: float
    persecuted_recruits: float
    skill_persecuted: float
    army_at_home: float
    soldiers_a_fighter: float
    order_cause: float
    skill_at_home: float
    raiders_cause: float
    rising_cause: float
    skill_fighters: float
    unpaid_recruits: float
    rested_first: float
    rest_in_streets: float
    rest_unskilled: float
    rest_of_skill: float
    coup_even: float
    coup_sway: float
    coup_luck: float
    coup_received: float
    coup_isolation: float
    loyalists_stability: float
    crowd_anger: float
    crowd_growth: float
    crowd_daring: float
    crowd_contagion: float
    crowd_spread: float
    crowd_weary: float
    crowd_patient: float
    crowd_heard: float
    heard_unfree: float
    heard_of_power: float
    modest_fall: float
    police_doubt: float
    police_elected: float
    aged_ruler: float
    ruler_dropped: float
    dropped_by_majority: float
    crowd_tired: float
    united_cause: float
    united_reserve: float
    police_paid: float
    police_pay: float
    police_partisan: float
    police_firm: float
    police_refusal: float
    rebels_to_soldiers: float
    rebels_broken: float
    rebels_backed: float
    rebels_hidden: float
    rebels_for_power: float
    rebels_at_home: float
    talks_without_land: float
    rebels_match: float
    talks_for_power: float
    talks_of_the_weary: float
    talks_of_others: float
    talks_of_mutineers: float
    will_domino: float
    assault_overruns: float
    rout_scatters: float
    talks_odds: float
    rear_guard: float
    army_of_giants: float
    despair: float
    defence_recruits: float
    cause_of_failure: float
    assault_even: float
    assault_dare: float
    assault_wear: float
    assault_ready: float
    advance_speed: float
    march_speed: float
    fortification: float
    broken_power: float
    march_wear: float
    fight_losses: float
    skirmish_losses: float
    civilian_losses: float
    war_losses: float
    war_civilian_losses: float
    will_losses: float
    will_place: float
    will_return: float
    will_dread: float
    will_help: float
    cause_weary: float
    talks_ripe: float
    talks_stalemate: float
    fear_of_guests: float
    target_spread: float
    reports_right: float
    reports_watched: float
    talks_fighting: float
    talks_offered: float
    tired_worth: float
    patrol_guard: float
    relief_guard: float
    smuggled: float
    will_repulsed: float
    separation: float
    intensity_of_quiet: float
    intensity_of_land: float
    skill_of_drill: float
    guests_rested: float
    guests_rest: float
    patience_unfree: float
    patience: float
    mark_held: float
    mark_settled: float
    mark_lost: float
    mark_fled: float
    mark_grievance: float
    mark_affinity: float
    mark_credibility: float
    mark_tension: float
    mark_severity: float
    mark_ousted: float
    mark_sheltered: float
    hidden_spread: float
    road_speed: float
    road_capacity: float
    first_echelon: float
    standby_share: float
    notice_of_others: float
    promise_days: float
    tripwire: float
    request_shortfall: float
    record_near: float
    record_far: float
    lift_range: float
    lift_cost: float
    corridor_width: float
    corridor_detour: float
    transit_affinity: float
    contribute_lifted: float
    force_worth: float
    caveat_guard: float
    caveat_no_combat: float
    pledge_guard: float
    pledge_no_combat: float
    pledge_announced: float
    commitment_steadies: float
    commitment_deters: float
    deterrence_weight: float
    deterrence_usual_belief: float
    orientation_after_fall: float
    orientation_after_succession: float
    hold_legitimacy: float
    hold_stability: float
    attack_tension: float
    election_share: float
    war_lasting_affinity: float
    dispute_end_rate: float
    estrangement_force: float
    estrangement_war: float
    estrangement_sanctions: float
    full_turn: float
    habituation_rate: float
    course_tolerance: float
    course_contagion: float
    character_force: float
    character_turn: float
    character_tie: float
    character_vote: float
    character_appeal: float
    seat_review_rate: float
    alarm_affinity: float
    exit_resentment: float
    imposed_rising: float
    tie_turn: float
    tie_decline: float
    stakes_power_share: float
    usual_drift: float
    estrangement_margin: float
    bearable_loss: float
    bearable_discontent: float
    settlement_years: float
    named_leader_age: float
    shortest_tenure: float
    small_risings_from: float
    rebels_to_rule: float
    attack_dispute: float
    war_dispute: float
    feud_cap: float
    great_power_reach: float
    rivalry_after_clash: float
    protest_topples: float
    rising_topples: float
    smallest_rising: float
    coup_holds: float
    coup_succeeds: float
    resolve_personal_rule: float
    resolve_party_rule: float
    resolve_disputed_land: float
    fall_stability: float
    bargaining: float
    deal_price: float
    deal_promise_worth: float
    deal_promise_cost: float
    deal_base_cost: float
    deal_seat_cost: float
    deal_most_worth: float
    deal_veto_rent: float
    deal_goodwill: float
    deal_sharpness: float
    deal_margin: float
    deal_honour: float
    deal_stake: float
    deal_red_line: float
    deal_will: float
    deal_enough: float
    deal_influence: float
    deal_months: float
    deal_base_days: float
    deal_kept_favour: float
    deal_kept_reputation: float
    deal_broken_grievance: float
    deal_broken_witness: float
    deal_broken_reputation: float
    routine_business: float
    business_rate: float
    business_days: float
    business_pause_days: float
    business_bill: float
    business_gain: float
    business_offence: float
    business_slight: float
    secretary_influence: float
    interest_bill: float
    interest_status_quo: float
    calendar_pledge: float
    calendar_rival: float
    calendar_plot: float
    calendar_temptation: float
    calendar_linkage: float
    calendar_outbid: float
    calendar_warning: float
    calendar_nerves: float
    calendar_phone: float
    calendar_red_line: float
    calendar_call: float
    calendar_spread: float
    calendar_abroad: float
    calendar_jealousy: float
    calendar_veto: float
    calendar_rebuff: float
    calendar_call_up: float
    calendar_resolve: float
    calendar_troops_bill: float
    calendar_defeat: float
    calendar_safe: float
    calendar_moods: float
    calendar_objection: float
    calendar_gift: float
    calendar_applause: float
    calendar_lost_ally: float
    gauge_start: float
    gauge_call_up: float
    gauge_promise: float
    security_war: float
    security_dead: float
    finance_influence: float
    finance_interval: float
    finance_support: float
    finance_loss_aversion: float
    finance_envy: float
    finance_legitimacy: float
    finance_grievance: float
    garrison_favour: float
    garrison_cut: float
    garrison_least: float
    garrison_severance: float
    garrison_discharge: float
    garrison_prestige: float
    garrison_open_after: float
    finance_rate: float
    garrison_rate: float
    finance_horizon: float
    finance_estranged: float
    finance_content: float
    vote_stake: float
    stake_of_leader: float
    stake_of_member: float
    stake_of_border: float
    stake_of_base: float
    word_years: float
    great_power_danger: float
    war_army: float
    contribute_abandoned: float
    relief_days: float
    own_help: float
    patron_price: float
    price_waived_stake: float
    price_need: float
    price_aversion: float
    lost_town_evidence: float
    second_appeal_hope: float
    second_appeal_face: float
    second_refusal: float
    war_round: float
    war_hope: float
    war_stake: float
    war_homeland: float
    war_wave: float
    war_blood: float
    war_word: float
    vote_weariness: float
    reinforcement: float
    unit_cost: float
    unit_cost_ready: float
    unit_cost_abroad: float
    treaty_obligations: float
    treaty_protection: float
    treaty_known_risk: float
    treaty_refusal: float
    treaty_contested: float
    treaty_veto: float
    treaty_restraint: float
    treaty_bill: float
    treaty_guests: float
    outvoted_obedience: float
    outvoted_exit: float


class TraitRow:
    """A row of `setting.traits`."""

    number: int
    latitude: float
    longitude: float
    is_landless: int


class TrendRow:
    """A row of `setting.trends`."""

    day: int
    value: float
    spread: float


class PairCourseRow:
    """A row of `setting.pair_courses`."""

    course: int


class PairTrendRow:
    """A row of `setting.pair_trends`."""

    day: int
    value: float
    spread: float


class PairPlaceRow:
    """A row of `setting.pair_places`."""

    first: int
    second: int
    quantity: int


class HazardRow:
    """A row of `setting.hazards`."""

    number: int
    kind: int
    state: int
    aggressor: int
    rate: float
    low: float
    high: float
    intensity: float
    external: float
    since: int
    until: int
    by_dispute: int


class ScriptRow:
    """A row of `setting.script`."""

    number: int
    trigger: int
    at: int
    after: int
    delay: int
    when: int
    requires: int
    effects: int
    once: int
    cooldown: int
    rate: float
    decided: int
    decider: int
    is_crisis: int
    times: int
    waits: int
    hook: int
    hook_who: int
    hook_whom: int
    hook_organisation: int
    hook_detail: int
    hook_matter: int
    hook_event: int
    presumes: int
    followed: int


class ScriptPartRow:
    """A row of `setting.script_parts`."""

    first: int


class FollowRow:
    """A row of `setting.follows`."""

    event: int


class InstructionRow:
    """A row of `setting.instructions`."""

    op: int
    a: int
    b: int
    c: int
    x: float
    y: float


class AskedRow:
    """A row of `setting.asked`."""

    way: int
    first: int
    day: int


class CheckRow:
    """A row of `setting.checks`."""

    event: int
    reading: int


class WatchedRow:
    """A row of `setting.watched`."""

    word: int
    is_whole: int
    first: int
    last: int


class ComputationRow:
    """A row of `setting.computations`."""

    op: int
    a: int
    b: int
    in_chronicle: int


class LevelRow:
    """A row of `setting.levels`."""

    check: int
    below: float
    above: float


class DrawRow:
    """A row of `setting.draws`."""

    event: int
    key: int
    bound: int


class ListenerRow:
    """A row of `setting.listeners`."""

    kind: int
    event: int


class GoalDefinitionRow:
    """A row of `setting.goal_definitions`."""

    number: int
    way: int
    first: int
    weight: float
    theme: int
    when: int
    names_rival: int
    first_want: int
    last_want: int


class GoalWantRow:
    """A row of `setting.goal_wants`."""

    kind: int
    subject: int
    sign: float
    value: float


class ResourceCountRow:
    """A row of `setting.resource_counts`."""

    is_used: int
    routes: int
    stocks: int
    supplies: int
    budgets: int
    garrisons: int


class RouteDefinitionRow:
    """A row of `setting.route_definitions`."""

    carrier: int
    lift_factor: float
    carries: float
    condition: int


class RouteStateRow:
    """A row of `setting.route_states`."""

    is_end: int
    is_passed: int


class StockDefinitionRow:
    """A row of `setting.stock_definitions`."""

    owner: int


class SupplyDefinitionRow:
    """A row of `setting.supply_definitions`."""

    sender: int
    receiver: int
    stock: int
    delivers: float
    condition: int
    assignable: int
    resentment: float


class BudgetDefinitionRow:
    """A row of `setting.budget_definitions`."""

    payer: int
    organisation: int
    goodwill: int
    may_withhold: int
    may_hand_over: int


class CalendarPlanRow:
    """A row of `setting.calendar_plan`."""

    rival: int
    outsider: int
    measure: int
    office: float
    independence: float
    brigade: int
    brigade_men: float
    brigade_share: float
    tour_wear: float
    on_leaving: int
    on_return: int
    on_rest: int
    tokens: int
    token_share: float


class CalendarStepRow:
    """A row of `setting.calendar_steps`."""

    day: int
    kind: int
    subject: int
    when: int


class AskDefinitionRow:
    """A row of `setting.ask_definitions`."""

    number: int
    holder: int
    thing: int
    office: float
    independence: float
    troops: float
    offends: int
    effects: int
    when: int
    last_call: int


class MotionDefinitionRow:
    """A row of `setting.motion_definitions`."""

    is_used: int
    ease: float
    stance: float
    dissent: int
    weakens_rival: float
    strengthens_phone: float
    office: float
    independence: float
    troops: float
    has_plot: int
    acts: int
    number: int


class MotionInterestRow:
    """A row of `setting.motion_interests`."""

    interest: float
    is_target: int


class AllyDefinitionRow:
    """A row of `setting.ally_definitions`."""

    lean: float
    sways: int
    has_phone: int
    office: float
    independence: float
    troops: float


class AppealDefinitionRow:
    """A row of `setting.appeal_definitions`."""

    event: int
    host: int
    last_day: int
    objectors: int
    bills: int
    tours: int


class AppealTermRow:
    """A row of `setting.appeal_terms`."""

    objector: int
    bill: float
    is_long: int


class CrisisDefinitionRow:
    """A row of `setting.crisis_definitions`."""

    event: int
    day: int
    last_day: int
    act: int


class StepDefinitionRow:
    """A row of `setting.step_definitions`."""

    needs: int
    ties: int
    clauses: int


class StepClauseRow:
    """A row of `setting.step_clauses`."""

    clause: int
    value: float


class ClauseDefinitionRow:
    """A row of `setting.clause_definitions`."""

    number: int
    condition: int
    initiative: float
    pause: int


class ClauseLevelRow:
    """A row of `setting.clause_levels`."""

    is_votable: int
    condition: int


class ClauseStakeRow:
    """A row of `setting.clause_stakes`."""

    may_table: int
    interest: int


class OfficeRiskDefinitionRow:
    """A row of `setting.office_risk_definitions`."""

    event: int
    options: int
    chance: int


class GroundRow:
    """A row of `setting.grounds`."""

    aim: int
    actor: int
    against: int
    ends: int
    united: int
    modest: int
    aged_ruler: int
    minority: int
    enough: float
    fire: float
    men: float
    holders: float
    skill: float
    cause: float
    loyalty: float
    country: int


class GroundPlaceRow:
    """A row of `setting.ground_places`."""

    number: int
    kind: int
    longitude: float
    latitude: float
    status: int
    wanted: int
    kept: int
    behind: int
    use: int
    worth: float
    cover: float
    people: float
    inhabitants: float
    piece: int
    km: float


class FrontRow:
    """A row of `setting.fronts`."""

    ground: int


class RoadRow:
    """A row of `setting.roads`."""

    distance: float
    neighbours: int


class QuantityRow:
    """A row of `setting.quantities`."""

    word: int
    step_a: int
    step_b: int
    is_whole: int
    names_first: int
    is_of_pair: int
    is_mirrored: int
    low: float
    high: float


class HistoryRow:
    """A row of `setting.history`."""

    mode: int
    first_patron: int
    second_patron: int
    record_until: int
    first_year: int
    version: int


class RecordedRow:
    """A row of `setting.recorded`."""

    risk: int
    first: int
    second: int
    chance: float
    on_territory: int
    intensity: float
    clarity: float
    delimited: int
    leader_of: int
    is_fall: int
    regime: int
    in_record: int
    is_survived: int
    is_added: int
    sequel_of: int
    has_balance: int
    defenders: float
    attackers: float
    least_help: float
    usual_help: float
    most_help: float
    inputs: int


class PairReferenceRow:
    """A row of `setting.pair_reference`."""

    force: float
    war: float
    inputs: int


class StateReferenceRow:
    """A row of `setting.state_reference`."""

    fall: float
    rising: float
    coup: float
    inputs: int


class ReferenceInputRow:
    """A row of `setting.reference_inputs`."""

    force: float
    turn: float
    resentment: float
    gravity: float
    tension: float
    power_share: float
    heat: float
    allies_share: float
    belief: float
    lost_legitimacy: float
    lost_stability: float
    turn_if_slower: float
    turn_if_faster: float


class ConsequenceRow:
    """A row of `setting.consequences`."""

    event: int
    kind: int
    row: int
    quantity: int


class SettingTables(Protocol):
    """The tables of a `Setting`. Annotate with `SettingRows`."""

    @property
    def parameters(self) -> Rows[int, ParameterRow]: ...
    @property
    def traits(self) -> Rows[int, TraitRow]: ...
    @property
    def trends(self) -> Rows[tuple[int, int, int], TrendRow]: ...
    @property
    def pair_courses(self) -> Rows[tuple[int, int, int], PairCourseRow]: ...
    @property
    def pair_trends(self) -> Rows[tuple[int, int], PairTrendRow]: ...
    @property
    def pair_places(self) -> Rows[int, PairPlaceRow]: ...
    @property
    def hazards(self) -> Rows[int, HazardRow]: ...
    @property
    def script(self) -> Rows[int, ScriptRow]: ...
    @property
    def script_parts(self) -> Rows[int, ScriptPartRow]: ...
    @property
    def follows(self) -> Rows[int, FollowRow]: ...
    @property
    def instructions(self) -> Rows[int, InstructionRow]: ...
    @property
    def asked(self) -> Rows[int, AskedRow]: ...
    @property
    def checks(self) -> Rows[int, CheckRow]: ...
    @property
    def watched(self) -> Rows[int, WatchedRow]: ...
    @property
    def computations(self) -> Rows[int, ComputationRow]: ...
    @property
    def levels(self) -> Rows[int, LevelRow]: ...
    @property
    def draws(self) -> Rows[int, DrawRow]: ...
    @property
    def listeners(self) -> Rows[int, ListenerRow]: ...
    @property
    def goal_definitions(self) -> Rows[int, GoalDefinitionRow]: ...
    @property
    def goal_wants(self) -> Rows[int, GoalWantRow]: ...
    @property
    def resource_counts(self) -> Rows[int, ResourceCountRow]: ...
    @property
    def route_definitions(self) -> Rows[int, RouteDefinitionRow]: ...
    @property
    def route_states(self) -> Rows[tuple[int, int], RouteStateRow]: ...
    @property
    def stock_definitions(self) -> Rows[int, StockDefinitionRow]: ...
    @property
    def supply_definitions(self) -> Rows[int, SupplyDefinitionRow]: ...
    @property
    def budget_definitions(self) -> Rows[int, BudgetDefinitionRow]: ...
    @property
    def calendar_plan(self) -> Rows[int, CalendarPlanRow]: ...
    @property
    def calendar_steps(self) -> Rows[int, CalendarStepRow]: ...
    @property
    def ask_definitions(self) -> Rows[int, AskDefinitionRow]: ...
    @property
    def motion_definitions(self) -> Rows[int, MotionDefinitionRow]: ...
    @property
    def motion_interests(self) -> Rows[tuple[int, int], MotionInterestRow]: ...
    @property
    def ally_definitions(self) -> Rows[int, AllyDefinitionRow]: ...
    @property
    def appeal_definitions(self) -> Rows[int, AppealDefinitionRow]: ...
    @property
    def appeal_terms(self) -> Rows[tuple[int, int], AppealTermRow]: ...
    @property
    def crisis_definitions(self) -> Rows[int, CrisisDefinitionRow]: ...
    @property
    def step_definitions(self) -> Rows[int, StepDefinitionRow]: ...
    @property
    def step_clauses(self) -> Rows[tuple[int, int], StepClauseRow]: ...
    @property
    def clause_definitions(self) -> Rows[int, ClauseDefinitionRow]: ...
    @property
    def clause_levels(self) -> Rows[tuple[int, int], ClauseLevelRow]: ...
    @property
    def clause_stakes(self) -> Rows[tuple[int, int, int], ClauseStakeRow]: ...
    @property
    def office_risk_definitions(self) -> Rows[int, OfficeRiskDefinitionRow]: ...
    @property
    def grounds(self) -> Rows[int, GroundRow]: ...
    @property
    def ground_places(self) -> Rows[tuple[int, int], GroundPlaceRow]: ...
    @property
    def fronts(self) -> Rows[tuple[int, int], FrontRow]: ...
    @property
    def roads(self) -> Rows[tuple[int, int], RoadRow]: ...
    @property
    def quantities(self) -> Rows[int, QuantityRow]: ...
    @property
    def history(self) -> Rows[int, HistoryRow]: ...
    @property
    def recorded(self) -> Rows[int, RecordedRow]: ...
    @property
    def pair_reference(self) -> Rows[tuple[int, int, int], PairReferenceRow]: ...
    @property
    def state_reference(self) -> Rows[tuple[int, int], StateReferenceRow]: ...
    @property
    def reference_inputs(self) -> Rows[int, ReferenceInputRow]: ...
    @property
    def consequences(self) -> Rows[int, ConsequenceRow]: ...
    @property
    def reals(self) -> Rows[int, float]: ...
    @property
    def wholes(self) -> Rows[int, int]: ...


SettingRows = Annotated[SettingTables, "Setting"]
