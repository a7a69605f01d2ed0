"""Living history and bargaining in runs of the real timeline."""

from collections import Counter
from datetime import date
from pathlib import Path

import numpy as np
import yaml
from bench.measures.figure import Figure, percent, scaled, table
from rules.living_history.what_ifs import WHAT_IFS, share_of_runs, shares_of_facts

from sim.experiments.batch.worker import LocalWorker
from sim.rules.engine.run import Run
from sim.rules.living_history.consequences import DEADLY
from sim.rules.vocab import kinds, theatre
from sim.scenario.build import build
from sim.scenario.load import load

SIX = ("RUS", "BLR", "ARM", "KAZ", "KGZ", "TJK")
TWELVE = (*SIX, "UKR", "MDA", "GEO", "AZE", "TKM", "UZB")


def chronicles(start, runs):
    for seed in range(1, runs + 1):
        run = Run(start, seed)
        rows = run.finish()[0]
        assert run.fault is None, f"seed {seed}: {run.fault}"
        yield rows


def recorded_events(runs: int) -> Figure:
    """Measure how often the least likely recorded event happens in the unchanged timeline, and what is generated beside them."""
    start = build(load("real-timeline"))
    happened, added, scenario = Counter(), 0, start.scenario
    for rows in chronicles(start, runs):
        happened.update(set(rows["subject"][rows["kind"] == kinds.E_HAPPENED].tolist()))
        added += int(((rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["subject"] < 0)).sum())
    dated = {name: event.at for name, event in scenario.events.items() if name in scenario.reference.events}
    least = min(happened[start.names.event(name)] for name, day in dated.items() if day is None or day <= scenario.span.last)
    text = (
        f"In the unchanged real timeline, the rarest conditioned event happens in {percent(least / runs)} of the runs, "
        f"and a run adds {added / runs:.2f} generated crises."
    )
    return Figure(text, f"{runs} runs.")


def count_coups(rows):
    """Return the number of coup attempts in a chronicle, and of those that succeed. In a coup's crisis the junta governs."""
    seizures = rows["subject"][(rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["detail"] == kinds.COUP)]
    falls = rows["subject"][(rows["kind"] == kinds.E_OUTCOME) & (rows["detail"] == theatre.GOVERNMENT_FALLEN)]
    return len(seizures) + np.sum(rows["kind"] == kinds.E_COUP_FAILED), np.sum(~np.isin(seizures, falls))


def counts(rows, names):
    """Return the states (once a year each) or pairs (likewise) in which each target's event happens."""
    found = {key: set() for key in ("governments_fallen", "intrastate_onsets", "uses_of_force", "fatal_clashes", "wars")}
    found["alliance_exits"] = set()
    for row in rows[np.isin(rows["kind"], (kinds.E_LEADER, kinds.E_CRISIS_OPENED, kinds.E_LEFT, kinds.E_NOT_RENEWED))]:
        who, year = names.states[row["who"]], date.fromordinal(row["day"]).year
        whom = names.states[row["whom"]] if row["whom"] >= 0 else None
        if who not in TWELVE:
            continue
        if row["kind"] == kinds.E_LEADER:
            found["governments_fallen"] |= {(who, year)} if row["detail"] in (kinds.OUSTED, kinds.DEPOSED) else set()
        elif row["kind"] != kinds.E_CRISIS_OPENED:
            found["alliance_exits"] |= {(who, year)} if names.organisations[row["organisation"]] == "CSTO" else set()
        elif row["detail"] == kinds.INSURGENCY:
            found["intrastate_onsets"].add((who, year))
        elif row["detail"] in (kinds.BORDER_CLASH, kinds.AGGRESSION) and whom in TWELVE:
            found["uses_of_force"].add((who, whom, year))
            found["fatal_clashes"] |= {(who, whom, year)} if row["value"] >= DEADLY else set()
            found["wars"] |= {(who, whom, year)} if row["detail"] == kinds.AGGRESSION else set()
    return found


def regional_counts(runs: int) -> Figure:
    """Compare the counts of free runs with the intervals in `regional_counts.yaml`."""
    targets = yaml.safe_load(Path(__file__).with_name("regional_counts.yaml").read_text(encoding="utf-8"))
    start = build(load("real-timeline"), crises="drawn")
    logs = [*chronicles(start, runs)]
    histories, (attempts, successes) = [counts(rows, start.names) for rows in logs], np.sum([*map(count_coups, logs)], axis=0)
    rows, verdicts = [], []
    for key, target in targets.items():
        groups = [(TWELVE, target["total"]), *([(SIX, target["six_members"])] if "six_members" in target else [])]
        for states, wanted in groups + [((state,), one) for state, one in target.get("by_state", {}).items()]:
            sums = np.array([sum(case[0] in states for case in one[key]) for one in histories])
            within = np.mean((wanted["one_run"][0] <= sums) & (sums <= wanted["one_run"][1]))
            low, high = wanted.get("expected", (0.0, np.inf))
            verdicts.append(within >= 0.75 and low <= sums.mean() <= high)
            if states == TWELVE:
                rows.append((target["label"], f"{sums.mean():.1f}", f"{low} to {high}", percent(within)))
    head = ("Event", "Mean of the runs", "Plausible range of the mean", "Runs with a plausible count")
    met = f"Of {len(verdicts)} targets for the region, the six members and single states, {sum(verdicts)} are met."
    met += f" Of {attempts:,} coup attempts in all states, {percent(successes / max(1, attempts))} succeed."
    return Figure(f"{table(head, rows)}\n{met}", f"{runs} runs with `--crises drawn`.")


def what_ifs(runs: int) -> Figure:
    """Measure how often recorded crises happen without their cause, or with a protector."""
    events = load("real-timeline").scenario.events
    unchanged = {event: share_of_runs("", event, runs) for event in dict.fromkeys(one.event for one in WHAT_IFS)}
    rows = [
        (
            f"{events[one.event].title['en']} ({events[one.event].at.year})",
            one.title[0].upper() + one.title[1:],
            percent(unchanged[one.event]),
            percent(share_of_runs(one.change, one.event, runs)),
            percent(shares_of_facts(one.change, runs)[one.event]),
        )
        for one in sorted(WHAT_IFS, key=lambda one: events[one.event].at)
    ]
    head = ("Crisis", "Change", "Unchanged", "Changed", "Changed, on any date")
    return Figure(table(head, rows), f"{runs} runs of each. The first two shares count it up to its recorded day.")


def measure_history(scale: float) -> dict[str, Figure]:
    """Measure living history, running free and conditioned on the record."""
    runs = scaled(200, scale)
    return {"regional-counts": regional_counts(runs), "recorded-events": recorded_events(runs), "what-ifs": what_ifs(runs)}


def measure_bargaining(scale: float) -> dict[str, Figure]:
    """Count deals, and the council's answers with and without them."""
    runs = scaled(1000, scale)
    starts = (build(load("real-timeline", [f"parameters.bargaining={value}"])) for value in (0, 1))
    batches = [LocalWorker(start).live(np.arange(1, runs + 1, dtype=np.uint64)) for start in starts]
    per_run = {"Offers": "offers", "Deals": "deals", "Promises broken": "promises_broken"}
    per_year = {"Appeals": "appeals", "Refused": "refused", "Answered with aid": "granted_aid", "With troops": "granted_force"}
    rows = [(label, *(f"{one.runs[field].mean():.2f}" for one in batches)) for label, field in per_run.items()]
    rows += [(label, *(f"{one.years[field].sum(axis=1).mean():.2f}" for one in batches)) for label, field in per_year.items()]
    head = ("In a run of the real timeline", "Without bargaining", "With it")
    return {"deals": Figure(table(head, rows), f"Means of {runs:,} runs with the same seeds.")}
