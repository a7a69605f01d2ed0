"""Count the ground and the lives that a game's main fight costs, for its goals. A bookmark names that fight under `fight`."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.losses import KILLED
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.row_types import SettingRows, WorldRows


@rarely_called
@rule
def note_main_fight(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Begin the count if a new theatre is the first of the game's main event."""
    fight, contest = world.main_fight[0], world.theatres[theatre]
    if fight.crisis == 0 and contest.event >= 0 and setting.script[contest.event].number == fight.number:
        holder, challenger = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
        fight.crisis, fight.army = contest.crisis, holder.start + holder.distant
        fight.troops = holder.start + challenger.start


@rarely_called
@rule
def count_main_fight(world: WorldRows, theatre: int, lost: float) -> None:
    """Update the count. `lost` is the challenger's share of its objectives, of which it may have begun with some."""
    fight, contest, holder = world.main_fight[0], world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER]
    begun = contest.begun if contest.begun < contest.enough else 0.0
    fight.ground_lost = share(ratio(lost - begun, contest.enough - begun))
    fight.ground_taken = max(fight.ground_taken, fight.ground_lost)
    fight.army_lost = share(ratio(holder.lost + fight.recalled, fight.army))
    fight.deaths = KILLED * holder.lost + contest.civilians
