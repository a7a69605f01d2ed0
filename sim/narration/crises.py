"""The record of a crisis, read from a run's logs: the appeal, the deciding vote, the deals, the troops and the outcome.

Each row of the chronicle names its crisis, so nothing here is matched by date.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Literal, NamedTuple

import numpy as np

from sim.narration.refusals import BLOCKS, refusal_of
from sim.rules.charter.appeals import BY_STRENGTH
from sim.rules.engine.run import Ruling
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.theatre import RUNNING
from sim.rules.world.layout import World

Answer = Literal["troops", "promised", "blocked", "ruled out", "aid", "mission", "words", "nothing", "no appeal"]
"""What came of a crisis at the council. `blocked` is a refusal of troops or a veto; `ruled out` is the charter's refusal."""
ADOPTED = (kinds.ADOPTED, kinds.ADOPTED_LIMITED)
LESSER_HELP: dict[int, Answer] = {kinds.MATERIAL_AID: "aid", kinds.MISSION: "mission"}
MUSTER = 2
"""Days after a vote within which every member has answered the request for troops."""
OF_A_FORCE = (
    kinds.E_MOBILISED, kinds.E_CONTRIBUTION_REFUSED, kinds.E_RAPID_FORCE_FIRST, kinds.E_ARRIVED, kinds.E_HALF_STRENGTH,
    kinds.E_BROUGHT_HOME, kinds.E_LEAVING, kinds.E_GONE,
)  # fmt: skip
"""The kinds of row whose subject is the serial of a council's force."""


class Contingent(NamedTuple):
    """The troops of one state, with the days on which the first and the last of them are due."""

    state: int
    troops: float
    first_day: int
    last_day: int


class Force(NamedTuple):
    """A council's force: the row that mobilised it, and its later rows."""

    raised: np.record
    rows: list[np.record]

    @property
    def crisis(self) -> int:
        """The serial of the crisis for which it was raised. One that stays on may serve in another."""
        return int(self.raised["crisis"])

    @property
    def arrivals(self) -> list[np.record]:
        """The rows of its troops' arrivals."""
        return [row for row in self.rows if row["kind"] == kinds.E_ARRIVED]

    @property
    def gone(self) -> np.record | None:
        """The row of its return, or None."""
        return next((row for row in self.rows if row["kind"] == kinds.E_GONE), None)

    @property
    def troops(self) -> float:
        """The troops that arrived."""
        return sum(float(row["value"]) for row in self.arrivals)

    @property
    def contingents(self) -> tuple[Contingent, ...]:
        """Each state's troops that arrived, largest first."""
        return _contingents(self.arrivals)


class CrisisRecord(NamedTuple):
    """A crisis before one council.

    Attributes:
        opening: The chronicle's row of its outbreak.
        council: The organisation whose council is shown.
        appeal: The row of the target's strongest appeal to that council, or None.
        rulings: The council's decisions in it, without renewals of a mandate.
        forces: The rows that mobilised the council's forces.
        contingents: Who sent troops, largest first. The logs alone give those that arrived; a `Story` gives all that set out.
        ending: The row of its outcome, or of its end if it was not fought out. None if it outlasts the logs.
        ended_on: The day on which it ended, which may precede its outcome; or None.
        cause: The row of the scripted event, or of the choice in one, that opened it. None if the logs have none.
        patron_sent: The row with which the council's leading power sent troops of its own, or None.
        own_help: Those troops, if any set out. They are no part of `contingents` or of the council's `answer`.
        is_bought: Whether the target has paid a price in independence for them.
        has_rapid_force: Whether units of the rapid reaction force led a force for collective defence.
        arrived: The states whose first troops were there before the crisis ended.
        was_recalled: Whether a force of the council was ordered home, and so had set out.
        first_refusal: The vote that refused troops before the target appealed again, or None.
        replayed: In a replay under another rule, the vote on the question that the original history showed; else None.
    """

    opening: np.record
    council: int
    appeal: np.record | None
    rulings: tuple[Ruling, ...]
    forces: tuple[np.record, ...]
    contingents: tuple[Contingent, ...]
    ending: np.record | None
    ended_on: int | None = None
    cause: np.record | None = None
    patron_sent: np.record | None = None
    own_help: Contingent | None = None
    is_bought: bool = False
    has_rapid_force: bool = False
    arrived: frozenset[int] = frozenset()
    was_recalled: bool = False
    first_refusal: Ruling | None = None
    replayed: Ruling | None = None

    @property
    def helpers(self) -> tuple[Contingent, ...]:
        """All troops that were sent: the council's contingents, then the patron's own."""
        return self.contingents if self.own_help is None else (*self.contingents, self.own_help)

    @property
    def serial(self) -> int:
        """The serial of the crisis."""
        return int(self.opening["subject"])

    @property
    def day(self) -> int:
        """The day of the outbreak."""
        return int(self.opening["day"])

    @property
    def asked_on(self) -> int:
        """The day of the appeal, or of the outbreak if there is none before the council's vote."""
        vote = self.roll_call
        if self.appeal is None or (vote is not None and vote.ruling.day < self.appeal["day"]):
            return self.day
        return int(self.appeal["day"])

    @property
    def target(self) -> int:
        """The state in crisis."""
        return int(self.opening["who"])

    @property
    def kind(self) -> int:
        """The kind of crisis."""
        return int(self.opening["detail"])

    @property
    def headline(self) -> np.record | None:
        """The row of the scripted event whose title stands for the outbreak, or None."""
        return self.cause if self.cause is not None and self.cause["kind"] == kinds.E_HAPPENED else None

    @property
    def asked(self) -> int:
        """The measure that the target asked for, or `NO_INSTRUMENT`."""
        return kinds.NO_INSTRUMENT if self.appeal is None else int(self.appeal["detail"])

    @property
    def granted(self) -> int:
        """The strongest measure that the council adopted, or `NO_INSTRUMENT`."""
        adopted = (int(one.ruling.instrument) for one in self.rulings if one.ruling.verdict in ADOPTED)
        return max(adopted, key=BY_STRENGTH.index, default=kinds.NO_INSTRUMENT)

    @property
    def roll_call(self) -> Ruling | None:
        """The vote that is shown."""
        return self.replayed or self.deciding_vote

    @property
    def deciding_vote(self) -> Ruling | None:
        """The vote that decided most: for troops, else against them or their claim, else on the request, else on anything."""
        held = [one for one in self.rulings if has_stands(one)]

        def rank(one: Ruling) -> tuple[bool, ...]:
            row, is_troops = one.ruling, one.ruling.instrument in kinds.TROOPS
            is_adopted, is_counted = row.verdict in ADOPTED, row.verdict != kinds.WITHDRAWN
            return is_troops and is_adopted, is_troops, bool(row.claim), row.instrument == self.asked, is_counted

        return max(held, key=rank, default=None)

    def choice_of(self, state: int) -> int:
        """Return a state's vote in the `roll_call`, or `NO_CHOICE`."""
        vote = self.roll_call
        return kinds.NO_CHOICE if vote is None else int(vote.votes["choice"][state])

    @property
    def bar(self) -> int:
        """Why the charter ruled out the request (`kinds.REASONS`), or `NO_REASON`."""
        return next((int(one.ruling.reason) for one in self.rulings if one.ruling.instrument == self.asked), kinds.NO_REASON)

    @property
    def answer(self) -> Answer:
        """What came of it at the council."""
        if self.granted in kinds.TROOPS:
            return "troops" if self.contingents or self.was_recalled or self.ending is None else "promised"
        vote = self.deciding_vote
        refusal = refusal_of(vote)
        if vote is not None and refusal is not None and is_about_troops(vote):
            return "blocked"
        if self.asked in kinds.TROOPS and self.bar:
            return "ruled out"
        if refusal is not None and self.appeal is not None and refusal.ground in BLOCKS:
            return "blocked"
        if self.appeal is None and self.granted not in LESSER_HELP:
            return "no appeal"
        return LESSER_HELP.get(self.granted, "words" if self.granted else "nothing")

    @property
    def is_minority_veto(self) -> bool:
        """Whether troops were refused although more members were for them than against."""
        vote = self.deciding_vote
        return self.answer == "blocked" and vote is not None and is_about_troops(vote) and bool(vote.ruling.yes > vote.ruling.no)

    @property
    def dead(self) -> float:
        """The death toll of its fight; 0 if it had none, or if that is not over."""
        return 0.0 if self.ending is None or self.outcome is None else float(self.ending["value"])

    @property
    def outcome(self) -> int | None:
        """How the fight ended (`sim.rules.vocab.theatre.OUTCOMES`); None for a crisis that ended without one."""
        if self.ending is None:
            return RUNNING
        return int(self.ending["detail"]) if self.ending["kind"] == kinds.E_OUTCOME else None

    @property
    def undecided_on(self) -> int:
        """The last morning on which its council has yet to decide anything: that after the outbreak, if possible."""
        return min([self.day + 1, *(int(one.ruling.day) for one in self.rulings)])


def is_about_troops(one: Ruling) -> bool:
    """Return whether a decision is on troops, or on the claim that would make them lawful."""
    return bool(one.ruling.claim) or one.ruling.instrument in kinds.TROOPS


def has_stands(one: Ruling) -> bool:
    """Return whether members voted on a motion, or were sounded out before it was withdrawn."""
    if one.ruling.verdict == kinds.WITHDRAWN:
        return bool((one.votes["utility"] != 0.0).any())
    return bool(one.ruling.verdict != kinds.NO_VERDICT and (one.votes["choice"] != kinds.NO_CHOICE).any())


def rows_of(events: np.ndarray, kind: int, subject: int) -> list[np.record]:
    """Return the chronicle's rows of one kind about one crisis or force."""
    return [events[index] for index in np.flatnonzero((events["kind"] == kind) & (events["subject"] == subject))]


def council_of(opening: np.record, events: np.ndarray, rulings: Sequence[Ruling], focus: int) -> int:
    """Return whose story a crisis is: the organisation in focus, unless only another was asked or sent troops."""
    serial = int(opening["subject"])
    asked = [int(row["organisation"]) for row in rows_of(events, kinds.E_APPEAL, serial)]
    senders = [int(one.ruling.organisation) for one in rulings if one.ruling.crisis == serial and sends_troops(one)]
    return focus if focus in (*asked, *senders) else next(iter(asked), focus)


def sends_troops(one: Ruling) -> bool:
    """Return whether a decision grants troops. The renewal of a mandate does not."""
    row = one.ruling
    return bool(row.instrument in kinds.TROOPS and row.verdict in ADOPTED and not row.claim and row.business != deals.RENEWAL)


def vote_bought(deal: np.record, rulings: Iterable[Ruling]) -> Ruling | None:
    """Return the motion on which a state voted as it was paid to, or None if it did not."""
    choice = {deals.YES: kinds.YES, deals.NO: kinds.NO}.get(int(deal["detail"]) % deals.TERM_BASE)
    votes = (one for one in rulings if one.ruling.serial == deal["motion"])
    return next((one for one in votes if one.votes["choice"][deal["whom"]] == choice), None)


def read_forces(rows: Iterable[np.record]) -> dict[int, Force]:
    """Return the forces that were mobilised in some rows of the chronicle, by serial."""
    forces: dict[int, Force] = {}
    for row in rows:
        kind, serial = int(row["kind"]), int(row["subject"])
        if kind == kinds.E_MOBILISED:
            forces[serial] = Force(row, [])
        elif kind in OF_A_FORCE and serial in forces:
            forces[serial].rows.append(row)
    return forces


def forces_in(crisis: int, events: np.ndarray) -> list[Force]:
    """Return the forces that any council raised for a crisis."""
    serials = events["subject"][(events["kind"] == kinds.E_MOBILISED) & (events["crisis"] == crisis)]
    return [*read_forces(events[np.isin(events["subject"], serials)]).values()] if len(serials) else []


def rows_before(world: World) -> np.ndarray:
    """Return rows of outbreak and appeal for the crises that are open in a world, to stand before a log that begins with it."""
    rows = []
    for crisis in world.crises[world.crises["stage"] == kinds.CRISIS_OPEN]:
        serial, day, target, enemy, kind = crisis[["serial", "opened", "target", "aggressor", "kind"]].item()
        rows.append((-1, day, kinds.E_CRISIS_OPENED, target, enemy, -1, serial, kind, crisis["peak"], serial, 0, crisis["event"]))
        if crisis["appeal"] == kinds.APPEAL_ASKED:
            rows.append(
                (-1, day, kinds.E_APPEAL, target, -1, crisis["organisation"], serial, crisis["sought"], 0.0, serial, 0, -1)
            )
    return np.array(rows, world.chronicle.dtype)


def read_crises(
    events: np.ndarray, rulings: Iterable[Ruling], focus: int, is_wanted: Callable[[np.record], bool] = lambda _: True
) -> Iterator[CrisisRecord]:
    """Yield the record of each crisis whose opening row `is_wanted`, before the council that `council_of` chooses."""
    by_crisis: dict[int, list[Ruling]] = {}
    for one in rulings:
        by_crisis.setdefault(int(one.ruling.crisis), []).append(one)
    for opening in filter(is_wanted, events[events["kind"] == kinds.E_CRISIS_OPENED]):
        own = by_crisis.get(int(opening["crisis"]), [])
        yield read_crisis(opening, council_of(opening, events, own, focus), events, own)


def read_crisis(opening: np.record, council: int, events: np.ndarray, rulings: Sequence[Ruling]) -> CrisisRecord:
    """Return the record of a crisis before a council, from logs that begin no later than its `opening` row."""
    serial = int(opening["crisis"])
    rows = events[events["crisis"] == serial]
    appeals = [row for row in rows_of(rows, kinds.E_APPEAL, serial) if row["organisation"] == council]
    own = tuple(
        one
        for one in rulings
        if one.ruling.crisis == serial and one.ruling.organisation == council and one.ruling.business != deals.RENEWAL
    )
    forces = [force for force in forces_in(serial, events) if force.raised["organisation"] == council]
    steps = {int(row["kind"]) for force in forces for row in force.rows}
    endings = [*rows_of(rows, kinds.E_OUTCOME, serial), *rows_of(rows, kinds.E_CRISIS_ENDED, serial)]
    appeal = max(appeals, key=lambda row: BY_STRENGTH.index(int(row["detail"])), default=None)
    arrivals = [row for force in forces for row in force.arrivals]
    sent = next((row for row in rows_of(rows, kinds.E_TROOPS_SENT, serial) if row["organisation"] == council), None)
    alone = [row for row in rows_of(rows, kinds.E_TROOPS_ARRIVED, serial) if sent is not None and row["who"] == sent["who"]]
    earlier = [one for one in own if len(appeals) > 1 and one.ruling.day < appeals[-1]["day"] and is_about_troops(one)]
    refusals = (one for one in earlier if has_stands(one) and one.ruling.verdict not in ADOPTED)
    return CrisisRecord(
        opening, council, appeal, own, tuple(force.raised for force in forces), _contingents(arrivals), next(iter(endings), None),
        ended_on=min((int(row["day"]) for row in endings), default=None), cause=_cause(opening, events), patron_sent=sent,
        own_help=next(iter(_contingents(alone)), None), is_bought=bool(rows_of(rows, kinds.E_HELP_BOUGHT, serial)),
        has_rapid_force=kinds.E_RAPID_FORCE_FIRST in steps, was_recalled=kinds.E_LEAVING in steps,
        arrived=frozenset(int(row["who"]) for row in (*arrivals, *alone) if not endings or row["day"] <= endings[0]["day"]),
        first_refusal=None if any(map(sends_troops, earlier)) else next(refusals, None),
    )  # fmt: skip


def _cause(opening: np.record, events: np.ndarray) -> np.record | None:
    if opening["event"] < 0:
        return None
    rows = events[(events["subject"] == opening["event"]) & (events["serial"] < opening["serial"])]
    return next((row for row in rows[::-1] if row["kind"] in (kinds.E_HAPPENED, kinds.E_CHOSEN)), None)


def _contingents(rows: Sequence[np.record]) -> tuple[Contingent, ...]:
    return merge_contingents(Contingent(int(row["who"]), float(row["value"]), int(row["day"]), int(row["day"])) for row in rows)


def merge_contingents(parts: Iterable[Contingent]) -> tuple[Contingent, ...]:
    """Return one contingent for each state that has troops among some `parts`, largest first."""
    merged: dict[int, Contingent] = {}
    for part in parts:
        state, troops, first_day, last_day = merged.get(part.state, part._replace(troops=0.0))
        merged[state] = Contingent(state, troops + part.troops, min(first_day, part.first_day), max(last_day, part.last_day))
    return tuple(sorted((one for one in merged.values() if round(one.troops) > 0), key=lambda one: -one.troops))


def find_again(episode: CrisisRecord, events: np.ndarray, rulings: Sequence[Ruling]) -> CrisisRecord | None:
    """Return the same crisis in the logs of another history, or None if it does not break out there."""
    is_same = np.all([events[field] == episode.opening[field] for field in ("kind", "day", "who", "whom", "detail")], axis=0)
    return next((read_crisis(events[index], episode.council, events, rulings) for index in np.flatnonzero(is_same)), None)
