"""Statistics: complete, finite, and in agreement with the tables that they are drawn from."""

import json
import re

import numpy as np
import polars as pl
import pytest
from batch_world import SIX, perform, start_of, table

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.markdown import with_answers
from sim.experiments.batch.council.crisis_tables import HELP
from sim.experiments.batch.render import blocks, headline
from sim.experiments.batch.summary import STATISTICS
from sim.experiments.batch.tables import YEARLY
from sim.experiments.formatting.tables import as_markdown
from sim.rules.charter.appeals import BY_STRENGTH
from sim.rules.charter.charter_20_suspension import TOLD_AS
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.world.tables.log import YEARS

pytestmark = pytest.mark.extended

RUNS = 40
RESTLESS = ("parameters.exit_rate=0.2", "parameters.exit_slope=0.3")
"""So that somebody leaves in these few runs."""
NEVER_HERE = ("interoperability_end", "promises_broken")
"""Nothing in this world moves them: no exercises are held, and computer states keep their few promises."""


@pytest.fixture(scope="module")
def results(tmp_path_factory):
    """A batch of six states with documented and drawn crises, and its summary."""
    path = tmp_path_factory.mktemp("six")
    return path, perform(start_of(SIX, crises="both", overrides=RESTLESS), path, RUNS, series=True)


@pytest.fixture(scope="module")
def lives(results):
    """The rows of each run."""
    return [Tables(results[0], start_of(SIX, crises="both", overrides=RESTLESS), seed) for seed in range(1, RUNS + 1)]


def test_every_statistic_is_named_once_and_defined():
    names = [statistic.name for statistic in STATISTICS]
    assert len(set(names)) == len(names)
    for statistic in STATISTICS:
        assert statistic.sort in ("share", "mean")
        assert statistic.meaning
        assert bool(statistic.unit) == (statistic.sort == "mean"), statistic.name


def test_every_statistic_is_a_finite_column_and_a_row_of_the_summary(results):
    path, summary = results
    runs = table(path, "runs")
    told = {row["name"]: row for row in summary["statistics"]}
    assert list(told) == [statistic.name for statistic in STATISTICS]
    for statistic in STATISTICS:
        values = runs[statistic.name].cast(pl.Float64).drop_nulls().to_numpy()
        assert np.isfinite(values).all(), statistic.name
        assert told[statistic.name]["n"] == len(values) and (len(values) == RUNS or statistic.name == "days_to_deploy")
        assert told[statistic.name]["value"] == pytest.approx(values.mean())
        assert told[statistic.name]["low"] <= told[statistic.name]["value"] <= told[statistic.name]["high"]


def test_every_yearly_quantity_is_in_the_series():
    assert {field.name for field in YEARS.fields} == {"year", *YEARLY}


def test_every_instrument_has_its_class():
    assert sorted(["none", *(word for words in HELP.values() for word in words)]) == sorted(kinds.INSTRUMENTS)


def test_the_summary_is_plain_data_and_readable(results):
    path, summary = results
    assert json.loads((path / "summary.json").read_text(encoding="utf-8")) == summary
    text = (path / "summary.md").read_text(encoding="utf-8")
    assert text == with_answers(as_markdown(blocks(summary), headline(summary)), [batch_answer(summary)])
    for title in ("Membership by year", "Who asked, who blocked and what came", "Why motions failed", "Run statistics"):
        assert f"## {title}" in text
    assert re.search(r"\bnan\b|-0\.0+\b[^0-9]", text.lower()) is None


INSIDE = ["member", "leaving", "frozen"]
FORCE = ("peacekeepers", "rapid_reaction_force", "collective_defence")
WON = ("adopted", "adopted_limited")
TOLD_LIVES = 5
"""Runs that are lived once more for what only the chronicle tells."""


class Tables:
    """The rows of one run, of the organisation in focus alone."""

    def __init__(self, path, start, seed):
        self.start, self.seed = start, seed
        focus, self.run = start.scenario.focus, table(path, "runs").row(by_predicate=pl.col("seed") == seed, named=True)
        self.series, self.decisions, self.forces = (
            table(path, name).filter(pl.col("seed") == seed).to_dicts() for name in ("series", "decisions", "deployments")
        )
        self.deals = table(path, "deals").filter(pl.col("seed") == seed).to_dicts()
        self.crises = table(path, "crises").filter(seed=seed, organisation=focus).to_dicts()
        self.decisions = [row for row in self.decisions if row["organisation"] == focus]
        self.help_bought = table(path, "crises").filter(seed=seed)["help_bought"].sum()
        self.own_help = [row for row in self.forces if row["organisation"] is None]
        self.forces = [row for row in self.forces if row["organisation"] == focus and row["troops"] > 0]

    def answers(self, *instruments):
        """Crises before the council that had an answer, by what was granted."""
        last = [row for row in self.decisions if row["last"] and row["crisis"] > 0]
        return sum(1 for row in last if not instruments or (row["granted"] or "none") in instruments)

    def invoked(self, chosen=None):
        """Crises in which collective defence was asked for or moved, and in which a decision satisfies `chosen`."""
        crises = {row["crisis"] for row in self.crises if row["sought"] == "collective_defence"}
        crises |= {row["crisis"] for row in self.decisions if row["instrument"] == "collective_defence"}
        return len(crises if chosen is None else crises & {row["crisis"] for row in self.decisions if chosen(row)})

    def motions(self, verdicts, votes=lambda row: True, matter=None):
        return sum(row["verdict"] in verdicts and votes(row) and matter in (None, row["matter"]) for row in self.decisions)

    def members(self, row):
        return {state for state in self.start.names.states if row[f"status_{state}"] in INSIDE}

    def of_all_members(self, field):
        states = set().union(*map(self.members, self.series))
        return float(np.mean([self.series[-1][f"{field}_{state}"] for state in states]))

    def days_to_deploy(self):
        fights = {row["crisis"] for row in self.crises if row["outcome"]}
        forces = [row for row in self.forces if row["crisis"] in fights and row["half_strength"]]
        forces = [row for row in forces if row["instrument"] == "rapid_reaction_force" or row["rapid_force_troops"]]
        return float(np.mean([(row["half_strength"] - row["decided"]).days for row in forces])) if forces else None

    def exits(self):
        rows, _ = Run(self.start, self.seed).finish()
        inside, count = self.start.space.world.seats["status"][self.start.names.organisation(self.start.scenario.focus)], 0
        members = set(np.flatnonzero(np.isin(inside, kinds.IN)))
        for row in rows[rows["organisation"] == self.start.names.organisation(self.start.scenario.focus)]:
            if row["kind"] in (kinds.E_JOINED, kinds.E_RATIFIED):
                members.add(row["who"])
            elif (
                row["kind"] in (kinds.E_LEFT, kinds.E_NOT_RENEWED, kinds.E_SUSPENDED, kinds.E_EXPELLED) and row["who"] in members
            ):
                members.remove(row["who"])
                count += 1
        return count

    def troops_at_most(self):
        """Troops count from their arrival until the last soldier of their force is home."""
        events, focus = Run(self.start, self.seed).finish()[0], self.start.names.organisation(self.start.scenario.focus)
        out, most = {}, 0.0
        for event in events[events["organisation"] == focus]:
            if event.kind == kinds.E_ARRIVED:
                out[event.subject] = out.get(event.subject, 0.0) + event.value
            elif event.kind == kinds.E_GONE:
                out.pop(event.subject, None)
            most = max(most, sum(out.values()))
        return most

    def told(self):
        """(crises that hit members, tonnes seized) as the chronicle of the same run tells them."""
        focus, world = self.start.names.organisation(self.start.scenario.focus), self.start.world(self.seed).world
        statuses = world.seats["status"][focus].tolist()
        crises, tonnes = 0, 0.0
        for event in Run(self.start, self.seed).finish()[0]:
            if event.kind == kinds.E_CRISIS_OPENED:
                crises += kinds.SEAT_STATUSES[statuses[event.who]] in INSIDE
            elif event.kind == kinds.E_SEIZED:
                tonnes += event.value
            elif event.organisation == focus and event.kind in OF_SEATS:
                statuses[event.who] = event.detail
        return crises, tonnes


OF_SEATS = (*TOLD_AS, kinds.E_RATIFIED, kinds.E_JOINED, kinds.E_NOT_RENEWED)
ANEW = {
    "survives": lambda t: len(t.members(t.series[-1])) >= 2,
    "members_end": lambda t: len(t.members(t.series[-1])),
    "exits": lambda t: len(set().union(*map(t.members, t.series)) - t.members(t.series[-1])),
    "crises": lambda t: t.told()[0],
    "appeals": lambda t: t.answers(),
    "granted_words": lambda t: t.answers("statement", "mediation", "award"),
    "granted_mission": lambda t: t.answers("mission"),
    "granted_aid": lambda t: t.answers("material_aid"),
    "granted_force": lambda t: t.answers(*FORCE),
    "refused": lambda t: t.answers("none", "consultation"),
    "rulings": lambda t: len(t.decisions),
    "adopted": lambda t: sum(row["verdict"] in WON for row in t.decisions),
    "inadmissible": lambda t: sum(row["reason"] is not None for row in t.decisions),
    "deals": lambda t: sum(row["accepted"] for row in t.deals),
    "promises_broken": lambda t: sum(row[side] == "broken" for row in t.deals for side in ("give_status", "get_status")),
    "deployed": lambda t: len(t.forces) > 0,
    "deployments": lambda t: len(t.forces),
    "deployment_days": lambda t: sum(row["days_in_place"] or 0 for row in t.forces),
    "troops_peak": Tables.troops_at_most,
    "credibility_end": lambda t: t.series[-1]["credibility"],
    "credibility_low": lambda t: min(row["credibility"] for row in t.series),
    "cohesion_end": lambda t: t.series[-1]["cohesion"],
    "interoperability_end": lambda t: t.series[-1]["interoperability"],
    "opinion_end": lambda t: t.of_all_members("opinion"),
    "grievance_end": lambda t: t.of_all_members("grievance"),
    "drugs_seized": lambda t: t.told()[1],
    "own_help": lambda t: sum(bool(row["arrived"]) for row in t.own_help),
    "help_bought": lambda t: t.help_bought,
    "rapid_force_served": lambda t: sum(
        bool(row["arrived"] and (row["instrument"] == "rapid_reaction_force" or row["rapid_force_troops"])) for row in t.forces
    ),
    "fights": lambda t: sum(bool(row["outcome"] and row["appealed"]) for row in t.crises),
    "days_to_deploy": lambda t: t.days_to_deploy(),
    "fights_lost": lambda t: sum(bool(row["lost"] and row["appealed"]) for row in t.crises),
    "rapid_force_fought": lambda t: sum(bool(row["rapid_force_arrived"] and row["outcome"]) for row in t.crises),
    "rapid_force_relief": lambda t: sum(bool(row["rapid_force_arrived"] and not row["outcome"]) for row in t.crises),
    "would_refuse": lambda t: sum(chance or 0.0 for name, chance in t.run.items() if name.startswith("refusal_")),
    "members_lost": lambda t: t.exits(),
    "unit_cost": lambda t: sum(row["unit_cost"] for row in t.series),
    "money_spent": lambda t: sum(row["unit_cost"] + row["deployment_cost"] for row in t.series),
}
"""Each statistic worked out another way, by the definition that is printed beside it."""


BLOCKED = (("objection", "vetoed"), lambda row: row["yes"] > row["no"])
OUTVOTED = (WON, lambda row: row["no"] > 0)
OF_THE_COUNCIL = {
    "defence_invoked": lambda t: t.invoked(),
    "defence_ruled": lambda t: t.invoked(lambda row: row["claim"] and row["verdict"]),
    "defence_upheld": lambda t: t.invoked(lambda row: row["claim"] and row["verdict"] in WON),
    "defence_adopted": lambda t: t.invoked(lambda row: row["granted"] == "collective_defence"),
    "blocked": lambda t: t.motions(*BLOCKED),
    "blocked_force": lambda t: t.motions(*BLOCKED, "use_of_force"),
    "outvoted": lambda t: t.motions(*OUTVOTED),
    "outvoted_force": lambda t: t.motions(*OUTVOTED, "use_of_force"),
    "withdrawn": lambda t: t.motions(["withdrawn"]),
    "withdrawn_force": lambda t: t.motions(["withdrawn"], matter="use_of_force"),
    "rapid_force_asked": lambda t: sum(row["sought"] == "rapid_reaction_force" for row in t.crises),
    "rapid_force_deployed": lambda t: sum(
        row["instrument"] == "rapid_reaction_force" and bool(row["arrived"]) for row in t.forces
    ),
    "peacekeepers_asked": lambda t: sum(row["sought"] == "peacekeepers" for row in t.crises),
    "peacekeepers_deployed": lambda t: sum(row["instrument"] == "peacekeepers" and bool(row["arrived"]) for row in t.forces),
}
"""Likewise, for those that need a charter with rulings, and both consensus and a ballot."""


def test_the_counts_of_the_council_are_what_their_definitions_say(tmp_path):
    # A doubter that the ballot does not bind would rather abstain, so that hardly any would be outvoted on troops.
    overrides = ("parameters.withdraw_doubt=0.4", "parameters.vote_unbound=0")
    start, runs = start_of("ballot-2010", crises="both", overrides=overrides), 60
    perform(start, tmp_path, runs, series=True)
    lives = [Tables(tmp_path, start, seed) for seed in range(1, runs + 1)]
    found = {name: [count(one) for one in lives] for name, count in OF_THE_COUNCIL.items()}
    assert found == table(tmp_path, "runs").select(*OF_THE_COUNCIL).to_dict(as_series=False)
    assert [name for name, counts in found.items() if not any(counts)] == []


@pytest.mark.parametrize("name", [statistic.name for statistic in STATISTICS if statistic.name not in OF_THE_COUNCIL])
def test_a_statistic_is_what_its_definition_says(results, lives, name):
    path, _ = results
    runs = table(path, "runs")
    few = TOLD_LIVES if name in ("crises", "drugs_seized") else RUNS
    found = [None if (value := ANEW[name](one)) is None else float(value) for one in lives[:few]]
    assert found == pytest.approx(runs[name].cast(pl.Float64).to_list()[:few])
    if name not in NEVER_HERE:
        assert len(set(found)) > 1 or name in ("survives", "deployed"), "a number that is always the same shows nothing"


def test_a_motion_on_a_seat_says_which_status_it_would_give(results):
    decisions = table(results[0], "decisions")
    on_seats = decisions.filter((pl.col("matter") == "membership") & pl.col("verdict").is_not_null())
    assert on_seats.height > 0
    assert on_seats["seat"].null_count() == 0
    assert decisions.filter(pl.col("matter") != "membership")["seat"].null_count() == (decisions["matter"] != "membership").sum()


def test_appeals_of_the_summary_agree_with_the_decisions(results):
    path, summary = results
    answers = table(path, "decisions").filter(pl.col("last") & (pl.col("crisis") > 0))
    rank = {kinds.INSTRUMENTS[measure]: place for place, measure in enumerate(BY_STRENGTH)}
    assert summary["appeals"]
    for entry in summary["appeals"]:
        rows = answers.filter(
            pl.col("event").eq_missing(pl.lit(entry["event"])),
            pl.col("crisis_kind").eq_missing(pl.lit(entry["crisis_kind"])),
            pl.col("target").eq_missing(pl.lit(entry["target"])),
            pl.col("organisation") == entry["organisation"],
        )
        best: dict[int, str] = {}
        for seed, granted in rows.select("seed", "granted").iter_rows():
            best[seed] = max(best.get(seed, "none"), granted or "none", key=rank.__getitem__)
        assert entry["asked"]["runs"] == len(best)
        found = {word: told["runs"] for word, told in entry["granted"].items()}
        assert found == {word: list(best.values()).count(word) for word in set(best.values())}


def test_members_by_year_agree_with_the_series(results):
    path, summary = results
    series = table(path, "series")
    inside = ["member", "leaving", "frozen"]
    for entry in summary["membership"]:
        for year in entry["years"]:
            statuses = series.filter(pl.col("year") == year["year"])[f"status_{entry['state']}"]
            assert year["value"] == pytest.approx(statuses.is_in(inside).mean())
            assert year["n"] == RUNS
    ends = table(path, "runs")
    last = {entry["state"]: entry["years"][-1]["value"] for entry in summary["membership"]}
    for state, value in last.items():
        assert ends[f"member_{state}"].mean() == pytest.approx(value)


def test_forces_agree_with_what_was_decided(results):
    path, summary = results
    forces = table(path, "deployments").filter(pl.col("troops") > 0)
    assert forces.height > 0
    assert sum(entry["forces"] for entry in summary["deployments"]) == forces["organisation"].count()
    assert (forces["arrived"] >= forces["decided"]).all()
    assert (forces["left"].drop_nulls() >= forces.filter(pl.col("left").is_not_null())["arrived"]).all()
    scripted = table(path, "decisions").filter(pl.col("event").is_not_null())["event"].unique()
    assert set(forces["event"].drop_nulls()) <= set(scripted)
