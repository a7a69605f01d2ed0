"""Generated wars: the price of a patron's troops, the second appeal, and the troops of a leader that has voted for them."""

import polars as pl
import pytest
from rules.fights.generated_wars import focus_of, leader_of, live, own_table, wars
from rules.fights.test_course_of_wars import ask_for_troops, everybody_votes, fought, rows, stay_silent
from rules.fights.test_own_help_told import SILENCE, printed, write

from sim.game import Table
from sim.game.turns.questions import PASS
from sim.model import AllianceModel, State
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended
CASES, A_YEAR = 40, 365


def with_parameters(**values):
    def change(run):
        table = own_table(run, "parameters")
        for name, value in values.items():
            table[name] = value

    return change


def host_replies(option):
    return lambda decision: option if decision["kind"] == kinds.PRICE else stay_silent(decision)


def test_a_paid_price_brings_troops_and_a_lasting_dependence_and_a_refused_one_neither():
    pairs = set()
    for war in wars(CASES):
        (paid, serial, events), (unpaid, _, others) = (fought(war, host_replies(option), days=6) for option in (1, 0))
        patron = leader_of(paid)
        if not len(bought := rows(events, kinds.E_HELP_BOUGHT, subject=serial)):
            continue
        assert len(rows(events, kinds.E_TROOPS_SENT, who=patron, subject=serial)), war
        assert len(rows(others, kinds.E_PRICE_REFUSED, subject=serial)), war
        assert not len(rows(others, kinds.E_TROOPS_SENT, who=patron, subject=serial)), war
        live(paid, A_YEAR, host_replies(0)), live(unpaid, A_YEAR, host_replies(0))
        if all(run.space.world.states["present"][war.target] for run in (paid, unpaid)):
            with_price, without = (run.space.world.pairs["dependence"][war.target, patron] for run in (paid, unpaid))
            assert with_price - without > bought["value"].sum() / 2, war
        pairs.add((war.name, war.target))
    assert len(pairs) >= 5 and len({name for name, _ in pairs}) > 1


@pytest.mark.parametrize("values", [{"price_waived_stake": 0.0}, {"patron_price": 0.0}])
def test_a_patron_whose_stake_suffices_asks_nothing(values):
    came = 0
    for war in wars(CASES):
        _, serial, events = fought(war, host_replies(0), with_parameters(**values), days=6)
        assert not len(rows(events, kinds.E_PRICE_ASKED)), war
        came += len(rows(events, kinds.E_TROOPS_SENT, subject=serial))
    assert came > CASES / 3


def test_a_refused_state_appeals_once_more_after_a_loss_and_pays_for_a_second_refusal():
    again = 0
    for war in wars(CASES):
        vetoes = everybody_votes(kinds.NO, but=war.target)
        run, serial, events = fought(war, vetoes, days=60)
        days = rows(events, kinds.E_APPEAL, subject=serial, organisation=focus_of(run))["day"]
        assert len(days) <= 2, war
        if len(refusals := rows(events, kinds.E_REFUSED_AGAIN, subject=serial)):
            assert (rows(events, kinds.E_PLACE_FELL, subject=serial)["day"] <= days[1]).any(), war
            until = int(refusals["day"][0]) + 1 - war.run().day
            changes = (with_parameters(second_refusal=cost) for cost in (0.0, 0.06))
            runs = (fought(war, vetoes, change, until)[0] for change in changes)
            free, charged = (one.space.world.states["legitimacy"][war.target] for one in runs)
            assert charged < free or free == 0.0, war
            again += 1
    assert again >= 5


def test_a_state_that_has_vetoed_its_own_request_has_no_second_appeal():
    vetoes = 0
    for war in wars(CASES // 4):
        run, serial, events = fought(war, everybody_votes(kinds.NO), days=40)
        if len(failed := rows(events, kinds.E_FAILED, organisation=focus_of(run), detail=kinds.COLLECTIVE_DEFENCE)):
            assert rows(events, kinds.E_APPEAL, subject=serial, organisation=focus_of(run))["day"][-1] <= failed["day"][0], war
            vetoes += 1
    assert vetoes >= CASES // 8


@pytest.mark.parametrize("kind", [kinds.AGGRESSION, kinds.INSURGENCY, kinds.UNREST])
def test_a_leader_that_votes_for_a_force_never_refuses_its_contingent(kind):
    def answer(decision):
        if decision["kind"] == kinds.APPEAL:
            return max((troops for troops in kinds.TROOPS if decision["legal"] >> troops & 1), default=None)
        return kinds.YES if decision["kind"] == kinds.VOTE else ask_for_troops(decision)

    forces = 0
    for war in wars(CASES):
        run = war.run()
        war.begin(run, kind)
        events = live(run, 12, answer)
        assert not len(rows(events, kinds.E_CONTRIBUTION_REFUSED, who=leader_of(run))), war
        forces += len(rows(events, kinds.E_MOBILISED, who=war.target))
    assert forces >= 5


@pytest.fixture(scope="module")
def unasked(tmp_path_factory):
    """An invasion of Tajikistan, which does not ask the council."""
    return write(tmp_path_factory.mktemp("unasked"), SILENCE, "TJK", "AFG", 20_000)


def test_a_batch_reports_how_often_help_is_bought(unasked, tmp_path, capsys):
    screen = printed(capsys, "batch", unasked, "--runs", 20, "--jobs", 1, "--out", tmp_path)
    war = pl.read_parquet(tmp_path / "crises.parquet").filter(event="war")
    assert war["help_bought"].sum() > 5 and (war.filter("help_bought")["price_paid"] > 0.0).all()
    assert "independence" in screen


@pytest.mark.parametrize(("decides", "is_asked"), [(None, False), (("price",), True)])
def test_only_an_agent_that_opts_in_answers_a_price(unasked, decides, is_asked):
    asked = []

    class Proud(State):
        def decide(self, decision):
            if decision.kind == "price":
                asked.append((decision.state, decision.other, decision.price > 0.1))
                return "no"

    Proud.decides = decides
    model = AllianceModel(build(load(unasked)), 1, collect=False, state_class=Proud)
    model.go_to("2018-05-06")
    assert asked[:1] == [("TJK", "RUS", True)] * is_asked


def test_a_player_pays_the_price_that_is_stated_unless_plans_are_left_to_ministers(unasked):
    program = Table.start(unasked, "TJK", "added-crisis", 1, ("decision",))
    while program.question is not None:
        assert program.question.numbers.get("decision") != "price"
        program.play(PASS)
    assert any(event.kind == "price asked" for event in program.game.events)
    table = Table.start(unasked, "TJK", "added-crisis", 1)
    while not (question := table.question).move("plan:pay"):
        table.play(question.move("asked-appeal:none") or question.answers[question.kind == "plan"])
    stated = question.briefs[0].captions["plan:pay"].price
    before = {goal.name: goal.value for goal in table.game.goals("TJK")}["independence"]
    table.play("plan:pay")
    table.schedule.pass_time(table.game.day + 1)
    after = {goal.name: goal.value for goal in table.game.goals("TJK")}["independence"]
    assert stated == f"Independence \N{MINUS SIGN}{100 * (before - after):.0f}"


def test_a_promise_is_charged_when_it_is_made(tmp_path):
    table = Table.start(write(tmp_path, "", "TJK", "AFG", 20_000), "TJK", "added-crisis", 1, ("decision", "vote"))
    table.play("asked-appeal:defence")

    def office_after(move):
        (other := table.clone()).play(move.id)
        other.schedule.pass_time(other.game.day + 2)
        is_made = any(event.kind == "deal made" and event.who == "TJK" for event in other.game.events[len(table.game.events) :])
        return is_made, other.game.space.world.outcomes["office"][other.game.names.state("TJK")]

    offers = [move for move in table.question.moves if move.id.startswith("offer:") and "troops_for" in move.id]
    made = [office for is_made, office in map(office_after, offers) if is_made]
    assert made and max(made) < office_after(table.question.move("vote:yes"))[1] - 1.0
