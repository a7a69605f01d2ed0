"""The real timeline holds every documented crisis as a fact, and no outcome that has to emerge."""

from datetime import date, timedelta

import pytest

from assets.recipe.coding.dates import first_day, last_day
from assets.recipe.coding.record import SCENARIO, CodingSources
from sim.scenario.bytecode.compile_cards import towns_of
from sim.scenario.load import LoadedScenario, load
from sim.scenario.models.battlefields import OF_TOWNS, distance_degrees, sites_of
from sim.scenario.models.schema import EventEntry

OUTCOMES = (
    "aze_accession_1993",
    "geo_accession_1993",
    "blr_accession_1993",
    "renewal_1999",
    "uzb_return_2006",
    "blr_boycott_2009",
    "uzb_suspension_2012",
    "arm_skips_exercise_2022",
    "kgz_cancels_exercise_2022",
    "arm_recalls_2023",
    "arm_refuses_host_2023",
    "lavrov_mission_2023",
    "blr_admits_2023",
    "arm_skips_minsk_2023",
    "arm_freeze_2024",
    "arm_no_dues_2024",
    "arm_exit_words_2024",
    "astana_2024",
)
"""Records of decisions.yaml that say what members or the council made of things."""

SEAT_EFFECTS = ("join", "leave", "sign")
EVE = timedelta(days=5)
"""How long before its record's date a crisis may stand: the record may give the day of the request or of an offer."""


@pytest.fixture(scope="module")
def loaded() -> LoadedScenario:
    return load(SCENARIO)


@pytest.fixture(scope="module")
def decisions() -> dict[str, dict]:
    return {record["id"]: record for record in CodingSources(SCENARIO).file("decisions.yaml")["records"]}


def effects(event: EventEntry) -> list[tuple[str, dict]]:
    """The effects of an event as (key, what stands under it)."""
    pairs = (pair for effect in event.do for pair in effect.model_dump(exclude_unset=True, by_alias=True).items())
    return [(key, body) for key, body in pairs if key != "if"]


def test_it_loads_without_a_word_of_complaint(loaded: LoadedScenario) -> None:
    assert [fault.render() for fault in loaded.warnings] == []
    assert (loaded.scenario.span.first, loaded.scenario.span.last) == (date(1992, 5, 15), date(2024, 12, 31))


def test_all_states_and_blocs_of_the_record_are_there(loaded: LoadedScenario) -> None:
    states = CodingSources(SCENARIO).file("states.yaml")
    by_hand = {"SRB", "GBR", "FRA", "DEU"}  # states that the record does not code (observers.yaml, nato.yaml)
    assert set(loaded.scenario.states) == {state["iso3"] for state in states["states"]} | by_hand
    assert {bloc["id"] for bloc in states["blocs"]} <= set(loaded.scenario.organisations)


def test_every_crisis_of_the_record_is_scripted_under_its_id(loaded: LoadedScenario, decisions: dict[str, dict]) -> None:
    crises = {name for name, record in decisions.items() if record["type"] == "crisis"}
    assert crises <= set(loaded.scenario.events)
    without = {name for name in crises if loaded.scenario.events[name].crisis is None}
    assert without == {"donbas_2015"}, "an offer within the war of donbas_2014"


def test_crises_stand_on_their_documented_day_or_its_eve(loaded: LoadedScenario, decisions: dict[str, dict]) -> None:
    for name, event in loaded.scenario.events.items():
        record = decisions.get(name)
        if record is not None and event.crisis is not None and record["type"] == "crisis":
            earliest, latest = first_day(record["date"]), last_day(record["date"])
            late = 60 if name == "tajik_civil_war" else 1
            assert earliest - EVE <= event.at <= latest + timedelta(days=late), (name, event.at, record["date"])


def test_the_sides_are_those_of_the_record(loaded: LoadedScenario, decisions: dict[str, dict]) -> None:
    for name, event in loaded.scenario.events.items():
        record = decisions.get(name)
        if event.crisis is None or record is None or record["target"] is None or name == "syria_2017":
            continue
        assert event.crisis.target in record["target"], name
        if event.crisis.target == "UKR":  # outside the CSTO's territory, but covered by any treaty that Ukraine joins
            assert event.crisis.treaty_territory, name
        elif record["on_treaty_territory"] is not None:
            assert event.crisis.treaty_territory == record["on_treaty_territory"], name


def test_a_documented_end_is_that_of_the_record(loaded: LoadedScenario, decisions: dict[str, dict]) -> None:
    for name, event in loaded.scenario.events.items():
        if event.crisis is not None and event.crisis.ends and decisions.get(name, {}).get("ended"):
            assert event.crisis.ends == decisions[name]["ended"], name


def test_no_outcome_is_scripted(loaded: LoadedScenario) -> None:
    assert not set(OUTCOMES) & set(loaded.scenario.events)


def test_no_event_moves_a_seat_in_the_alliance_but_the_signature_of_1992(loaded: LoadedScenario) -> None:
    for name, event in loaded.scenario.events.items():
        for verb, body in effects(event):
            if verb in SEAT_EFFECTS and body["organisation"] == "CSTO":
                assert (name, verb) == ("cst_signed_1992", "sign")


def events_of(loaded: LoadedScenario, *, beyond_span: bool) -> dict[str, EventEntry]:
    """The events of 1992-2024, or those that apply only when the span is extended."""
    return {name: event for name, event in loaded.scenario.events.items() if bool(event.beyond_span) == beyond_span}


def pushes_on_armenia(events: dict[str, EventEntry]) -> list[str]:
    """The events that can change Armenia's attitude to Russia or the CSTO after 2018."""
    pushing = []
    for name, event in events.items():
        for verb, body in effects(event):
            pair = body.get("affinity", body.get("grievance", ()))
            seat = body.get("grievance_with", body.get("opinion", ()))
            about = set(pair) == {"ARM", "RUS"} or tuple(seat) == ("ARM", "CSTO")
            if verb in ("shift", "set") and about and (event.at is None or event.at >= date(2019, 1, 1)):
                pushing.append(name)
    return pushing


def scripted_attitudes(events: dict[str, EventEntry]) -> set[tuple[str, str, str]]:
    """(event, state, organisation) for each effect on a member's grievance with an organisation or its opinion of it."""
    return {
        (name, *body.get("grievance_with", body.get("opinion")))
        for name, event in events.items()
        for verb, body in effects(event)
        if verb in ("shift", "set") and {"grievance_with", "opinion"} & set(body)
    }


def test_events_beyond_the_span_cannot_fire_within_it(loaded: LoadedScenario) -> None:
    """Otherwise the tests that cover only 1992-2024 would miss them."""
    later = events_of(loaded, beyond_span=True)
    dated = {name for name, event in later.items() if event.at is not None}
    assert all(later[name].at > loaded.scenario.span.last for name in dated)
    for name in later.keys() - dated:
        condition = later[name].when or later[name].requires
        assert " or " not in condition, name
        assert any(f"fired({earlier})" in condition.split(" and ") for earlier in dated), name


def test_nothing_from_2019_to_2024_pushes_armenia_from_russia_but_the_rule_for_all(loaded: LoadedScenario) -> None:
    assert pushes_on_armenia(events_of(loaded, beyond_span=False)) == ["un_vote_2022"]


def test_four_scripted_events_push_armenia_from_russia_after_2024(loaded: LoadedScenario) -> None:
    assert pushes_on_armenia(events_of(loaded, beyond_span=True)) == [
        "armenia_us_charter_2025",
        "armenia_eu_law_2025",
        "armenia_absent_2025",
        "armenia_unreconciled",
    ]


def test_what_members_feel_about_the_alliance_is_written_in_twice_only_until_2024(loaded: LoadedScenario) -> None:
    found = scripted_attitudes(events_of(loaded, beyond_span=False))
    assert found == {("ksor_signed_2009", "UZB", "CSTO"), ("amendments_2010", "UZB", "CSTO")}


def test_after_2024_only_armenias_attitude_to_the_alliance_is_scripted(loaded: LoadedScenario) -> None:
    found = scripted_attitudes(events_of(loaded, beyond_span=True))
    assert found == {("armenia_absent_2025", "ARM", "CSTO"), ("armenia_unreconciled", "ARM", "CSTO")}


def test_every_scripted_crisis_can_fall_away_and_names_its_source(loaded: LoadedScenario) -> None:
    for name, event in loaded.scenario.events.items():
        assert event.source, name
        if event.crisis is not None:
            assert event.requires, name
            assert event.crisis.intensity.range, name


def test_every_unit_base_and_hazard_names_its_source(loaded: LoadedScenario) -> None:
    for table in (loaded.scenario.units, loaded.scenario.bases, loaded.scenario.hazards, loaded.scenario.disputes):
        assert all(entry.source for entry in table.values())


def test_the_exercises_of_2025_are_repeated_in_later_years(loaded: LoadedScenario) -> None:
    planned = [
        (event.at and event.at.year, body["host"], body["troops"])
        for event in events_of(loaded, beyond_span=True).values()
        for verb, body in effects(event)
        if verb == "exercise"
    ]
    exercises = [("BLR", 2000), ("KGZ", 1200), ("TJK", 1500)]
    assert planned == [(year, *exercise) for year in (2025, None) for exercise in exercises]


def test_each_exercise_of_the_record_is_planned(loaded: LoadedScenario) -> None:
    held = [
        (event.at.year, body["troops"])
        for event in events_of(loaded, beyond_span=False).values()
        for verb, body in effects(event)
        if verb == "exercise"
    ]
    for entry in CodingSources(SCENARIO).file("ksor.yaml")["exercises"]:
        if entry["troops"]:
            assert (entry["year"], entry["troops"]) in held, entry["name"]
        else:
            assert entry["year"] in {year for year, _ in held}


def test_the_law_changes_on_its_documented_days(loaded: LoadedScenario, decisions: dict[str, dict]) -> None:
    events = loaded.scenario.events
    for name in (
        "ksor_signed_2009",
        "blr_signs_ksor_2009",
        "amendments_2010",
        "bases_rule_2011",
        "peacekeeping_agreement_2007",
    ):
        assert events[name].at == first_day(decisions[name]["date"])
    assert events["cst_in_force_1994"].at == first_day(decisions["cst_in_force_1994"]["date"])
    assert loaded.scenario.organisations["CSTO"].next_renewal == last_day(decisions["renewal_1999"]["end_date"])


def test_a_place_is_called_the_same_on_cards_and_in_fights(loaded):
    """Who reads of Shushi on a card and fights for Shusha on the map takes them for two towns."""
    scenario = loaded.scenario
    crises = [event.crisis for event in scenario.events.values() if event.crisis is not None]
    sites = [(site.name["en"], site.at) for crisis in crises for site in sites_of(scenario, crisis) if site.kind in OF_TOWNS]
    towns = [(spot.name, (spot.longitude, spot.latitude)) for spot in towns_of(scenario).values()]
    for name, at in (*towns, *(place for mark in scenario.bookmarks.values() for place in mark.places.items())):
        near = {other for other, there in sites if 111.0 * distance_degrees(at, there) < 6.5}
        assert not near or name in near, f"{name} is called {near} in a fight"
