"""What the governments of its two sides do to a fight. Only a stated character counts, as in every other decision."""

from sim.rules.compiler import rule
from sim.rules.vocab import history, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import exp
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def hardness_of(world: WorldRows, state: int) -> float:
    """Return the hardness of a government's character; 0 for an armed group, whose `state` is -1."""
    return history.HARDNESS[world.governments[state].character] if state >= 0 else 0.0


@rule
def taste_for_war(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the factor by which a government's character makes a war worth more to it."""
    hardness = hardness_of(world, state)
    return 1.0 if hardness == 0.0 else exp(setting.parameters[0].character_force * hardness)


@rule
def has_inherited(world: WorldRows, theatre: int, side: int, since: int) -> bool:
    """Return True if a side's government got its character after the fight began, and on a day or later."""
    state = world.theatre_sides[theatre, side].state
    return state >= 0 and world.governments[state].character_since >= max(since, world.theatres[theatre].opened + 1)


@rule
def has_new_character(world: WorldRows, theatre: int) -> bool:
    """Return True on the day on which either side of a front gets a new character, and so weighs the war anew."""
    today = world.now[0].day
    return has_inherited(world, theatre, words.HOLDER, today) or has_inherited(world, theatre, words.CHALLENGER, today)


@rule
def disowner_of_end(world: WorldRows, theatre: int) -> int:
    """Return a side's state whose government is not bound to a war's recorded end, or -1.

    Armies decide a victory, so that stands unless the winner has turned soft. Any other end is an act of both governments.
    """
    contest = world.theatres[theatre]
    is_taken = contest.ends == words.TERRITORY_LOST or contest.ends == words.GOVERNMENT_FALLEN
    winner = words.CHALLENGER if is_taken else words.HOLDER if contest.ends == words.HELD_OUT else -1
    for side in range(2 if contest.kind == kinds.AGGRESSION or contest.kind == kinds.INSURGENCY else 0):
        state = world.theatre_sides[theatre, side].state
        if state >= 0 and world.governments[state].on_course + world.governments[state].is_ahead == 0:
            if winner < 0 or (side == winner and hardness_of(world, state) < 0.0):
                return state
    return -1
