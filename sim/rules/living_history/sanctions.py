"""The trade bans with which a patron answers a defection, a conquest or a war. Force is weighed with all other attacks."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import year_of
from sim.rules.world.chronicle import log_event
from sim.rules.world.pools import open_decision
from sim.rules.world.rng import L_LEADER, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

SANCTION = 4
"""An RNG step."""


@rarely_called
@rule
def consider_ban(
    world: WorldRows, setting: SettingRows, patron: int, state: int, resented: float, cause: int, about: int
) -> None:
    """Let a computer patron ban trade with a state, the likelier and harder the more it is `resented`, from 0 to 1.

    `cause` is one of `history.ALARMS`, and `about` the third state of that deed. One ban answers all of a day's deeds.
    """
    now = world.now[0]
    if resented == 0.0 or world.states[patron].played == 1 or world.states[patron].present == 0:
        return
    for question in range(now.decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.PRESS and decision.state == patron and decision.whom == state:
            return
    u = random_uniform(now.seed, L_LEADER, derive_key(world.states[state].number, year_of(now.day), 0), SANCTION, 0)
    if u < setting.parameters[0].estrangement_sanctions * resented:
        legal = 1 << kinds.TRADE_BAN
        question = open_decision(world, patron, kind=kinds.PRESS, subject=0, organisation=-1, deadline=now.day + 1, legal=legal)
        if question >= 0:
            decision = world.decisions[question]
            decision.whom, decision.option, decision.value = state, kinds.TRADE_BAN, resented
            decision.chosen_by = kinds.BY_JUDGEMENT
            log_event(world, kinds.E_TRADE_BANNED, who=patron, whom=state, subject=about, detail=cause, value=resented)
