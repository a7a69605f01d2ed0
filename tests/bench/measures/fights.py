"""Score forecasts of how fights end, without hindsight inputs, before and after deriving resolve from regime and dispute.

Each fight is simulated from its first evening, without outside help. Do not change a rule because of the held-out scores.
"""

from typing import NamedTuple

import numpy as np
from bench.measures.figure import Figure, interval, scaled, table
from rules.fights.rollouts import COLUMNS, foresee

from sim.experiments.hindcast import baselines
from sim.experiments.hindcast.conditional_forecasts import crisis_now, forecast_origins
from sim.experiments.hindcast.conflict_outcomes import LONGEST, YEAR
from sim.experiments.hindcast.hindsight import without_hindsight
from sim.experiments.hindcast.questions import questions_of, record_of, world_with
from sim.experiments.hindcast.scores import paired_losses, scored
from sim.rules.vocab import history
from sim.rules.vocab.theatre import OUTCOMES
from sim.scenario.build import build
from sim.scenario.record.late_start import history_with
from sim.scenario.record.recorded_decisions import read_occasions

RECORD = record_of("real-timeline")
OTHERS, FURTHER = RECORD.parent / "other-fights", RECORD.parent / "further-crises"
HELD_OUT = {"drawn_tenth": "from the last sample of other regions", "unseen": "among the smaller crises of members"}
TERMS = ("resolve_personal_rule", "resolve_party_rule", "resolve_disputed_land")


class Fight(NamedTuple):
    sample: str
    ended: int
    kind: tuple[int, int]
    """The kind of crisis and the challenger's aim."""
    shares: np.ndarray


def sources():
    """Yield each scenario with its further events, its records by name, and the regimes that it does not state."""
    regimes = {}
    for line in (OTHERS / "regimes.txt").read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            regime, *events = line.split()
            regimes |= dict.fromkeys(events, regime)
    records = sorted((OTHERS / "record").glob("*.yaml"))
    yield str(OTHERS), None, {file.stem: file for file in records}, regimes
    yield "real-timeline", None, {"real-timeline": RECORD}, {}
    for name in ("fitted", "unseen"):
        yield "real-timeline", FURTHER / name / "events.yaml", {name: FURTHER / name / "record.yaml"}, {}


def simulate(start, world, sample, file, regimes, runs):
    """Yield the fights of one record. `regimes` gives the target's regime by event, where the scenario does not."""
    occasions = read_occasions(file)
    questions = [one for one in questions_of(start, occasions, file) if one.occasion.ended]
    for regime in dict.fromkeys(regimes.get(one.occasion.event) for one in questions):
        if regime is not None:
            start.space.world.governments["regime"] = history.REGIMES.index(regime)
        asked = [one for one in questions if regimes.get(one.occasion.event) == regime]
        for eve in forecast_origins(start, history_with(world, occasions), asked):
            crisis, state = crisis_now(eve.space, eve.crisis), eve.space.world
            assert regime is None or history.REGIMES[state.governments["regime"][crisis.target]] == regime, eve.question.id
            results = np.zeros((runs, len(COLUMNS)))
            foresee(state, start.setting, int(crisis.theatre), 1, LONGEST * YEAR, 1.0, results)
            shares = np.bincount(results[:, 0].astype(int), minlength=len(OUTCOMES)) / runs
            kind = int(crisis.kind), int(state.theatres["aim"][crisis.theatre])
            yield Fight(sample, OUTCOMES.index(eve.question.occasion.ended), kind, shares)


def fights(is_held_out, has_terms, runs):
    found = []
    for world, events, records, regimes in sources():
        wanted = {name: file for name, file in records.items() if (name in HELD_OUT) == is_held_out}
        if wanted:
            start = without_hindsight(build(world_with(world, events, ())))
            start.setting.history["mode"] = history.REPLAYED
            for name in () if has_terms else TERMS:
                start.setting.parameters[name] = 0.0
            for name, file in wanted.items():
                found += simulate(start, world, name, file, regimes, runs)
    return found


def frequencies(scored_fights, known, by_kind):
    """Return the smoothed outcome frequencies among the known fights, leaving out the one that is forecast."""
    rows = []
    for fight in scored_fights:
        ends = [one.ended for one in known if one is not fight and (one.kind == fight.kind or not by_kind)]
        counts = np.bincount(np.array(ends, int), minlength=len(OUTCOMES)) + baselines.PRIOR
        counts[0] = 0.0  # a rival may assume that the fight ends
        rows.append(counts / counts.sum())
    return np.array(rows)


def score_row(label, before, after, known):
    """Return a row of the table: the simulation's log score, then each other forecaster's and the paired difference from it."""
    ended, ids = np.array([one.ended for one in after]), [str(index) for index in range(len(after))]
    own, without_terms = (np.array([one.shares for one in sample]) for sample in (after, before))
    cells = [f"{len(after)} {label}", interval(*scored("", own, ended, (), ids, ranks=False).log[1:])]
    for other in (frequencies(after, known, by_kind=True), frequencies(after, known, by_kind=False), without_terms):
        difference, _ = paired_losses(own, other, ended, ids)
        cells += [f"{scored('', other, ended, (), ids, ranks=False).log.value:.2f}", interval(*difference[1:], "+")]
    return cells


def measure_fights(scale: float) -> dict[str, Figure]:
    """Score the held-out fights, together and by sample, and then those on which the rules were set."""
    runs = scaled(1000, scale)
    held_out, development = (
        [fights(is_held_out, has_terms, runs) for has_terms in (False, True)] for is_held_out in (True, False)
    )
    known = development[1]
    rows = [score_row("held out", *held_out, known)]
    for sample, label in HELD_OUT.items():
        rows.append(score_row(f"of them, {label}", *([one for one in arm if one.sample == sample] for arm in held_out), known))
    rows.append(score_row("development fights, **in sample**", *development, known))
    others = ("Base rate by kind", "Base rate", "Without regime and dispute")
    head = ("Fights", "Simulation", *(column for name in others for column in (name, "Difference")))
    return {"fights": Figure(table(head, rows), f"{runs:,} runs of each fight.")}
