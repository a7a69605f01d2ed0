"""What a member does when troops are sent over its no: it obeys, shirks or leaves, by what its membership is worth to it."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.contribution import adopting_ruling
from sim.rules.judgement.membership import exit_rate, move_by, support_for_treaty
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import hazard_probability
from sim.rules.world.chronicle import log_event
from sim.rules.world.rng import L_RENEWAL, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows


@rarely_called
@rule
def review_outvoted(world: WorldRows, setting: SettingRows, force: int) -> None:
    """Let each member that was outvoted on a force give notice, or else note its chance of obeying against its will.

    Nobody can hold the leading power to a vote, so it neither obeys nor leaves. As ever, only the script makes a member leave an
    organisation that is not in focus.
    """
    p, deployment, row = setting.parameters[0], world.deployments[force], adopting_ruling(world, force)
    organisation = deployment.organisation
    for state in range(world.states.shape[0] if row >= 0 else 0):
        if world.ruling_votes[row, state].choice != kinds.NO or state == world.organisations[organisation].leading:
            continue
        support = support_for_treaty(world, setting, organisation, state)
        may_leave = world.seats[organisation, state].status == kinds.MEMBER and world.charters[organisation].no_exit == 0
        may_leave = may_leave and organisation == world.now[0].focus
        leaving = hazard_probability(exit_rate(world, setting, organisation, state), p.outvoted_exit)
        u = random_uniform(world.now[0].seed, L_RENEWAL, deployment.occasion, world.states[state].number, 0)
        if may_leave and world.states[state].played == 0 and u < leaving:
            log_event(
                world, kinds.E_OUTVOTED_LEAVING, who=state, whom=deployment.host, organisation=organisation,
                subject=deployment.serial,
                crisis=deployment.crisis,
            )  # fmt: skip
            move_by(world, organisation, state, kinds.GIVE_NOTICE, leaving)
        else:
            world.contingents[force, state].obedience = hazard_probability(p.outvoted_obedience, max(0.0, support))
