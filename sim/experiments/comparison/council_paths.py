"""Find the path to a council's answer, the result of a fight, or a change of membership that differs between two runs."""

from itertools import zip_longest

import numpy as np

from sim.experiments.comparison.attack_paths import LEAST_LOGITS, YEAR, law_path, leading_power, strength_terms, turn_terms
from sim.experiments.comparison.causes import SO
from sim.experiments.comparison.chain import SAME_TIME
from sim.experiments.comparison.milestones import CRISIS, DEFEAT, HELP, Milestone
from sim.experiments.comparison.pair_search import LEAST_GAP, LEAST_PART, PairSearch, Path, Term, extend, shortest
from sim.experiments.comparison.run_record import RunRecord
from sim.experiments.formatting.numbers import humanise
from sim.narration.levers import summarise_force
from sim.rules.engine.run import Ruling
from sim.rules.vocab import history, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.parameters import PARAMETERS

ADOPTED = (kinds.VERDICTS.index("adopted"), kinds.VERDICTS.index("adopted_limited"))
BALLOTS = {"yes": "votes yes", "no": "votes no", "abstain": "abstains"}
BY_RULE = ("under the new voting rule, the motion is blocked", "under the new voting rule, objectors no longer block it")
BY_REDUCTION = ("the force is now made smaller for a holdout", "the force is no longer made smaller for a holdout")
BY_FORCE = (
    ("fewer men of the rapid reaction force come", "more men of the rapid reaction force come"),
    ("fewer of the rapid reaction force can leave at once", "more of the rapid reaction force can leave at once"),
    ("the rapid reaction force no longer stands in the country", "the rapid reaction force already stands in the country"),
)
LEAST_SHIFT = 0.03
"""The smallest difference in the probability of a vote that counts."""


class SharedCrisis:
    """A crisis that both runs of a pair have, given as its row `E_CRISIS_OPENED` in each."""

    def __init__(self, search: PairSearch, rows: list[np.record]) -> None:
        self.search, self.rows, states = search, rows, search.runs[1].names.states
        self.target, self.aggressor = states[rows[1]["who"]], states[rows[1]["whom"]] if rows[1]["whom"] >= 0 else None
        self.day = int(min(row["day"] for row in rows))

    @classmethod
    def of(cls, search: PairSearch, crisis: Milestone, side: int) -> "SharedCrisis | None":
        """Return a crisis of the run on `side` with its twin, or None if the other run has none."""
        other = search.runs[1 - side]
        twin = next((one for one in other.milestones if one.key == crisis.key and abs(one.day - crisis.day) < SAME_TIME), None)
        own, others = search.runs[side].opening_of(crisis), None if twin is None else other.opening_of(twin)
        return None if own is None or others is None else cls(search, [others, own] if side else [own, others])

    def fight_path(self) -> Path | None:
        """Return the path to another result of the fighting: through a ceasefire, help, the sides' strength or the mandate."""
        search, parties = self.search, {self.target, self.aggressor}
        if path := search.recent(
            NEVER, NEVER - self.day, lambda one: "ceasefire" in one.reach.effects and parties <= one.reach.ids
        ):
            return path
        for one, side in search.alone:
            if one.category == HELP and one.row is not None and one.row.subject == self.rows[side]["subject"]:
                if path := search.path_through(one, side):
                    return path
        terms = [term for state in (self.target, self.aggressor) if state for term in strength_terms(state, 0)]
        terms += [Term(word, (self.target,)) for word in ("stability", "legitimacy")]
        organisations = search.runs[1].names.organisations
        path = search.through_terms(terms, self.day, 1) or shortest(map(self._force_path, organisations))
        return extend(path or shortest(map(self._mandate_path, organisations)), "the fighting takes another course", "")

    def _force_path(self, organisation: str) -> Path | None:
        """Return the path through troops that both runs grant, if the run that holds its ground has the better rapid force."""
        if not all(any(map(_grants_troops, own)) for own in self._rulings(organisation)):
            return None
        runs, holding = self.search.runs, int(self._loses_ground(0))
        forces = [summarise_force(run.space_on(self.day + 1).world, run.names.organisation(organisation)) for run in runs]
        merits = [(one.men, one.readiness, runs[1].names.state(self.target) in one.stations) for one in forces]
        step = next(
            (words[holding] for words, *pair in zip(BY_FORCE, *merits, strict=True) if pair[holding] > pair[1 - holding]), ""
        )
        return extend(law_path(self.search, organisation, self.day), step, size="standby_share") if step else None

    def _mandate_path(self, organisation: str) -> Path | None:
        """Return the path through troops that both runs grant, but whose motion was reduced under only one of their laws."""
        search = self.search
        first, second = (next(filter(_grants_troops, own), None) for own in self._rulings(organisation))
        if first is None or second is None:
            return None
        before, after = _share_granted(search.runs[0], first), _share_granted(search.runs[1], second)
        stronger = int(after > before)
        if before == after or self._loses_ground(stronger):  # more help does not explain a defeat
            return None
        step = f"{organisation} grants {100 * after:.0f} % of the force and its mandate instead of {100 * before:.0f} %"
        if holdout := int((second, first)[stronger].ruling["holdout"]):
            state = search.runs[1 - stronger].names.states[holdout - 1]
            step += f", as {state} {'no longer blocks' if stronger else 'would block'} the whole"
        return extend(law_path(search, organisation, int(second.ruling["day"])), step, BY_REDUCTION[stronger], "amend_burden")

    def _loses_ground(self, side: int) -> bool:
        defeats = (one.row for one in self.search.runs[side].milestones if one.category == DEFEAT)
        return any(row is not None and row.subject == self.rows[side]["subject"] for row in defeats)

    def answer_path(self, organisation: str) -> Path | None:
        """Return the path to another answer of a council, through the first of its decisions that differs."""
        search, target = self.search, self.target
        if path := search.through_term(Term("member", (target, organisation)), self.day):
            return path
        if self.aggressor and (path := search.through_term(seat := Term("member", (self.aggressor, organisation)), self.day)):
            return extend(path, f"the attacker is {'now' if search.gap(seat, self.day) > 0.0 else 'no longer'} a member")
        rulings = self._rulings(organisation)
        differing = (pair for pair in zip_longest(*rulings) if None in pair or _gist(pair[0]) != _gist(pair[1]))
        first, second = next(differing, (None, None))
        if first is None and second is None:
            return None
        day = int(min(one.ruling["day"] for one in (first, second) if one is not None))
        law = law_path(search, organisation, day)
        if first is None or second is None or first.ruling["instrument"] != second.ruling["instrument"]:
            terms = [
                Term("credibility", (organisation,)),
                Term("grievance_with", (target, organisation)),
                Term("stability", (target,)),
            ]
            elsewhere = (Term("member", (target, one)) for one in search.runs[1].names.organisations)
            path = (
                law
                or search.through_terms(elsewhere, day, 1)
                or search.edited(["appeal", "sought"])
                or search.through_terms(terms, day, 1)
                or self._seats_path(organisation, day)
                or search.recent(day, YEAR, lambda one: one.side == 1 and one.reach.subject == target)
            )
            step = f"{organisation} considers {_motion(second)} instead of {_motion(first)}"
            return extend(path, step, _other_motion(first, second))
        motion = _motion(second)
        if first.ruling["reason"] != second.ruling["reason"]:
            reason = kinds.REASONS[first.ruling["reason"] or second.ruling["reason"]]
            seats = [Term("member", (one, organisation)) for one in (self.aggressor,) if one]
            verdict = "inadmissible" if second.ruling["reason"] and not first.ruling["reason"] else "no longer barred"
            return extend(search.through_terms(seats, day, 1) or law, f"{motion} is {verdict} ({reason})")
        passed = second if second.ruling["verdict"] in ADOPTED else first
        result = f"{motion} {'passes' if passed is second else 'fails'}"
        if law is not None and (passed.ruling["no"] > 0 or _choices(search, first, 0) == _choices(search, second, 1)):
            size = _weight_of_objection(first if passed is second else second)
            return extend(law, f"under the other voting rule, {result}", BY_RULE[passed is second], size)
        return extend(self._vote_path(organisation, day, first, second) or law, result, "")

    def _seats_path(self, organisation: str, day: int) -> Path | None:
        """Return the path through the seat of a leading power, which decides what can be asked."""
        states = (leading_power(self.search, organisation, day, side) for side in (0, 1))
        return self.search.through_terms((Term("member", (one, organisation)) for one in states if one), day, 1)

    def _rulings(self, organisation: str) -> list[list[Ruling]]:
        return [_rulings(run, organisation, int(row["subject"])) for run, row in zip(self.search.runs, self.rows, strict=True)]

    def _vote_path(self, organisation: str, day: int, first: Ruling, second: Ruling, only: str | None = None) -> Path | None:
        """Return the shortest path through a member that votes otherwise, and through the motive that differs most."""
        search, paths = self.search, []
        before, after = _choices(search, first, 0), _choices(search, second, 1)
        voters = {only} if only else before.keys() | after.keys()
        for voter in sorted(one for one in voters if before.get(one) != after.get(one)):
            if voter not in before or voter not in after or "barred" in (before[voter], after[voter]):
                paths.append(search.through_term(Term("status", (voter, organisation)), day))
                continue
            old, new = (ruling.votes[run.names.state(voter)] for run, ruling in zip(search.runs, (first, second), strict=True))
            gaps = {name[5:]: float(new[name] - old[name]) for name in new.dtype.names if name.startswith("term_")}
            motive = max(gaps, key=lambda name: gaps[name] * (1.0 if new["utility"] > old["utility"] else -1.0))
            path = search.edited(["vote"])
            if path is None and abs(new["probability"] - old["probability"]) >= LEAST_SHIFT:
                path = self._vote_motive_path(organisation, day, voter, motive)
            why = f" (motive {humanise(motive)} {gaps[motive]:+.1f})" * (abs(gaps[motive]) >= LEAST_LOGITS)
            step = f"vote of {search.name(voter)}: {after[voter]} instead of {before[voter]}{why}"
            paths.append(
                extend(path, step, f"{SO}{search.name(voter)} {BALLOTS.get(after[voter], 'stays away')}", _weight_of(motive))
            )
        return shortest(paths)

    def _vote_motive_path(self, organisation: str, day: int, voter: str, motive: str) -> Path | None:
        search, leader = self.search, leading_power(self.search, organisation, day) or voter
        if motive in ("legality", "sovereignty") and (path := law_path(search, organisation, day)):
            return path
        if motive == "reciprocity" and (path := self._memory_path(organisation, day, voter)):
            return path
        terms = {
            "solidarity": [Term("affinity", (voter, self.target)), Term("grievance", (voter, self.target))],
            "ties_to_aggressor": [Term("affinity", (voter, self.aggressor or voter))],
            "patrons_pull": [Term(word, (voter, leader)) for word in ("dependence", "affinity")] + strength_terms(leader, 0),
            "opinion": [Term("opinion", (voter, organisation))],
            "credibility": [Term("credibility", (organisation,))],
            "reciprocity": [
                Term("grievance_with", (voter, organisation)),
                *(Term(word, (voter, self.target)) for word in ("debt", "grievance")),
            ],
            "character": [Term("on_course", (voter,))],
            "sovereignty": [Term("democracy", (voter,))],
            "shared_threat": [Term("stability", (voter,)), Term("democracy", (voter,))],
            **{name: strength_terms(voter, 0) for name in ("cost", "overstretch")},
            **{name: strength_terms(leader, 0) for name in ("prospects", "entrapment")},
        }
        return search.through_terms(terms.get(motive, ()), day, 1)

    def _memory_path(self, organisation: str, day: int, voter: str) -> Path | None:
        """Return the path through the voter's own appeal, since which it has owed this crisis's target more, or less."""
        search, debt = self.search, Term("debt", (voter, self.target))
        gap = search.gap(debt, day)
        if abs(gap) < LEAST_GAP:
            return None
        for crisis in reversed([one for one in search.runs[1].milestones if one.category == CRISIS and one.day < self.day]):
            earlier = SharedCrisis.of(search, crisis, 1)
            if earlier is None or earlier.target != voter or (gap - search.gap(debt, earlier.day)) / gap < LEAST_PART:
                continue
            path = earlier.answer_path(organisation)
            for first, second in zip(*earlier._rulings(organisation), strict=False):
                path = path or earlier._vote_path(organisation, int(second.ruling["day"]), first, second, only=self.target)
            owes = f"{search.name(voter)} owes {search.name(self.target)} {'more' if gap > 0.0 else 'less'}"
            return extend(path, f"{owes} after that appeal: {crisis.title}")
        return None


def crisis_of(run: RunRecord, serial: int) -> Milestone | None:
    """Return the milestone of a run's crisis with this serial."""
    crises = (one for one in run.milestones if one.category == CRISIS)
    opened = run.rows[(run.rows["kind"] == kinds.E_CRISIS_OPENED) & (run.rows["subject"] == serial)]
    earlier = [one for one in crises if len(opened) and one.row is not None and one.row.serial <= opened["serial"][0]]
    return earlier[-1] if earlier else None


def _rulings(run: RunRecord, organisation: str, crisis: int) -> list[Ruling]:
    if not run.names.knows("organisations", organisation):
        return []
    index = run.names.organisation(organisation)
    return [one for one in run.rulings if one.ruling["crisis"] == crisis and one.ruling["organisation"] == index]


def _grants_troops(ruling: Ruling) -> bool:
    return ruling.ruling["instrument"] in kinds.TROOPS and ruling.ruling["verdict"] in ADOPTED and not ruling.ruling["claim"]


def _share_granted(run: RunRecord, ruling: Ruling) -> float:
    """Return the share of its original cost and length with which a motion passed."""
    cuts = run.rows[(run.rows["kind"] == kinds.E_AMENDED) & (run.rows["subject"] == ruling.ruling["serial"])]
    return float(cuts["value"].min(initial=1.0))


def _motion(ruling: Ruling | None) -> str:
    if ruling is None:
        return "no further motion"
    return (
        "a ruling on the case"
        if ruling.ruling["claim"]
        else f"a motion for {humanise(kinds.INSTRUMENTS[ruling.ruling['instrument']])}"
    )


def _other_motion(first: Ruling | None, second: Ruling | None) -> str:
    """Return in plain words that the council considers another motion after the change."""
    if first is not None and second is not None and first.ruling["claim"]:
        return "the council can vote on help without first ruling on what the crisis is"
    if first is None or second is None:
        return f"{SO}the council is {'now' if first is None else 'no longer'} asked"
    return f"the council considers {_motion(second)} instead of {_motion(first)}"


def _weight_of(motive: str) -> str:
    """Return the parameter that weighs a motive of a vote, or "" if it has none of its own."""
    return next((one.name for one in PARAMETERS if one.name in (f"vote_{motive}", f"{motive}_vote")), "")


def _weight_of_objection(ruling: Ruling) -> str:
    """Return the weight of the motive that counts most with those who vote against a motion."""
    noes = ruling.votes[ruling.votes["choice"] == kinds.CHOICES.index("no")]
    return _weight_of(min(kinds.VOTE_TERMS, key=lambda motive: noes[f"term_{motive}"].sum())) if len(noes) else ""


def _gist(ruling: Ruling) -> tuple[int, int, bool]:
    return int(ruling.ruling["instrument"]), int(ruling.ruling["reason"]), ruling.ruling["verdict"] in ADOPTED


def _choices(search: PairSearch, ruling: Ruling, side: int) -> dict[str, str]:
    votes = zip(search.runs[side].names.states, ruling.votes["choice"].tolist(), strict=False)
    return {state: kinds.CHOICES[choice] for state, choice in votes if choice != kinds.NO_CHOICE}


def seat_path(search: PairSearch, milestone: Milestone, side: int) -> Path | None:
    """Return the path to a change of membership that a state decides on in only one run."""
    _, state, organisation, verb = milestone.key
    day, seat, away = milestone.day, (state, organisation), -1 if verb == "joins" else 1
    rows = search.runs[side].rows
    ruptures = rows[(rows["kind"] == kinds.E_RUPTURE) & (rows["day"] == day)]
    if search.gap(Term("member", seat), day) * away * (1 if side else -1) > 0.0:  # in the other run it has gone or come already
        path = search.through_term(Term("member", seat), day)
        if away > 0 and search.runs[side].names.state(state) in ruptures["who"]:
            return extend(path, f"another member attacks {search.name(state)}")
        fall = _latest_fall(search, state, day, side) if away > 0 else None
        return (
            path
            if fall is None
            else extend(path, f"its government falls all the same: {fall.title}", f"{fall.title.partition(';')[0]}, all the same")
        )
    for row in ruptures:
        war = crisis_of(search.runs[side], int(row["subject"]))
        if search.runs[side].names.states[row["who"]] == state and war is not None and search.is_alone(war):
            return extend(search.path_through(war, side), f"the war between members splits {organisation}")
        shared = None if war is None else SharedCrisis.of(search, war, side)
        if shared is not None and shared.aggressor and shared.target == state:
            if path := search.through_term(Term("member", (shared.aggressor, organisation)), shared.day):
                return extend(path, f"another member attacks {search.name(state)}")
    if verb == "joins":
        invited = search.recent(day, 3 * YEAR, lambda one: "invite" in one.reach.effects and one.reach.ids.issuperset(seat))
        if invited is not None:
            return invited
    leaders = [leading_power(search, organisation, day, one) or state for one in (0, 1)]
    leader = leaders[0] if leaders[0] != state else leaders[1]
    if leaders[0] != leaders[1] and (
        path := search.through_terms([Term("member", (one, organisation), -away) for one in leaders], day, side)
    ):
        return extend(path, f"{organisation} has another leading power", f"{SO}another power leads it")
    for row in _alienations(search.runs[side], state, day):
        is_turn = row["detail"] == history.OWN_TURN
        terms = turn_terms(search, state, leader) if is_turn else strength_terms(leader, -1)
        motive = f"its turn from {search.name(leader)}" if is_turn else f"the decline of {search.name(leader)}"
        if path := search.through_terms(terms, int(row["day"]), side):
            step = f"membership motive of {search.name(state)}: {motive}, {row['value']:+.1f} in log-odds"
            return extend(path, step, "", "tie_turn" if is_turn else "tie_decline")
    terms = [Term("grievance_with", seat, away), Term("opinion", seat, -away), Term("credibility", (organisation,), -away)]
    terms += [
        Term("affinity", (state, leader), -away),
        Term("dependence", (state, leader), -away),
        Term("grievance", (state, leader), away),
    ]
    path = search.through_terms(terms, day, side) or search.edited(["tie", "exit", "renew", "freeze", "apply"])
    step = f"the tie of {search.name(state)} to {organisation} is {'weaker' if (away > 0) == bool(side) else 'stronger'}"
    if path is not None:
        return extend(path, step, "")
    path = search.recent(day, 3 * YEAR, lambda one: one.side == side and one.reach.subject == state)
    if path is not None:
        return extend(path, "a new leader reconsiders the state's memberships")
    step = f"{search.name(state)} decides under another law of {organisation}"
    return extend(law_path(search, organisation, day, 3 * YEAR), step, size="treaty_obligations")


def _latest_fall(search: PairSearch, state: str, day: int, side: int) -> Milestone | None:
    """Return the fall of a state's government in the year up to a day, in one run."""
    recent = (one for one in reversed(search.runs[side].milestones) if day - YEAR < one.day <= day)
    reaches = ((one, search.change.reach_of(one, side)) for one in recent)
    return next((one for one, reach in reaches if reach.subject == state and reach.is_fall), None)


def _alienations(run: RunRecord, state: str, day: int) -> np.ndarray:
    """Return the motives that were logged when a state chose to go, the strongest first."""
    rows = run.rows[(run.rows["kind"] == kinds.E_ALIENATED) & (run.rows["who"] == run.names.state(state))]
    rows = rows[(rows["day"] <= day) & (rows["day"] > day - 2 * YEAR) & (rows["value"] <= -LEAST_LOGITS)]
    return rows[np.argsort(rows["value"], kind="stable")]
