"""Short scenes for tests of `sim.rules.dynamics`: a running attack, a force on its way, an answered appeal."""

from rules.dynamics.dynamics_world import FOE, FRIEND, LEADER, MONDAY, SMALL, VICTIM, Small, small_world

from sim.rules.compiler import call
from sim.rules.judgement.vote import weigh
from sim.rules.vocab import deeds, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis, open_deployment, open_proposal

DRAWN = -1


def with_crisis(
    kind: int,
    intensity: float = 0.8,
    aggressor: int = FOE,
    decay: float = 0.0,
    event: int = DRAWN,
    small: Small | None = None,
) -> Small:
    """A world with one crisis of the victim in slot 0, begun a week ago and asked about nowhere yet."""
    small = small or small_world()
    world = small.world
    world.now["day"] = MONDAY - 7
    slot = call(open_crisis, world, kind, VICTIM, aggressor, intensity, 0.9, 1.0, 1, 1, NEVER, decay, event, -1, 99)
    assert slot == 0
    world.decisions["serial"] = 0
    world.crises["settled"][0] = 1
    world.now["day"] = MONDAY
    return small


def with_force(
    small: Small, task: int, troops: float = 2_000.0, senders: tuple[int, ...] = (LEADER,), in_place: bool = True
) -> Small:
    """A force for the crisis in slot 0: each sender's part of the troops, in place since yesterday or just promised."""
    world = small.world
    crisis = world.crises[0]
    slot = call(open_deployment, world, 0, kinds.PEACEKEEPERS, crisis.serial, -1, VICTIM, task, troops, 60.0, 77)
    assert slot == 0
    world.deployments["stage"][0] = kinds.IN_PLACE if in_place else kinds.MOVING
    world.deployments["troops"][0], world.deployments["peak"][0] = troops, troops * in_place
    for sender in senders:
        world.contingents["answer"][0, sender] = 1
        world.contingents["troops"][0, sender] = troops / len(senders)
        if in_place:
            world.contingents["arrives"][0, sender] = world.contingents["complete"][0, sender] = world.now["day"][0] - 1
            world.states["troops_abroad"][sender] = troops / len(senders)
    if in_place:
        world.deployments["arrives"][0] = world.now["day"][0] - 1
    return small


def with_answer(
    granted: int, sought: int = kinds.COLLECTIVE_DEFENCE, kind: int = kinds.AGGRESSION, intensity: float = 0.8
) -> Small:
    """An appeal that has just had its final answer: the friend and the small member voted, one each way."""
    small = with_crisis(kind, intensity)
    world = small.world
    crisis = world.crises[0]
    crisis.appeal, crisis.appeals, crisis.organisation = kinds.APPEAL_ANSWERED, 1, 0
    crisis.sought, crisis.granted, crisis.settled = sought, granted, 0
    world.positions["deed"][0, [FRIEND, SMALL]] = deeds.BACKED, deeds.VOTED_AGAINST
    return small


def log_vote(small: Small, force: int, voter: int, leaning: float = 0.0) -> None:
    """Log a member's yes on a force, with its motives as they are today."""
    world, deployment = small.world, small.world.deployments[force]
    troops, crisis, host = int(deployment.instrument), int(deployment.crisis), int(deployment.host)
    motion = call(open_proposal, world, 0, kinds.USE_OF_FORCE, troops, troops, crisis, host, host, -1, 0.0, NEVER, 7, 0)
    call(weigh, world, small.setting, motion, voter, leaning)
    world.votes["choice"][motion, voter] = kinds.YES
    world.now["rulings_written"], world.ruling_votes[0] = 1, world.votes[motion]
    world.rulings[["crisis", "instrument", "organisation", "day"]][0] = crisis, troops, 0, deployment.decided


def told(small: Small) -> list[int]:
    """The kinds of event in the chronicle, in order."""
    written = int(small.world.now["chronicle_written"][0])
    return small.world.chronicle["kind"][:written].tolist()
