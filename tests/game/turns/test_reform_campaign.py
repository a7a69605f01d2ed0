"""A calendar with plates: its summits, tokens and acts, the truth of its previews, and the checks of its file."""

from datetime import date
from pathlib import Path

import numpy as np
import pytest
import yaml

from sim.game.briefs.summits import reform_caption
from sim.game.forecasting import act_rehearsals
from sim.game.forecasting.act_rehearsals import prospect_of
from sim.game.review.charter_replay import replay_last_crisis
from sim.game.storage.copies import copy_of
from sim.game.turns.baselines import RandomPlayer, autopilot, judgement
from sim.game.turns.table import Table
from sim.game.view.summit import Summit
from sim.game.watch.played import PlayedStory
from sim.rules.engine.campaign_forecasts import suppose_reform
from sim.rules.engine.run import Run
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load

EXAMPLE = Path(__file__).parents[3] / "docs" / "reference" / "reference_example_campaign.yaml"
LAW = ("charters", "procedures", "powers", "rungs")
BORDER, REBELS, MAJORITY = (f"summit:adopt:{id}" for id in ("covers:border", "covers:rebels", "voting:majority"))


@pytest.fixture(autouse=True)
def few_rehearsals(monkeypatch):
    monkeypatch.setattr(act_rehearsals, "REHEARSALS", 8)


def written(folder, change):
    data = yaml.safe_load(EXAMPLE.read_text("utf-8"))
    change(data)
    (file := folder / "own.yaml").write_text(yaml.safe_dump(data, sort_keys=False), "utf-8")
    return file


def small(seed=1, file=EXAMPLE):
    table = Table.start(str(file), "SUD", "charter", seed)
    return table, Summit(table.game, "SUD")


def kyrgyzstan(seed):
    table = Table.start("kyrgyzstan-campaign", "KGZ", "six-battalions", seed)
    return table, Summit(table.game, "KGZ")


def announcing(event, start=small):
    return next(pair for pair in map(start, range(1, 40)) if pair[1].crisis.event == event)


def propose(table, id, payment="summit:pay_all"):
    table.play(id)
    if table.question.move("summit:call_vote"):
        table.play(payment)
    return table.question


def law_of(game):
    return [getattr(game.space.world, name).tobytes() for name in LAW]


def sure(data):
    data["parameters"] |= {"treaty_obligations": 0, "vote_habit": 4}


def test_only_the_announced_crisis_of_a_pool_happens():
    drawn = set()
    for seed in range(1, 9):
        table, seen = small(seed)
        drawn.add((announced := seen.crisis).event)
        table.play_out(autopilot)
        assert [crisis for crisis in seen.entry.pool if seen.serial_of(crisis)] == [announced]
        assert table.score("SUD") == pytest.approx(seen.results()[0].kept)
    assert drawn == {"crossing", "rising"}


@pytest.mark.parametrize("step", [BORDER, REBELS, MAJORITY])
def test_a_repeal_restores_the_charter_and_the_tied_token(step, tmp_path):
    table, seen = small(file=written(tmp_path, sure))
    first = law_of(table.game)
    propose(table, step)
    assert law_of(table.game) != first and seen.at_home() == 4 - (step != MAJORITY)
    table.play("vote:no")
    lent = seen.game.space.world.chapters["sent"][0] if table.question else 0
    table.play(step.replace("adopt", "repeal"))
    table.game.pass_time(table.game.day + 3, answers=False)
    assert law_of(table.game) == first and not seen.in_force() and seen.at_home() == 4 - bool(lent)


def test_covering_a_case_brings_help_only_in_that_case():
    for event, useful, useless in (("crossing", BORDER, REBELS), ("rising", REBELS, BORDER)):
        question = announcing(event)[0].question
        assert question.facts["outlook"]["troops"] == question.move(useless).facts["outlook"]["troops"] == 0.0
        assert question.move(useful).facts["outlook"]["troops"] > 0.0


def test_a_state_without_a_veto_is_outvoted_into_lending(tmp_path):
    def binding(data):
        sure(data)
        data["calendar"]["plates"]["voting"]["steps"]["majority"]["set"] = {"votes": {"use_of_force": {"binds": "all"}}}

    for step, at_home in (("summit:nothing", 4), (MAJORITY, 3)):
        table, seen = small(file=written(tmp_path, binding))
        assert propose(table, step).move("vote:no").facts["tokens"] == at_home
        table.play("vote:no")
        assert table.question.day == date(2001, 4, 2) and seen.at_home() == at_home and len(seen.bound_to()) == 4 - at_home


@pytest.mark.extended
def test_the_first_summit_already_knows_the_joint_force():
    question = announcing("bishkek_2010", kyrgyzstan)[0].question
    assert question.move("summit:adopt:covers:rebels").facts["outlook"]["troops"] > 0.0


@pytest.mark.extended
def test_a_proposal_says_if_its_opponents_cannot_be_paid():
    table, _ = announcing("vorukh_2010", kyrgyzstan)
    assert "Unpaid: " in table.question.move("summit:adopt:covers:border-wars").text
    table.game.space.world.outcomes["tokens"][table.game.names.state("KGZ")] = 1
    poor = Summit(copy_of(table.game), "KGZ")
    assert "You cannot pay" in reform_caption(poor, poor.reform(0)).effects[1].text


@pytest.mark.extended
def test_a_proposal_shows_the_forecast_after_the_least_payment_that_makes_it_likely_to_pass():
    paid = set()
    for seed in range(1, 7):
        table, seen = kyrgyzstan(seed)
        for move in table.question.answers[1:-1]:
            price, tabled = move.facts["price"], table.clone()
            assert bool(price["pays"]) == (move.facts["chance"] <= 0.5) == ("Buy " in move.text)
            if price["pays"]:
                tabled.play(move.id)
                (answer,) = (one for one in tabled.question.answers[1:] if one.facts["pays"] == price["pays"])
                assert answer.facts["tokens"] == move.facts["tokens"] - price["tokens"]
                now, passed = seen.prospect().kept, move.facts["outlook"]["score"]
                assert answer.facts["outlook"]["score"] == pytest.approx(now + price["chance"] * (passed - now), abs=0.15)
                paid.add(price["tokens"])
    assert max(paid) > 0


@pytest.mark.extended
def test_a_binding_charter_binds_the_computers_states_too_and_nobody_names_a_price_in_a_fight():
    start, outvoted = build(load("kyrgyzstan-campaign")), 0
    for seed in range(1, 41):
        run = Run(start, seed)
        world, player = run.space.world, run.space.world.calendar["state"].item(0)
        world.procedures["limited_format"][:, kinds.USE_OF_FORCE] = 0
        world.charters["dissent"] = 2
        events, rulings = run.finish()
        forces = [one for one in rulings if one.ruling.verdict == kinds.ADOPTED and one.ruling.instrument in kinds.TROOPS]
        outvoted += sum((np.delete(one.votes["choice"], player) == kinds.NO).sum() for one in forces)
        assert set(events["who"][events["kind"] == kinds.E_CONTRIBUTION_REFUSED]) <= {player}
        assert not np.isin(events["kind"], (kinds.E_PRICE_ASKED, kinds.E_ALLY_TIRED)).any()
    assert outvoted >= 10


def test_a_campaign_allows_no_initiative():
    table, _ = small()
    assert not table.question.initiatives
    assert "summits and appeals" in str(table.game.try_order(Order("SUD", "pay", "aid", 0, 5.0, "NRD")).text)


def test_a_batch_plays_it_by_the_rule_of_thumb():
    start, amended = build(load(EXAMPLE)), 0
    for seed in range(1, 13):
        run = Run(start, seed)
        events, rulings = run.finish()
        assert not run.fault and (events["kind"] == kinds.E_CALENDAR_CLOSED).sum() == 1
        amended += any(one.ruling.matter == kinds.AMENDMENT for one in rulings) and run.space.world.plate_steps["in_force"].any()
    assert amended


def act(data):
    return data["calendar"]["acts"][0]


@pytest.mark.parametrize(("change", "words"), [
    (lambda data: data["calendar"].pop("tokens"), "needs `tokens`"),
    (lambda data: data["calendar"].pop("plates"), "only a campaign uses this"),
    (lambda data: data["calendar"].update(rival={"name": "Ostia"}), "does not use this"),
    (lambda data: act(data).pop("crises"), "has no crisis"),
    (lambda data: act(data)["steps"][2]["summit"].update(day=date(2001, 2, 10)), "may not be over"),
    (lambda data: act(data)["crises"][0].update(event="raid"), "not a certain, dated crisis of SUD"),
    (lambda data: act(data)["crises"][0].update(event="rising"), "used twice"),
    (lambda data: act(data)["crises"][0].update(event="nothing"), "nothing"),
    (lambda data: act(data)["crises"][1].update(days=180), "outlast"),
    (lambda data: act(data)["steps"][1]["appeal"].update(bills=[3]), "does not use this"),
    (lambda data: data["calendar"]["plates"]["covers"]["steps"]["border"].pop("covers"), "changes nothing"),
    (lambda data: data["calendar"]["plates"]["covers"]["steps"]["border"].update(covers=["revolt"]), "both change"),
    (lambda data: data["calendar"]["plates"]["covers"]["steps"]["border"].update(covers=["floods"]), "is no case"),
])  # fmt: skip
def test_a_broken_campaign_is_refused_with_its_cause(change, words, tmp_path):
    with pytest.raises(ScenarioError, match=words):
        load(written(tmp_path, change))


def test_a_fault_in_the_charter_is_not_blamed_on_the_plates(tmp_path):
    def faulty(data):
        next(iter(data["organisations"].values()))["charter"]["friends"] = {"observer": "aid"}

    with pytest.raises(ScenarioError, match="not on the ladder") as refusal:
        load(written(tmp_path, faulty))
    assert "changes nothing" not in str(refusal.value)


@pytest.mark.extended
def test_some_steps_help_only_together(monkeypatch):
    monkeypatch.setattr(act_rehearsals, "REHEARSALS", 64)
    summits = (Summit(Table.start("kazakhstan-campaign", "KAZ", "six-months", seed).game, "KAZ") for seed in range(1, 40))
    seen, steps = next(one for one in summits if one.crisis.event == "saryagash_1997"), (0, 2)  # the attacker has a veto
    together = seen.rehearsals().results(lambda world, setting: [suppose_reform(world, setting, step, 0) for step in steps])
    assert max(seen.if_passed(step, 0).kept for step in steps) < seen.prospect().kept + 2 < prospect_of(together).kept - 5


@pytest.mark.extended
@pytest.mark.parametrize(("convoys", "steps", "men"), [(1, (0, 2), 800), (3, (0, 2), 2400), (1, (0, 2, 5), None)])
def test_siberias_convoys_at_home_carry_its_allies_unless_they_are_based_there(convoys, steps, men):
    tables = (Table.start("siberia-campaign", "SIB", "six-convoys", seed) for seed in range(1, 40))
    table = next(one for one in tables if Summit(one.game, "SIB").crisis.event == "songhua_2013")
    day, me = date(2013, 5, 13).toordinal(), table.game.names.state("SIB")
    run = Run(build(load("siberia-campaign")), table.game.setup.seed)
    run.simulate(day - 2)
    world = run.space.world
    for step in sorted(set(steps) - set(world.plate_steps["in_force"].nonzero()[0])):
        suppose_reform(world, table.game.setting, step, 0)
    if 5 not in steps and world.plate_steps["in_force"][5]:
        suppose_reform(world, table.game.setting, 5, 0)
    world.outcomes["tokens"][me] = convoys
    run.simulate(day + 10)
    sent = np.delete(world.contingents["troops"][world.deployments["host"] == me], me, axis=1).sum()
    assert sent > 2400 if men is None else sent == pytest.approx(men)


@pytest.mark.extended
def test_the_announced_attacker_is_the_chief_opponent():
    chief = {event: announcing(event, kyrgyzstan)[1].reform(0).opponents[:1] for event in ("vorukh_2010", "osh_2010")}
    seen = announcing("vorukh_2010", kyrgyzstan)[1]
    assert chief["vorukh_2010"] == ["TJK"] != chief["osh_2010"]
    assert min(seen.reform(0).members["TJK"].motives, key=lambda motive: motive.worth).about == "vorukh_2010"


@pytest.mark.extended
def test_without_known_risks_the_announcement_moves_no_vote(tmp_path):
    file = tmp_path / "blind.yaml"
    file.write_text("format: 9\nextends: kyrgyzstan-campaign\nparameters: {treaty_known_risk: 0}\n", "utf-8")
    summits = [Summit(Table.start(str(file), "KGZ", "six-battalions", seed).game, "KGZ") for seed in range(1, 7)]
    assert len({seen.crisis.event for seen in summits}) > 1 and len({seen.reform(0).passes for seen in summits}) == 1


@pytest.mark.extended
def test_motions_pass_as_often_as_shown_and_cost_what_was_shown():
    shown, passed = [], []
    for seed in range(1, 81):
        table, seen = kyrgyzstan(seed)
        id, reform = "summit:adopt:covers:rebels", seen.reform(1)
        option = [*reform.payments][seed % len(reform.payments)]
        payment = reform.payments[option]
        table.play(id)
        if len(reform.payments) > 1:
            table.play(f"summit:{option}")
        table.game.pass_time(table.game.day + 4, answers=False)
        shown.append(payment.passes)
        passed.append(bool(seen.in_force()))
        promised = {appeal.host for appeal in seen.coming_appeals() if appeal.is_promised}
        assert seen.at_home() == (reform.at_home - payment.tokens if passed[-1] else 6) and not seen.lost_allies()
        assert promised == {state for state in payment.payees if passed[-1] and reform.members[state].demand == "vote"}
    chances = np.array(shown)
    assert 0 < sum(passed) < 80 and abs(sum(passed) - chances.sum()) < 3 * np.sqrt((chances * (1 - chances)).sum())


@pytest.mark.extended
@pytest.mark.parametrize("seed", [1, 2, 3])
def test_a_game_that_is_saved_at_every_question_goes_the_same_way(seed, tmp_path):
    (table, seen), (saved, _), player = kyrgyzstan(seed), kyrgyzstan(seed), RandomPlayer(seed)
    while table.question is not None:
        assert [move.id for move in saved.question.moves] == [move.id for move in table.question.moves]
        saved = Table.load(saved.save(tmp_path / "game.article4"))
        assert saved.question.text == table.question.text
        table.play(id := player(table).id)
        saved.play(id)
    assert saved.question is None and saved.game.space.content() == table.game.space.content()
    mean = np.mean([one.kept for one in seen.results()])
    assert len(seen.results()) == 3 and table.score("KGZ") == pytest.approx(max(0, mean - 5 * len(seen.lost_allies())), abs=0.51)


@pytest.mark.extended
def test_the_replay_differs_only_by_the_charter():
    table, seen = kyrgyzstan(3)
    first = law_of(table.game)
    own, old = replay_last_crisis(table.clone().play_out(autopilot).game, "KGZ")
    assert own[1:] == old[1:] and own.game.space.content() == old.game.space.content()
    own, old = replay_last_crisis(table.play_out(judgement).game, "KGZ")
    day = seen.results()[-1].day.toordinal()
    assert own.in_force and law_of(old.game) == first != law_of(own.game)
    assert old.at_home == own.at_home + sum(seen.entry.plate_steps[step][2].ties for step in own.in_force)
    assert not PlayedStory(old.game, day).morning(day + 3).space.world.plate_steps["in_force"].any()


@pytest.mark.extended
def test_a_fallen_government_loses_its_act_and_plays_on(tmp_path):
    file = tmp_path / "coup.yaml"
    coup = "{at: 2010-04-09, if: 'crisis_open(bishkek_2010)', do: [{leader: {state: KGZ, how: ousted, name: Another}}]}"
    file.write_text(f"format: 9\nextends: kyrgyzstan-campaign\nevents:\n  coup: {coup}\n", "utf-8")
    tables = (Table.start(str(file), "KGZ", "six-battalions", seed) for seed in range(1, 20))
    table = next(one for one in tables if Summit(one.game, "KGZ").crisis.event == "bishkek_2010").play_out(autopilot)
    first, *later = Summit(table.game, "KGZ").results()
    assert first.kept == 0 and len(later) == 2 and all(one.kept > 0 for one in later)


@pytest.mark.parametrize(("by", "left"), [(-2, 4), (-9, 0), (3, 9), (9, 12)])
def test_an_effect_shifts_the_tokens_within_their_range(tmp_path, by, left):
    file = tmp_path / "levy.yaml"
    levy = f"{{at: 2009-06-20, if: 'tokens(KGZ) == 6', do: [{{shift: {{tokens: KGZ, by: {by}}}}}]}}"
    file.write_text(f"format: 9\nextends: kyrgyzstan-campaign\nevents:\n  levy: {levy}\n", "utf-8")
    table = Table.start(str(file), "KGZ", "six-battalions", 1)
    table.play("summit:nothing")
    assert table.question.move("vote:yes") and Summit(table.game, "KGZ").at_home() == left
