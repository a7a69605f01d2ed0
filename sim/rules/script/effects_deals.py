"""The effects `deal` and `promise`: a scenario's event or card binds two states without their bargaining."""

from sim.rules.compiler import rule
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.calendar import add_months
from sim.rules.world.chronicle import fail
from sim.rules.world.deals import is_base, open_deal, set_term, strike
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def make_deal(world: WorldRows, setting: SettingRows, line: int, money: float) -> None:
    """Strike the deal at instruction `line`. A promised vote also covers motions that are already pending."""
    step, base = setting.instructions[line], setting.instructions[line + 1].a
    if step.a == step.b:
        return  # a card that is bound to a state can name it on both sides
    deal = open_deal(world, setting, step.a, taker=step.b, proposer=step.a, organisation=world.now[0].focus, money=money)
    if deal < 0:
        fail(world, kinds.FULL_DEALS)
        return
    world.deals[deal].first_serial = 0
    for side in range(2):
        term = step.c // deals.TERM_BASE if side == deals.GIVE else step.c % deals.TERM_BASE
        set_term(world, setting, deal, side, term=term, subject=base if is_base(term) else 0, value=0.0)
        if step.y > 0.0:
            world.promises[deal, side].due = add_months(world.now[0].day, int(step.y))
    strike(world, setting, deal)
