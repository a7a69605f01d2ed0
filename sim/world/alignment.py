"""Where a state stands between the two patrons and how strong it is, against what others are used to."""

from sim.compiler import rule
from sim.vocab.arithmetic import ratio, share
from sim.world.queries import strength
from sim.world.row_types import SettingRows, WorldRows

USUAL_DRIFT = 0.05
"""The turn that nobody notices."""
BEARABLE_LOSS = 0.5
"""The share of its usual strength below which a power is seen to be in decline."""


@rule
def is_patron(setting: SettingRows, state: int) -> bool:
    """Return whether a state is one of the two patrons."""
    return state >= 0 and (state == setting.history[0].first_patron or state == setting.history[0].second_patron)


@rule
def lean(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's position between the first patron (-1) and the second (1), from its affinities; 0 for a patron."""
    first, second = setting.history[0].first_patron, setting.history[0].second_patron
    if first < 0 or second < 0 or is_patron(setting, state):
        return 0.0
    return 0.5 * (world.pairs[state, second].affinity - world.pairs[state, first].affinity)


@rule
def turn_from(world: WorldRows, setting: SettingRows, state: int, patron: int) -> float:
    """Return how far a state has turned from a patron to its rival, from 0 to 1; 0 if `patron` is none of the two."""
    government = world.governments[state]
    if not is_patron(setting, patron) or government.is_observed == 0:
        return 0.0
    turn = lean(world, setting, state) - government.usual_lean
    away = turn if patron == setting.history[0].first_patron else -turn
    return share((away - USUAL_DRIFT) / setting.parameters[0].full_turn)


@rule
def estrangement(world: WorldRows, setting: SettingRows, patron: int, state: int) -> float:
    """Return how much a patron resents a state's turn, from 0 to 1: the turn times its hostility and its autocracy."""
    turn = turn_from(world, setting, state, patron)
    if turn == 0.0:
        return 0.0
    hostility = share(-world.pairs[setting.history[0].first_patron, setting.history[0].second_patron].affinity)
    return turn * hostility * (1.0 - world.states[patron].democracy)


@rule
def decline(world: WorldRows, state: int) -> float:
    """Return how far a state's available strength has collapsed, from 0 to 1."""
    usual = world.governments[state].usual_strength
    return share(1.0 - ratio(strength(world, state), BEARABLE_LOSS * usual)) if usual > 0.0 else 0.0


@rule
def habituate(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Move a state's usual position and strength a year's way to the present ones. A new state is taken as it is."""
    government = world.governments[state]
    part = setting.parameters[0].habituation_rate if government.is_observed == 1 else 1.0
    government.usual_lean += part * (lean(world, setting, state) - government.usual_lean)
    government.usual_strength += part * (strength(world, state) - government.usual_strength)
    government.is_observed = 1
