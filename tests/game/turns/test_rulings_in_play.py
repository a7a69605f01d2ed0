"""A ruling, a standoff and the attacker's reaction, as a player at the table meets them."""

import numpy as np
import pytest
from game.contested import (
    DIVIDED,
    UNWILLING,
    WILLING,
    WORLD,
    is_appeal,
    is_reaction,
    is_ruling,
    is_standoff,
    play_to,
    table_of,
    usual_move,
)

from sim.game.ai.appeal_preview import prospect
from sim.game.ai.plans import plans_on
from sim.game.ai.vote_prediction import Rehearsal
from sim.game.diplomacy.motion_commitments import task_of
from sim.game.session import Game
from sim.game.turns.table import Table
from sim.rules.engine.day import simulate_until
from sim.rules.engine.run import drain
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended


def futures(game, runs=300):
    """Yield the decisions of the next ten days under many seeds."""
    for seed in range(runs):
        space = game.space.fork()
        space.world.now["seed"] = 1000 + seed
        simulate_until(space.world, game.setting, game.day + 10, 0)
        yield [one.ruling for one in drain(space)[1]]


def is_passed(row):
    return row.verdict in (kinds.ADOPTED, kinds.ADOPTED_LIMITED)


def test_a_ruling_is_put_as_one_and_asks_for_nothing():
    table = play_to(table_of("DUN"), is_ruling)
    game, question, serial = table.game, table.question, table.question.turn.subject
    motion, facts = game.motion(serial), question.facts["motion"]
    assert (facts["claim"], facts["merits"]["opens"], facts["merits"]["threshold"]) == ("attack", "collective_defence", 0.5)
    assert "Is Dunia under armed attack? Without a yes, the charter allows no troops." in question.text
    assert not motion.rule.limited_format and "go ahead alone" not in motion.rule.text
    assert task_of(game.space, game.setting, game.names, serial) == (0.0, 0.0, 0.0, ())
    assert "amend:cut_motion" not in [move.id for move in question.moves]
    assert "cut_motion" not in [lever.order.option for lever in game.levers(serial, "DUN")]
    terms = dict(motion.voters[0].terms)
    is_supported = motion.claim.measured > motion.claim.threshold and not motion.claim.is_provoked
    assert "legality" not in terms and (terms["merits"] > 0.0) == is_supported


def test_a_hopeless_ruling_is_still_put_to_a_member():
    table = play_to(table_of("ARD", UNWILLING), is_ruling)
    assert table.game.motion(table.question.turn.subject).chance < 0.01


def test_the_chance_of_troops_after_a_ruling_is_what_the_council_does():
    table = play_to(table_of("DUN", DIVIDED), is_ruling)
    game, serial = table.game, table.question.turn.subject
    shown = game.motion(serial).troops_chance
    upheld = [rows for rows in futures(game) if any(row.claim and is_passed(row) for row in rows)]
    seen = np.mean([any(row.instrument in kinds.TROOPS and is_passed(row) for row in rows) for rows in upheld])
    assert len(upheld) > 10 and seen == pytest.approx(shown, abs=0.12)


def test_an_appeal_needs_the_ruling_and_then_the_vote():
    table = play_to(table_of("DUN", DIVIDED), is_appeal)
    game = table.game
    found = prospect(Rehearsal(game), {}, table.schedule.decision_of(table.question.turn), "collective_defence")
    assert found.instrument == "collective_defence" and "must first rule it an armed attack" in found.ruling
    play_to(table, is_ruling)
    assert 0.0 < found.chance < 0.9 * game.motion(table.question.turn.subject).chance


@pytest.mark.parametrize("own_help", [0, 1])
def test_the_stakes_of_a_ruling_include_the_reaction(own_help):
    game = Game.start(WORLD, 1, {"DUN": "person"}, overrides=[DIVIDED, f"parameters.own_help={own_help}"], bookmark="winter")
    table = play_to(Table(game), is_ruling)
    (stays, _), (withdraws, _) = (fate.reactions for fate in table.game.fight_stakes(table.question.turn.subject, "DUN"))
    assert (stays.value > 0.0) == own_help and withdraws.low > 0.0  # after a refusal, only the patron can deter


def test_each_offer_shows_how_sure_its_vote_is():
    table = play_to(table_of("DUN", DIVIDED), is_ruling)
    game, serial = table.game, table.question.turn.subject
    offers = [one for one in game.offers(serial, "DUN", "BOR") if one.kept is not None]
    before = next(voter.yes for voter in game.motion(serial).voters if voter.state == "BOR")
    assert all(before < one.kept < 1.0 for one in offers) and len({round(one.kept, 3) for one in offers}) > 1


@pytest.mark.parametrize("seat", ["DUN", "EST"])
def test_a_plan_names_what_a_standoff_waits_for(seat):
    table = table_of(seat, UNWILLING)
    table.schedule.wars.asks_every_turn = True
    while not is_standoff(table.game, question := table.question):
        table.schedule.close(question.turn) if question.kind == "plan" else table.play(usual_move(question))
        table.refresh()
    assert question.facts["war"]["standoff"] == "council"


@pytest.mark.parametrize(
    ("answer", "event"), [("withdraw", "attacker withdrew"), ("hold", "attacker held"), ("press", "clash escalated")]
)
def test_a_played_attacker_reacts_to_what_it_faces(answer, event):
    table = play_to(table_of("EST"), is_reaction)
    troops = table.question.facts["reaction"]["troops"]
    assert troops > 1000 and f"The allies send {troops:,} troops" in table.question.text
    table.play(f"asked-escalate-reaction:{answer}")
    table.game.advance()
    assert event in [one.kind for one in table.game.events]


def test_the_computer_does_not_bargain_over_a_ruling():
    game = Game.start(WORLD, 1, {"DUN": "person"}, overrides=[DIVIDED])
    table = play_to(Table(game), is_ruling)
    plans = plans_on(game, table.schedule.decision_of(table.question.turn))
    assert plans and {order.kind for plan in plans for order in plan.orders} == {"vote"}


@pytest.mark.parametrize(("seat", "moment"), [("DUN", is_ruling), ("EST", is_reaction)])
def test_a_save_restores_the_moment_and_plays_on_alike(seat, moment, tmp_path):
    table = play_to(table_of(seat, WILLING), moment)
    table.save(tmp_path / "game.article4")
    loaded = Table.load(tmp_path / "game.article4")
    assert (loaded.game.digest(), loaded.question.text) == (table.game.digest(), table.question.text)
    for one in (table, loaded):
        play_to(one, lambda game, question: game.today.month > 1)
    assert loaded.game.digest() == table.game.digest()


def test_trust_is_explained_by_the_votes_on_the_ruling():
    game = table_of("DUN", DIVIDED).game
    ledger, causes = game.trust_ledger("DUN"), [cause for cause in game.meter_causes("DUN") if cause.level == "trust"]
    assert ledger.own == pytest.approx(ledger.upheld) and ledger.own < ledger.plain
    assert "border" not in [cause.sort for cause in causes]
    assert min((cause for cause in causes if cause.sort != "other_attack"), key=lambda cause: cause.by).sort == "ally"
