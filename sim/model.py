"""The public import path of the Mesa model. The implementation is in `sim.mesa.model`."""

from typing import Any

from sim.mesa.agents import Charter, Organisation, Procedure, Relation, Seat, State
from sim.mesa.decisions import Decision
from sim.mesa.model import (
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
from sim.mesa.news import CouncilRuling, Offer
from sim.utils.deprecation import moved_attribute
from sim.utils.user_code import AgentError
from sim.vocab.kinds import CRISIS_KINDS, DECISION_KINDS, EVENT_KINDS, MATTERS
from sim.world.parameters import PARAMETERS

__all__ = [
    "AgentError", "AllianceModel", "CouncilRuling", "Crisis", "Decision", "Event", "Motion", "Offer", "OpenDecision",
    "OrderRefused", "Organisation", "Policy", "Refusal", "State", "start_of", "Charter", "Procedure", "Relation", "Seat",
    "CRISIS_KINDS", "DECISION_KINDS", "EVENT_KINDS", "MATTERS", "PARAMETERS",
]  # fmt: skip


def __getattr__(name: str) -> Any:
    """Return a name that the first release had in this module, with a warning."""
    return moved_attribute(__name__, name, "sim.mesa.model")
