"""Convert saves of revision 3 and earlier, in which a row of the chronicle did not name its crisis, motion and scripted event.

The checkpoints still hold most of these links. The rest are found by dates, as the versions that wrote such saves found them.
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile

import numpy as np

from sim.game.storage.contents import Index
from sim.game.storage.migration.layout import LayoutMigration, Tables
from sim.narration.crises import ADOPTED, OF_A_FORCE
from sim.narration.script import effects_of
from sim.rules.vocab import deals, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.chronicle import AFTERMATH
from sim.scenario.build import Start

SUBJECT_IS_CRISIS = frozenset((
    kinds.E_CRISIS_OPENED, kinds.E_CRISIS_ENDED, kinds.E_APPEAL, kinds.E_NO_APPEAL, kinds.E_ANSWERED, kinds.E_SPOKE,
    kinds.E_TABLED, kinds.E_INSISTED, kinds.E_HOST_CONSENTED, kinds.E_HOST_REFUSED, kinds.E_MANDATE_GRANTED,
    kinds.E_MANDATE_REFUSED, kinds.E_CASUS_FOEDERIS, kinds.E_AID, kinds.E_MEDIATED, kinds.E_REFUSED_AGAIN, kinds.E_RUPTURE,
    kinds.E_ESCALATED, kinds.E_ATTACKER_WITHDREW, kinds.E_ATTACKER_HELD, kinds.E_STANDOFF, kinds.E_CEASEFIRE, kinds.E_OUTCOME,
    kinds.E_END_OPENED, kinds.E_END_OPENED_BY_HELP, kinds.E_END_OPENED_BY_ABSENCE, kinds.E_END_OPENED_BY_GOVERNMENT,
    kinds.E_TROOPS_SENT, kinds.E_FIGHT_JOINED, kinds.E_TROOPS_ARRIVED, kinds.E_TROOPS_RETURNED, kinds.E_TROOPS_STAY,
    kinds.E_OWN_HELP_WEIGHED, kinds.E_OWN_HELP_REFUSED, kinds.E_PRICE_ASKED, kinds.E_HELP_BOUGHT, kinds.E_PRICE_REFUSED,
    kinds.E_CAVEAT_BOUGHT, kinds.E_ALLY_TIRED, kinds.E_ALLY_KEPT, kinds.E_ALLY_UNPAID, kinds.E_GAVE_UP, kinds.E_LEFT_FORCE,
    kinds.E_SEPARATE_PEACE, kinds.E_PLACE_FELL, kinds.E_PLACE_RETAKEN, kinds.E_FRONT_CLOSED, kinds.E_WAVE_GATHERS,
    kinds.E_WAVE_ARRIVED, kinds.E_CALLED_UP, kinds.E_CEASEFIRE_OFFERED, kinds.E_PEACE_SOUGHT, kinds.E_FIGHTS_ON, kinds.E_YIELDED,
))  # fmt: skip
SUBJECT_IS_MOTION = frozenset((
    kinds.E_PROPOSAL_OPENED, kinds.E_VOTE, kinds.E_PASSED, kinds.E_FAILED, kinds.E_UPHELD, kinds.E_REJECTED, kinds.E_WITHDRAWN,
    kinds.E_POSTPONED, kinds.E_AMENDED, kinds.E_MANDATE_RENEWED, kinds.E_MANDATE_NOT_RENEWED,
))  # fmt: skip
SUBJECT_IS_DEAL = (kinds.E_OFFER, kinds.E_DEMAND, kinds.E_DEAL, kinds.E_DEAL_REFUSED)
RAISING = 31
"""Days after a force's mobilisation within which a deal for troops is taken to be for that force."""


class MigrationBeforeLinks(LayoutMigration):
    """The conversion of revision 3. A branch's checkpoints must be converted just before its log."""

    def __init__(self, index: Index, start: Start, fresh: StateBuffer, same_rules: bool) -> None:
        """See `LayoutMigration`."""
        super().__init__(index, start, fresh, same_rules)
        self._effects = effects_of(start.scenario, start.names)
        self._causes: dict[tuple[int, int, int], int] = {}
        """The scripted event of each crisis, by its serial, first day and target."""
        self._requests: dict[tuple[int, frozenset[int]], int] = {}
        """The motion or force for which each deal was offered, by its number and parties."""
        self._pending: dict[int, int] = {}
        """The crisis of each motion and force in the latest checkpoint."""

    def convert(self, tables: Tables, space: StateBuffer) -> None:
        """Also note the links that the world holds, and fill in the rows that have yet to reach the log."""
        super().convert(tables, space)
        world = space.world
        for serial, opened, target, event in world.crises[["serial", "opened", "target", "event"]].tolist():
            self._causes[serial, opened, target] = event
        subjects = world.promises["subject"][:, deals.GET].tolist()
        for (number, *parties), subject in zip(world.deals[["number", "giver", "taker"]].tolist(), subjects, strict=True):
            self._requests[number, frozenset(parties)] = subject
        self._pending = dict(
            row for table in (world.proposals, world.deployments) for row in table[["serial", "crisis"]].tolist()
        )
        self._pending.pop(0, None)
        ring = world.chronicle
        if waiting := [ring[index] for index in np.flatnonzero(ring["serial"] > world.now["chronicle_drained"][0])]:
            self.link(sorted(waiting, key=lambda row: row["serial"]), 0, [*world.rulings])

    def link(self, events: Sequence[np.record], first: int, rulings: Sequence[np.record]) -> None:
        """Fill in `crisis`, `motion` and `event`. A force that has stayed on keeps the crisis for which it was raised."""
        crises = self._pending | {int(one["serial"]): int(one["crisis"]) for one in rulings}
        forces = [row for row in events[:first] if row["kind"] == kinds.E_MOBILISED]
        crises |= {int(row["subject"]): int(row["crisis"]) for row in forces}
        for place, row in enumerate(events[first:], first):
            kind, subject = int(row["kind"]), int(row["subject"])
            if kind == kinds.E_CRISIS_OPENED:
                row["event"] = self._event_of(row, events, place, rulings)
            elif kind == kinds.E_MOBILISED:
                forces.append(row)
                if (decision := _decision_of(row, rulings)) is not None:
                    crises[subject], row["event"] = int(decision["crisis"]), decision["event"]
            if kind in SUBJECT_IS_CRISIS:
                row["crisis"] = subject
            elif kind in SUBJECT_IS_MOTION or kind in (*OF_A_FORCE, kinds.E_OUTVOTED_LEAVING):
                row["crisis"] = crises.get(subject, 0)
            elif kind == kinds.E_INADMISSIBLE:  # about a motion, or about a request that never became one
                row["crisis"] = crises.get(subject, subject) if subject else 0
                row["motion"] = 0 if subject in crises or not subject else _refusal_of(row, events, place, rulings)
            elif kind in AFTERMATH:
                row["crisis"] = _crisis_behind(row, events, place)
            elif kind in SUBJECT_IS_DEAL and row["detail"] % deals.TERM_BASE in (deals.YES, deals.NO, deals.TROOPS):
                is_vote = row["detail"] % deals.TERM_BASE != deals.TROOPS
                wanted = self._requests.get((subject, frozenset((int(row["who"]), int(row["whom"])))))
                if wanted is None:  # a large world keeps few checkpoints
                    wanted = _pending_motion(row, rulings) if is_vote else _force_being_raised(row, forces)
                row["crisis"], row["motion"] = crises.get(wanted, 0) if wanted else 0, wanted if is_vote else 0

    def _event_of(self, opening: np.record, events: Sequence[np.record], place: int, rulings: Sequence[np.record]) -> int:
        """Return the scripted event of the crisis that opens in the row at `place`, or -1."""
        serial, day = int(opening["subject"]), int(opening["day"])
        ruled = next((int(one["event"]) for one in rulings if one["crisis"] == serial), None)
        if (event := self._causes.get((serial, day, int(opening["who"])), ruled)) is not None:
            return event
        for row in (events[earlier] for earlier in reversed(range(place))):
            if row["day"] != day or row["kind"] == kinds.E_CRISIS_OPENED:
                break
            if row["kind"] in (kinds.E_HAPPENED, kinds.E_CHOSEN) and 0 <= row["subject"] < len(self._effects):
                return int(row["subject"]) if self._effects[row["subject"]] & {"crisis", "if crisis"} else -1
        return -1


def _earlier_today(events: Sequence[np.record], place: int) -> Iterator[np.record]:
    """Yield the rows before the one at `place` that have its day, latest first."""
    return takewhile(lambda row: row["day"] == events[place]["day"], (events[earlier] for earlier in reversed(range(place))))


def _refusal_of(row: np.record, events: Sequence[np.record], place: int, rulings: Sequence[np.record]) -> int:
    """Return the serial of the ruling that refused a request, or 0. A day's rows and rulings are in the same order."""
    key = (row["day"], row["organisation"], row["subject"])
    refusals = [one for one in rulings if (one["day"], one["organisation"], one["crisis"]) == key and one["reason"]]
    earlier = sum(one["kind"] == row["kind"] and one["subject"] == row["subject"] for one in _earlier_today(events, place))
    return int(refusals[earlier]["serial"]) if earlier < len(refusals) else 0


def _crisis_behind(row: np.record, events: Sequence[np.record], place: int) -> int:
    """Return the crisis of a row's state that had its outcome that day or, for a new dispute, broke out; else 0."""
    cause = kinds.E_CRISIS_OPENED if row["kind"] == kinds.E_DISPUTE_OPENED else kinds.E_OUTCOME
    causes = (one for one in _earlier_today(events, place) if one["kind"] == cause and row["who"] in (one["who"], one["whom"]))
    return next((int(one["subject"]) for one in causes), 0)


def _decision_of(mobilised: np.record, rulings: Sequence[np.record]) -> np.record | None:
    """Return the decision of the same day for which a force was mobilised, or None."""
    key = (mobilised["day"], mobilised["organisation"], mobilised["who"], mobilised["detail"])
    same = (one for one in rulings if (one["day"], one["organisation"], one["target"], one["instrument"]) == key)
    return next((one for one in same if one["verdict"] in ADOPTED and one["business"] != deals.RENEWAL), None)


def _pending_motion(deal: np.record, rulings: Sequence[np.record]) -> int:
    """Return the serial of the first motion that was pending on a deal's day, or 0 if those were about different things."""
    own = (one for one in rulings if one["organisation"] == deal["organisation"] and one["verdict"] != kinds.NO_VERDICT)
    pending = [one for one in own if one["asked_on"] <= deal["day"] <= one["day"]]
    return int(pending[0]["serial"]) if len({int(one["crisis"] or one["serial"]) for one in pending}) == 1 else 0


def _force_being_raised(deal: np.record, forces: Sequence[np.record]) -> int:
    """Return the serial of the only force that a deal's organisation had just mobilised, or 0."""
    recent = [one for one in forces if one["organisation"] == deal["organisation"] and deal["day"] - one["day"] <= RAISING]
    return int(recent[0]["subject"]) if len(recent) == 1 else 0
