"""Give goals to the checkpoints of a save that was written before the engine judged them."""

from collections.abc import Mapping

from sim.game.cards.ledger import Ledger
from sim.game.core.setup import GameStart
from sim.rules.vocab import goals
from sim.rules.world.layout import World
from sim.scenario.models.readings import readings_of


def add_goals(beginning: GameStart, world: World, ledgers: Mapping[str, Ledger]) -> None:
    """Set the goals of a saved world state as the game's first day has them, except those that were already decided.

    A player's decided goals stay in the ledger, which is where `Game.goals` reads them. Objectives keep their recorded readings.
    """
    book, first = beginning.goal_book, beginning.world(beginning.setup.seed).world
    world.goals[...], world.goal_clock[...] = first.goals, first.goal_clock
    today, began = int(world.now["day"][0]), int(first.now["day"][0])
    world.now["reading_due"] = world.now["script_due"] = today
    taken = {reading.path[:-1]: place for place, reading in enumerate(readings_of(beginning.scenario))}
    for goal in world.goals.reshape(-1):
        source = book.by_number.get(int(goal["number"]))
        reading = world.readings[taken[source.path]] if source is not None and source.path in taken else None
        if reading is not None and (reading["taken"] or goal["due"] < today):
            goal["value"], goal["decided"] = min(1.0, max(0.0, reading["value"])), min(today, goal["due"])
            goal["result"] = goals.WON if goal["value"] >= 0.5 else goals.LOST
    for state, ledger in ledgers.items():
        world.goals[beginning.names.state(state)] = 0
        decided = {one.aim for one in ledger.reached}
        own = {one.name: one for one in book.sources if (one.bookmark, one.state) == (beginning.setup.bookmark, state)}
        generic = {one.name: one for one in book.sources if not one.state}
        for name, aim in ledger.aims.items():
            source = own.get(name) or generic.get(name.partition(" ")[0])
            if source is not None and name not in decided:
                book.add(world, source, state, began, min(aim.day.toordinal(), int(world.now["last_day"][0])))
