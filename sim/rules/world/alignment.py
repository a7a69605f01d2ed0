"""Where a state stands between the two patrons and how strong it is, against what others are used to."""

from sim.rules.compiler import rule
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.queries import allied, strength
from sim.rules.world.row_types import ParameterRow, SettingRows, WorldRows


@rule
def is_patron(setting: SettingRows, state: int) -> bool:
    """Return whether a state is one of the two patrons."""
    return state >= 0 and (state == setting.history[0].first_patron or state == setting.history[0].second_patron)


@rule
def rival_of(setting: SettingRows, patron: int) -> int:
    """Return the other patron."""
    return setting.history[0].first_patron + setting.history[0].second_patron - patron


@rule
def lean(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's position between the first patron (-1) and the second (1), from its affinities; 0 for a patron."""
    first, second = setting.history[0].first_patron, setting.history[0].second_patron
    if first < 0 or second < 0 or is_patron(setting, state):
        return 0.0
    return 0.5 * (world.pairs[state, second].affinity - world.pairs[state, first].affinity)


@rule
def distance_turned(world: WorldRows, setting: SettingRows, state: int, patron: int) -> float:
    """Return how far a state's `lean` has moved from a patron, against the usual; 0 if `patron` is none of the two."""
    government = world.governments[state]
    if not is_patron(setting, patron) or government.is_observed == 0:
        return 0.0
    turn = lean(world, setting, state) - government.usual_lean
    return turn if patron == setting.history[0].first_patron else -turn


@rule
def noticed_turn(p: ParameterRow, distance: float) -> float:
    """Return how much of a defection a `distance_turned` is, from 0 to 1."""
    return share((distance - p.usual_drift) / p.full_turn)


@rule
def turn_from(world: WorldRows, setting: SettingRows, state: int, patron: int) -> float:
    """Return how far a state has turned from a patron to its rival, from 0 to 1; 0 if `patron` is none of the two."""
    return noticed_turn(setting.parameters[0], distance_turned(world, setting, state, patron))


@rule
def forget_turn(world: WorldRows, setting: SettingRows, state: int, patron: int) -> None:
    """Let a patron that has had its war over a state's turn take the state as it now stands, or each war would cause the next."""
    if turn_from(world, setting, state, patron) > 0.0:
        world.governments[state].usual_lean = lean(world, setting, state)


@rule
def sides_with_rival(world: WorldRows, setting: SettingRows, state: int, patron: int) -> bool:
    """Return whether a state stands noticeably nearer to a patron's rival than to the patron; False if `patron` is none."""
    side = lean(world, setting, state) * (1.0 if patron == setting.history[0].first_patron else -1.0)
    return (
        is_patron(setting, patron)
        and side > setting.parameters[0].usual_drift
        and not allied(world, patron, rival_of(setting, patron))
    )


@rule
def resentment(world: WorldRows, setting: SettingRows, patron: int) -> float:
    """Return how much a patron resents a full turn, from 0 to 1: its hostility to its rival times its autocracy.

    A turn costs it nothing while that rival is its ally.
    """
    first, second = setting.history[0].first_patron, setting.history[0].second_patron
    hostility = 0.0 if allied(world, first, second) else share(-world.pairs[first, second].affinity)
    return hostility * (1.0 - world.states[patron].democracy)


@rule
def estrangement(world: WorldRows, setting: SettingRows, patron: int, state: int) -> float:
    """Return how much a patron resents a state's turn, from 0 to 1."""
    turn = turn_from(world, setting, state, patron)
    return turn * resentment(world, setting, patron) if turn > 0.0 else 0.0


@rule
def decline(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return how far a state's available strength has collapsed, from 0 to 1."""
    bearable = setting.parameters[0].bearable_loss * world.governments[state].usual_strength
    return share(1.0 - ratio(strength(world, state), bearable)) if bearable > 0.0 else 0.0


@rule
def habituate(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Move a state's usual position and strength a year's way to the present ones. A new state is taken as it is."""
    government = world.governments[state]
    part = setting.parameters[0].habituation_rate if government.is_observed == 1 else 1.0
    government.usual_lean += part * (lean(world, setting, state) - government.usual_lean)
    government.usual_strength += part * (strength(world, state) - government.usual_strength)
    government.is_observed = 1
