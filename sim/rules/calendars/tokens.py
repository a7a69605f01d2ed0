"""A campaign's tokens: the defenders that its state ties to the alliance, pays for votes, or lends."""

from sim.rules.calendars.pledges import MOST_AWAY
from sim.rules.compiler import rule
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def tokens_held_by(world: WorldRows, setting: SettingRows, step: int) -> int:
    """Return the tokens that a step of a plate keeps from home: those that it ties, and those that paid for it."""
    record = world.plate_steps[step]
    return record.in_force * setting.step_definitions[step].ties + record.paid


@rule
def tokens_at_home(world: WorldRows, setting: SettingRows) -> int:
    """Return the tokens that would defend the state today."""
    left = setting.calendar_plan[0].tokens - int(world.outcomes[world.calendar[0].state].tokens_lent)
    for step in range(world.plate_steps.shape[0]):
        left -= tokens_held_by(world, setting, step)
    return max(0, min(left, setting.calendar_plan[0].tokens))


@rule
def lend_token(world: WorldRows, setting: SettingRows) -> None:
    """Send a token away until the act ends, if one is at home."""
    if tokens_at_home(world, setting) > 0:
        world.outcomes[world.calendar[0].state].tokens_lent += 1.0


@rule
def count_defenders(world: WorldRows, setting: SettingRows) -> None:
    """Take the share of each absent token from the defenders."""
    plan = setting.calendar_plan[0]
    absent = plan.tokens - tokens_at_home(world, setting)
    world.outcomes[world.calendar[0].state].troops_away = clamp(absent * plan.token_share, 0.0, MOST_AWAY)
