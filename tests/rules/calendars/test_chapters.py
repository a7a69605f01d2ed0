"""A calendar of appeals: each position and visit does what its preview says, for a player and for the computer."""

import shutil
from pathlib import Path

import pytest

from sim import lab
from sim.game import IllegalMove, Table
from sim.game.turns.baselines import judgement, planner
from sim.game.view.appeals import Appeals
from sim.rules.orders.order import Order
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load

APPEALS = str(Path(__file__).with_name("appeals.yaml"))
LONG = "calendar.acts.0.appeal.tours=[long]"
TROOPS, ASIDE, NO, OBJECTION, PLEDGE, BREACH, GIFT = 2.0, -0.35, -1.4, 1.4, 0.7, -1.4, 1.0


class Play:
    """Celia's game, from the first appeal."""

    def __init__(self, *overrides: str, seed: int = 1) -> None:
        self.table = Table.start(APPEALS, "CEL", "eve", seed, ["decision", "vote"], overrides=overrides)
        self.game, self.seen = self.table.game, Appeals(self.table.game, "CEL")
        self.answer()

    def answer(self, *moves: str) -> "Play":
        for move in moves:
            self.table.play(move)
        self.table.advance()
        return self

    def favours(self) -> dict[str, float]:
        names, debts = self.game.names, self.game.space.world.pairs["debt"]
        return {ally: float(debts[names.state(ally), names.state("CEL")]) for ally in ("ARD", "BOR", "DUN", "EST")}

    def count(self, variable: str) -> float:
        return float(self.game.space.world.variables["value"][self.game.names.variable(variable)])


def owed(**favours: float):
    return pytest.approx(dict.fromkeys(("ARD", "BOR", "DUN", "EST"), 0.0) | favours, abs=0.06)  # they fade a little


@pytest.mark.parametrize(
    ("move", "favours", "office"),
    [
        ("vote:yes", {"DUN": TROOPS, "BOR": -OBJECTION / 2}, 62),
        ("vote:abstain", {"DUN": ASIDE}, 70),
        ("vote:no", {"DUN": NO, "BOR": OBJECTION}, 74),
    ],
)
def test_a_position_does_what_its_preview_says(move, favours, office):
    play = Play()
    assert [one.id for one in play.table.question.moves] == ["pass", "vote:yes", "vote:abstain", "vote:no"]
    preview = play.seen.previews()[move].cases[0]
    after, (appeal,) = play.answer(move).seen.position(), play.seen.appeals()
    assert play.favours() == owed(**favours)
    assert after.outcomes == preview.outcomes and after.outcomes.office == office
    assert after.brigade.fit == pytest.approx(preview.brigade.fit - appeal.casualties)
    assert after.help == pytest.approx(preview.help, abs=0.06)
    (ruling,) = [one for one in play.game.rulings if one.matter == "use_of_force" and one.votes]
    votes = {vote.state: vote.choice for vote in ruling.votes}
    assert (votes["CEL"], votes["BOR"], ruling.passed) == (move[5:], "abstain", move != "vote:no")
    assert appeal.sent == (1000 if move == "vote:yes" else 0)


def test_a_yes_that_the_council_refuses_costs_half_and_sends_nobody():
    play = Play("events.dunian-raid.do=[{shift: {stance: [ARD, DUN], by: -20}}]")
    granted, refused = play.seen.previews()["vote:yes"].cases
    assert granted.chance < 0.01
    assert play.answer("vote:yes").seen.position().outcomes == refused.outcomes and refused.outcomes.office == 66
    assert play.favours() == owed(DUN=PLEDGE, BOR=-OBJECTION / 2)
    assert play.seen.position().brigade == (1000, 1000, "", 0.0)


def test_a_worn_brigade_earns_less_until_it_rests():
    worn, rested = Play().answer("vote:yes", "visit:pay:ARD"), Play().answer("vote:yes", "visit:stay")
    fit = worn.seen.position().brigade.fit
    assert fit <= 800 and worn.seen.position().brigade.missing == pytest.approx(0.5 * (1 - fit / 1000))
    assert worn.answer("vote:yes").favours()["EST"] == pytest.approx(max(PLEDGE, TROOPS * fit / 1000), abs=0.06)
    assert rested.answer("vote:yes").favours()["EST"] == pytest.approx(TROOPS, abs=0.06)
    assert [rested.count(name) for name in ("tours", "homecomings", "rests")] == [2, 2, 1]


@pytest.mark.parametrize(
    ("moves", "thanks"),
    [(("visit:recall", "vote:abstain"), 0.0), (("visit:stay", "vote:yes"), 0.0), (("visit:stay", "vote:abstain"), TROOPS)],
)
def test_a_long_tour_lasts_through_the_next_appeal_or_forfeits_its_thanks(moves, thanks):
    play = Play(LONG).answer("vote:yes")
    assert play.seen.position().brigade[2:] == ("DUN", 0.5) and len(play.table.question.answers) == 5
    assert play.answer(*moves).favours()["DUN"] == pytest.approx(thanks, abs=0.06)
    assert play.seen.position().brigade.host == "" and play.seen.appeals()[0].is_forfeited == (not thanks)


def test_a_long_last_tour_leaves_the_state_with_fewer_defenders():
    def defenders(*overrides: str) -> float:
        play = Play(*overrides).answer("vote:abstain", "visit:stay", "vote:yes", "visit:stay")
        assert play.seen.stage == "crisis"
        return float(play.game.space.world.theatre_sides["start"][play.game.space.world.theatres["crisis"] > 0][0, 0])

    assert defenders("calendar.acts.1.appeal.tours=[long]") == pytest.approx(defenders() / 2)


@pytest.mark.parametrize(("move", "favour"), [("vote:yes", PLEDGE + TROOPS), ("vote:abstain", PLEDGE + BREACH + ASIDE)])
def test_the_appeal_calls_the_pledge(move, favour):
    play = Play().answer("vote:abstain", "visit:pledge:EST", move)
    assert play.favours()["EST"] == pytest.approx(favour, abs=0.06)
    assert ("you broke your word" in play.table.question.briefs[0].stands["EST"].reason) == (move != "vote:yes")


def test_an_ask_is_paid_at_once_and_the_rival_cools_the_ally_that_is_not_visited():
    for is_visited in (True, False):
        play = Play().answer("vote:abstain")
        courted, names = play.seen.courted(), play.game.names
        whom = next(state for state in ("ARD", "BOR") if (state == courted) == is_visited)
        preview = play.seen.previews()[f"visit:pay:{whom}"].cases[0]
        play.table.play(f"visit:pay:{whom}")
        assert play.seen.position() == preview and sum(preview.outcomes) == {"ARD": 230, "BOR": 235}[whom]
        assert play.favours()[whom] == GIFT
        assert play.game.space.world.pairs["stance"][names.state(courted), names.state("CEL")] == (0.0 if is_visited else -0.6)
        assert f"visit:pay:{whom}" not in play.answer("vote:abstain").seen.orders()


def test_an_ally_that_loses_ground_keeps_its_troops_at_home():
    play = Play().answer("vote:no")
    lost = play.seen.appeals()[0].ground_lost
    assert lost > 0.0 and play.seen.troops_of("DUN") == pytest.approx(1000 * (1 - lost))


def test_the_smaller_allies_get_shuffled_even_moods():
    deals = set()
    for seed in range(6):
        game = Table.start(APPEALS, "CEL", "eve", seed, overrides=["parameters.calendar_moods=2"]).game
        leader, *others = (game.space.world.pairs["stance"][game.names.state(ally), 2] for ally in ("ARD", "BOR", "DUN", "EST"))
        assert leader == 0 and sorted(others) == [-2, 0, 2]
        deals.add(tuple(others))
    assert len(deals) > 2


def test_the_computer_plays_as_the_advice_does():
    table = Play(seed=3).table.play_out(judgement)
    played = [event.kind for event in table.game.events if event.kind.startswith(("brigade", "ask paid", "rival"))]
    unplayed = [kind for kind in lab.run(APPEALS, seed=3)["kind"] if kind.startswith(("brigade", "ask paid", "rival"))]
    assert played == unplayed and len(played) > 2


@pytest.mark.extended
def test_a_saved_game_goes_on_alike_from_every_question(tmp_path):
    table = Play(LONG).table
    for move in ("vote:yes", "visit:pledge:EST", "vote:yes", "visit:stay"):
        loaded = Table.load(table.save(tmp_path / "game"))
        assert loaded.question.text == table.question.text
        for one in (table, loaded):
            one.play(move)
        assert loaded.question.facts == table.question.facts


def test_the_expected_score_is_known_only_before_the_crisis_and_the_planner_finishes():
    play = Play().answer("vote:yes")
    expected = play.seen.expected().result()
    assert 0 < expected.security < 100 and expected.office <= 62 and expected.independence == 70
    assert [one[:2] for one in play.seen.chapters()] == [
        ("Dunia", "appeal"), ("Visit", "visit"), ("Estaria", "appeal"), ("Visit", "visit"), ("Your crisis", "crisis"),
    ]  # fmt: skip
    play.table.play_out(planner)
    assert play.seen.stage == "closed" and play.seen.expected().result() is None


@pytest.mark.parametrize(
    ("option", "whom", "cause"),
    [
        ("recall", None, "recall is not available"),
        ("abroad", None, "abroad is not available"),
        ("pledge", "DUN", "only to the member that appeals next"),
        ("pay", "EST", "must name a member that shows an ask today"),
    ],
)
def test_a_move_that_is_not_open_is_refused_and_changes_nothing(option, whom, cause):
    play = Play().answer("vote:abstain")
    before = play.game.space.buffer.tobytes()
    assert cause in play.game.give(Order("CEL", "visit", option, play.seen.decision().subject, whom=whom)).text
    with pytest.raises(IllegalMove, match="Legal moves: pass, visit:pledge:EST"):
        play.table.play(":".join(filter(None, ("visit", option, whom))))
    assert play.game.space.buffer.tobytes() == before


MISTAKES = {
    ("event: dunian-raid", "event: war"): ("war is not a dated crisis of an ally", "`target` is an ally"),
    ("event: dunian-raid", "event: dunian-riad"): ('there is no event "dunian-riad"', "dunian-raid"),
    ("{BOR: Trades}", "{GAR: Trades}"): ("GAR has no seat in PACT", "name one of"),
    ("{BOR: Trades}", "{DUN: Trades}"): ("DUN would object to its own appeal", "name another member"),
    ("{BOR: Trades}", "{CEL: Trades}"): ("CEL is the calendar's own state", "name another state"),
    ("unit: celian", "unit: dunian"): ("CEL has no unit dunian in PACT", "name one of celian"),
    ("[2000-04-03]", "[2000-02-15]"): ("the visit on 2000-02-15 comes too early", "from 2000-02-29"),
    ("bill: {office: 5}", "bill: {troops: 0.2}"): ("only a calendar of summits uses this", "remove the key"),
}


@pytest.mark.parametrize(("right", "wrong"), MISTAKES)
def test_a_mistake_gets_one_message_with_its_line_and_a_remedy(right, wrong, tmp_path):
    text = Path(APPEALS).read_text().replace(right, wrong)
    shutil.copy(Path(APPEALS).with_name("five.yaml"), tmp_path)
    (path := tmp_path / "wrong.yaml").write_text(text)
    with pytest.raises(ScenarioError) as raised:
        load(path)
    (fault,) = [one for one in raised.value.faults if one.severity == "error"]
    line = text[: text.rindex(wrong)].count("\n") + 1
    assert all(part in str(raised.value) for part in (f"wrong.yaml:{line}:", *MISTAKES[right, wrong])), fault


@pytest.mark.parametrize(
    ("scenario", "override", "event", "case"),
    [
        (APPEALS, "events.dunian-raid.crisis.kind=trafficking", "dunian-raid", "trafficking"),
        (APPEALS, "events.dunian-raid.crisis.aggressor=EST", "dunian-raid", "quarrel"),
        ("armenia-2021", "events.wider_law.at=2021-05-01", "kyrgyz_tajik_2021", "quarrel"),
    ],
    ids=["its kind", "between members", "amended too late"],
)
def test_an_appeal_for_a_force_that_the_charter_cannot_grant_is_rejected(scenario, override, event, case):
    with pytest.raises(ScenarioError) as raised:
        load(scenario, [override])
    (fault,) = [one for one in raised.value.faults if one.severity == "error"]
    assert f"event: {event}" in Path(fault.place.file).read_text("utf-8").splitlines()[fault.place.line - 1]
    assert f"cannot grant `force` in this crisis, which its charter treats as `{case}`" in fault.message
    assert f"allow `force` under the charter's `in_case_of.{case}`" in str(raised.value)


def test_an_appeal_may_need_a_ruling_if_the_charter_allows_one():
    unproven = [f"organisations.PACT.charter.{key}" for key in ("in_case_of.revolt=statement", "evidence=1")]
    with pytest.raises(ScenarioError, match="which its charter treats as `revolt`"):
        load(APPEALS, unproven)
    assert len(load(APPEALS, [*unproven, "organisations.PACT.charter.contestable=[revolt]"]).scenario.calendar.appeals) == 2


@pytest.mark.parametrize(
    ("override", "cause"),
    [
        ("calendar.brigade=null", "an appeal needs a brigade"),
        ("units.celian.until=2000-06-01", "CEL does not have celian throughout the calendar"),
        ("calendar.crisis.measure=defence", "celian serves in `force`, but the state asks for `defence`"),
        ("calendar.acts.1={visits: [2000-11-06]}", "this act has neither an appeal nor a summit"),
        ("calendar.acts.1={visits: [2000-10-02], summit: {day: 2000-11-06, title: S}}", "cannot have both appeals and summits"),
    ],
)
def test_a_calendar_that_cannot_be_played_gets_one_message(override, cause):
    with pytest.raises(ScenarioError) as raised:
        load(APPEALS, [override])
    (message,) = [fault.message for fault in raised.value.faults if fault.severity == "error"]
    assert cause in message
