"""How an alliance's public answer changes both sides' resolve, before any of its soldiers has fired a shot.

Both sides begin with an expectation of help, set by the alliance's credibility. Only news moves them: a force raises the
expectation, and a refusal or a withdrawal removes it. What counts is the strength of the states behind a force, not its own size.
In January 2022 the Kazakh security forces rallied once Russia had taken sides, while its 2,000 men only guarded buildings.
"""

from sim.compiler import rarely_called, rule
from sim.theatre.prospects import in_all
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.vocab.arithmetic import clamp, log, logistic, ratio, share
from sim.world.pools import help_received
from sim.world.queries import is_member, keeps_troops_home, strength
from sim.world.row_types import SettingRows, WorldRows
from sim.world.troops import side_helped

NEARLY = 0.01
"""How close to 0 or 1 a resolve is taken to be, so that its log odds stay finite."""


@rule
def might_of(world: WorldRows, setting: SettingRows, state: int, host: int) -> float:
    """Return the ready soldiers that a state could bring to bear in another, which fall with distance."""
    return strength(world, state) / (1.0 + setting.roads[state, host].distance / setting.parameters[0].lift_range)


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
    might = 0.0
    for state in range(world.states.shape[0]):
        is_third = state != record.target and state != record.aggressor
        if is_third and is_member(world, record.organisation, state) and not keeps_troops_home(world, state):
            might += might_of(world, setting, state, record.target)
    contest.rival = rival_strength(world, theatre)
    contest.answered, contest.reach = day, ratio(might, might + contest.rival)
    contest.expected = contest.shield * contest.reach


@rule
def hear_answer(world: WorldRows, setting: SettingRows, theatre: int, crisis: int) -> None:
    """Tell a theatre whether troops have been voted for it, are still being raised, or were requested and refused."""
    contest, record = world.theatres[theatre], world.crises[crisis]
    contest.mobilising = 0
    if contest.has_expedition == 1 and contest.rival == 0.0:
        contest.rival = rival_strength(world, theatre)
    if record.organisation < 0:
        return
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == record.serial and deployment.organisation >= 0:
            if contest.answered == 0:
                note_answer(world, setting, theatre, crisis, deployment.decided)
            if deployment.stage == kinds.MOBILISING:
                contest.mobilising = 1
    asked_for_troops = kinds.PEACEKEEPERS <= record.sought <= kinds.COLLECTIVE_DEFENCE
    is_refused = record.appeal == kinds.APPEAL_ANSWERED and asked_for_troops and help_received(record) < kinds.PEACEKEEPERS
    if contest.answered == 0 and is_refused:
        note_answer(world, setting, theatre, crisis, world.now[0].day)


@rule
def backing_of(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the share of all strength that is believed to stand behind the helped side today, from 0 to 1."""
    contest, today = world.theatres[theatre], world.now[0].day
    announced = belief_in_announcement(setting, contest.shield)
    might, believed = 0.0, 0.0
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.guest == 1 and guest.opposes == 0 and guest.men > 0.0 and guest.promised <= today:
            might += guest.might
            believed += guest.might * guest.pledge * (1.0 if guest.arrives <= today else announced)
    everybody = ratio(contest.rival, 1.0 - contest.reach)  # members that stay away are counted, and missed
    backing = ratio(believed, max(everybody, might + contest.rival))
    return max(backing, announced * contest.reach) if contest.mobilising == 1 else backing


@rule
def shift_resolve(world: WorldRows, theatre: int, side: int, logits: float) -> None:
    """Move a side's cause, and its will with it, on the log-odds scale: waverers move most, and the change can be undone."""
    record = world.theatre_sides[theatre, side]
    cause = clamp(record.cause, NEARLY, 1.0 - NEARLY)
    change = logistic(log(cause / (1.0 - cause)) + logits) - cause
    record.cause, record.will = share(record.cause + change), share(record.will + change)


@rule
def weigh_commitment(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Shift both sides' resolve by the change in the backing of the alliance and of expeditions since the last turn."""
    p, contest = setting.parameters[0], world.theatres[theatre]
    if (contest.answered == 0 and contest.has_expedition == 0) or contest.answered > world.now[0].day:
        return
    surprise = backing_of(world, setting, theatre) - contest.expected
    change, helped = surprise - contest.surprise, side_helped(contest)
    if change != 0.0:
        contest.surprise = surprise
        shift_resolve(world, theatre, helped, p.commitment_steadies * change)
        shift_resolve(world, theatre, 1 - helped, -p.commitment_deters * change)
