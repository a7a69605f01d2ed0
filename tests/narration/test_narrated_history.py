"""Invented names, places and motives, plain titles, moved wars and the folding of routine."""

import json
import re
from datetime import date
from functools import cache

import numpy as np
import pytest

from sim.cli import main
from sim.narration.chronicle import Chronicler
from sim.narration.course_notes import course_notes, notes_about
from sim.narration.events import event_from_row
from sim.narration.invented_names import NameInventor, name_lists
from sim.narration.narrator import Narrator
from sim.narration.risks import describe_risk, weighed_risks
from sim.narration.sentences import Row
from sim.narration.short_chronicle import ShortChronicler
from sim.narration.theatres import place_names
from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds, theatre
from sim.scenario.build import build
from sim.scenario.load import load, load_text
from sim.utils.language.translation import translate_person

pytestmark = pytest.mark.extended

DAY = date(2005, 3, 1).toordinal()
ROW = np.dtype([(name, "f8" if name == "value" else "i8") for name in Row._fields])
VARIANT = """
format: 3
id: variant
title: Variant
extends: real-timeline
remove: [expect]
states:
  KAZ: {government: {invented_names: [Mara Voss]}}
events:
  loan: {at: 1992-06-01, title: Named loan, presumes: "year > 2000", plain_title: Plain loan,
    do: [{shift: {stability: KAZ, by: 0.01}}]}
  visit: {at: 1992-06-02, title: Named visit, presumes: "year > 2000",
    do: [{shift: {stability: KAZ, by: 0.01}}]}
  speech: {at: 1992-06-03, title: Named speech, presumes: "year < 2000", plain_title: Plain speech,
    do: [{shift: {stability: KAZ, by: 0.01}}]}
  fall: {at: 1992-06-04, do: [{leader: {state: KAZ, how: ousted, regime: democracy}}]}
  heir: {at: 1992-06-05, title: Somebody rules, do: [{leader: {state: UZB}}]}
"""


@cache
def free():
    return build(load("real-timeline"), crises="drawn")


@cache
def variant():
    start = build(load_text(VARIANT))
    return start, np.concatenate([part.events for part in Run(start, 1).live(date(1992, 6, 6).toordinal())]).view(np.recarray)


@cache
def history_of(seed):
    return Run(free(), seed).finish()


def short(events, rulings=(), seed=0, language="en", batch=None):
    chronicler = ShortChronicler(free(), free().names, language, seed, date(2024, 12, 31).toordinal())
    days = events["day"] // (batch or 10**7)
    lines = [line for number in np.unique(days) for line in chronicler.tell(events[days == number], rulings)]
    return [*lines, *chronicler.rest()]


def row(kind, who, whom=None, *, day=0, subject=-1, detail=0, value=0.0, organisation=-1, crisis=0):
    state = free().names.state
    return (0, DAY + day, kind, state(who), state(whom), organisation, subject, detail, value, max(subject, crisis), 0, -1)


def table(*rows):
    return np.rec.array([(serial, *one[1:]) for serial, one in enumerate(rows, 1)], dtype=ROW)


def texts(*rows, language="en"):
    return [line.text for line in short(table(*rows), language=language)]


def attack(risk, **motives):
    kind = kinds.AGGRESSION if risk == history.WAR else kinds.BORDER_CLASH
    terms = [
        row(kinds.E_ATTACK_MOTIVE, "RUS", "GEO", detail=history.ATTACK_MOTIVES.index(k), value=v) for k, v in motives.items()
    ]
    opened = row(kinds.E_CRISIS_OPENED, "GEO", "RUS", subject=1, detail=kind)
    return row(kinds.E_RISK_WEIGHED, "RUS", "GEO", detail=risk), *terms, opened


def test_names_depend_on_seed_state_and_day_and_never_repeat():
    def first(seed, state, day):
        return NameInventor(seed).invent(state, day)["en"]

    assert first(1, "ARM", DAY) == first(1, "ARM", DAY)
    assert len({first(seed, "ARM", DAY) for seed in range(20)}) > 12 < len({first(1, "ARM", DAY + day) for day in range(20)})
    inventor = NameInventor(1)
    names = [inventor.invent("TAT", DAY + day) for day in range(85)]
    assert names[-1] is None and len({name["en"] for name in names[:-1]}) == 7 * 12
    assert len({name["en"].split()[1] for name in names[:12]}) == 12
    assert NameInventor(1).invent("ATLANTIS", DAY) is None


def test_every_state_has_names_in_both_scripts_and_none_of_a_recorded_leader():
    scenario = free().scenario
    recorded = {word for event in scenario.events.values() for effect in event.do if effect.key() == "leader"
                for word in (effect.body().name or {}).get("en", "").split()[-1:]}  # fmt: skip
    assert "Putin" in recorded and set(scenario.states) <= set(name_lists())
    for names in name_lists().values():
        assert recorded.isdisjoint(names.surnames)
        for name in (*names.men, *names.women, *names.surnames):
            assert re.fullmatch(r"[\u0400-\u045f-]+", translate_person(name, "ru")) and not re.search(r"[\u0400-\u045f]", name)


def test_a_change_of_leader_is_one_line_and_the_successor_is_the_next_to_go():
    first, second = texts(
        row(kinds.E_LEADER_LEFT, "ARM", detail=kinds.VOTED_OUT), row(kinds.E_LEADER, "ARM", detail=kinds.VOTED_OUT),
        row(kinds.E_REGIME, "ARM", detail=history.DEMOCRACY), row(kinds.E_REALIGNED, "ARM", "USA", value=0.3),
        row(kinds.E_LEADER, "ARM", day=9, detail=kinds.DEPOSED),
    )  # fmt: skip
    name = NameInventor(0).invent("ARM", DAY)["en"]
    assert first == (
        f"The leader of Armenia, Levon Ter-Petrosyan, is voted out; {name} takes over, bringing a democratic government, "
        "and turns towards the United States"
    )
    assert second.startswith(f"The leader of Armenia, {name}, is deposed in a coup; ")


def test_a_defeated_junta_gives_way_to_the_same_leader():
    assert texts(
        row(kinds.E_RISK_WEIGHED, "KAZ", detail=history.COUP), row(kinds.E_RISK_CAUSE, "KAZ", detail=history.OF_RECESSION),
        row(kinds.E_CRISIS_OPENED, "KAZ", subject=1, detail=kinds.COUP),
        row(kinds.E_OUTCOME, "KAZ", day=3, subject=1, detail=theatre.GOVERNMENT_FALLEN),
        row(kinds.E_LEADER, "KAZ", day=3, crisis=1),
    ) == [
        "A coup begins in Astana, the capital of Kazakhstan, against a background of recession; 3 days later those who "
        "seized power lose it; the leader, Nursultan Nazarbayev, returns to office"
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("risk", "motives", "expected"),
    [
        (history.CLASH, {"habit": -7, "reach": 2.8, "feud": 0.9, "stakes": 0.4}, "their earlier clashes"),
        (history.CLASH, {"habit": -7, "reach": 2.8, "prospects": 0.15}, "friction between neighbours"),
        (history.WAR, {"reach": 1.9, "prospects": 0.9, "stakes": 0.3}, "their unsettled dispute"),
        (
            history.WAR,
            {"estrangement": 4, "prospects": 1.7},
            "the turn of Georgia towards a rival power and the weakness of Georgia",
        ),
    ],
)
def test_an_attack_gives_the_motive_that_explains_it(risk, motives, expected):
    assert texts(*attack(risk, **motives))[0].endswith(f" near Gori, prompted by {expected}")


def test_a_generated_crisis_is_placed_on_its_own_map():
    start, checked = free(), set()
    run, narrator, places = Run(start, 3), Narrator(start.scenario, start.names, 3), place_names(start.scenario)
    while run.day < date(2000, 1, 1).toordinal():
        for event in (event for part in run.live(run.day + 2) for event in part.events):
            text, world = narrator.follow(event, start.names), run.space.world
            slots = np.flatnonzero(world.theatres["crisis"] == event.subject) if event.kind == kinds.E_CRISIS_OPENED else ()
            if len(slots) and (place := re.search(r"near ([^,]+)|in ([^,]+), the capital", text)):
                names = {places[int(one)]["en"].rpartition(" at ")[2] for one in world.theatre_places["number"][slots[0]] if one}
                day = date.fromordinal(event.day)
                is_moved = not names.isdisjoint(start.scenario.map.former_capitals) and place[2]
                assert is_moved or (place[1] or place[2]) in {start.scenario.map.name_on({"en": one}, day)["en"] for one in names}
                checked.add(int(event.detail))
    assert {kinds.BORDER_CLASH, kinds.INSURGENCY} <= checked


def test_a_settlement_and_an_exit_say_why():
    exit_rows = (
        row(kinds.E_NOTICE, "BLR", organisation=0),
        row(kinds.E_ALIENATED, "BLR", "RUS", organisation=0, detail=history.OWN_TURN, value=-2.0),
        row(kinds.E_ALIENATED, "BLR", "RUS", organisation=0, detail=history.LEADERS_DECLINE, value=-0.5),
    )
    settled, left = texts(row(kinds.E_DISPUTE_SETTLED, "ARM", "AZE", detail=history.AFTER_MEDIATION), *exit_rows)
    assert settled.endswith("after mediation") and left.endswith("; Belarus has turned away from Russia")


def test_a_failed_presumption_changes_the_title_everywhere():
    start, rows = variant()
    chronicler = Chronicler(start.scenario, start.names)
    lines = [line.text for line in (*chronicler.tell(rows, ()), *chronicler.rest())]
    events = [event_from_row(one, start.names) for one in rows]
    later = start.names.with_renames(rows)
    titles = [later.title(later.event(name)) for name in ("loan", "visit", "speech")]
    for shown in (lines, [one.text for one in events if not one.is_quiet], titles):
        assert [text for text in shown if text.startswith(("Named", "Plain"))] == ["Plain loan", "Named speech"]
    assert later.without_renames().title(later.event("loan")) == "Named loan"


def test_an_untitled_fall_is_reported_and_a_titled_leader_gets_no_second_name():
    start, rows = variant()
    narrator = Narrator(start.scenario, start.names, 1)
    sentences = [narrator.follow(one, start.names) for one in rows]
    expected = (
        "The leader of Kazakhstan, Nursultan Nazarbayev, is overthrown; Mara Voss takes over, bringing a democratic government"
    )
    assert expected in sentences
    death = table(row(kinds.E_LEADER_LEFT, "UZB", detail=kinds.DIED))[0]
    assert narrator.follow(death, start.names).startswith("The leader of Uzbekistan dies in office; ")
    notes = course_notes(rows, start.names)
    assert [(note.state, note.reason) for note in notes_about("kazakhstan_2022", notes, start.scenario)] == [("KAZ", "fall")]
    assert notes_about("ARM", notes, start.scenario) == []


def test_a_chronicle_that_begins_later_knows_who_is_in_office():
    run = Run(build(load("real-timeline")), 7)
    list(run.live(DAY))
    narrator = Narrator(run.start.scenario, run.start.names, 7, run.space.world)
    assert narrator.leaders.name_of(run.start.names.state("RUS"), "en") == "Vladimir Putin"


def test_a_war_that_is_averted_and_returns_is_no_contradiction():
    start = free()
    event, due = start.names.event("karabakh_2020"), date(2020, 9, 27).toordinal() - DAY
    weighed = [row(kinds.E_RISK_WEIGHED, "AZE", "ARM", day=due + late, subject=event, detail=history.WAR) for late in (0, 400)]
    averted = row(kinds.E_AVERTED, "AZE", "ARM", day=due, subject=event)
    rows = weighed[0], averted, weighed[1], row(kinds.E_HAPPENED, None, day=due + 400, subject=event, value=400.0)
    assert texts(*rows) == [
        "Averted for now, unlike in history: War over Nagorno-Karabakh",
        "War over Nagorno-Karabakh (in history this came on 2020-09-27)",
    ]
    on_its_date, later = weighed_risks(table(*rows), start.setting, start.names)
    assert (on_its_date.happened, on_its_date.came_on, later.happened) == (False, date(2021, 11, 1), True)
    assert "moved from 2020-09-27" in describe_risk(later, start.names)[1] and json.dumps(on_its_date.as_values())


@pytest.mark.parametrize(
    ("dead", "asked", "is_folded"), [(3, kinds.MISSION, True), (25, kinds.MISSION, False), (3, kinds.PEACEKEEPERS, False)]
)
def test_only_a_minor_clash_is_folded(dead, asked, is_folded):
    lines = texts(
        *attack(history.CLASH, feud=1.0), row(kinds.E_APPEAL, "GEO", "RUS", day=1, subject=1, detail=asked, organisation=0),
        row(kinds.E_OUTCOME, "GEO", "RUS", day=4, subject=1, detail=theatre.SETTLED, value=dead),
    )  # fmt: skip
    folded = ["Also in 2005: skirmishes between Russia and Georgia; 3 dead in these incidents; minor appeals: 1"]
    assert lines == folded if is_folded else len(lines) == 3


def test_drugs_from_a_state_do_not_hide_the_end_of_a_clash_with_it():
    drugs = row(kinds.E_CRISIS_OPENED, "GEO", "RUS", subject=2, detail=kinds.TRAFFICKING)
    end = row(kinds.E_OUTCOME, "GEO", "RUS", day=4, subject=1, detail=theatre.SETTLED, value=90)
    assert texts(drugs, *attack(history.CLASH), end)[0].endswith("4 days later a truce ends the fighting (90 dead)")


@pytest.mark.parametrize(("day", "war", "is_joined"), [(3, 1, True), (4, 1, False), (3, 2, False)])
def test_an_offer_shares_a_line_with_its_rejection_in_the_same_war_on_the_same_day(day, war, is_joined):
    offer = row(kinds.E_CEASEFIRE_OFFERED, "RUS", "GEO", day=3, subject=1, detail=theatre.HAS_AIM)
    rejection = row(kinds.E_FIGHTS_ON, "GEO", "RUS", day=day, subject=war)
    capture = row(kinds.E_PLACE_FELL, "GEO", "RUS", day=3, subject=1, value=-1)
    offered = "Russia offers Georgia a ceasefire on the line, because it has what it came for"
    rejected, captured = "Georgia rejects a ceasefire with Russia", "Georgia loses a town"
    expected = [captured, f"{offered}; {rejected}"] if is_joined else [captured, offered, rejected]
    assert texts(*attack(history.WAR), capture, offer, rejection)[1:] == expected


@pytest.mark.parametrize("kind", [kinds.E_CEASEFIRE, kinds.E_YIELDED])
def test_the_last_step_of_a_war_shares_a_line_with_its_outcome(kind):
    end = row(kinds.E_OUTCOME, "GEO", "RUS", day=9, subject=1, detail=theatre.TERRITORY_LOST, value=900)
    _, last = texts(*attack(history.WAR), row(kind, "GEO", "RUS", day=9, subject=1), end)
    assert last.startswith("Georgia ") and last.endswith("; Georgia loses territory to Russia (900 dead)")


def test_the_short_chronicle_hides_no_leader_war_or_toll_however_it_is_fed():
    events, rulings = history_of(3)
    lines = short(events, rulings, 3)
    text = " ".join(line.text for line in lines)
    assert short(events, rulings, 3, batch=200) == lines and [line.day for line in lines] == sorted(line.day for line in lines)
    assert text.count(" takes over") >= ((events["kind"] == kinds.E_LEADER) & (events["detail"] > 0)).sum() > 30
    assert text.count(" attacks ") >= ((events["kind"] == kinds.E_CRISIS_OPENED) & (events["detail"] == kinds.AGGRESSION)).sum()
    tolls = events["value"][(events["kind"] == kinds.E_OUTCOME) & (events["value"] >= 25)]
    assert len(tolls) > 10 and all(f"({toll:,.0f} dead" in text for toll in tolls)
    assert "isaster strikes" not in text and text.count("Also in ") == 33


@pytest.mark.release
def test_most_free_runs_take_at_most_450_lines():
    counts = [len(short(*history_of(seed), seed)) + 1 for seed in range(1, 21)]
    assert sum(count <= 450 for count in counts) >= 15, counts


def test_the_commands_show_names_and_causes(capsys):
    common = ["real-timeline", "--crises", "drawn", "--seed", "3"]
    assert main(["run", *common, "--until", "1994-12-31", "--all", "--language", "ru"]) == 0
    assert "власть переходит к " in capsys.readouterr().out
    events = history_of(3)[0]
    state = free().names.states[events["who"][(events["kind"] == kinds.E_RISK_CAUSE) & (events["detail"] > 0)][0]]
    assert main(["explain", *common, state]) == 0
    assert "strongest cause: " in capsys.readouterr().out
