"""Living history in whole runs: the record, what-ifs, free runs and scenarios that do not opt in."""

from datetime import date

import numpy as np
import pytest
from rules.living_history.what_ifs import NO_MAIDAN, WHAT_IFS, on, share_of_runs, variant

from sim.narration.risks import describe_risk, weighed_risks
from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds, theatre
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import examine_text, load, load_text
from sim.scenario.reader.formats import FORMAT
from sim.scenario.reference.measurement import measure_reference

RUNS = 40


def chronicle(start, seed):
    run = Run(start, seed)
    rows = run.finish()[0]
    assert run.fault is None
    return rows


def world_on(start, seed, day):
    run = Run(start, seed)
    for _ in run.live(day.toordinal()):
        pass
    return run.space.world


def risk_of(change, event, seed=1):
    start = build(variant(change))
    return next(risk for risk in weighed_risks(chronicle(start, seed), start.setting, start.names) if risk.event == event)


@pytest.fixture(scope="module")
def real():
    start = build(load("real-timeline"))
    return start, [chronicle(start, seed) for seed in range(1, RUNS + 1)]


@pytest.fixture(scope="module")
def free():
    start = build(load("real-timeline"), crises="drawn")
    return start, [chronicle(start, seed) for seed in range(1, RUNS + 1)]


def test_an_unchanged_world_repeats_the_record_and_adds_little(real):
    start, runs = real
    rows = np.concatenate(runs)
    for name in start.scenario.reference.events:
        assert ((rows["kind"] == kinds.E_HAPPENED) & (rows["subject"] == start.names.event(name))).sum() >= 0.8 * RUNS, name
    assert ((rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["subject"] < 0)).sum() < RUNS


@pytest.mark.extended
def test_the_shipped_reference_matches_the_scenario(real):
    """If this fails, run the command in the first line of scenarios/real-timeline/reference.yaml."""
    shipped, measured = real[0].scenario.reference, measure_reference(real[0])
    assert measured.events.keys() == shipped.events.keys()
    assert measured.events == pytest.approx(shipped.events, rel=0.1)


@pytest.mark.extended
@pytest.mark.parametrize("what_if", WHAT_IFS, ids=lambda one: one.title)
def test_a_crisis_is_rarer_without_its_cause_or_with_a_protector(real, what_if):
    start, runs = real
    index = start.names.event(what_if.event)
    before = np.mean([((rows["kind"] == kinds.E_HAPPENED) & (rows["subject"] == index)).any() for rows in runs])
    assert share_of_runs(what_if.change, what_if.event, RUNS) <= before - 0.25


@pytest.mark.extended
def test_a_cancelled_war_leaves_no_traces_in_the_series():
    real, calm = build(load("real-timeline")), build(variant(NO_MAIDAN))
    russia, ukraine = real.names.state("RUS"), real.names.state("UKR")
    worlds = [[world_on(start, seed, date(2021, 1, 1)) for seed in range(1, 8)] for start in (real, calm)]
    armies = [np.median([world.states["active_military"][ukraine] for world in group]) for group in worlds]
    affinities = [np.median([world.pairs["affinity"][russia, ukraine] for world in group]) for group in worlds]
    assert armies[1] < armies[0]
    assert affinities[0] < -0.5 and affinities[1] > -0.1


def test_the_motives_of_an_attack_are_explained():
    risk = risk_of("", "crimea_2014")
    assert (risk.state, risk.target, risk.risk) == ("RUS", "UKR", "war")
    assert risk.motives["estrangement"] > 2 and risk.motives["opening"] > 0 and "deterrence" not in risk.motives
    assert "a war by Russia against Ukraine" in describe_risk(risk, load("real-timeline").names)[0]


@pytest.mark.extended
def test_an_attacker_weighs_the_voting_rule_of_the_targets_alliance():
    amend = "amend: {{organisation: CSTO, set: {{votes: {{use_of_force: {}}}}}}}"
    peace = '  ukraine_2022: {requires: "false"}\n'  # the rule matters only if Russia is free to help
    changes = [on("2022-09-01", amend.format(rule)) + peace for rule in ("consensus", "majority")]
    strict, ballot = (risk_of(change + "parameters: {own_help: 0}\n", "armenia_sept_2022") for change in changes)
    assert 0 < strict.belief_in_help < ballot.belief_in_help
    assert ballot.chance < strict.chance
    assert risk_of(changes[0], "armenia_sept_2022").belief_in_help >= ballot.belief_in_help, "no veto stops a patron's own help"


@pytest.mark.extended
def test_land_outside_the_treaty_is_not_protected():
    assert risk_of("", "karabakh_2020").belief_in_help == 0 < risk_of("", "armenia_sept_2022").belief_in_help


def test_free_runs_have_no_recorded_crises_or_leaders(free):
    start, runs = free
    rows = np.concatenate(runs)
    conditioned = [start.names.event(name) for name, event in start.scenario.events.items() if event.occurs == "conditioned"]
    assert not np.isin(rows["subject"][rows["kind"] == kinds.E_HAPPENED], conditioned).any()
    generated = rows[rows["kind"] == kinds.E_RISK_WEIGHED]
    assert set(generated["detail"]) == set(range(history.FORCE, history.COUP + 1))


def test_every_government_can_fall_and_none_falls_all_the_time(free):
    start, runs = free
    rows = np.concatenate(runs)
    falls = rows["who"][(rows["kind"] == kinds.E_LEADER) & np.isin(rows["detail"], (kinds.OUSTED, kinds.DEPOSED))]
    for state in ("RUS", "UKR", "BLR", "KAZ", "KGZ", "TJK", "ARM", "GEO"):
        assert 0 < (falls == start.names.state(state)).sum() < 3 * RUNS, state


def test_a_junta_governs_only_if_its_coup_holds(free):
    held = 0
    for rows in free[1]:
        coups = rows["subject"][(rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["detail"] == kinds.COUP)]
        ends = rows[(rows["kind"] == kinds.E_OUTCOME) & np.isin(rows["subject"], coups) & (rows["detail"] == theatre.HELD_OUT)]
        juntas = rows[(rows["kind"] == kinds.E_LEADER) & (rows["detail"] == kinds.DEPOSED)]
        assert juntas[["day", "who"]].tolist() == ends[["day", "who"]].tolist()
        assert not ((rows["kind"] == kinds.E_LEADER) & (rows["detail"] == kinds.NO_EXIT) & (rows["subject"] < 0)).any()
        held += len(ends)
    assert held > 0


def test_a_forecast_does_not_know_this_years_risks(free):
    start, listed = free[0], []
    for seed in (1, 2):
        run = Run(start, 1)
        for _ in run.live(date(2000, 2, 1).toordinal()):
            pass
        run.space.world.now["seed"] = seed
        for _ in run.live(date(2000, 2, 9).toordinal()):
            pass
        listed.append(set(run.space.world.openings["draw"][: run.space.world.now["openings_used"][0]]))
    assert all(listed) and not listed[0] & listed[1]


@pytest.mark.extended
def test_a_scenario_that_does_not_opt_in_generates_nothing():
    rows = chronicle(build(load("real-timeline", ["history=scripted"])), 1)
    assert not np.isin(rows["kind"], (kinds.E_RISK_WEIGHED, kinds.E_AVERTED, kinds.E_REGIME, kinds.E_REALIGNED)).any()


@pytest.mark.extended
def test_a_variant_of_format_2_inherits_living_history_and_its_format():
    scenario = variant("").scenario
    assert (scenario.history, scenario.format) == ("living", FORMAT)


@pytest.mark.extended
@pytest.mark.parametrize(
    ("change", "code"),
    [
        ("span: {from: 1992-05-14}\n", "no-reference"),
        ("events:\n  odd: {at: 2001-01-01, occurs: conditioned, do: [{message: {text: Odd}}]}\n", "bad-conditioned"),
        ("patrons: [RUS, XYZ]\n", "bad-conditioned"),
    ],
)
def test_what_living_history_cannot_use_is_reported(change, code):
    assert code in [fault.key for fault in examine_text(f"format: 2\nextends: real-timeline\n{change}").faults]


@pytest.mark.extended
@pytest.mark.parametrize(("lasting", "kept"), [("true", -0.1), ("false", 0.0)])
def test_only_a_lasting_shift_of_dependence_survives_the_new_year(lasting, kept):
    def dependence(change):
        start = build(variant(change))
        armenia, russia = start.names.state("ARM"), start.names.state("RUS")
        both = world_on(start, 1, date(1993, 1, 15)).pairs["dependence"]
        return np.array([both[armenia, russia], both[russia, armenia]])

    shifted = dependence(on("1992-11-01", f"shift: {{dependence: [ARM, RUS], by: -0.1, lasting: {lasting}}}"))
    assert shifted - dependence("") == pytest.approx([kept, 0.0])


@pytest.mark.extended
def test_only_a_quantity_with_a_baseline_has_a_lasting_shift():
    with pytest.raises(ScenarioError, match="have a baseline that a change can move"):
        variant(on("2001-01-01", "shift: {legitimacy: KGZ, by: 0.1, lasting: true}"))


def test_a_world_without_a_reference_runs_free():
    start = build(load_text("format: 3\nid: free\ntitle: Free\nextends: tutorial\nhistory: living\n"))
    rows = np.concatenate([chronicle(start, seed) for seed in range(1, RUNS + 1)])
    assert ((rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["subject"] < 0)).any()


def test_a_reference_needs_living_history():
    with pytest.raises(ValueError, match="add `history: living`"):
        measure_reference(build(load("tutorial")))


def test_a_president_leaves_on_the_calendar_or_dies(free):
    start, runs = free
    for rows in runs:
        exits = rows[(rows["kind"] == kinds.E_LEADER) & (rows["who"] == start.names.state("USA"))]
        if not np.isin(exits["detail"], (kinds.DIED, kinds.OUSTED, kinds.DEPOSED)).any():
            days = [date.fromordinal(day) for day in exits["day"]]
            assert {(day.month, day.day, day.year % 4) for day in days} == {(1, 20, 1)}
            assert np.diff([day.year for day in days]).max() <= 8


def test_generated_violence_is_plausible(free):
    start, rows = free[0], np.concatenate(free[1])
    russia, georgia, america = map(start.names.state, ("RUS", "GEO", "USA"))
    weighed = rows[rows["kind"] == kinds.E_RISK_WEIGHED]
    assert ((weighed["who"] == america) & (weighed["detail"] == history.RISING)).sum() <= 0.2 * RUNS
    weak, strong = (((weighed["who"] == a) & (weighed["whom"] == b)).sum() for a, b in ((georgia, russia), (russia, georgia)))
    assert weak < strong / 2
    deaths = []
    for rows in free[1]:
        risings = rows["subject"][(rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["detail"] == kinds.INSURGENCY)]
        deaths += rows["value"][(rows["kind"] == kinds.E_OUTCOME) & np.isin(rows["subject"], risings)].tolist()
    assert 0.03 < np.mean(np.array(deaths) > 10_000) < 0.18


def test_disputes_end_for_a_reason_on_any_day(free):
    rows = np.concatenate(free[1])
    settled = rows[(rows["kind"] == kinds.E_DISPUTE_SETTLED) & (rows["subject"] < 0)]
    assert (settled["detail"] != history.NO_REASON).all()
    assert {date.fromordinal(day).month for day in settled["day"]} == set(range(1, 13))


def test_no_regime_changes_on_the_first_day(free):
    rows = np.concatenate(free[1])
    assert not ((rows["kind"] == kinds.E_REGIME) & (rows["day"] == free[0].scenario.span.first.toordinal())).any()


def test_a_state_takes_no_peacekeepers_from_its_rival(free):
    armenia, azerbaijan = map(free[0].names.state, ("ARM", "AZE"))
    hosted = 0
    for rows in free[1]:
        if not ((rows["kind"] == kinds.E_DISPUTE_SETTLED) & np.isin(rows["who"], (armenia, azerbaijan))).any():
            is_sent = (rows["kind"] == kinds.E_ARRIVED) & (rows["whom"] == azerbaijan) & (rows["detail"] == kinds.PEACEKEEPERS)
            hosted += is_sent.any()
            assert armenia not in rows["who"][is_sent]
    assert hosted > 0


def test_a_war_is_followed_by_a_year_without_a_settlement_or_another_war(free):
    for rows in free[1]:
        wars = rows[(rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["detail"] == kinds.AGGRESSION)]
        is_war = (rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["detail"] == history.WAR)
        sequels = rows[(is_war | (rows["kind"] == kinds.E_DISPUTE_SETTLED)) & (rows["subject"] < 0)]
        for war in wars:
            ends = rows["day"][(rows["kind"] == kinds.E_OUTCOME) & (rows["subject"] == war["subject"])]
            days = [one["day"] for one in sequels if {one["who"], one["whom"]} == {war["who"], war["whom"]}]
            assert not any(0 < day - end < 365 for day in days for end in ends)
