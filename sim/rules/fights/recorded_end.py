"""A recorded end holds only under the recorded governments, and near the recorded balance of forces. Otherwise it is simulated.

The reference has each side's strength at the onset, and how far foreign troops tilted the odds in unchanged runs. A change that
favours the recorded winner releases nothing, since more troops must never do worse. Fixed facts keep their ends.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.battle import troops_by
from sim.rules.fights.governments import disowner_of_end
from sim.rules.fights.positional_war import balance_armies
from sim.rules.vocab import history, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import clamp, exp, log, ratio, share
from sim.rules.vocab.calendar import NEVER, WEEK
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.appeals import is_before_council
from sim.rules.world.crises.expeditions import is_scripted_expedition
from sim.rules.world.garrisons import loyal_army
from sim.rules.world.pools import deployment_slot
from sim.rules.world.rng import L_COURSE, random_uniform
from sim.rules.world.row_types import CrisisRow, FormationRow, GroundRow, SettingRows, TheatreRow, WorldRows
from sim.rules.world.troops import commitment_under

DRAW_RECORD = 9997
"""The RNG step of the one draw that decides on a release."""
TINY = 1e-6
"""Keeps ratios finite."""


@rule
def open_end(world: WorldRows, crisis: CrisisRow) -> None:
    """Release a crisis from its recorded end. A lull that the record has imposed is no stalemate, so it is forgotten."""
    if crisis.theatre >= 0:
        contest = world.theatres[crisis.theatre]
        if crisis.until < NEVER:
            contest.quiet = 0
            balance_armies(world, crisis.theatre)
        contest.until, contest.ends = NEVER, words.RUNNING
    crisis.until = NEVER


@rule
def departure(setting: SettingRows, change: float) -> float:
    """Return how far a change of the logarithm of the odds is from the record: 0 up to `record_near`, 1 from `record_far`."""
    p = setting.parameters[0]
    if change <= 0.0:  # the usual case needs no logarithms, since `record_near` is at least 1
        return 0.0
    return share((change - log(p.record_near)) / max(TINY, log(p.record_far / p.record_near)))


@rule
def is_conditioned(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True for the latest crisis of an event that is no fixed fact."""
    if crisis.event < 0 or world.events[crisis.event].crisis != crisis.serial:
        return False
    return setting.script[crisis.event].decided == 1 or setting.recorded[crisis.event].risk != history.NO_RISK


@rule
def depends_on_help(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True if foreign troops can release a crisis. They also can if a variant has fixed a conditioned event."""
    is_latest = crisis.event >= 0 and world.events[crisis.event].crisis == crisis.serial
    return is_conditioned(world, setting, crisis) or (is_latest and setting.recorded[crisis.event].has_balance == 1)


@rule
def within_means(change: float, army: float, written: float) -> float:
    """Limit the logarithm of an army's growth, so that its `written` troops in the field gain no more men than it has gained."""
    return min(change, log(1.0 + army * (1.0 - exp(-change)) / written)) if change > 0.0 and written > 0.0 else change


@rarely_called
@rule
def compare_armies(
    world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow, written: GroundRow
) -> tuple[float, float]:
    """Compare both armies with the record on a fight's first day. Return the factors on the holders and men that it gives."""
    contest, target = world.theatres[theatre], world.states[crisis.target]
    contest.changed_odds, contest.is_hastened = 0.0, 0
    if not is_conditioned(world, setting, crisis):
        return 1.0, 1.0
    today, recorded = world.events[crisis.event], setting.recorded[crisis.event]
    today.defenders, today.attackers, today.help = 0.0, 0.0, 0.0
    if crisis.kind != kinds.COUP and crisis.kind != kinds.ATROCITIES:  # there, the army is on both sides
        today.defenders = 1.0 + loyal_army(world, setting, crisis.target) * target.readiness * (1.0 - crisis.target_away)
    if world.theatre_sides[theatre, words.CHALLENGER].state >= 0:
        attacker = world.states[crisis.aggressor]
        today.attackers = 1.0 + attacker.active_military * attacker.readiness * (1.0 - crisis.aggressor_away)
    if setting.history[0].mode != history.LIVING:
        return 1.0, 1.0
    holders = log(today.defenders / recorded.defenders) if today.defenders * recorded.defenders > 0.0 else 0.0
    men = log(today.attackers / recorded.attackers) if today.attackers * recorded.attackers > 0.0 else 0.0
    holders = within_means(holders, target.active_military, written.holders)
    men = within_means(men, world.states[crisis.aggressor].active_military, written.men) if men > 0.0 else men
    contest.changed_odds = holders - men
    return exp(holders * departure(setting, abs(holders))), exp(men * departure(setting, abs(men)))


@rule
def is_allied_fighter(world: WorldRows, guest: FormationRow) -> bool:
    """Return True for troops of a council or a patron that may attack. Unlike a script's own, they are new to its story."""
    force = deployment_slot(world, guest.deployment)
    return guest.may_assault == 1 and force >= 0 and not is_scripted_expedition(world.deployments[force])


@rule
def tilt_of_guests(world: WorldRows, setting: SettingRows, theatre: int, day: int, is_measured: bool) -> float:
    """Return what the foreign troops that are in place on a day add to the logarithm of the holder's odds."""
    for_holder, for_challenger = 0.0, 0.0
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.guest == 1 and guest.men > 0.0 and (is_measured or is_allied_fighter(world, guest)):
            power = troops_by(guest, day) * guest.skill * commitment_under(setting, guest.caveat)
            for_holder += 0.0 if guest.side == words.CHALLENGER else power
            for_challenger += power if guest.side == words.CHALLENGER else 0.0
    if for_holder == 0.0 and for_challenger == 0.0:
        return 0.0
    holder, challenger = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    return log((1.0 + for_holder / max(1.0, holder.power)) / (1.0 + for_challenger / max(1.0, challenger.power)))


@rule
def is_help_known(world: WorldRows, theatre: int) -> bool:
    """Return True if no council has yet to answer, and all troops that have been sent have a day of arrival."""
    for index in range(words.FIRST[2], words.FIRST[3]):
        if world.formations[theatre, index].men > 0.0 and world.formations[theatre, index].arrives == NEVER:
            return False
    return not is_before_council(world, world.theatres[theatre].crisis)


@rule
def against_record(contest: TheatreRow, change: float) -> float:
    """Return how far a change in the holder's favour tells against the recorded outcome; negative if it supports it."""
    if contest.ends == words.TERRITORY_LOST or contest.ends == words.GOVERNMENT_FALLEN:
        return change
    return -change if contest.ends == words.HELD_OUT else abs(change)


@rarely_called
@rule
def review_recorded_end(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow, days: int) -> None:
    """Before a turn of so many days, release a recorded end that today's balance no longer supports.

    Recorded help is missed in the last week, once it is known who will be there by the end. Help that the record's winner did not
    have lets it win sooner. Without a measured balance, only a council's troops that may attack another state's army count.
    """
    contest, today = world.theatres[theatre], world.now[0].day
    if contest.margin == 0.0 or not depends_on_help(world, setting, crisis):  # a fight from an earlier release has no margin
        return
    state = disowner_of_end(world, theatre)
    if state >= 0 and setting.history[0].mode == history.LIVING and is_conditioned(world, setting, crisis):
        log_event(world, kinds.E_END_OPENED_BY_GOVERNMENT, who=crisis.target, whom=state, crisis=crisis.serial)
        open_end(world, crisis)
        return
    recorded, event = setting.recorded[crisis.event], world.events[crisis.event]
    is_measured = recorded.has_balance == 1 or setting.history[0].mode == history.REPLAYED
    if not is_measured and world.theatre_sides[theatre, words.CHALLENGER].state < 0:
        return
    is_last = today + days >= contest.until or (today + WEEK >= contest.until and is_help_known(world, theatre))
    expected_by = today + max(days, int(2.0 * setting.parameters[0].promise_days))
    tilt = tilt_of_guests(world, setting, theatre, day=min(contest.until, expected_by), is_measured=is_measured)
    event.help = tilt if abs(tilt) > abs(event.help) else event.help
    if setting.history[0].mode == history.REPLAYED:
        return
    help, kind = tilt - clamp(tilt, min(0.0, recorded.least_help), max(0.0, recorded.most_help)), kinds.E_END_OPENED_BY_HELP
    p, weight = setting.parameters[0], 1.0
    if is_last and contest.ends == words.HELD_OUT and 0.0 <= tilt < recorded.usual_help:
        help, kind = tilt - recorded.usual_help, kinds.E_END_OPENED_BY_ABSENCE
        weight = max(1.0, log(p.record_far) / recorded.usual_help)  # the record rests on them: without any it is far off
    u = random_uniform(world.now[0].seed, L_COURSE, contest.occasion, DRAW_RECORD, 0)
    if u < departure(setting, against_record(contest, contest.changed_odds + weight * help)):
        is_by_armies = abs(help) < abs(contest.changed_odds)
        kind = kinds.E_END_OPENED if is_by_armies else kind
        log_release(world, theatre, crisis, kind, tilt=tilt, change=contest.changed_odds + help)
        open_end(world, crisis)
    elif u < departure(setting, -against_record(contest, help)):
        contest.is_hastened = 1


@rule
def log_release(world: WorldRows, theatre: int, crisis: CrisisRow, kind: int, tilt: float, change: float) -> None:
    """Log the challenger's odds as the `value`, and those of the record in thousandths as the `detail`."""
    holder, challenger = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    odds = ratio(challenger.power, max(1.0, holder.power)) / exp(tilt)
    log_event(
        world, kind, who=crisis.target, whom=challenger.state, crisis=crisis.serial,
        detail=max(1, int(min(odds * exp(change), 1.0 / TINY) * words.THOUSANDTHS)), value=odds,
    )  # fmt: skip
