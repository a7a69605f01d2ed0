"""The list of kinds. A new kind of question needs its own module, a place here, and its translation."""

from sim.game.turns.kinds.appeal import AnnouncedAppeal
from sim.game.turns.kinds.base import Kind
from sim.game.turns.kinds.calendar import Position, Step
from sim.game.turns.kinds.campaign import CampaignSummit, Loan, Story
from sim.game.turns.kinds.cards import Card, Hand
from sim.game.turns.kinds.decision import Decision
from sim.game.turns.kinds.plan import TurningPoint
from sim.game.turns.kinds.relief import Contingent
from sim.game.turns.kinds.vote import Vote

LISTED: tuple[type[Kind], ...] = (
    Hand, Card, CampaignSummit, Story, Contingent, AnnouncedAppeal, Step, Decision, Loan, Position, Vote, TurningPoint,
)  # fmt: skip
"""In the order of a day. Of those that share a name, the most general is the last."""
BY_NAME = {kind.name: [one for one in LISTED if one.name == kind.name] for kind in LISTED}
KINDS = tuple(BY_NAME)
"""The kinds of question, in the order of a day: the month's cards, a card due today, a decision, a vote, a plan for a fight."""
