"""A watched history is the run of its seed, its episodes are its logs, and its what-ifs change only what they say."""

from collections import Counter

import numpy as np
import pytest

from sim.game.core.setup import Setup, start_of
from sim.game.storage import saves
from sim.game.watch.history import History, RuleChange
from sim.game.watch.what_if import continuations, follows_source, others_follow_source
from sim.narration.crises import find_again
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load, load_text
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

WORLDS = ("real-timeline", "siberia", "preserved-ussr")


def featured(world):
    return History(Setup(world, start_of(world, (), "scripted", False).scenario.watch.seed))


def without_edits(rows):
    return [(row["day"], row["kind"], row["who"], row["whom"], row["value"]) for row in rows if row["kind"] != kinds.E_EDIT]


@pytest.mark.parametrize("world", shipped())
def test_watching_changes_nothing(world):
    history = History(Setup(world, 3))
    for episode in history.episodes:
        next(continuations(history, episode, 1), None)
    run = Run(start_of(world, (), "scripted", False), 3)
    events, _ = run.finish()
    assert (history.digest, history.events.tobytes()) == (run.space.digest(), events.tobytes())
    assert history.morning_of(history.last_day + 1)[0].space.digest() == history.digest


@pytest.mark.parametrize("world", WORLDS)
def test_the_first_history_of_a_world_follows_its_source(world):
    history = featured(world)
    seeds = [seed for seed, follows in enumerate(others_follow_source(history, 30), 1) if follows]
    assert follows_source(history), f"write another seed under `watch`; these follow the source: {seeds}"
    assert 3 <= len(seeds) < 30
    answers = Counter(episode.answer for episode in history.episodes)
    assert answers["troops"] >= 2 and answers["blocked"] >= 1, "it should show both troops and a veto"


def test_a_variant_does_not_claim_to_follow_its_parents_source():
    assert load("ballot-2010").scenario.watch is None and follows_source(History(Setup("ballot-2010"))) is None


def test_a_mistake_in_the_course_is_reported_with_its_place():
    text = "format: 5\nid: mine\ntitle: Mine\nextends: real-timeline\nwatch: {seed: 1, course: 'member(XYZ, CSTO)'}\n"
    with pytest.raises(ScenarioError, match=r"(?s)mine.yaml:5:\d+.*XYZ"):
        load_text(text, "mine.yaml")


def test_every_vote_on_troops_for_a_member_belongs_to_an_episode():
    for seed in range(1, 6):
        history = History(Setup("real-timeline", seed, crises="drawn"))
        told = {episode.serial for episode in history.episodes if episode.council == history.focus}
        rows = [one.ruling for one in history.rulings if one.ruling.organisation == history.focus and one.ruling.yes]
        assert {row.crisis for row in rows if row.crisis and (row.claim or row.instrument in kinds.TROOPS)} <= told


def test_a_ballot_outvotes_a_lone_objector_and_the_same_rule_changes_nothing():
    history = featured("siberia")
    vetoed = next(episode for episode in history.episodes if episode.answer == "blocked" and episode.roll_call.ruling.no == 1)
    ballot, placebo = (history.changed(RuleChange(vetoed.undecided_on, "CSTO", is_ballot)) for is_ballot in (True, False))
    assert without_edits(placebo.events) == without_edits(history.events)
    assert find_again(vetoed, ballot.events, ballot.rulings).granted in kinds.TROOPS
    before = [without_edits(one.events[one.events["day"] < vetoed.undecided_on]) for one in (history, ballot)]
    assert before[0] == before[1]


def test_continuations_differ_and_agree_with_whole_runs():
    own, continued = [], []
    for seed in range(1, 41):
        history = History(Setup("real-timeline", seed))
        for almaty in (one for one in history.grave_crises if history.names.states[one.target] == "KAZ"):
            own.append(almaty.answer == "troops")
            continued.append(np.mean([one.answer == "troops" for one in continuations(history, almaty, 10)]))
    assert any(0.0 < share < 1.0 for share in continued) and np.mean(continued) == pytest.approx(np.mean(own), abs=0.12)


def test_a_seat_that_is_taken_keeps_the_past_and_survives_a_save(tmp_path):
    history = History(Setup("siberia", 859))  # in its last crisis, the first question is whether to appeal
    history = history.changed(RuleChange(history.episodes[1].undecided_on, "CSTO", True))
    episode = history.episodes[-1]
    seat = history.names.states[episode.target]
    game = history.game_on(episode.day, seat)
    assert without_edits(game.branch.events) == without_edits(history.events[history.events["day"] < episode.day])
    assert np.flatnonzero(game.space.world.states["played"]).tolist() == [episode.target]
    assert game.advance(episode.day + 10).why == "answer" and game.waiting(seat)[0].kind == "appeal"
    assert saves.replay(saves.save(game, tmp_path / "taken.article4")).digest == game.digest()
