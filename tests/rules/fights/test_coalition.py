"""Generated wars: allies tire, a renewal is a real vote, and the voting rule decides what one tired member can do."""

import json

import numpy as np
import polars as pl
import pytest
from rules.fights.generated_wars import focus_of, leader_of, live, opened, wars
from rules.fights.test_course_of_wars import ask_for_troops, rows
from rules.fights.test_own_help_told import printed, write

from sim.game import Table
from sim.game.battles.fight_day import read_fight
from sim.game.core.setup import Setup
from sim.game.watch.history import History
from sim.gui.screens.watch.beats import FIGHTING, RENEWAL
from sim.gui.screens.watch.programme import beats_of
from sim.model import AllianceModel, State
from sim.rules.compiler import call
from sim.rules.fights.front.weariness import weariness_of
from sim.rules.vocab import deals, kinds
from sim.rules.vocab import theatre as words
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended
CASES = 30


def test_an_ally_tires_with_its_dead_and_less_if_it_matters():
    fronts = 0
    for war in wars(CASES):
        run, theatre = opened(war)
        live(run, 3)
        world, state = run.space.world, leader_of(run)
        if not world.theatres["is_front"][theatre] or not world.theatres["crisis"][theatre]:
            continue
        fresh, bled, strong = (
            call(weariness_of, world, run.setting, theatre, state, power, lost)
            for power, lost in ((0.0, 0.0), (0.0, 0.2), (world.theatre_sides["power"][theatre, words.HOLDER], 0.0))
        )
        assert strong <= fresh < bled and -0.01 < fresh < np.log(2.0) + 0.02, war
        fronts += 1
    assert fronts > CASES / 2


def test_a_renewal_is_held_on_the_day_that_the_line_of_days_gave():
    held = 0
    for war in wars(CASES):
        run, theatre = opened(war)
        serial, shown = int(run.space.world.theatres["crisis"][theatre]), set()
        for _ in range(70):
            if run.space.world.theatres["crisis"][theatre] != serial or not run.space.world.theatres["is_front"][theatre]:
                break
            shown.add(read_fight(run.space.world, run.setting, theatre, serial).renewal)
            events = live(run, 1, lambda decision: kinds.YES if decision["kind"] == kinds.VOTE else ask_for_troops(decision))
            for day in rows(events, kinds.E_MANDATE_RENEWED, detail=serial, organisation=focus_of(run))["day"]:
                assert day in shown, war
                held += 1
    assert held >= 3


@pytest.fixture(scope="module")
def long_war(tmp_path_factory):
    """Return a function that writes an invasion of Tajikistan which outlasts its first mandate."""
    return lambda more="": write(tmp_path_factory.mktemp("war"), more, "TJK", "AFG", 60_000)


@pytest.mark.parametrize("voting", ["consensus", "majority"])
def test_one_member_ends_the_force_under_consensus_and_only_goes_home_under_a_ballot(long_war, voting):
    class Tired(State):
        decides = ("vote",)

        def decide(self, decision):
            motions = self.model.space.world.proposals
            is_renewal = (motions["business"][motions["serial"] == decision.subject] == deals.RENEWAL).any()
            return "no" if is_renewal and decision.state == "KAZ" else "yes"

    start, seen = build(load(long_war(f"voting: {voting}\n"))), 0
    for seed in range(1, 13):
        model = AllianceModel(start, seed, collect=False, state_class=Tired)
        model.go_to("2018-06-10")
        crises, forces = model.space.world.crises, model.space.world.deployments
        war = crises[(crises["target"] == model.names.state("TJK")) & (crises["kind"] == kinds.AGGRESSION)]
        if len(war) and war["stage"][0] == kinds.CRISIS_OPEN and war["granted"][0] == kinds.COLLECTIVE_DEFENCE:
            is_joint = (forces["crisis"] == war["serial"][0]) & (forces["organisation"] >= 0)
            is_joint &= forces["stage"] <= kinds.IN_PLACE
            troops = model.space.world.contingents["troops"][is_joint].sum(axis=0)
            assert troops[model.names.state("KAZ")] == 0.0 and troops.any() == (voting == "majority")
            seen += 1
    assert seen >= 3


def test_a_batch_reports_renewals_departures_and_the_length_of_the_war(long_war, tmp_path, capsys):
    screen = printed(capsys, "batch", long_war(), "--runs", 40, "--jobs", 1, "--out", tmp_path)
    war, votes = (pl.read_parquet(tmp_path / f"{name}.parquet").filter(event="war") for name in ("crises", "decisions"))
    adopted = votes.filter(pl.col("verdict").cast(str).str.starts_with("adopted"), business="renewal")
    assert war["renewals"].sum() == len(adopted) > 20 and war["departures"].sum() > 0
    assert "usually lasts" in screen and "The mandate is renewed in" in screen and "goes home early in" in screen
    assert "its usual reason" in screen
    course = next(one for one in json.loads((tmp_path / "summary.json").read_bytes())["crisis_courses"] if one["event"] == "war")
    first = votes.filter(pl.col("business").is_null(), instrument="collective_defence").group_by("seed").last()
    assert course["votes"]["KAZ"]["yes"]["count"] == len(first.filter(vote_KAZ="yes")), "renewals are no votes on the request"


def test_a_played_ally_votes_on_the_renewal_and_is_told_what_becomes_of_its_troops(long_war):
    table = Table.start(long_war(), "RUS", "added-crisis", 1)
    while (brief := table.question.briefs[0]).kicker != "The mandate ends":
        table.play(next(iter(brief.captions)))
    assert brief.title == "Do the allies stay in Tajikistan?"
    assert "Your troops go home" in [effect.text for effect in brief.captions["vote:no"].effects]
    trust = {goal.name: goal.value for goal in table.game.goals("RUS")}["trust"]
    table.play("vote:no")
    table.schedule.pass_time(table.game.day + 3)
    assert any(event.kind == "mandate not renewed" for event in table.game.events)
    assert {goal.name: goal.value for goal in table.game.goals("RUS")}["trust"] < trust - 0.05  # a veto is no free way home


def test_a_spectator_sees_the_roll_call_of_a_contested_renewal_within_the_war(long_war):
    file = long_war("parameters: {vote_weariness: 12}\n")
    history = next(
        one for one in (History(Setup(file, seed)) for seed in range(1, 20)) if kinds.E_MANDATE_NOT_RENEWED in one.events["kind"]
    )
    act = next(act for act, one in enumerate(history.episodes) if one.serial in history.added)
    terms = {is_renewal: [0.0] for is_renewal in (True, False)}
    for vote in history.rulings:
        terms[bool(vote.ruling.business == deals.RENEWAL)] += vote.votes["term_weariness"].tolist()
    assert min(terms[True]) < 0.0 == max(terms[True]) and not any(terms[False])
    beats = beats_of(history, act, "standard")
    index = [beat.name for beat in beats].index(RENEWAL)
    assert beats[index - 1].name == FIGHTING and beats[index].stage.card.title == "The mandate lapses"
    assert "It is tired of the war" in " ".join(seat.reason for seat in beats[index].stage.seats)


@pytest.mark.parametrize("reply", ["yes", "no"])
def test_a_patron_stays_after_a_veto_only_if_its_price_is_paid(long_war, reply):
    class Members(State):
        decides = ("vote", "price")

        def decide(self, decision):
            motions = self.model.space.world.proposals
            is_renewal = (motions["business"][motions["serial"] == decision.subject] == deals.RENEWAL).any()
            if decision.kind == "price":
                is_for_staying = bool(self.model.space.world.crises["force_at_a_price"].any())
                asked.extend([self.model.space.world.crises["force_at_a_price"].max()] * is_for_staying)
                return reply if is_for_staying else "no"
            return "no" if is_renewal and decision.state == "KAZ" else "yes"

    start, seen = build(load(long_war())), 0
    for seed in range(1, 13):
        model, asked = AllianceModel(start, seed, collect=False, state_class=Members), []
        model.go_to("2018-06-10")
        world = model.space.world
        if asked and (world.theatre_sides["state"][world.theatres["crisis"] > 0, 0] == model.names.state("TJK")).any():
            is_there = (world.deployments["serial"] == asked[0]) & (world.deployments["stage"] <= kinds.IN_PLACE)
            assert is_there.any() == (reply == "yes")
            seen += 1
    assert seen >= 2


def test_an_ally_is_reported_as_tired_before_it_goes_home(long_war):
    file = long_war()
    history = next(one for one in (History(Setup(file, seed)) for seed in range(1, 40)) if kinds.E_GAVE_UP in one.events["kind"])
    act = next(act for act, one in enumerate(history.episodes) if one.serial in history.added)
    news = [one for beat in beats_of(history, act, "standard") if beat.stage.war for one in beat.stage.war.dispatches]
    left = next(one for one in news if one.title == "Allies go home")
    assert any(one.title == f"Tired of the war: {left.detail}" and one.day < left.day for one in news)


def test_a_renewal_cannot_be_bought_with_a_cut_that_would_remove_no_troops(long_war, monkeypatch):
    table = Table.start(long_war(), "TJK", "added-crisis", 1, ("decision", "vote"))
    monkeypatch.setattr("sim.game.turns.routine._is_grave_renewal", lambda *_: True)  # ministers cast a vote that is safe
    while (brief := table.question.briefs[0]).kicker != "The mandate ends":
        table.play(next(iter(brief.captions)))
    ids = [move.id for move in table.question.moves]
    assert any(id.startswith("offer:") for id in ids) and not any("shorter" in id or "cut" in id for id in ids)
