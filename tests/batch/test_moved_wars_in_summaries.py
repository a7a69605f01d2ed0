"""A summary does not put a war's record beside another date, or name a leader who is gone in some runs."""

import polars as pl

from sim.batch.council.alliance_totals import AllianceTotals
from sim.batch.council.main_findings import MOVED_NOTE, appeal_notes, appeal_title
from sim.batch.council.recorded_events import common_title, recorded_wars
from sim.scenario.build import build
from sim.scenario.load import load


def appeal(*days):
    crises = pl.DataFrame({"date": days, "seed": range(len(days))}).with_columns(
        pl.col("date").str.to_date(), appealed=True, faulted=False, peak=0.8, troops_arrived=False,
        **{key: pl.lit(text) for key, text in dict(organisation="CSTO", event="war", kind="aggression", risk="war").items()},
        **{key: pl.lit(text) for key, text in dict(target="ARM", response="none", best_response="none").items()},
    )  # fmt: skip
    totals = AllianceTotals("CSTO")
    totals.take("crises", crises)
    [entry] = totals.summary(len(days), {}, {"war": "2020-09-27"})["gravest_appeals"]
    return appeal_title({"names": {"events": {"war": "War"}}}, entry), appeal_notes([entry])


def test_a_war_keeps_its_recorded_year_and_is_marked_if_it_often_moves():
    assert appeal("2011-03-07", *["2020-09-27"] * 19) == ("2020 War", [])
    assert appeal("2023-03-07", "2023-09-04") == ("~2020 War", [MOVED_NOTE])


def test_titles_and_dates_come_from_the_scenario():
    start = build(load("real-timeline"))
    assert "Yanukovych" in start.names.words("events", "maidan_2014") and "Yanukovych" not in common_title(start, "maidan_2014")
    assert str(recorded_wars(start)["karabakh_2020"]) == "2020-09-27" and "maidan_2014" not in recorded_wars(start)
