"""A question gets its true answer: at the time that it means, counted from the start, and under any name of a place."""

from collections import Counter

import pytest
from script_world import BASE, FIRST, Play

from sim import lab
from sim.rules.compiler import call
from sim.rules.script.triggers import take_answers
from sim.scenario.load import examine_text, load_text
from sim.scenario.models.places import place_number, place_rows

WAR = "war: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 40000}}"
QUESTIONS = {
    "joins": "{title: Russia goes to war, expression: 'at_war(RUS, AFG)'}",
    "still": "{title: Russia is still at war, expression: 'at_war(RUS, AFG)'}",
    "out": "{title: Russia stays out, expression: 'not at_war(RUS, AFG)'}",
    "dated": "{title: War, expression: 'crisis_open(war)', at: 2023-05-02}",
    "before": "{title: War, expression: 'crisis_open(war)', at: 2023-04-30}",
    "brief": "{title: The flag is up, expression: 'flag(brief)', at: ever}",
    "past": "{title: Georgia fights Russia, expression: 'at_war(GEO, RUS)'}",
    "counts": "{title: It suffered, expression: 'overthrown(KGZ) or lost_land(GEO) or soldiers_lost(GEO) > 0 or "
    "asked(KAZ, CSTO) + helped(KAZ, CSTO) > 0 or not place_held(dushanbe)', at: 2023-03-01}",
    "left": "{title: Somebody left, expression: 'departures(CSTO) > 0', at: 2023-03-01}",
    "shusha": "{title: Shusha is lost, expression: 'not place_held(shusha)', at: 2023-03-01}",
    "ground": "{title: Ground is taken, expression: 'fight_ground_taken > 0 and fight_soldiers_lost(TJK) > 0'}",
    "town": "{title: It falls, expression: 'not place_held(dushanbe)'}",
    "capital": "{title: It falls, expression: 'not place_held(TJK-capital)'}",
    "listed": "{title: It falls, expression: 'not place_held(TJK-capital-capital)'}",
}


def scenario(questions, events=WAR):
    flags = "up: {at: 2023-06-06, do: [set: {flag: brief, to: true}]}, "
    flags += "down: {at: 2023-06-07, do: [set: {flag: brief, to: false}]}"
    listed = ", ".join(f"{name}: {text}" for name, text in questions.items())
    return (
        "format: 8\nextends: real-timeline\nstart: 2023-03-01\nflags: {brief: false}\n"
        f"events: {{{events}, {flags}}}\nquestions: {{{listed}}}\n"
    )


@pytest.fixture(scope="module")
def answered(tmp_path_factory):
    folder = tmp_path_factory.mktemp("questions")
    (folder / "mine.yaml").write_text(scenario(QUESTIONS), "utf-8")
    results = lab.batch(str(folder / "mine.yaml"), runs=40, jobs=1, out=folder / "out")
    runs = results.runs.sort("seed")
    return {name: runs[f"question_{name}"].to_numpy() for name in QUESTIONS}, results


@pytest.mark.extended
def test_what_passes_is_asked_of_every_day(answered):
    true, _ = answered
    assert true["joins"].mean() > 0.5 and not true["still"].any() and (true["out"] + true["joins"] == 1).all()
    assert true["dated"].all() and not true["before"].any() and true["brief"].all() and true["ground"].all()


@pytest.mark.extended
def test_what_happened_before_the_start_does_not_count(answered):
    true, _ = answered
    assert not (true["past"] + true["counts"] + true["left"]).any()
    assert true["shusha"].all()  # land stays lost


@pytest.mark.extended
def test_the_capital_falls_under_each_of_its_names(answered):
    true, results = answered
    wars = results.crises.filter(event="war").sort("seed")
    is_occupied = wars["outcome"].cast(str).is_in(["frozen_line", "territory_lost"]).to_numpy()
    assert true["town"].sum() > 0 and is_occupied[true["town"] == 1].all()
    assert (true["town"] == true["capital"]).all() and (true["town"] == true["listed"]).all()


@pytest.mark.parametrize(("title", "expression", "when", "note"), [
    ("War comes", "at_war(CEL, FEN)", "ever", " (at some time)"),
    ("Troops come", "troops_sent(ARD, CEL) > 500 and member(CEL, PACT)", "ever", " (at some time)"),
    ("Some ally has a crisis", "any(members(PACT), crises(it) > 0)", "ever", " (at some time)"),
    ("They are at war in 2009", "at_war(CEL, FEN)", "end", ""), ("The war ends", "not at_war(CEL, FEN)", "end", ""),
    ("They never fight", "not at_war(CEL, FEN)", "always", " (throughout)"), ("Celia stays", "member(CEL, PACT)", None, ""),
    ("Peace", "not at_war(CEL, FEN)", "unclear", ""), ("They are at war in 2004", "at_war(CEL, FEN)", "unclear", ""),
    ("Trouble", "at_war(CEL, FEN) or flag(calm)", "unclear", ""),
])  # fmt: skip
def test_a_question_without_a_time_gets_the_one_that_it_means(title, expression, when, note):
    loaded = examine_text(BASE.removesuffix("events:\n") + f"questions: {{it: {{title: {title}, expression: '{expression}'}}}}")
    question, is_unclear = loaded.scenario.questions["it"], "unclear-question-time" in {one.key for one in loaded.refusals}
    assert ("unclear" if is_unclear else question.when, question.time_note(loaded.scenario.span.last)) == (when, note)


def test_a_question_about_the_main_fight_needs_one():
    text = BASE.removesuffix("events:\n") + "questions: {it: {title: Lost, expression: fight_ground_lost > 0.3}}"
    assert "no-main-fight" in {one.key for one in examine_text(text).refusals}


def test_a_crisis_names_a_town_by_its_position():
    places = "{kind: city, at: [74.01, 43]}, nowhere: {kind: town}, field: {kind: airport, at: [74, 43]}"
    event = f"  war: {{at: 2000-02-01, crisis: {{kind: aggression, target: CEL, aggressor: FEN, places: {{old: {places}}}}}}}"
    world = load_text(BASE + event, "a").scenario
    same = {name: place_rows(world)[place_number(world, name)].same_as for name in ("old", "ford", "c", "nowhere", "field")}
    assert same["old"] == same["ford"] == same["c"] and len({*same.values()}) == 3


@pytest.mark.extended
def test_options_without_weight_are_equally_likely():
    options = "a: {title: A, weight: 'hardness(CEL)'}, b: {title: B, weight: 0}, c: {title: C, if: 'false'}"
    chosen = Counter()
    for seed in range(40):
        play = Play(f"  ask: {{at: 2000-01-02, do: [choice: {{state: CEL, title: T, options: {{{options}}}}}]}}\n", seed=seed)
        play.fire(FIRST + 1)
        play.world.now[0].day = FIRST + 9
        call(take_answers, play.world, play.setting)
        chosen[int(play.event("ask").chosen)] += 1
    assert chosen.keys() == {0, 1} and min(chosen.values()) >= 10
