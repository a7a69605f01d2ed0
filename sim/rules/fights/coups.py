"""Which side the garrisons join in a coup.

A coup is a coordination game, not a battle: each garrison joins the side that appears to be winning (Singh, Seizing Power, 2014).
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER, WEEK
from sim.rules.world.rng import uniform_for_key

DRAW_GARRISONS = 51
"""RNG index, within a turn, for what the garrisons hear about each other."""


@rule
def go_over(world, theatre, side, part):
    """Transfer a share of a side's own troops to the other side."""
    moved = 0.0
    for index in range(words.FIRST[side], words.FIRST[side + 1]):
        moved += part * world.formations[theatre, index].men
        world.formations[theatre, index].men *= 1.0 - part
    for index in range(words.FIRST[1 - side], words.FIRST[2 - side]):
        world.formations[theatre, index].men += moved / words.EACH_SIDE


@rule
def declare(world, setting, theatre, key):
    """Simulate a day of a coup's first week: the side that appears ahead gains will and troops from the other.

    This is skipped for a coup with a recorded end.
    """
    contest = world.theatres[theatre]
    if contest.kind != kinds.COUP or contest.turn >= words.DAILY or contest.until < NEVER:
        return
    p, plotters, loyal = setting.parameters[0], world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    behind, against = plotters.power * plotters.will, loyal.power * loyal.will
    lead = ratio(behind, behind + against) - 0.5 + p.coup_luck * (uniform_for_key(key, DRAW_GARRISONS, 0) - 0.5)
    plotters.will = share(plotters.will + p.coup_sway * lead)
    loyal.will = share(loyal.will - p.coup_sway * lead)
    go_over(world, theatre, words.CHALLENGER if lead > 0.0 else words.HOLDER, min(1.0, p.coup_sway * abs(lead)))


@rule
def isolation(world, state):
    """Return the foreign pressure on a state, weighted by its dependence on each sender, from 0 to 1."""
    pressed = 0.0
    for other in range(world.states.shape[0]):
        pressed -= min(0.0, world.pairs[state, other].pressure) * world.pairs[state, other].dependence
    return share(pressed)


@rule
def received(world, setting, theatre, key, days, outcome):
    """Return the outcome of a coup's turn, adjusted for an alliance that may still restore the old government.

    A junta that wins the first days is not secure until its neighbours accept it, and their pressure erodes its will (Thyne,
    Powell, Parrott and VanMeter, Even Generals Need Friends, 2018).
    """
    contest, plotters = world.theatres[theatre], world.theatre_sides[theatre, 0]
    if contest.kind != kinds.COUP or contest.against == 0 or contest.shield <= 0.0 or contest.until < NEVER:
        return outcome
    if contest.turn < words.DAILY:
        return words.RUNNING if outcome == words.HELD_OUT else outcome
    if outcome != words.RUNNING:
        return outcome
    p, weeks = setting.parameters[0], days / WEEK
    plotters.will = share(plotters.will - p.coup_isolation * weeks * isolation(world, plotters.state))
    unopposed = share(1.0 - 2.0 * world.theatre_sides[theatre, words.CHALLENGER].help)  # 0 once foreign troops match its own
    return (
        words.HELD_OUT
        if uniform_for_key(key, DRAW_GARRISONS, 1) < p.coup_received * weeks * plotters.will * unopposed
        else outcome
    )
