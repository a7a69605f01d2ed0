"""How an alliance's public answer changes both sides' resolve, before any of its soldiers has fired a shot.

Both sides begin with an expectation of help, set by the alliance's credibility. Only news moves them: a force raises the
expectation, and a refusal or a withdrawal removes it. What counts is the strength of the states behind a force, as far as its
size commits them.

In January 2022 the Kazakh security forces rallied once Russia had taken sides, while its 2,000 men only guarded buildings.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.battle import believed_troops
from sim.rules.fights.prospects import in_all
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import clamp, log, logistic, ratio, share
from sim.rules.world.crises.patrons import is_own_help_open
from sim.rules.world.lift import has_voyage
from sim.rules.world.military.at_hand import might_of, might_of_allies
from sim.rules.world.pools import crisis_slot, help_received
from sim.rules.world.queries import strength
from sim.rules.world.row_types import SettingRows, TheatreRow, WorldRows
from sim.rules.world.troops import side_helped

NEARLY = 0.01
"""How close to 0 or 1 a resolve is taken to be, so that its log odds stay finite."""
Pledged = tuple[float, float, float, float]
"""The might of some senders, their troops, those of them that may at least guard, and those that may fight."""


@rule
def engaged_by(troops: float, need: float) -> float:
    """Return the share of their senders' might that some troops commit: x (2 - x) if they meet the share x of the need."""
    met = share(ratio(troops, need))
    return met * (2.0 - met)


@rule
def belief_in_announcement(setting: SettingRows, credibility: float) -> float:
    """Return how far troops that have been voted but have not arrived are believed in, from 0 to 1."""
    return credibility + setting.parameters[0].pledge_announced * (1.0 - credibility)


@rule
def rival_strength(world: WorldRows, theatre: int) -> float:
    """Return the strength of the side that outside help is directed against; at least 1."""
    enemy = world.theatre_sides[theatre, 1 - side_helped(world.theatres[theatre])]
    return max(1.0, strength(world, enemy.state) if enemy.state >= 0 else in_all(enemy))


@rarely_called
@rule
def note_answer(world: WorldRows, setting: SettingRows, theatre: int, crisis: int, day: int) -> None:
    """Record the day of the alliance's first public answer on troops, and the backing that both sides had expected until then."""
    contest, record = world.theatres[theatre], world.crises[crisis]
    might = might_of_allies(world, setting, record.organisation, record.target, record.aggressor)
    contest.rival = rival_strength(world, theatre)
    contest.answered, contest.reach = day, ratio(might, might + contest.rival)
    contest.expected = contest.shield * contest.reach


@rule
def is_being_raised(world: WorldRows, force: int) -> bool:
    """Return True from the vote on a force until its contingents are given routes, after the turn on the day of its muster."""
    stage = world.deployments[force].stage
    if stage != kinds.MOBILISING and stage != kinds.MOVING:
        return False
    for state in range(world.states.shape[0]):
        if world.contingents[force, state].route != 0:
            return False
    return True


@rule
def hear_answer(world: WorldRows, setting: SettingRows, theatre: int, crisis: int) -> None:
    """Tell a theatre whether troops have been voted for it, are still being raised, or were requested and refused."""
    contest, record = world.theatres[theatre], world.crises[crisis]
    contest.mobilising = 0.0
    if contest.has_expedition == 1 and contest.rival == 0.0:
        contest.rival = rival_strength(world, theatre)
    if record.organisation < 0:
        return
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == record.serial and deployment.organisation >= 0:
            if contest.answered == 0:
                note_answer(world, setting, theatre, crisis, deployment.decided)
            if is_being_raised(world, force):
                contest.mobilising += deployment.planned
    asked_for_troops = kinds.PEACEKEEPERS <= record.sought <= kinds.COLLECTIVE_DEFENCE
    is_refused = record.appeal == kinds.APPEAL_ANSWERED and asked_for_troops and help_received(record) < kinds.PEACEKEEPERS
    if contest.answered == 0 and is_refused and not is_own_help_open(world, setting, crisis):
        note_answer(world, setting, theatre, crisis, world.now[0].day)


@rule
def add_pledge(pledged: Pledged, might: float, troops: float, caveat: int, is_between: bool) -> Pledged:
    """Return `pledged` with one more sender's might and troops."""
    guards = troops if caveat != contingents.NO_COMBAT else 0.0
    fighters = troops if caveat == contingents.NO_CAVEAT and not is_between else 0.0
    return pledged[0] + might, pledged[1] + troops, pledged[2] + guards, pledged[3] + fighters


@rule
def pledged_by_guests(world: WorldRows, setting: SettingRows, theatre: int, counts_late: bool) -> Pledged:
    """Return what the allied formations are believed to bring soon or, with `counts_late`, what they bring in the end."""
    today, announced = world.now[0].day, belief_in_announcement(setting, world.theatres[theatre].shield)
    pledged = 0.0, 0.0, 0.0, 0.0
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.guest == 1 and guest.opposes == 0 and guest.stationed == 0 and guest.men > 0.0 and guest.promised <= today:
            troops = guest.men if counts_late else believed_troops(setting, guest, today, announced)
            pledged = add_pledge(pledged, guest.might, troops, guest.caveat, guest.side == words.BETWEEN)
    return pledged


@rule
def backing_from(setting: SettingRows, contest: TheatreRow, pledged: Pledged) -> float:
    """Return the share of all strength that some pledged troops put behind the helped side, from 0 to 1."""
    p = setting.parameters[0]
    might, any_troops, guards, fighters = pledged
    # Each step of freedom adds its own part, so that troops under a caveat never dilute those without one.
    pledge = p.pledge_no_combat * engaged_by(any_troops, contest.need) + (1.0 - p.pledge_guard) * engaged_by(
        fighters, contest.need
    )
    pledge += (p.pledge_guard - p.pledge_no_combat) * engaged_by(guards, contest.need)
    everybody = ratio(contest.rival, 1.0 - contest.reach)  # members that stay away are counted, and missed
    return pledge * ratio(might, max(everybody, might + contest.rival))


@rarely_called
@rule
def promised_backing(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the backing that the helped side will have once all its allies have arrived, even those that wait for lift."""
    contest, pledged = world.theatres[theatre], pledged_by_guests(world, setting, theatre, True)
    for force in range(world.now[0].deployments_used if setting.resource_counts[0].routes > 0 else 0):
        deployment = world.deployments[force]
        if deployment.crisis != contest.crisis or (deployment.organisation < 0 and deployment.side != side_helped(contest)):
            continue
        is_between = deployment.instrument == kinds.PEACEKEEPERS and contest.aim in (words.LAND, words.CLASH)
        for state in range(world.states.shape[0]):
            if has_voyage(world, setting, force, state) and world.voyages[force, state].waiting > 0.0:
                troops = world.voyages[force, state].waiting
                might = might_of(world, setting, state, deployment.host) * engaged_by(troops, contest.need)
                pledged = add_pledge(pledged, might, troops, world.contingents[force, state].caveat, is_between)
    return backing_from(setting, contest, pledged)


@rule
def backing_of(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the share of all strength that is believed to stand behind the helped side today, from 0 to 1."""
    contest = world.theatres[theatre]
    backing = backing_from(setting, contest, pledged_by_guests(world, setting, theatre, False))
    announced = belief_in_announcement(setting, contest.shield)
    return max(backing, announced * contest.reach * engaged_by(contest.mobilising, contest.need))


@rule
def shift_resolve(world: WorldRows, theatre: int, side: int, logits: float) -> None:
    """Move a side's cause, and its will with it, on the log-odds scale: waverers move most, and the change can be undone."""
    record = world.theatre_sides[theatre, side]
    cause = clamp(record.cause, NEARLY, 1.0 - NEARLY)
    change = logistic(log(cause / (1.0 - cause)) + logits) - cause
    record.cause, record.will = share(record.cause + change), share(record.will + change)
    record.moved_by_allies += change


@rule
def weigh_commitment(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Shift both sides' resolve by the change in the backing of the alliance and of expeditions since the last turn.

    Troops that are late raise no spirits yet, but are no refusal. Nor is a council's answer that the patron may still better.
    """
    p, contest = setting.parameters[0], world.theatres[theatre]
    if (contest.answered == 0 and contest.has_expedition == 0) or contest.answered > world.now[0].day:
        return
    surprise = backing_of(world, setting, theatre) - contest.expected
    if surprise < 0.0 and contest.need > 0.0:
        surprise = clamp(promised_backing(world, setting, theatre) - contest.expected, surprise, 0.0)
    if surprise < contest.surprise and is_own_help_open(world, setting, crisis_slot(world, contest.crisis)):
        return
    change, helped = surprise - contest.surprise, side_helped(contest)
    if change != 0.0:
        contest.surprise = surprise
        shift_resolve(world, theatre, helped, p.commitment_steadies * change)
        shift_resolve(world, theatre, 1 - helped, -p.commitment_deters * change)
