"""A patron's own help is decided by a player or an agent that opts in, and is told apart from the alliance's everywhere."""

import json
from datetime import date

import polars as pl
import pytest

from sim.cli import main
from sim.game.session import Game
from sim.game.turns.table import Table
from sim.game.view.relief import Relief
from sim.model import AllianceModel, State, start_of
from sim.rules.vocab import deeds, kinds
from sim.rules.vocab.contingents import CAVEATS
from sim.seats.features import QUESTION_FEATURES, question_features, read_matter

pytestmark = pytest.mark.extended

INVASION = """format: 6
extends: real-timeline
start: 2018-04-25
play: RUS
events:
  war: {{at: 2018-05-01, crisis: {{kind: aggression, target: {target}, by: {by}, men: {men}}}}}
"""
SILENCE = "parameters: {appeal_habit: -5, appeal_need: 0, appeal_patron: 6}\n"
AFTER = date(2018, 5, 20)


def write(folder, more="", target="BLR", by="UKR", men=60_000):
    (folder / "war.yaml").write_text(INVASION.format(target=target, by=by, men=men) + more, encoding="utf-8")
    return str(folder / "war.yaml")


@pytest.fixture(scope="module")
def unasked(tmp_path_factory):
    """An invasion of Belarus, which does not ask the council."""
    return write(tmp_path_factory.mktemp("unasked"), SILENCE)


def printed(capsys, *arguments):
    assert main([*map(str, arguments)]) == 0
    return " ".join(capsys.readouterr().out.split())


def test_results_keep_a_patrons_troops_apart_from_the_alliances(unasked, tmp_path, capsys):
    screen = printed(capsys, "batch", unasked, "--runs", 20, "--jobs", 1, "--out", tmp_path)
    crises, forces, runs = (pl.read_parquet(tmp_path / f"{name}.parquet") for name in ("crises", "deployments", "runs"))
    wars, own = crises.filter(event="war"), forces.filter(event="war").filter(pl.col("organisation").is_null())
    assert wars["own_help_arrived"].all() and wars["troops_arrived"].sum() < 5
    assert own["instrument"].is_null().all() and own["sent_RUS"].to_list() == own["troops"].to_list()
    assert own.select("seed", "crisis").equals(wars.select("seed", "crisis")) and (runs["own_help"] >= 1).all()
    assert "Russia sends troops without the alliance" in screen and "With troops (20 runs)" in screen and "nuclear" not in screen
    summary = json.loads((tmp_path / "summary.json").read_bytes())
    assert all(entry["organisation"] for entry in summary["deployments"])
    assert main(["report", str(tmp_path)]) == 0


def test_ksor_is_counted_under_article_4_without_changing_its_old_column(tmp_path, capsys):
    screen = printed(
        capsys, "batch", write(tmp_path, target="TJK", by="AFG", men=20_000), "--runs", 20, "--out", tmp_path / "out"
    )
    runs, forces = (pl.read_parquet(tmp_path / "out" / f"{name}.parquet") for name in ("runs", "deployments"))
    led = forces.filter(pl.col("rapid_force_troops") > 0, pl.col("arrived").is_not_null())
    own_measure = forces.filter(pl.col("arrived").is_not_null(), instrument="rapid_reaction_force", organisation="CSTO")
    assert led["seed"].n_unique() > 10 and runs["rapid_force_deployed"].sum() == len(own_measure)
    assert runs["rapid_force_served"].sum() == len(led) + len(own_measure)
    assert f"KSOR is deployed in {5 * (runs['rapid_force_served'] > 0).sum()} % of runs" in screen


@pytest.mark.parametrize("target", ["RUS", "BLR"], ids=["invaded", "as patron"])
def test_a_war_of_nuclear_powers_has_its_caveat(target, tmp_path, capsys):
    screen = printed(
        capsys, "batch", write(tmp_path, target=target, by="USA", men=200_000), "--runs", 10, "--out", tmp_path / "out"
    )
    assert "Two nuclear powers fight in 100 % of runs, but nuclear war is not modelled." in screen


def test_the_chronicle_and_explain_name_the_patron_and_its_reason(unasked, capsys):
    told = "troops of its own to Belarus, outside the CSTO"
    chronicle = printed(capsys, "run", unasked, "--until", AFTER)
    assert chronicle.count(told) == 1 and "arrive in Belarus" not in chronicle
    for subject in ("war", "RUS"):
        assert f"{told}: it is a friend of Belarus. Its chance of offering them was 100%." in printed(
            capsys, "explain", unasked, subject
        )


@pytest.mark.parametrize(("decides", "is_asked"), [(None, False), (("contribute",), False), (("own_help",), True)])
def test_only_an_agent_that_opts_in_is_asked(unasked, decides, is_asked):
    asked = []

    class Reluctant(State):
        def decide(self, decision):
            if decision.kind == "own_help":
                asked.append((decision.state, decision.other, decision.crisis.aggressor, decision.probabilities["yes"] > 0.9))
                assert decision.value > 5000 and decision.motives["solidarity"] > 0.0
                return "no"

    Reluctant.decides = decides
    model = AllianceModel(start_of(unasked), 1, collect=False, state_class=Reluctant)
    model.go_to(AFTER)
    assert asked == [("RUS", "BLR", "UKR", True)] * is_asked
    assert (model.space.world.pairs["deed"][model.names.state("BLR"), model.names.state("RUS")] == deeds.SENT_TROOPS) != is_asked


@pytest.mark.parametrize("option", ["yes", "no"])
def test_a_player_in_the_patrons_seat_decides(unasked, option, tmp_path):
    table = Table.start(unasked, "RUS", ask=("decision",))
    while table.question.numbers.get("decision") != "own_help":
        table.play("pass")
    question = table.question
    assert "Ukraine has invaded Belarus, which has not asked the CSTO for troops." in question.text
    assert [brief.ask for brief in question.briefs] == ["What do you send?"]
    features = question_features(table.game, question, read_matter(table, question))
    assert features["decision_own_help"] == 1.0 and features.keys() <= {*QUESTION_FEATURES}
    troops, table = question.numbers["troops"], Table.load(table.save(tmp_path / "asked.article4"))
    table.play("send:all" if option == "yes" else "own_help:no")
    table.game.pass_time(AFTER.toordinal(), answers=False)
    sent = [round(event.value) for event in table.game.events if event.kind == "troops sent" and event.whom == "BLR"]
    assert sent == [troops] * (option == "yes")


def test_the_window_lets_a_patron_choose_the_size_and_caveat_of_its_own_help(unasked):
    table = Table.start(unasked, "RUS", "added-crisis", ask=("decision", "plan"))
    assert [*table.question.briefs[0].captions] == ["send:all", "send:guard_only", "send:at_a_price", "own_help:no"]
    relief = Relief(table.game, table.schedule.decision_of(table.question.turn))
    for offer in relief.offers(may_refuse=False)[:2]:  # the third waits for the host's reply to its price
        (other := table.clone()).play(offer.id)
        other.schedule.pass_time(other.game.day + 1)
        world, stated = other.game.space.world, offer.contingent
        (sent,) = world.contingents[world.deployments["crisis"] == relief.crisis, relief.state]
        assert (sent["troops"], CAVEATS[sent["caveat"]]) == (stated.troops, stated.caveat)
        assert sent["complete"] == stated.complete.toordinal()


@pytest.mark.parametrize(
    ("by", "men", "expected"),
    [
        ("GEO", 500_000, "of the 500,000 attackers will arrive: GEO has an army of"),
        ("AFG", 100_000, "and no land border with BLR, which is"),
        ("UKR", 60_000, None),
        ("USA", 100_000, None),
    ],
)
def test_check_says_how_many_attackers_arrive(by, men, expected, tmp_path, capsys):
    file = write(tmp_path, by=by, men=men)
    assert main(["check", file]) == 0
    output = " ".join(" ".join(capsys.readouterr()).split())
    assert ("attack-not-delivered" in output) == (expected is not None) and (expected or "") in output
    if expected:
        most, run = (
            int(output.partition("at most ")[2].split()[0].replace(",", "")),
            AllianceModel(start_of(file), 1, collect=False),
        )
        run.go_to(date(2018, 5, 2))
        world = run.space.world
        (sides,) = world.theatre_sides[world.theatres["event"] == run.names.event("war")]
        assert 0.5 * most < sides["start"][1] <= 1.05 * most
        assert main(["check", write(tmp_path, by=by, men=most)]) == 0 and "attack-not" not in " ".join(capsys.readouterr())


def test_a_comparison_has_the_nuclear_caveat_too(unasked, tmp_path, capsys):
    great = write(tmp_path, by="USA", men=200_000)
    assert "nuclear war is not modelled" in printed(capsys, "compare", unasked, great, "--runs", 4, "--out", tmp_path / "out")


def test_ksor_units_are_away_on_the_map_under_article_4(tmp_path):
    game = Game.start(write(tmp_path, target="TJK", by="AFG", men=20_000), 1, {})
    while not game.snapshot.units_away() and game.snapshot.date.year == 2018:
        game.advance(game.day + 7, answers=False)
    world, away = game.snapshot.world, game.snapshot.units_away()
    defending = [unit for unit, force in away.items() if world.deployments["instrument"][force] == kinds.COLLECTIVE_DEFENCE]
    assert defending and (world.units["force"][defending] == kinds.RAPID_REACTION_FORCE).all()


def test_members_that_stay_at_home_do_not_weaken_a_force_that_the_leader_sends(tmp_path):
    file, sizes = write(tmp_path, target="ARM", by="TUR"), []
    for rule in ("consensus", "ballot"):
        assert main(["batch", file, "--runs", "30", "--jobs", "1", "--set", f"voting={rule}", "--out", str(tmp_path / rule)]) == 0
        forces = pl.read_parquet(tmp_path / rule / "deployments.parquet").filter(event="war", instrument="collective_defence")
        sizes.append(forces.filter(pl.col("sent_RUS") > 0)["troops"].median())
    assert sizes[1] >= 0.9 * sizes[0]


def test_a_state_at_war_brings_the_men_that_the_author_gives_it(tmp_path):
    file = tmp_path / "war.yaml"
    file.write_text(INVASION.format(target="BLR", by="UKR", men=30_000).replace("2018", "2023"), encoding="utf-8")
    game = Game.start(str(file), 1, {})
    game.advance(date(2023, 5, 2), answers=False)
    (crisis,) = game.space.world.crises[game.space.world.crises["event"] == game.names.event("war")]
    assert crisis["aggressor_away"] > 0.5 and game.space.world.theatre_sides["start"][crisis["theatre"], 1] == 30_000
