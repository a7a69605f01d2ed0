"""What a vote on help means for a government's own money."""

from sim.game.cards.government import Government
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.world.aid_costs import aid_needed, part_of_bill


def is_on_help(instrument: str) -> bool:
    """Return whether an instrument is material help rather than words."""
    return kinds.MISSION <= kinds.INSTRUMENTS.index(instrument) <= kinds.COLLECTIVE_DEFENCE


def aid_for(cabinet: Government, motion: int) -> float:
    """Return the aid that the open motion with this serial asks for, in months of the government's budget."""
    game = cabinet.game
    slot = game.space.world.proposals["serial"].tolist().index(motion)
    return float(call(aid_needed, game.space.world, game.setting, slot)) / cabinet.month_money


def bill(cabinet: Government, motion: int) -> float:
    """Return the government's part of that aid in months of budget, capped at what it has."""
    world = cabinet.game.space.world
    proposal = world.proposals[world.proposals["serial"].tolist().index(motion)]
    part = float(call(part_of_bill, world, int(proposal["organisation"]), cabinet.state_index, int(proposal["target"])))
    return min(cabinet.ledger.money, part * aid_for(cabinet, motion))
