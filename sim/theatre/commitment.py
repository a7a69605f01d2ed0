"""How an alliance's public answer changes both sides' resolve, before any of its soldiers has fired a shot.

Both sides begin with an expectation of help, set by the alliance's credibility. Only news moves them: a force raises the
expectation, and a refusal or a withdrawal removes it. What counts is the strength of the states behind a force, as far as its
size commits them.

In January 2022 the Kazakh security forces rallied once Russia had taken sides, while its 2,000 men only guarded buildings.
"""

from sim.compiler import rarely_called, rule
from sim.theatre.battle import believed_troops
from sim.theatre.prospects import in_all
from sim.vocab import contingents, kinds
from sim.vocab import theatre as words
from sim.vocab.arithmetic import clamp, log, logistic, ratio, share
from sim.world.military.at_hand import might_of_allies
from sim.world.pools import help_received
from sim.world.queries import strength
from sim.world.row_types import SettingRows, WorldRows
from sim.world.troops import side_helped

NEARLY = 0.01
"""How close to 0 or 1 a resolve is taken to be, so that its log odds stay finite."""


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
            if deployment.stage == kinds.MOBILISING:
                contest.mobilising += deployment.planned
    asked_for_troops = kinds.PEACEKEEPERS <= record.sought <= kinds.COLLECTIVE_DEFENCE
    is_refused = record.appeal == kinds.APPEAL_ANSWERED and asked_for_troops and help_received(record) < kinds.PEACEKEEPERS
    if contest.answered == 0 and is_refused:
        note_answer(world, setting, theatre, crisis, world.now[0].day)


@rule
def backing_of(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the share of all strength that is believed to stand behind the helped side today, from 0 to 1."""
    contest, today = world.theatres[theatre], world.now[0].day
    p, announced = setting.parameters[0], belief_in_announcement(setting, contest.shield)
    might, any_troops, guards, fighters = 0.0, 0.0, 0.0, 0.0
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.guest == 1 and guest.opposes == 0 and guest.stationed == 0 and guest.men > 0.0 and guest.promised <= today:
            believed = believed_troops(setting, guest, today, announced)
            might, any_troops = might + guest.might, any_troops + believed
            guards += believed if guest.caveat != contingents.NO_COMBAT else 0.0
            fighters += believed if guest.caveat == contingents.NO_CAVEAT and guest.side != words.BETWEEN else 0.0
    # Each step of freedom adds its own part, so that troops under a caveat never dilute those without one.
    pledge = p.pledge_no_combat * engaged_by(any_troops, contest.need) + (1.0 - p.pledge_guard) * engaged_by(
        fighters, contest.need
    )
    pledge += (p.pledge_guard - p.pledge_no_combat) * engaged_by(guards, contest.need)
    everybody = ratio(contest.rival, 1.0 - contest.reach)  # members that stay away are counted, and missed
    backing = pledge * ratio(might, max(everybody, might + contest.rival))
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
