"""Save and restore the rows that an imagined attack overwrites, so that reading a meter leaves the world as it was."""

from sim.rules.compiler import rule
from sim.rules.world.row_types import WorldRows

SAVED, BLANK = 0, 1
"""The rows of a spare table. The second is never written."""


@rule
def borrow_rows(world: WorldRows) -> None:
    """Save `world.situation` and the first free crisis, motion and deployment. `return_rows` must follow."""
    now = world.now[0]
    world.spare_situation[SAVED] = world.situation[0]
    if now.crises_used < world.crises.shape[0]:
        world.spare_crises[SAVED] = world.crises[now.crises_used]
    if now.proposals_used < world.proposals.shape[0]:
        world.spare_proposals[SAVED] = world.proposals[now.proposals_used]
        for state in range(world.states.shape[0]):
            world.spare_votes[SAVED, state] = world.votes[now.proposals_used, state]
    if now.deployments_used < world.deployments.shape[0]:
        world.spare_deployments[SAVED] = world.deployments[now.deployments_used]
        for state in range(world.states.shape[0]):
            world.spare_contingents[SAVED, state] = world.contingents[now.deployments_used, state]


@rule
def return_rows(world: WorldRows) -> None:
    """Restore what `borrow_rows` saved, and clear the spare tables."""
    now = world.now[0]
    world.situation[0] = world.spare_situation[SAVED]
    if now.crises_used < world.crises.shape[0]:
        world.crises[now.crises_used] = world.spare_crises[SAVED]
    if now.proposals_used < world.proposals.shape[0]:
        world.proposals[now.proposals_used] = world.spare_proposals[SAVED]
        for state in range(world.states.shape[0]):
            world.votes[now.proposals_used, state] = world.spare_votes[SAVED, state]
    if now.deployments_used < world.deployments.shape[0]:
        world.deployments[now.deployments_used] = world.spare_deployments[SAVED]
        for state in range(world.states.shape[0]):
            world.contingents[now.deployments_used, state] = world.spare_contingents[SAVED, state]
    world.spare_situation[SAVED] = world.spare_situation[BLANK]
    world.spare_crises[SAVED] = world.spare_crises[BLANK]
    world.spare_proposals[SAVED] = world.spare_proposals[BLANK]
    world.spare_deployments[SAVED] = world.spare_deployments[BLANK]
    for state in range(world.states.shape[0]):
        world.spare_votes[SAVED, state] = world.spare_votes[BLANK, state]
        world.spare_contingents[SAVED, state] = world.spare_contingents[BLANK, state]
