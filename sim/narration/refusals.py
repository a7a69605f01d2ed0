"""Why help did not come: the ground on which a motion failed or an adopted force never came, and the states behind it.

The chronicle, `explain`, the article, the window and a batch's answer only put these grounds into their own words.
"""

from collections.abc import Container, Sequence
from enum import Enum, auto
from typing import NamedTuple

import numpy as np

from sim.narration.names import state_in_sentence
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names
from sim.utils.language.translation import list_names, translate_plural

EVEN = 0.5
TWO_THIRDS = 2 / 3
MANY = 3
"""With more states than this behind a refusal, a sentence gives their number."""


class Ground(Enum):
    """Why help did not come. Each ground says which states are behind it, if any are."""

    CHARTER = auto()
    """The charter ruled the motion out."""
    TOO_LATE = auto()
    """The crisis was over before the vote."""
    ABSENCE = auto()
    """Too few took part, for a quorum or for a rule under which absence blocks: the absent."""
    VETO = auto()
    """A holder of a veto voted no: all that voted no, since a ruling does not record whose no was the veto."""
    OBJECTION = auto()
    """A no broke the consensus: those that voted no."""
    OUTVOTED = auto()
    """A ballot was lost: those that voted no."""
    TOO_FEW_AYES = auto()
    """Nobody voted no, but too few voted yes: those that abstained."""
    UNPAID = auto()
    """Aid was approved, but nobody paid for it."""
    WITHDRAWN = auto()
    """The motion was withdrawn for lack of support: those that were likely to oppose it and could have blocked it."""
    WITHDRAWN_UNPAID = auto()
    """A motion for aid was withdrawn because too few would pay."""
    STAYED_HOME = auto()
    """A force was adopted, but no member gave troops: those that were asked, by the size of their share."""
    OVERTAKEN = auto()
    """A force was adopted, but called off before any of it arrived, because the crisis was over."""
    CALLED_OFF = auto()
    """A force was adopted, but called off before any of it arrived, although the crisis went on."""


class Refusal(NamedTuple):
    """A ground, with the indices of the states behind it."""

    ground: Ground
    states: tuple[int, ...] = ()

    def state_names(self, names: Names, language: str) -> str:
        """Return the states as a list inside a sentence. Of many, the first are named and the others counted."""
        shown = self.states if len(self.states) <= MANY + 1 else self.states[:MANY]
        listed = [state_in_sentence(names, state, language) for state in shown]
        if others := len(self.states) - len(shown):
            listed.append(translate_plural("{n} other member", "{n} other members", others, language))
        return list_names(listed, language)


BALLOT_BEHIND = {
    Ground.ABSENCE: kinds.ABSENT, Ground.VETO: kinds.NO, Ground.OBJECTION: kinds.NO, Ground.OUTVOTED: kinds.NO,
    Ground.TOO_FEW_AYES: kinds.ABSTAIN,
}  # fmt: skip
BLOCKS = (Ground.VETO, Ground.OBJECTION)
"""The grounds on which a single no is enough."""


def ground_of(verdict: int, has_noes: bool, is_barred: bool = False) -> Ground | None:
    """Return as much of `refusal_of` as a stored row shows: the ground of a verdict, or None if the motion was adopted.

    Args:
        verdict: An index of `kinds.VERDICTS`.
        has_noes: Whether any member voted no.
        is_barred: Whether the charter ruled the motion out.
    """
    if is_barred:
        return Ground.CHARTER
    return {
        kinds.NO_VERDICT: Ground.TOO_LATE,
        kinds.NO_QUORUM: Ground.ABSENCE,
        kinds.VETOED: Ground.VETO,
        kinds.OBJECTION: Ground.OBJECTION if has_noes else Ground.ABSENCE,
        kinds.NOT_ENOUGH_YES: Ground.OUTVOTED if has_noes else Ground.TOO_FEW_AYES,
        kinds.NOBODY_PAYS: Ground.UNPAID,
        kinds.WITHDRAWN: Ground.WITHDRAWN,
    }.get(verdict)


def ground_of_force(is_called_off: bool, is_over: bool) -> Ground:
    """Return the same for an adopted force of which nobody arrived, given whether it was ordered home and its crisis was over."""
    if not is_called_off:
        return Ground.STAYED_HOME
    return Ground.OVERTAKEN if is_over else Ground.CALLED_OFF


def refusal_of(
    motion: Ruling | None = None, blockers: Container[int] = (), force: Sequence[np.record] = (), is_over: bool = False
) -> Refusal | None:
    """Return why a motion failed, or why the force that it raised never came; None if nothing stood in the way.

    Args:
        motion: The council's decision. It may be left out if it is known to have raised `force`.
        blockers: The states whose no would have blocked the motion. Only they are blamed for its withdrawal.
        force: The chronicle's rows about the force.
        is_over: Whether the crisis was over when the force was ordered home, if it was.
    """
    ground = None if motion is None else ground_of(int(motion.ruling.verdict), motion.ruling.no > 0, motion.ruling.reason > 0)
    if motion is None or ground is None:
        return _absence(force, is_over)
    if ground is Ground.WITHDRAWN:
        return _withdrawal(motion, blockers)
    return Refusal(ground, states_that_chose(motion, BALLOT_BEHIND[ground]) if ground in BALLOT_BEHIND else ())


def states_that_chose(motion: Ruling, choice: int) -> tuple[int, ...]:
    """Return the states that cast one of `kinds.CHOICES`."""
    return tuple(np.flatnonzero(motion.votes["choice"] == choice).tolist())


def _absence(force: Sequence[np.record], is_over: bool) -> Refusal | None:
    """Return why a force was disbanded without any troops having arrived, or None if it was not."""
    steps = {int(row["kind"]) for row in force}
    if kinds.E_ARRIVED in steps or not any(row["kind"] == kinds.E_GONE and row["value"] < 1.0 for row in force):
        return None
    if (ground := ground_of_force(kinds.E_LEAVING in steps, is_over)) is not Ground.STAYED_HOME:
        return Refusal(ground)
    asked = sorted((row for row in force if row["kind"] == kinds.E_CONTRIBUTION_REFUSED), key=lambda row: -row["value"])
    return Refusal(ground, tuple(int(row["who"]) for row in asked))


def _withdrawal(motion: Ruling, blockers: Container[int]) -> Refusal:
    """Return why a motion was not put to the vote, from its sponsors' estimate of each member."""
    is_counted = motion.votes["utility"] != 0.0
    opponents = np.flatnonzero(is_counted & (motion.votes["probability"] < EVEN)).tolist()
    against = tuple(state for state in opponents if state in blockers)
    if motion.ruling.aggressor in against:  # its veto is certain, whatever the others think
        against = (int(motion.ruling.aggressor),)
    is_aid = motion.ruling.instrument == kinds.MATERIAL_AID
    if is_aid and len(against) <= MANY and _lacks_payers(motion.votes[is_counted], is_vetoed=bool(against)):
        return Refusal(Ground.WITHDRAWN_UNPAID)
    return Refusal(Ground.WITHDRAWN, against)


def _lacks_payers(votes: np.ndarray, is_vetoed: bool) -> bool:
    """Return whether aid was withdrawn for lack of money: nobody would pay even after a yes, or the votes do not explain it."""
    if (votes["pays"] < EVEN).all():
        return True
    has_payer = (votes["pays"] * votes["probability"] >= EVEN).any()
    return not is_vetoed and bool(not has_payer or (votes["probability"] >= EVEN).mean() > TWO_THIRDS)
