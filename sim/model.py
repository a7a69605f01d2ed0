"""The public import path of the Mesa model. The implementation is in `sim.agents.model`."""

# Mesa's import searches all loaded modules once for each frame of the stack, so it is cheapest when it comes first.
import sim.agents.compat  # noqa: F401
from sim.agents.decisions import Decision
from sim.agents.model import AllianceModel, Policy
from sim.agents.news import CouncilRuling, Offer
from sim.agents.records import Crisis, Event, Motion
from sim.agents.starts import start_of
from sim.agents.states import Charter, Organisation, Procedure, Relation, Seat, State
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order_log import OrderRefused, Orders
from sim.rules.vocab.kinds import CRISIS_KINDS, DECISION_KINDS, EVENT_KINDS, MATTERS
from sim.rules.world.parameters import PARAMETERS
from sim.utils.user_code import AgentError

__all__ = [
    "AgentError", "AllianceModel", "CouncilRuling", "Crisis", "Decision", "Event", "Motion", "Offer", "OpenDecision",
    "OrderRefused", "Orders", "Organisation", "Policy", "Refusal", "State", "start_of", "Charter", "Procedure", "Relation",
    "Seat", "CRISIS_KINDS", "DECISION_KINDS", "EVENT_KINDS", "MATTERS", "PARAMETERS",
]  # fmt: skip
