"""The claim that a ruling decides: the graver case, and the facts that speak for or against it."""

from typing import Any, NamedTuple

import numpy as np

from sim.narration.names import display_name
from sim.rules.vocab import kinds, law
from sim.rules.world.layout import Setting, World
from sim.utils.language.messages import Message

MERITS = "merits"
"""The name of the motive `legality` in a ruling."""


class Claim(NamedTuple):
    """A claim that a crisis is a graver case, with the facts that `sim.rules.judgement.terms.merits` weighs.

    Attributes:
        case: `attack` or `meddling`.
        opens: The troops that the council votes on if it upholds the claim (`kinds.INSTRUMENTS`).
        measured: The peak intensity of the fighting for an attack, and the evidence of foreign backing for meddling; 0 to 1.
        threshold: The value above which that fact supports the claim: `ruling_scale`, or the charter's `evidence`.
        is_provoked: Whether the target began the fighting, which counts against the claim.
    """

    case: str
    opens: str
    measured: float
    threshold: float
    is_provoked: bool

    @property
    def facts(self) -> Message:
        """The facts as a clause, with figures out of 100."""
        figures = (100 * self.measured, 100 * self.threshold)
        if self.case == "attack":
            text = Message("the fighting has reached intensity {:.0f}, and an armed attack begins at {:.0f}", *figures)
        else:
            text = Message("the signs of foreign backing stand at {:.0f}, and the charter asks for {:.0f}", *figures)
        return Message("{}; the state itself began the fighting", text) if self.is_provoked else text

    def as_values(self) -> dict[str, Any]:
        """Return the claim as JSON values."""
        return self._asdict() | {"measured": round(self.measured, 3)}


def case_name(claim: int) -> str | None:
    """Return the case (`law.CASES`) in the `claim` field of a motion, or None if the motion is no ruling."""
    return law.CASES[int(claim) - 1] if claim else None


def motive_name(term: str, is_ruling: bool) -> str:
    """Return the display name of one of `kinds.VOTE_TERMS`."""
    return MERITS if is_ruling and term == "legality" else display_name(term)


def read_claim(world: World, setting: Setting, motion: np.record) -> Claim | None:
    """Return the claim of a row of `proposals` as the facts stand, or None if it is no ruling or its crisis is gone."""
    case, crises = case_name(motion["claim"]), world.crises[world.crises["serial"] == motion["crisis"]]
    if case is None or not len(crises):
        return None
    crisis = crises[0]
    if motion["claim"] == law.ATTACK:
        measured, threshold = crisis["peak"], setting.parameters["ruling_scale"][0]
    else:
        measured, threshold = crisis["external"], world.charters["evidence"][motion["organisation"]]
    return Claim(case, kinds.INSTRUMENTS[motion["instrument"]], float(measured), float(threshold), bool(crisis["self_inflicted"]))
