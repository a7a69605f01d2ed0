"""Scenarios crossed with designs: the figures are those of separate batches, and the answer is true of them."""

import json
import re

import mesa
import numpy as np
import polars as pl
import pytest
from experiments.batch.batch_world import command

from sim import lab
from sim.experiments.grid.answer import build_grid
from sim.experiments.grid.designs import design_name
from sim.experiments.grid.estimates import Sample, figure_of
from sim.experiments.grid.parts import World
from sim.experiments.grid.table import CellRuns
from sim.experiments.sweep.cells import crossed
from sim.model import AllianceModel
from sim.results.counts import CHAIN

WAR = """format: 9
extends: real-timeline
start: 2023-03-01
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}
"""
LEVERS = ("--vary", "voting=as-is,ballot", "--vary", "force=as-is,none,forward")
WORLD = World("w", "A war", "2020", "Article 4", "KSOR", {"TJK": "Tajikistan"}, {}, "war", "TJK")
extended = pytest.mark.extended


@pytest.fixture(scope="module")
def war(tmp_path_factory):
    file = tmp_path_factory.mktemp("grids") / "war.yaml"
    file.write_text(WAR, "utf-8")
    return file


@pytest.fixture(scope="module")
def designs(war):
    done = command("sweep", war, *LEVERS, "--runs", 60, "--out", war.parent / "designs")
    assert done.returncode == 0, done.stderr
    return war.parent / "designs", done.stdout


def fits(screen):
    lines = screen.splitlines()
    return len(lines) <= 24 and all(len(line) <= 80 for line in lines if not line.startswith(("article4 ", "Charts")))


@pytest.mark.parametrize(
    ("settings", "name"),
    [
        ({"voting": "as-is", "force": "as-is"}, "As it is"),
        ({"voting": "ballot", "force": "none"}, "Ballot, no KSOR"),
        ({"force": "{men: 40000, station: TJK}"}, "40,000 men, based in Tajikistan"),
        ({"covers": "[attack, revolt]", "voting": "2/3"}, "Cover for attack and revolt, a majority of 2/3"),
        ({"units.ksor-belarus.home": "TJK"}, "Ksor-belarus home Tajikistan"),
    ],
)
def test_a_design_is_named_in_words(settings, name):
    assert design_name(settings, WORLD) == name


def test_lists_keep_their_brackets_and_a_range_gives_three_values():
    factors, points = crossed(["covers=attack, [attack,revolt]", "vote_habit=0..1"], {}, has_threats=False)
    assert factors[0].levels == ("attack", "[attack,revolt]")
    assert points.tolist() == [[level, habit] for level in (0, 1) for habit in (0.0, 0.5, 1.0)]
    assert "forward" not in crossed(["force"], {}, has_threats=False)[0][0].levels


@pytest.mark.parametrize(
    ("vary", "cause"),
    [
        (["covers=[attack"], "close every bracket"),
        (["units.a.personnel"], "needs a list"),
        (["vote_habit=1,99"], "must be within"),
        (["vote_habit=high"], "takes numbers"),
        ([f"units.u{unit}.personnel=1,2,3,4" for unit in range(40)], "a grid may have 2,000"),
    ],
)
def test_a_bad_or_oversized_list_is_refused_with_its_cause(vary, cause):
    with pytest.raises(ValueError, match=cause):
        crossed(vary, {}, has_threats=True)


def test_the_interval_of_a_ratio_covers_its_true_value_and_a_placebo_rarely_differs():
    rng, covered, differing = np.random.default_rng(1), 0, 0
    for _ in range(400):
        fights = rng.poisson(2.0, (2, 150)).astype(float)
        first, second = (Sample(rng.binomial(own.astype(int), rng.beta(3, 7, 150)).astype(float), own) for own in fights)
        figure = figure_of(second, first, "share")
        covered, differing = covered + (figure.low < 0.3 < figure.high), differing + abs(figure.direction)
    assert 368 <= covered <= 392 and differing <= 32


def made_up(name, lost, money, runs=400):
    columns = {"faulted": False, "crisis_war.lost": np.arange(runs) < lost * runs, "money_spent": float(money), "members_end": 6}
    columns |= {"crisis_war.troops": 1.0, "crisis_war.days": 5.0}
    return CellRuns(name, {"force": name}, pl.LazyFrame(columns))


def headline(*rows):
    worlds = {f"w{place}": World(**vars(WORLD) | {"id": f"w{place}"}) for place in range(len(rows))}
    groups = [(world, "", [made_up(*cell) for cell in row]) for world, row in zip(worlds, rows, strict=True)]
    grid = build_grid(worlds, groups, 400, {})
    return grid.headline, [cell.design for cell in grid.rows[0].cells if cell.is_unbeaten]


def test_the_headline_names_the_best_design_only_if_there_is_one():
    text, unbeaten = headline([("A", 0.5, 100), ("B", 0.1, 300), ("C", 0.6, 200)])
    assert text == "“B” protects Tajikistan best: 10 % of fights are lost, against 50 % with “A”." and unbeaten == ["A", "B"]
    assert headline([("A", 0.5, 100), ("B", 0.5, 300)])[0].startswith("No design protects Tajikistan clearly better")
    assert headline([("A", 0.5, 100), ("B", 0.4975, 150), ("C", 0.5025, 99)])[1] == ["A", "C"]
    assert "“C” costs less" in headline([("A", 0.5, 100), ("B", 0.1, 300), ("C", 0.1025, 200)])[0]


def test_the_headline_says_when_the_best_design_differs_among_threats():
    first, second = [("A", 0.5, 100), ("B", 0.1, 300)], [("A", 0.2, 100), ("B", 0.4, 300)]
    assert headline(first, second)[0] == "The best design differs: “B” for w0; “A” for w1."
    assert headline(first, first)[0].endswith("in each of the 2 groups: “B”.")


@extended
def test_a_cell_has_the_figures_of_a_separate_batch_and_of_mesas_batch_run(war, designs):
    batch = lab.batch(war, runs=60, change=["voting=ballot", "force.station=TJK"])
    table = pl.read_csv(designs[0] / "grid.csv").filter(voting="ballot", force="forward")
    value, own = dict(table.select("measure", "value").rows()), batch.crises.filter(event="invasion")
    assert value["lost"] == pytest.approx(own["lost"].mean(), rel=1e-5)
    assert value["money_spent"] == pytest.approx(batch.runs["money_spent"].mean(), rel=1e-5)
    assert value["fights_lost"] == pytest.approx(batch.runs["fights_lost"].sum() / batch.runs["fights"].sum(), rel=1e-5)
    assert value["defence_adopted"] == pytest.approx((batch.runs["defence_adopted"] > 0).mean(), rel=1e-5)
    keywords = {"scenario": str(war), "voting": "ballot", "overrides": "force.station=TJK"}
    rows = mesa.batch_run(AllianceModel, keywords, rng=[*range(1, 13)], max_steps=10_000, display_progress=False)
    columns = [*CHAIN, "members_end"]
    by_mesa = pl.DataFrame([{name: float(row[name]) for name in columns} for row in rows]).fill_nan(None)
    assert by_mesa.equals(batch.runs.head(12).select(pl.col(columns).cast(pl.Float64)))


@extended
@pytest.mark.parametrize("world", ["real-timeline", "siberia", "preserved-ussr"])
def test_a_model_that_jumps_counts_what_a_batch_does(world):
    runs = lab.batch(world, runs=4, change=["voting=ballot"]).runs
    for run in runs.iter_rows(named=True):
        model = AllianceModel(world, rng=run["seed"], voting="ballot")
        model.go_to("2099-01-01")
        assert {name: None if np.isnan(value) else value for name, value in model.chain.items()} == {
            name: run[name] for name in model.chain
        }


@extended
def test_designs_are_ranked_on_one_screen_with_those_that_would_refuse(designs):
    folder, screen = designs
    assert fits(screen) and re.search("“(Ballot, b|B)ased in Tajikistan” protects Tajikistan best", screen)
    cells = {cell["design"]: cell for cell in json.loads((folder / "findings.json").read_text())["grid"]["rows"][0]["cells"]}
    assert not any(cells["As it is"]["refusers"].values()) and cells["Ballot"]["refusers"]["RUS"] == 0.0
    assert cells["Ballot"]["refusers"]["KAZ"] > 0.5 > cells["No KSOR"]["refusers"]["KAZ"]


@extended
def test_partitions_and_an_archive_give_the_same_grid(war, designs, tmp_path):
    for part in ("1/2", "2/2"):
        assert command("sweep", war, *LEVERS, "--runs", 60, "--shard", part, "--out", tmp_path / "split").returncode == 0
    assert command("merge", tmp_path / "split").returncode == 0
    assert (tmp_path / "split" / "grid.csv").read_bytes() == (designs[0] / "grid.csv").read_bytes()
    assert command("pack", tmp_path / "split", "--out", tmp_path / "grid.zip").returncode == 0
    verified = command("unpack", tmp_path / "grid.zip", "--out", tmp_path / "again", "--verify")
    assert verified.returncode == 0, verified.stdout + verified.stderr


@extended
def test_both_pictures_are_exported(designs, tmp_path):
    assert command("report", designs[0], "--out", tmp_path / "page.html", "--figures", tmp_path).returncode == 0
    assert {path.stem for path in tmp_path.glob("*.png")} == {"chain", "designs"}


@extended
def test_a_failed_cell_is_named_and_the_rest_are_kept_but_a_wrong_path_is_refused(war, tmp_path):
    done = command("sweep", war, "--vary", "voting=<b>=1,ballot,consensus", "--runs", 4, "--out", tmp_path / "some")
    assert done.returncode == 0 and re.search(r"Not simulated: war, <b>=1:.*no voting rule", done.stdout), done.stderr
    assert {*pl.read_csv(tmp_path / "some" / "grid.csv")["voting"]} == {"ballot", "consensus"}
    assert "<b>=1" not in (tmp_path / "some" / "report.html").read_text() and str(war.parent) not in done.stdout
    done = command("sweep", war, "--vary", "force.mne=1,2", "--out", tmp_path / "none")
    assert done.returncode != 0 and "men" in done.stderr and not (tmp_path / "none").exists()


@extended
def test_an_authors_text_is_no_formula_in_the_table(war, tmp_path):
    assert command("sweep", war, "--vary", "title='=1+1',-x", "--runs", 2, "--out", tmp_path).returncode == 0
    assert "'-x" in pl.read_csv(tmp_path / "grid.csv", infer_schema=False)["title"]


@extended
def test_a_table_of_designs_may_leave_cells_empty(war, tmp_path):
    (tmp_path / "designs.csv").write_text("Voting;force.men;units.ksor-belarus.home\n;;\nballot;5000;TJK\nconsensus;;\n")
    swept = lab.sweep(war, table=tmp_path / "designs.csv", runs=3)
    assert swept.points.drop("point").rows() == [("ballot", "5000", "TJK"), ("consensus", "as-is", "as-is")]
    assert swept.table["design"].unique(maintain_order=True)[1] == "Consensus"


@extended
def test_three_worlds_by_two_rules_fit_one_screen_and_name_the_test_of_their_assumption(tmp_path):
    done = command("compare", "real-timeline", "siberia", "preserved-ussr", "--ballot", "--runs", 100, "--out", tmp_path)
    assert done.returncode == 0 and fits(done.stdout), done.stdout + done.stderr
    assert "Without the veto, Article 4 is adopted more often" in done.stdout and "treaty_obligations=3,6,12" in done.stdout
    assert pl.read_csv(tmp_path / "grid.csv").select("world", "voting").n_unique() == 6


@extended
def test_unrelated_worlds_stand_side_by_side_and_a_comparison_of_treaties_leads_with_the_chain(tmp_path):
    apart = command("compare", "real-timeline", "siberia", "--runs", 6, "--out", tmp_path / "apart")
    assert "side by side" in apart.stdout and "Changed" not in apart.stdout and "periods" not in apart.stderr
    assert command("report", tmp_path / "apart", "--figures", tmp_path / "f", "--tables", tmp_path / "t").returncode == 0
    rules = command("compare", "siberia", "--ballot", "--runs", 6, "--partings", 0, "--out", tmp_path / "rules")
    assert fits(rules.stdout) and re.search(r"(?s)KSOR.*Consensus.*Ballot.*Changed: Voting rule in crises", rules.stdout)
    placebo = ("--set", "B:parameters.vote_habit=1", "--runs", 6, "--partings", 0, "--out", tmp_path / "other")
    assert command("compare", "siberia", "siberia", *placebo).returncode == 0 and not (tmp_path / "other" / "grid.csv").exists()


@extended
def test_the_best_design_is_measured_again_at_half_and_twice_its_assumed_size(war, tmp_path):
    def assumption():
        lab.sweep(war, vary=["force=as-is,none,forward,fourfold", "voting", "covers"], runs=100, out=tmp_path)
        return json.loads((tmp_path / "findings.json").read_text())["grid"]

    grid = assumption()
    found, cells = grid["assumption"], grid["rows"][0]["cells"]
    assert found["parameter"] == "standby_share" and found["resized"]["sizes"] == [0.01, 0.02, 0.04]
    best = cells[found["cell"]]
    assert best["is_best"] and found["resized"]["changes"][1][0] == pytest.approx(best["figures"]["lost"]["change"])
    vary = [f"{path}={','.join(dict.fromkeys(('as-is', value)))}" for path, value in best["settings"].items()]
    direct = lab.sweep(war, vary=vary, runs=100, change=["parameters.standby_share=0.01"]).table
    assert found["resized"]["changes"][0][0] == pytest.approx(
        direct.filter(design=best["design"], measure="lost")["change"][0], abs=0.03
    )
    assert assumption() == grid


@extended
def test_refusals_follow_a_varied_weight_of_obligations(war):
    def refusals(**options):
        runs = lab.sweep(war, runs=2, until="2023-04-01", **options).runs
        return runs.unique("point", maintain_order=True)["refuses_KAZ"].to_list()

    varied = refusals(vary=["voting=ballot", "treaty_obligations=1,12"])
    direct = [refusals(vary=["voting=ballot"], change=[f"parameters.treaty_obligations={size}"])[0] for size in (1, 12)]
    assert varied == pytest.approx(direct, abs=0.1) and varied[0] < varied[1]
