"""Follow a batch's main crises through appeal, vote, troops and outcome, before whichever council usually hears each."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import accumulate
from pathlib import Path
from typing import Any

import polars as pl

from sim.experiments.batch.council.crisis_totals import (
    CRISIS,
    HELP,
    IS_ANSWER,
    KEY,
    OBSTACLES,
    TABLES,
    seed_parts,
    strength_of,
    with_own_help,
)
from sim.experiments.batch.parquet import scan_table
from sim.narration.refusals import Ground, ground_of_force

Data = dict[str, Any]
Key = tuple[str | None, str, str]
BALLOTS = ("yes", "abstain", "no")
CLASSES = tuple(HELP)
FACTS = (
    "date", "ended", "aggressor", "appealed", "organisation", "sought", "troops_arrived", "own_help_arrived", "outcome", "dead",
    "help_bought", "renewals", "mandate_lapsed", "departures",
)  # fmt: skip


class Course:
    """The counts over the occurrences of one crisis. Those about a vote are kept apart by council and request."""

    def __init__(self) -> None:
        self.counts: defaultdict[tuple[Any, ...], Counter[Any]] = defaultdict(Counter)
        self.first_cases: dict[tuple[Any, ...], Data] = {}

    def add(self, crisis: Data, motions: Sequence[Data], forces: Sequence[Data]) -> None:
        """Count one occurrence, with the motions on its request in order, and the forces that were raised."""
        help = "troops" if crisis["troops_arrived"] else "own_help" if crisis["own_help_arrived"] else "none"
        answer = self._add_appeal(crisis, motions) if crisis["appealed"] else "no_appeal"
        self.counts["aggressors",][crisis["aggressor"]] += 1
        self.counts["bought",][crisis["help_bought"]] += 1
        self.counts["coalition",].update(name for name in ("renewals", "mandate_lapsed", "departures") if crisis[name])
        if crisis["outcome"] is not None and crisis["ended"] is not None:
            self.counts["length",][(crisis["ended"] - crisis["date"]).days] += 1
        self._add_forces(crisis, [force for force in forces if force["arrived"] is not None])
        if answer == "granted" and help != "troops":
            self._add_absence(crisis, motions, forces)
        if crisis["outcome"] is not None:
            self.counts["outcomes", help != "none"][crisis["outcome"]] += 1
            self.counts["dead", help != "none"][round(crisis["dead"] or 0.0)] += 1
        course = (answer, help, crisis["outcome"])
        self.counts["courses",][course] += 1
        request = CLASSES[crisis["wanted"]] if crisis["wanted"] >= 0 else None
        self.first_cases.setdefault(course, {"seed": crisis["seed"], "council": crisis["organisation"], "request": request})

    def _add_appeal(self, crisis: Data, motions: Sequence[Data]) -> str:
        """Count a request and the last vote on it, and return `granted` or what stopped it."""
        request = crisis["organisation"], CLASSES[max(0, crisis["wanted"])]
        obstacle = next((name for name in OBSTACLES if any(motion[name] for motion in motions)), "no_vote")
        answer = "granted" if crisis["given"] >= crisis["wanted"] else obstacle
        self.counts["requests",][request] += 1
        self.counts["measures", request][crisis["sought"]] += 1
        self.counts["answers", request][answer] += 1
        if answer == "charter":
            self.counts["bars", request][next(motion["reason"] for motion in motions if motion["reason"])] += 1
        if answer == "withdrawn":
            self._add_opponents(request, next(motion for motion in motions if motion["withdrawn"]))
        held = [motion for motion in motions if (motion["noes"] if answer == "noes" else motion["is_held"])]
        if answer == "noes":
            self.counts["verdicts", request][held[-1]["verdict"]] += 1
        stated = _listed_motives(held[-1], "stated_reasons") if held else {}
        for state, ballot, motive in _ballots(held[-1]) if held else ():
            self.counts["voters", request][state] += 1
            self.counts["motives", request, state, ballot][motive] += 1
            self.counts["reasons", request, state, ballot][stated.get(state, motive)] += 1
            if answer == "noes" and ballot == "no":
                self.counts["blockers", request][state] += 1
        return answer

    def _add_opponents(self, request: tuple[str, str], motion: Data) -> None:
        """Count the members that would not have backed a withdrawn motion. Tables before format 5 do not name them."""
        for state, motive in _listed_motives(motion, "opponents").items():
            self.counts["opponents", request][state] += 1
            self.counts["doubts", request, state][motive] += 1

    def _add_absence(self, crisis: Data, motions: Sequence[Data], forces: Sequence[Data]) -> None:
        """Count why a granted force was disbanded before any of it arrived.

        The tables do not say who was asked for troops. If nobody gave any, those that voted yes are counted as staying at home.
        """
        request = crisis["organisation"], CLASSES[max(0, crisis["wanted"])]
        own = [force for force in forces if force["organisation"] == crisis["organisation"]]
        if not own or own[-1]["gone"] is None:
            return
        left, ended = own[-1]["left"], crisis["ended"]
        ground = ground_of_force(left is not None, left is not None and ended is not None and ended <= left)
        self.counts["absences", request][ground.name.lower()] += 1
        if ground is Ground.STAYED_HOME:
            for vote in [motion for motion in motions if motion["is_held"] and not motion["claim"]][-1:]:
                ayes = {state for state, ballot, _ in _ballots(vote) if ballot == "yes"}
                self.counts["absentees", request].update(ayes - {crisis["target"]})

    def _add_forces(self, crisis: Data, forces: Sequence[Data]) -> None:
        if not forces:
            return
        self.counts["troops",][round(sum(force["troops"] for force in forces))] += 1
        self.counts["days",][min((force["arrived"] - crisis["date"]).days for force in forces)] += 1
        self.counts["sent_by",].update({force["organisation"] for force in forces} - {None})
        rapid = (force for force in forces if force["instrument"] == "rapid_reaction_force" or force.get("rapid_force_troops"))
        self.counts["rapid_force",].update({force["organisation"] for force in rapid})
        for column in (column for column in forces[0] if column.startswith("sent_")):
            if (troops := sum(force[column] or 0.0 for force in forces)) > 0.0:
                state = column.removeprefix("sent_")
                self.counts["senders",][state] += 1
                self.counts["sent", state][round(troops)] += 1
                self.counts["patrons",].update({state for force in forces if force["organisation"] is None and force[column]})

    def ranked(self, *key: Any) -> dict[Any, int]:
        """Return some counts, largest first, in an order that does not depend on that of the runs."""
        return dict(sorted(self.counts[key].items(), key=lambda item: (-item[1], str(item[0]))))

    def median(self, *key: Any) -> int | None:
        """Return the lower median of some counted numbers, or None if there are none."""
        values, total = sorted(self.counts[key]), self.counts[key].total()
        passed = accumulate(self.counts[key][value] for value in values)
        return next((value for value, count in zip(values, passed, strict=True) if 2 * count >= total), None)

    def as_data(self) -> Data:
        """Return an item of `crisis_courses` without its key. Votes are those on the commonest request."""
        request, appeals = next(iter(self.ranked("requests").items()), ((None, None), 0))
        votes = {state: dict(self._votes_of(request, state)) for state in sorted(self.counts["voters", request])}
        senders = self.ranked("senders").items()
        return {
            "aggressor": next(iter(self.ranked("aggressors"))) if len(self.counts["aggressors",]) == 1 else None,
            "council": request[0],
            "request": request[1],
            "appeals": appeals,
            "help_bought": self.counts["bought",][True],
            "coalition": self.ranked("coalition"),
            "length": self.median("length"),
            **{name: self.ranked(name, request) for name in ("measures", "answers", "bars", "blockers", "verdicts")},
            "opponents": {
                state: {"count": count, "motive": next(iter(self.ranked("doubts", request, state)))}
                for state, count in self.ranked("opponents", request).items()
            },
            "votes": votes,
            **{name: self.ranked(name, request) for name in ("absences", "absentees")},
            **{name: self.ranked(name) for name in ("sent_by", "rapid_force", "patrons")},
            **{name: self.median(name) for name in ("troops", "days")},
            "senders": {state: {"count": count, "troops": self.median("sent", state)} for state, count in senders},
            **{
                name: {"outcomes": self.ranked("outcomes", is_helped), "dead": self.median("dead", is_helped)}
                for name, is_helped in (("with_troops", True), ("without_troops", False))
            },
            "courses": [
                dict(zip(("answer", "help", "outcome"), course, strict=True), count=count, **self.first_cases[course])
                for course, count in self.ranked("courses").items()
            ],
        }

    def _votes_of(self, request: tuple[str | None, str | None], state: str) -> Iterator[tuple[str, Data]]:
        for ballot in BALLOTS:
            if motives := self.ranked("motives", request, state, ballot):
                reason = next(iter(self.ranked("reasons", request, state, ballot)))
                yield ballot, {"count": sum(motives.values()), "motive": next(iter(motives)), "reason": reason}


def _listed_motives(motion: Data, column: str) -> dict[str, str]:
    """Return the motives in a column of `STATE:motive` words, by state. Older tables lack the column, and give none."""
    listed = (word.split(":") for word in (motion.get(column) or "").split())
    return {state: "merits" if motive == "legality" and motion["claim"] else motive for state, motive in listed}


def _ballots(motion: Data) -> Iterator[tuple[str, str, str | None]]:
    """Yield each voter with its ballot and motive. Tables of format 3 have no motives."""
    for column, ballot in motion.items():
        if ballot in BALLOTS and column.startswith("vote_"):
            state = column.removeprefix("vote_")
            motive = motion.get(f"why_{state}")
            yield state, ballot, "merits" if motive == "legality" and motion["claim"] else motive


def crisis_courses(folder: Path, entries: Sequence[Data]) -> list[Data]:
    """Return the key `crisis_courses` of a summary.

    Args:
        folder: A result folder with the tables of format 3 or later.
        entries: The items of `crisis_totals` to follow.
    """
    courses: dict[Key, Course] = {(entry["event"], entry["kind"], entry["target"]): Course() for entry in entries}
    if not courses:
        return []
    is_wanted = pl.any_horizontal(
        pl.col("event").eq_missing(event) & (pl.col("kind") == kind) & (pl.col("target") == target)
        for event, kind, target in courses
    )
    is_near = pl.col("event").is_in([event for event, _, _ in courses], nulls_equal=True) & (pl.col("crisis") > 0)
    for is_read in seed_parts(folder):
        crises, decisions, forces = (scan_table(folder / f"{name}.parquet").filter(is_read, is_near) for name in TABLES)
        crises = with_own_help(crises).filter(is_wanted)
        rows = crises.select(*CRISIS, *KEY, *FACTS, wanted=strength_of("sought"), given=strength_of("response")).collect()
        motions = _by_crisis(_motions_on_request(rows.lazy(), decisions))
        raised = _by_crisis(forces)
        for crisis in rows.iter_rows(named=True):
            key = crisis["seed"], crisis["crisis"]
            courses[crisis["event"], crisis["kind"], crisis["target"]].add(crisis, motions.get(key, ()), raised.get(key, ()))
    return [dict(zip(KEY, key, strict=True)) | course.as_data() for key, course in courses.items()]


def _motions_on_request(crises: pl.LazyFrame, decisions: pl.LazyFrame) -> pl.LazyFrame:
    """Return the motions on what was asked, or on the ruling that it needs, with a column for each of `OBSTACLES`."""
    appeals = crises.filter("appealed").select(*CRISIS, "organisation", "wanted")
    motions = decisions.filter(IS_ANSWER).join(appeals, on=[*CRISIS, "organisation"], maintain_order="left")
    motions = motions.filter(pl.col("claim").is_not_null() | (strength_of("instrument") == pl.col("wanted")))
    votes = "^(vote_.*|why_.*|opponents|stated_reasons)$"
    return motions.select(*CRISIS, "claim", "reason", "verdict", votes, is_held=pl.sum_horizontal(BALLOTS) > 0, **OBSTACLES)


def _by_crisis(rows: pl.LazyFrame) -> dict[tuple[int, int], list[Data]]:
    """Return a table's rows by seed and crisis, without the columns of the states that take no part."""
    table = rows.collect()
    unused = [column.name for column in table.select("^(vote|why)_.*$") if column.null_count() == len(table)]
    unused += [column.name for column in table.select("^sent_.*$") if not column.sum()]
    return table.drop(unused).rows_by_key(CRISIS, named=True)
