"""The keys of a summary that are about crises. Each arranges the one count of `crisis_counts`."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from sim.experiments.batch.council.crisis_counts import COALITION, MILLION, CrisisCount, Key, ranked
from sim.experiments.batch.council.crisis_tables import BALLOTS, GROUNDS, KEY
from sim.experiments.batch.council.findings import FOLLOWED, completed_runs, gravest_crises
from sim.experiments.batch.parquet import column_names, read_table
from sim.rules.vocab import kinds
from sim.utils.intervals import estimate_to_dict, share

Data = dict[str, Any]
Counts = Mapping[Key, CrisisCount]
COUNTED_RUNS = ("defence_invoked", "defence_adopted", "rapid_force_deployed", "rapid_force_served", "rapid_force_fought")
"""Earlier formats lack the last two."""
UNARMED = tuple(kinds.CRISIS_KINDS[kind] for kind in (kinds.TRAFFICKING, kinds.DISASTER, kinds.PRESSURE))
"""Kinds of crisis that rank below all others, whatever their intensity."""


def runs_with(folder: Path) -> dict[str, int]:
    """Return the number of runs that have each of `COUNTED_RUNS`."""
    counted = [name for name in COUNTED_RUNS if name in column_names(folder / "runs.parquet")]
    return {column.name: int((column > 0).sum()) for column in read_table(folder / "runs.parquet", counted)}


def crisis_totals(counts: Counts, focus: str) -> list[Data]:
    """Return every scripted crisis in the order of dates, and then the generated ones that bring an appeal to `focus`."""
    rows = [_named(key) | _total(count, focus) for key, count in counts.items() if key[0] or count.total("runs", "appeal_runs")]
    return sorted(rows, key=lambda row: (row["event"] is None, row["date"], row["event"] or "", row["kind"], row["target"]))


def _named(key: Key) -> Data:
    return dict(zip(KEY, key, strict=True))


def _key(entry: Data) -> Key:
    return entry["event"], entry["kind"], entry["target"]


def _total(count: CrisisCount, focus: str) -> Data:
    median, crises, own = count.median("date", "dates"), count.total(), {"council": focus, "appealed": True}
    blocking = {"table": "ballots", "council": focus, "answer": "noes", "ballot": "no"}
    requests = [
        {
            "help": request,
            "appeals": appeals,
            "obstacles": {name: cases for name, cases in count.by("answer", request=request, **own).items() if name in GROUNDS},
            "objectors": count.by("state", request=request, **blocking),
        }
        for request, appeals in count.by("request", **own).items()
    ]
    reasons = {state: count.by("motive", state=state, **blocking) for state in sorted(count.by("state", **blocking))}
    return {
        "date": median.isoformat(),
        "in_that_year": sum(row["n"] for row in count.rows("dates") if row["date"].year == median.year),
        "runs": count.total("runs", "runs"),
        "crises": crises,
        "peak": count.total(column="peaks") / crises / MILLION,
        "requests": requests,
        "asked_others": count.total(appealed=True) - count.total(**own),
        "reasons": {state: motives for state, motives in reasons.items() if motives},
        "answers": count.by("came"),
        "forces": count.by("force", "forces"),
        "senders": count.by("state", "senders"),
        "outcomes": count.by("outcome"),
    }


def crisis_courses(counts: Counts, summary: Data) -> list[Data]:
    """Return the main crises of a summary in full. The vote is that on the commonest request, before whichever council."""
    return [_named(key) | _course(counts[key]) for key in map(_key, gravest_crises(summary, FOLLOWED))]


def _course(count: CrisisCount) -> Data:
    requests = ranked(((row["council"], row["request"]), row["n"]) for row in count.rows("cases", appealed=True))
    (council, request), appeals = next(iter(requests.items()), ((None, None), 0))
    asked, aggressors = {"council": council, "request": request or ""}, {row["aggressor"] for row in count.rows("cases")}
    doubts = [(pair, row["n"]) for row in count.rows("cases", **asked) for pair in _doubts(row)]
    return {
        "aggressor": aggressors.pop() if len(aggressors) == 1 else None,
        "council": council,
        "request": request,
        "appeals": appeals,
        "help_bought": count.total(help_bought=True),
        "coalition": ranked((name, cases) for name in COALITION if (cases := count.by(name).get(True))),
        "length": count.median("days", "lengths"),
        "measures": count.by("sought", **asked),
        "answers": count.by("answer", **asked),
        "bars": count.by("bar", **asked),
        "blockers": count.by("state", "ballots", answer="noes", ballot="no", **asked),
        "verdicts": count.by("verdict", **asked),
        "opponents": {
            state: {"count": cases, "motive": next(motive for who, motive in ranked(doubts) if who == state)}
            for state, cases in ranked((who, cases) for (who, _), cases in doubts).items()
        },
        "votes": _votes(count, **asked),
        "absences": count.by("absence", **asked),
        "absentees": count.by("state", "absentees", **asked),
        "sent_by": count.by("organisation", "alliances"),
        "rapid_force": count.by("organisation", "alliances", is_rapid=True),
        "patrons": count.by("state", "senders", is_patron=True),
        "senders": {
            state: {"count": cases, "troops": count.median("men", "senders", state=state)}
            for state, cases in count.by("state", "senders").items()
        },
        **_fight(count),
        "courses": [*_courses(count)],
    }


def _doubts(case: Data) -> Iterator[tuple[str, str]]:
    """Yield the members that would not have backed a withdrawn motion, with their motives."""
    for state, motive in (word.split(":") for word in (case["opponents"] or "").split()):
        yield state, "merits" if motive == "legality" and case["is_ruling"] else motive


def _votes(count: CrisisCount, **facts: Any) -> dict[str, Data]:
    """Return each state's ballots in the deciding votes, with their commonest motives and stated reasons."""

    def cast(**ballot: Any) -> Data:
        usual = {column: next(iter(count.by(column, "ballots", **ballot)), None) for column in ("motive", "reason")}
        return {"count": count.total("ballots", **ballot), **usual}

    return {
        state: {ballot: one for ballot in BALLOTS if (one := cast(state=state, ballot=ballot, **facts))["count"]}
        for state in sorted(count.by("state", "ballots", **facts))
    }


def _fight(count: CrisisCount) -> Data:
    """Return the troops that come and how soon, and the ends with and without them."""
    ends = {}
    for name, is_helped in (("with_troops", True), ("without_troops", False)):
        fights = (row for row in count.rows("cases") if row["outcome"] and (row["help"] != "none") == is_helped)
        dead = count.median("dead", "deaths", is_helped=is_helped)
        ends[name] = {"outcomes": ranked((row["outcome"], row["n"]) for row in fights), "dead": dead}
    return {"troops": count.median("men", "troops"), "days": count.median("days", "arrivals"), **ends}


def _courses(count: CrisisCount) -> Iterator[Data]:
    """Yield each way in which the crisis goes, the commonest first, with its first seed."""
    names = ("answer", "help", "outcome")
    for course, cases in ranked((tuple(map(row.get, names)), row["n"]) for row in count.rows("cases")).items():
        facts = dict(zip(names, course, strict=True))
        first = min(count.rows("cases", **facts), key=lambda row: (row["seed"], row["council"] or "", row["request"] or ""))
        yield facts | {"count": cases} | {name: first[name] for name in ("seed", "council", "request")}


def own_crisis(counts: Counts, summary: Data, own: Sequence[str]) -> Data:
    """Return the key `own_crisis` for the first of the events `own` that happens, or nothing."""
    for key in (_key(entry) for entry in summary["crisis_totals"] if entry["event"] in own):
        return {"own_crisis": _named(key) | _fight(counts[key]) | {"votes": _votes(counts[key], council=summary["focus"])}}
    return {}


def gravest_appeals(counts: Counts, summary: Data, wars: Mapping[str, str]) -> list[Data]:
    """Return the crises that bring an appeal to the organisation in focus. `wars` has the date of each recorded war."""
    rows, own = [], {"council": summary["focus"], "appealed": True}
    for (event, kind, target), count in counts.items():
        if appeals := count.total(**own):
            responses, recorded = count.by("best_response", **own), wars.get(event or "")
            outbreaks = count.by("date", "dates", is_own=True, is_war=True).items()
            row = {
                "first": str(min(count.by("date", "dates", is_own=True))),
                "peak": count.total(column="peaks", **own) / appeals / MILLION,
                "appeals": appeals,
                "runs": estimate_to_dict(share(count.total("runs", "appeal_runs"), completed_runs(summary))),
                "responses": {word: responses[word] for word in kinds.INSTRUMENTS if word in responses},
                "troops_arrived": count.total(help="troops", **own),
                "own_help_only": count.total(help="own_help", **own),
                "outdone": count.total(is_outdone=True, **own),
                "recorded": summary["record"].get(event or ""),
                "date": recorded,
                "moved": sum(cases for day, cases in outbreaks if recorded not in (None, str(day))),
            }
            rows.append(_named((event, kind, target)) | row)
    return sorted(rows, key=lambda row: (row["kind"] in UNARMED, -row["peak"], row["event"] or "", row["kind"], row["target"]))
