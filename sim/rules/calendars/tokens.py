"""A campaign's tokens: the defenders that its state ties to the alliance, or lends to allies until the act ends."""

from sim.rules.calendars.pledges import MOST_AWAY
from sim.rules.compiler import rule
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def tokens_at_home(world: WorldRows) -> int:
    """Return the tokens that would defend the state today."""
    return int(world.outcomes[world.calendar[0].state].tokens)


@rule
def add_tokens(world: WorldRows, count: int) -> None:
    """Bring tokens home or, with a negative `count`, send them away."""
    world.outcomes[world.calendar[0].state].tokens = float(max(0, tokens_at_home(world) + count))


@rule
def return_tokens(world: WorldRows, setting: SettingRows) -> None:
    """Bring home every token that no step of the charter ties."""
    world.outcomes[world.calendar[0].state].tokens = float(setting.calendar_plan[0].tokens)
    for step in range(world.plate_steps.shape[0]):
        add_tokens(world, -world.plate_steps[step].in_force * setting.step_definitions[step].ties)


@rule
def count_defenders(world: WorldRows, setting: SettingRows) -> None:
    """Take the share of each absent token from the defenders."""
    plan = setting.calendar_plan[0]
    absent = plan.tokens - tokens_at_home(world)
    world.outcomes[world.calendar[0].state].troops_away = clamp(absent * plan.token_share, 0.0, MOST_AWAY)
