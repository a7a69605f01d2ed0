"""The public import path of the Mesa model. The implementation is in `sim.agents.model`."""

from typing import Any

# Mesa's import searches all loaded modules once for each frame of the stack, so it is cheapest when it comes first.
import sim.agents.compat  # noqa: F401
from sim.agents.decisions import Decision
from sim.agents.model import (
    AllianceModel,
    Crisis,
    Event,
    Motion,
    OpenDecision,
    OrderRefused,
    Policy,
    Refusal,
    start_of,
)
from sim.agents.news import CouncilRuling, Offer
from sim.agents.states import Charter, Organisation, Procedure, Relation, Seat, State
from sim.rules.vocab.kinds import CRISIS_KINDS, DECISION_KINDS, EVENT_KINDS, MATTERS
from sim.rules.world.parameters import PARAMETERS
from sim.utils.deprecation import moved_attribute
from sim.utils.user_code import AgentError

__all__ = [
    "AgentError", "AllianceModel", "CouncilRuling", "Crisis", "Decision", "Event", "Motion", "Offer", "OpenDecision",
    "OrderRefused", "Organisation", "Policy", "Refusal", "State", "start_of", "Charter", "Procedure", "Relation", "Seat",
    "CRISIS_KINDS", "DECISION_KINDS", "EVENT_KINDS", "MATTERS", "PARAMETERS",
]  # fmt: skip


def __getattr__(name: str) -> Any:
    """Return a name that the first release had in this module, with a warning."""
    return moved_attribute(__name__, name, "sim.agents.model")
