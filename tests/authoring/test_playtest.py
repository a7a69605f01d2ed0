"""`check --runs` plays the seats, and reports cards that never come and goals that nothing decides."""

import json
from pathlib import Path

from game.cards.card_world import card, write_world

from sim.authoring.checks.check import report
from sim.cli.commands.check import trial_of

CODES = ("card-never-seen", "goal-always-won", "goal-never-won")


def play(path):
    found = report(path, (), trial_of(4, 1, quiet=True))
    return {one.fault.path[-1]: one.fault.message for one in found.findings if one.fault.key in CODES}, found.notes


def test_each_finding_has_its_reason_and_sample(tmp_path):
    cards = {
        "fine": card(rate=1, once=False, cooldown=1),
        "guarded": card("present(me) and left_alliance(GAM)"),
        "apart": card("month == 3 and fired(raid) and year == 2000"),
        "unheard": card(on={"what": "crisis_opened", "kind": "disaster"}),
        "skipped": card("not fired(early)", after="uprising"),
        "lonely": card(whom="host"),
        "unlucky": card(rate=1e-9),
    }
    found, notes = play(write_world(tmp_path, cards, goals=("flag(talked)", "present(ALF)", "ended(ALF)")))
    reasons = {
        "guarded": "`left_alliance(GAM)` never held on the first", "apart": "never held together", "unheard": "never matched",
        "skipped": "`not fired(early)` never held on its day", "lonely": "no state could be", "unlucky": "chance",
        "g1": "won in all", "g2": "won in none",
    }  # fmt: skip
    assert found.keys() == reasons.keys()
    assert all(words in found[name] and "4 games as BET (players: 1 idle" in found[name] for name, words in reasons.items())
    assert "played 4 games" in notes[-1]
    (tmp_path / "child.yaml").write_text("format: 4\nid: child\ntitle: Child\nextends: world.yaml\n", encoding="utf-8")
    assert play(tmp_path / "child.yaml") == ({}, ()), "inherited cards and goals are not played"


def test_an_event_that_only_a_card_causes_is_not_reported(tmp_path):
    path = Path(write_world(tmp_path, {"square": card(rate=1, once=False, cooldown=1)}))
    world, do = json.loads(path.read_text()), [{"message": {"text": "News."}}]
    world["bookmarks"]["start"]["seats"]["BET"]["goals"]["g0"]["at"] = "2000-02-02"
    world["events"] |= {
        "talks": {"when": "flag(talked)", "do": do},
        "accord": {"after": "talks", "delay": 20, "do": do},
        "blocked": {"after": "talks", "if": "ended(ALF)", "do": do},
    }
    path.write_text(json.dumps(world, indent=1))
    found = report(path, (), trial_of(4, 1, quiet=True)).findings
    assert {one.fault.path[1] for one in found if one.fault.key == "never-fires"} & {*world["events"]} == {"blocked"}


def test_the_runs_limit_the_games_and_a_seat_that_was_not_played_has_no_finding(tmp_path):
    path = Path(write_world(tmp_path, {}, goals=("present(ALF)",)))
    world = json.loads(path.read_text())
    seats = world["bookmarks"]["start"]["seats"]
    seats["GAM"] = seats["BET"]
    path.write_text(json.dumps(world, indent=1))
    for runs, states, note in ((7, ["BET"], "1 of 2 seats were not played: `--runs 8`"), (8, ["BET", "GAM"], "played 8 games")):
        found = report(path, (), trial_of(runs, 1, quiet=True))
        assert [one.fault.path[3] for one in found.findings if one.fault.key in CODES] == states
        assert note in found.notes[-1]


def test_an_event_is_not_reported_while_a_seat_whose_card_could_cause_it_is_unplayed(tmp_path):
    path = Path(write_world(tmp_path, {"square": card(rate=1, once=False, cooldown=1)}, goals=("present(ALF)",)))
    world = json.loads(path.read_text())
    seats = world["bookmarks"]["start"]["seats"]
    world["bookmarks"]["start"]["seats"] = {"GAM": seats["BET"], **seats}
    world["cards"]["square"]["seats"] = ["BET"]
    world["events"]["talks"] = {"when": "flag(talked)", "do": [{"message": {"text": "News."}}]}
    path.write_text(json.dumps(world, indent=1))
    found = report(path, (), trial_of(4, 1, quiet=True))
    assert "1 of 2 seats were not played" in found.notes[-1]
    assert not [one for one in found.findings if one.fault.path[:2] == ("events", "talks")]
