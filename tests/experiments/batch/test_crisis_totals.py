"""What a batch says of a crisis, from small tables whose answers are known."""

from datetime import date
from types import SimpleNamespace

import polars as pl
import pytest

from sim.experiments.batch.council import crisis_tables as module
from sim.experiments.batch.council.crises_block import crises_block
from sim.experiments.batch.council.crisis_counts import count_crises
from sim.experiments.batch.council.crisis_entries import crisis_totals
from sim.experiments.batch.council.recorded_events import common_title, recorded_wars
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

DAY = date(2020, 9, 27)
CRISIS = {
    "date": DAY,
    "event": "war",
    "kind": "aggression",
    "target": "ARM",
    "peak": 0.8,
    "appealed": True,
    "sought": "peacekeepers",
    "response": "none",
    "best_response": "none",
    "aggressor": "AZE",
    "risk": "war",
    "ended": DAY,
    "dead": 10.0,
    "troops_arrived": False,
    "outcome": "territory_lost",
}
MOTION = {
    "motion": 1,
    "claim": "",
    "instrument": "peacekeepers",
    "granted": "none",
    "verdict": "objection",
    "reason": "",
    "last": True,
    "business": "",
    "yes": 2,
    "abstain": 0,
    "no": 0,
    "vote_RUS": "yes",
    "vote_KAZ": "yes",
}
FORCE = {"instrument": "rapid_reaction_force", "arrived": DAY, "event": "war", "left": DAY, "gone": DAY, "troops": 1000.0}
VETO = {"no": 1, "vote_RUS": "no"}
UNLAWFUL = {"verdict": None, "reason": "border incident"}
GRANT = {"verdict": "adopted", "granted": "peacekeepers"}


def totals(folder, crises, decisions=(), deployments=()):
    """Store one run for each crisis, and return its totals. Each row has only the values that differ from the usual ones."""
    crises = [{"seed": seed, **row} for seed, row in enumerate(crises)]
    for name, usual, rows in (("crises", CRISIS, crises), ("decisions", MOTION, decisions), ("deployments", FORCE, deployments)):
        usual = {"seed": 0, "faulted": False, "crisis": 1, "organisation": "CSTO", **usual}
        frame = pl.DataFrame([usual, *(usual | row for row in rows)])[1:]
        frame.with_columns(pl.col(pl.String).replace("", None)).write_parquet(folder / f"{name}.parquet")
    pl.DataFrame({"seed": range(len(crises))}).write_parquet(folder / "runs.parquet")
    [entry] = crisis_totals(count_crises(folder, "CSTO"), "CSTO")
    return entry


def worded(entry):
    summary = {"counts": {"runs": entry["runs"], "faulted": 0}, "charter": {"rapid_force": "KSOR"}, "record": {}}
    names = {"events": {"war": "War"}, "states": {"ARM": "Armenia"}}
    [row] = crises_block(summary | {"names": names, "crisis_totals": [entry]}).rows
    return SimpleNamespace(title=row[0], cells=row[3:7])


@pytest.mark.parametrize(
    ("motions", "expected"),
    [
        ([VETO, VETO], "RUS 100 %"),
        ([VETO | {"claim": "attack", "instrument": None}, UNLAWFUL], "RUS 100 %"),
        ([UNLAWFUL, VETO | {"instrument": "statement"}], "the charter 100 %"),
        ([UNLAWFUL, VETO | {"organisation": "UN"}], "the charter 100 %"),
        ([{"verdict": "not_enough_yes"}], "too few ayes 100 %"),
        ([{"verdict": "withdrawn"}], "low support 100 %"),
        ([{"verdict": None}], "delay 100 %"),
        ([VETO | {"instrument": "collective_defence"}, GRANT], "nobody"),
        ([VETO | GRANT], "nobody"),
    ],
)
def test_only_what_stops_the_request_blocks_it(tmp_path, motions, expected):
    response = "peacekeepers" if expected == "nobody" else "none"
    assert worded(totals(tmp_path, [{"response": response}], motions)).cells[1] == expected


def test_aid_without_payers_blames_no_voter(tmp_path):
    entry = totals(tmp_path, [{"sought": "material_aid"}], [VETO | {"instrument": "material_aid", "verdict": "nobody_pays"}])
    assert worded(entry).cells == ("aid 100 %", "no payers 100 %", "nothing 100 %", "land is ceded 100 %")


@pytest.mark.parametrize(
    ("crisis", "motions", "forces", "expected"),
    [
        ({"troops_arrived": True}, [GRANT], [{}, {}], "KSOR 100 %"),
        ({"troops_arrived": True}, [], [{"organisation": "CIS"}], "others' troops 100 %"),
        ({"best_response": "peacekeepers"}, [GRANT], [{"arrived": None}], "troops promised 100 %"),
        ({"best_response": "mission"}, [], [], "others' mission 100 %"),
        ({"best_response": "mission"}, [GRANT | {"granted": "mission"}], [], "mission 100 %"),
    ],
)
def test_what_comes_is_what_arrives(tmp_path, crisis, motions, forces, expected):
    assert worded(totals(tmp_path, [crisis], motions, forces)).cells[2] == expected


def test_a_state_that_does_not_ask_the_organisation(tmp_path):
    assert worded(totals(tmp_path, [{"appealed": False}])).cells[:2] == ("no appeal", "-")
    assert worded(totals(tmp_path, [{"organisation": "UN"}])).cells[:2] == ("help elsewhere 100 %", "-")


def test_a_crisis_has_its_usual_year_and_is_marked_if_that_varies(tmp_path):
    assert worded(totals(tmp_path, [{"date": date(2004, 9, 4)}, *[{}] * 9])).title == "2020 War"
    assert worded(totals(tmp_path, [{"date": date(year, 1, 1)} for year in (2004, 2011, 2023)])).title == "~2011 War"


def test_failed_runs_are_left_out_and_parts_add_up(tmp_path, monkeypatch):
    tables = [{}, {}, {"faulted": True}, {}], [VETO, VETO | {"seed": 3}]
    whole = totals(tmp_path, *tables)
    monkeypatch.setattr(module, "RUNS_AT_ONCE", 1)
    assert totals(tmp_path, *tables) == whole and worded(whole).cells[1] == "RUS 67 %"


def test_titles_and_dates_come_from_the_scenario():
    start = build(load("real-timeline"))
    assert "Yanukovych" in start.names.words("events", "maidan_2014") and "Yanukovych" not in common_title(start, "maidan_2014")
    assert str(recorded_wars(start)["karabakh_2020"]) == "2020-09-27" and "maidan_2014" not in recorded_wars(start)
