"""The crisis of a calendar in the window: the appeal, the reserves, the last vote, the terms, and the fight that is watched."""

import pytest
from calendar_game import ENEMIES, FIVE, FRIENDS, Play
from gui.stage import Stage

from sim.game.core.standing_orders import given
from sim.game.turns.table import Table
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.voting.council import blocker_text, rule_words
from sim.gui.screens.war.last_vote import BEAT, LastVote
from sim.gui.screens.war.relief import ReliefScene
from sim.gui.view_state import WAR

NEEDS_RULING = "organisations.PACT.charter.in_case_of.border=statement"


def test_the_crisis_asks_three_things_and_reveals_the_vote_with_the_pledges(monkeypatch):
    monkeypatch.setattr("sim.game.forecasting.crisis_outcomes.DRAWS", 4)
    table = Table.start(FIVE, "CEL", "eve", 1, ("decision",), overrides=[ENEMIES, NEEDS_RULING, "parameters.calendar_call=1"])
    while (answers := table.question.answers)[-1].category != "appeal":
        table.play(next((move for move in answers if move.option in ("pledge", "break")), "pass"))
    stage = Stage(lambda app: GameScreen(app, table.game), size=(1280, 720), nightly_orders=False)
    view, calendar = stage.app.top.view, stage.app.top.view.seen.calendar
    crisis = calendar.crisis()

    def run_until(reached) -> None:
        for _ in range(40):
            stage.step(seconds=0.25)
            if reached():
                return stage.step(count=2)
        raise AssertionError(stage.ui.dump())

    try:
        view.paused = False
        run_until(lambda: view.dialog == (WAR, ("appeal", crisis)))
        stage.key("escape")
        assert view.dialog is None and view.seen.wars.appeal() is not None
        stage.key("space")
        run_until(lambda: stage.has("What do you ask of your allies?"))
        stage.key("1")
        stage.key("return")
        run_until(lambda: stage.has("Do you call up the reserves?"))
        stage.click("summit.answer.reserves:some")
        stage.click("war.confirm")
        assert given(view.game, crisis, "CEL") == ["reinforce"] and stage.has("The General Staff commands this fight.")

        run_until(lambda: view.count is not None)
        broken = [calendar.say(ask.entry.title) for ask in calendar.asks() if ask.status == "broken"]
        assert broken and all(map(stage.has, broken)) and stage.has("YOU BROKE YOUR WORD")
        assert not any(map(stage.has, ("Votes no", "Blocked", "Threat", "Home", "Trust")))
        stage.step(seconds=BEAT)
        assert sum(note.id.startswith("war.ally.") and "%" not in note.text for note in stage.ui.notes) == 1
        stage.key("return")
        assert stage.has("Votes no") and stage.has("Claim rejected: blocked by an objection")
        stage.key("return")

        run_until(lambda: stage.has("Do you offer terms?"))
        stage.click("war.command")
        stage.until(lambda: stage.ui.place_of("operations.begin") is not None)
        assert stage.has("Without the ruling") and not stage.has("The council has yet to answer")
        stage.click("operations.staff")
        assert stage.ui.place_of("operations.command") is not None and view.running
        stage.app.settings.nightly_orders = True
        stage.step()
        assert not view.schedule.is_with_staff("CEL", crisis)
    finally:
        stage.app.close()


@pytest.mark.parametrize(("deterrence", "title"), [(0, "They have come"), (6, "The attacker backs down")])
def test_a_won_vote_follows_the_amended_rule_and_shows_the_troops_before_the_ending(monkeypatch, deterrence, title):
    monkeypatch.setattr("sim.game.forecasting.crisis_outcomes.DRAWS", 4)
    overrides = f"parameters.escalate_deterrence={deterrence}", "parameters.contribute_habit=4"
    play = Play(FRIENDS, NEEDS_RULING, *overrides).answer("summit:table:one-veto")
    while play.table.question.answers[-1].category != "appeal":
        play.table.play("pass")
    stage = Stage(lambda app: GameScreen(app, play.game), size=(1280, 720), nightly_orders=False)
    screen = stage.app.top
    view, rules, counted = screen.view, set(), {}
    try:
        view.paused = False
        for _ in range(200):
            stage.step(seconds=0.25)
            for motion in (view.motion(serial) for serial in view.motions()):
                rules |= {rule_words(motion.rule), blocker_text(view, motion)} if motion.matter == "use_of_force" else set()
            if isinstance(screen.war.scene, ReliefScene):
                break
            if isinstance(screen.war.scene, LastVote):
                counted[screen.war.scene.ruling.serial] = screen.war.scene.step
            if screen.war.scene is not None:
                stage.step(count=2, seconds=0.5)
                stage.key("1")
                stage.key("return")
        assert [*counted.values()] == ["ruling", "troops"]
        assert rules == {"2 nays block", "It takes 2 nays to block it. Veto: Ardia."}
        stage.step(count=3, seconds=0.5)
        sent = view.seen.relief.turning_point().contingents["ARD"]
        assert stage.app.top is screen and stage.has(title) and stage.has(f"{sent.troops:,.0f} soldiers") and not view.running
        assert view.game.is_over == bool(deterrence) == stage.has("Fenland withdraws because the council has voted troops")
        stage.key("return")
        stage.step(count=2)
        assert screen.war.relief is None and (stage.app.top is not screen) == view.game.is_over
    finally:
        stage.app.close()
