"""Each question has one wording and the numbers behind it, and stays true when it is kept."""

import json
import pickle
import random

import pytest

from sim.game import ExpiredQuestion, Table
from sim.game.briefs.wording import BANDS
from sim.game.turns.kinds.listing import LISTED

pytestmark = pytest.mark.extended

STARTS = [
    ("armenia-2021", "ARM", "one-brigade"),
    ("armenia-2020", "ARM", "ceasefire"),
    ("real-timeline", "KAZ", "bloody-january"),
    ("kyrgyzstan-campaign", "KGZ", "six-battalions", 1),
]


@pytest.fixture(scope="module")
def invasion(tmp_path_factory):
    file = tmp_path_factory.mktemp("what-if") / "invasion.yaml"
    event = "{at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}"
    file.write_text(f"format: 9\nextends: real-timeline\nstart: 2023-03-01\nevents:\n  invasion: {event}\n", "utf-8")
    return str(file)


def questions(table, most=40):
    """Yield each question, and then give a random answer, but a yes to a motion."""
    dice = random.Random(1)
    for _ in range(most):
        if (question := table.question) is None:
            return
        yield question
        table.play(question.move("vote:yes") or dice.choice(question.answers[1:]))


def test_the_text_of_every_kind_is_its_brief(invasion):
    seen = set()
    for table in (*(Table.start(*start) for start in STARTS), Table.start(invasion, "RUS", "added-crisis", 3)):
        for question in questions(table):
            if (kind := type(table.schedule.kind_of(question.turn))) in seen:
                continue
            seen.add(kind)
            captions = {id: caption for brief in question.briefs for id, caption in brief.captions.items()}
            assert all(brief.title in question.text and brief.ask in question.text for brief in question.briefs)
            for move in question.answers[1:]:
                assert move.text.startswith(captions[move.id].title) and captions[move.id].price in move.text
            assert json.loads(json.dumps(question.facts))["kind"] == kind.name
    assert seen == {*LISTED}


def test_a_plan_has_the_numbers_behind_its_caption_and_the_price_of_a_patron(invasion):
    prices = []
    for seed in range(1, 9):
        table = Table.start(invasion, "TJK", "added-crisis", seed)
        for question in (one for one in questions(table) if one.kind == "plan"):
            names = {place["place"]: place["name"] for place in question.facts["war"]["places"]}
            for move in question.answers[1:]:
                figures = {label.lower(): value for label, value in question.briefs[0].captions[move.id].figures}
                for place in move.facts["outlook"]["places"]:
                    shown = next(value for label, value in figures.items() if label.startswith(names[place["place"]].lower()))
                    assert abs(float(shown.rstrip("%\xa0\u202f ")) - 100 * place["holds"]) <= 0.6
                prices += [(move.facts["bill"]["independence"], move.text)] if move.id == "plan:pay" else []
        if prices:
            break
    assert prices and all(
        f"Independence \N{MINUS SIGN}{points:.0f}" in text for points, text in prices if round(points, 1) % 1 != 0.5
    )


@pytest.mark.parametrize("start", STARTS)
def test_a_kept_question_reads_as_it_did_on_its_day(start):
    read = [(question.text, question.facts) for question in questions(Table.start(*start), 14)]
    kept = list(questions(Table.start(*start), 14))
    assert [(question.text, question.facts) for question in kept] == read


def test_a_kept_question_of_a_blind_copy_says_that_it_has_expired():
    blind = pickle.loads(pickle.dumps(Table.start(*STARTS[0]).clone(blind=True)))
    first, *_ = questions(blind, 2)
    with pytest.raises(ExpiredQuestion, match="read a question before you answer it"):
        assert first.facts


@pytest.mark.parametrize("kind", ["fight", "reserves", "terms"])
def test_a_kind_that_is_gone_names_the_one_that_replaced_it(kind):
    with pytest.raises(ValueError, match=f"no kind of question '{kind}'; 'plan' has replaced it"):
        Table.start(*STARTS[0], ask=[kind])


def test_a_table_that_is_saved_at_every_question_plays_the_same_game(tmp_path):
    table, kinds, dice = Table.start(*STARTS[0], 2), set(), random.Random(1)
    for question in questions(Table.start(*STARTS[0], 2)):
        table = Table.load(table.save(tmp_path / "game.article4"))
        assert (table.question.turn, table.question.day) == (question.turn, question.day)
        assert [move.id for move in table.question.answers] == [move.id for move in question.answers]
        kinds.add(question.kind)
        table.play(table.question.move("vote:yes") or dice.choice(table.question.answers[1:]))
        table.advance()
    assert table.game.is_over and "plan" in kinds


def test_a_peace_names_every_place_that_it_leaves_to_the_enemy():
    made = 0
    for start in (("siberia-convoy", "SIB", "one-convoy"), STARTS[0]):
        for seed in range(201, 207):
            table = Table.start(*start, seed)
            while (question := table.question) is not None:
                for peace in filter(None, map(question.move, ("plan:offer", "plan:accept") if question.kind == "plan" else ())):
                    war, terms = (
                        question.facts["war"],
                        " ".join(one.text for one in question.briefs[0].captions[peace.id].effects),
                    )
                    names = {place["place"]: place["name"] for place in war["places"]}
                    ceded = [names[one["place"]] for one in peace.facts["outlook"]["places"] if one["ceded"] > BANDS[0]]
                    lost = [place["name"] for place in war["places"] if place["status"] == "the enemy's"]
                    if peace.facts["outlook"]["stops"] > 0.0:
                        made += bool(lost)
                        assert all(name in terms for name in (*ceded, *lost)), (start, seed, terms)
                table.play(question.answers[question.kind == "plan"])
    assert made >= 3


def test_a_seat_can_bargain_for_the_supplies_on_which_its_goal_depends():
    table = Table.start("real-timeline", "ARM", "forty-four-days", 1, ("hand", "card", "decision", "vote"))
    while table.question.kind != "decision":
        table.play("pass")
    table.play(next(move for move in table.question.answers if move.id.endswith(":aid")))
    assert table.question.facts["motion"]["instrument"] == "material_aid" and table.question.move("lobby:RUS")


def test_an_amendment_cannot_be_cut():
    table = Table.start("real-timeline", "ARM", "forty-four-days", 1, ("hand", "card", "decision", "vote"))
    while table.question.facts.get("motion", {}).get("matter") != "amendment":
        table.play(table.question.answers[1])
    assert table.question.facts["motion"]["proposer"] == "ARM" and not table.question.move("amend:cut_motion")
