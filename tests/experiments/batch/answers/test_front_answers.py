"""The chronicle, the tables, the screen and the map tell the same war."""

import json
import math
import re
from datetime import date
from itertools import combinations
from pathlib import Path

import numpy as np
import polars as pl
import pytest
from answer_checks import assert_true_of_the_tables, page_text, screen

from sim import lab
from sim.cli import main
from sim.experiments.batch.fronts.outlines import is_inside
from sim.narration.front_captures import find_place
from sim.narration.sentences import EventContext, Row, format_event
from sim.narration.theatres import place_names
from sim.rules.vocab import kinds
from sim.rules.world.rng_keys import hash_id
from sim.scenario.load import load, load_text
from sim.scenario.models.battlefields import sites_anywhere
from sim.scenario.models.name_index import Names

pytestmark = pytest.mark.extended

OUT = Path("out")
INVASION = {"kind": "aggression", "target": "TJK", "by": "AFG", "men": 20_000}
MARKUP = "<script>{0} *x*"


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def what_if(*crises, at="2023-05-01"):
    events = {f"war{number}": {"at": at, "crisis": INVASION | crisis} for number, crisis in enumerate(crises)}
    text = json.dumps({"format": 6, "extends": "real-timeline", "start": "2023-03-01", "events": events})
    Path("mine.yaml").write_text(text, encoding="utf-8")
    return text


def road(*names):
    """Return places in a row, without coordinates."""
    links = [{}, *({"behind": f"p{number}"} for number in range(len(names) - 1))]
    return {"places": {f"p{number}": {"kind": "town", "name": name} | links[number] for number, name in enumerate(names)}}


def rings_of(path):
    return [np.array(re.findall(r"-?\d+", ring), dtype=int).reshape(-1, 2).cumsum(axis=0) for ring in path.split("M")[1:]]


def test_the_table_the_screen_and_the_map_agree_with_the_chronicle(capsys):
    what_if({"men": 30_000})
    printed = screen(capsys, "batch", "mine.yaml", "--runs", 40)
    (front,) = assert_true_of_the_tables(OUT).fronts
    assert front.sentence in printed and front.sentence in page_text(OUT)
    wars = pl.read_parquet(OUT / "crises.parquet").filter(event="war0").sort("places_retaken", nulls_last=True)
    called = {town.place["id"]: town.place["name"] for town in front.towns}
    assert wars["places_retaken"][0] and wars["places_retaken"][-1] is None
    for war in wars[[0, -1]].to_dicts():
        events = lab.run("mine.yaml", seed=war["seed"]).filter(who="TJK", whom="AFG")
        assert main(["run", "mine.yaml", "--seed", str(war["seed"])]) == 0
        chronicle = capsys.readouterr().out
        for kind, column, words in (("fell", "fallen", "Afghanistan captures"), ("retaken", "retaken", "Tajikistan retakes")):
            lines = [f"{words} {called[place]}" for place in (war[f"places_{column}"] or "").split()]
            assert [*dict.fromkeys(events.filter(kind=f"place {kind}")["text"])] == lines
            assert all(line in chronicle for line in lines)
        assert events.filter(kind="front closed")["text"][0].endswith(f" {war['advance']:.0f} km")
    origins = [town.place["attacked_from"] for town in front.towns if town.place["attacked_from"]]
    capitals = [town.place["at"] for town in front.towns if town.place["is_capital"]]
    for points, layer in ((origins, "enemy"), (capitals, "country")):
        assert points and is_inside(np.array(points), rings_of(front.map["paths"][layer])).all()


@pytest.mark.parametrize("first", [{}, {"at": [69.1, 37.24]}], ids=["diagram", "map"])
def test_places_at_one_point_are_drawn_apart_and_their_names_stay_text(first, capsys):
    crisis = road(*(MARKUP + rest for rest in ("", " Long" * 12, "戦" * 40, " 4", " 5")))
    for name, place in crisis["places"].items():
        place |= first if name == "p0" or not first else {"at": [68.78, 38.56]}
    what_if(crisis | {"men": 200_000})
    assert MARKUP in screen(capsys, "batch", "mine.yaml", "--runs", 3)
    (front,) = assert_true_of_the_tables(OUT).fronts
    assert all(math.dist(first.place["at"], second.place["at"]) > 26 for first, second in combinations(front.towns, 2))
    assert "drawn apart" in page_text(OUT) and bool(front.map["paths"]) == ("advances" in front.sentence) == bool(first)
    assert all("<script" not in (OUT / name).read_text("utf-8") for name in ("report.html", "summary.md"))


def test_each_added_front_has_a_map_even_if_it_outlasts_the_run(capsys):
    unlinked = {"target": "KGZ", "by": "CHN", "places": {"hill": {"kind": "town"}}}
    what_if({}, {"target": "KAZ", "by": "CHN", "men": 150_000}, unlinked, at="2024-12-27")
    screen(capsys, "batch", "mine.yaml", "--runs", 3)
    assert len(assert_true_of_the_tables(OUT).fronts) == 2
    crises = pl.read_parquet(OUT / "crises.parquet")
    assert crises.filter(event="war1", outcome="running")["advance"].min() > 0
    assert crises.filter(event="war2")["advance"].to_list() == [None] * 3


def test_a_war_that_is_chosen_has_a_map_with_the_towns_of_its_time(capsys):
    options = {name: {"title": name, "do": [{"war": {"from": "RUS", "on": "KAZ"}}]} for name in ("strike", "invade")}
    event = {"at": "1995-05-01", "do": [{"choice": {"state": "RUS", "title": "War?", "options": options}}]}
    Path("mine.yaml").write_text(json.dumps({"format": 6, "extends": "real-timeline", "events": {"war": event}}))
    screen(capsys, "batch", "mine.yaml", "--runs", 3)
    (front,) = assert_true_of_the_tables(OUT).fronts
    assert [town.place["is_capital"] for town in front.towns if town.name == "Akmola"] == [False]


def test_a_calendars_war_names_its_places_when_other_crises_are_generated(capsys):
    screen(capsys, "batch", "siberia-convoy", "--runs", 5, "--crises", "drawn")
    assert pl.read_parquet(OUT / "crises.parquet")["places_fallen"].str.contains("songhua").any()


def test_a_war_among_a_calendars_effects_names_its_places(capsys):
    war = {"crisis": INVASION | {"target": "KAZ", "by": "CHN", "men": 200_000} | road("Ford", "Mill")}
    calendar = {"brigade": {"leaves": [war]}}
    Path("mine.yaml").write_text(json.dumps({"format": 7, "extends": "armenia-2021", "calendar": calendar}))
    screen(capsys, "batch", "mine.yaml", "--runs", 10)
    assert pl.read_parquet(OUT / "crises.parquet").filter(target="KAZ")["places_fallen"].str.contains("p0").any()
    assert place_names(load("mine.yaml").scenario)[hash_id("p0")]["en"] == "Ford"


def test_a_place_is_named_by_its_date_its_language_and_its_event():
    scenario = load_text(what_if(road({"en": "Ford", "ru": "Переправа"}, "Rear"), road("Mill", "Rear"))).scenario
    names = Names.of(scenario)

    def told(place, state, year, event=None, language="en"):
        day, who = date(year, 1, 1).toordinal(), names.state(state)
        row = Row(1, day, kinds.E_PLACE_FELL, who, -1, -1, 1, hash_id(place), names.event(event))
        return format_event(EventContext(row, names, language=language)).partition(" ")[2]

    assert [told("KAZ-capital-capital", "KAZ", year) for year in (2010, 2020)] == ["loses Astana", "loses Nur-Sultan"]
    assert told("KAZ-capital-airport", "RUS", 2020) == "loses the airport at Nur-Sultan"
    assert [told("p0", "TJK", 2023, event) for event in ("war0", "war1")] == ["loses Ford", "loses Mill"]
    assert told("p0", "TJK", 2023, "war0", "ru") == "теряет Переправу"
    for state, entry in scenario.states.items():
        for town in names.place_texts[state]:
            assert not re.search("[a-z]", told(f"{town}-city", state, 1992, language="ru"))
        assert all(find_place(names, site.number, -1, names.state(state)).id == site.id for site in sites_anywhere(state, entry))
