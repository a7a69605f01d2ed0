"""Named endings, indicators and forced or recorded choices, and the errors in the sections about resources."""

from datetime import date

import polars as pl
import pytest
from resource_world import ARMY, SEA, WORLD, Run, errors

from sim import lab
from sim.cli import main
from sim.experiments.batch.render import endings_of
from sim.game.session import Game
from sim.gui.screens.flow.ending_briefs import headline_words
from sim.scenario.build import build
from sim.scenario.evaluate import Expression, read_out
from sim.scenario.load import load, load_text
from sim.scenario.record.replay_record import as_recorded

FORK = """events:
  fork:
    at: 2000-02-01
    do:
      - choice:
          state: BIG
          title: Which way?
          recorded: stay
          options:
            stay: {title: Stay}
            close: {title: Close, do: [{set: {flag: shut, to: true}}]}
            never: {title: Never, condition: "year > 2050"}
"""
ENDINGS = """
endings:
  closed: {title: Closed, text: The canal is shut., condition: "flag(shut)"}
  united: {title: United, condition: "members(PACT) >= 1"}
  other: {title: Other}
"""
INDICATORS = """
indicators:
  convoys: {label: Convoys, expression: "lift_free(me)", out_of: "lift(me)", states: [BIG], warn_below: 2}
  canal: {label: Canal open, expression: "route_open(canal)"}
"""


@pytest.fixture
def file(tmp_path):
    (tmp_path / "world.yaml").write_text(WORLD + SEA + ENDINGS + INDICATORS + FORK)
    return tmp_path / "world.yaml"


def chosen(option: str, seed: int) -> float:
    return Run(FORK + (f"choices: {{fork: {option}}}\n" if option else ""), seed=seed).until("2000-03-01")["chosen(fork)"]


def test_the_first_match_is_the_ending():
    run = Run(ENDINGS, "{set: {flag: shut, to: true}}")
    assert [run[f"ending({name})"] for name in ("closed", "united", "other")] == [0, 1, 0]
    run.until("2000-02-01")
    assert run["1 < 2 and ending(closed) and not (ending(united) or ending(other))"]
    assert read_out(run.start, run.world).ending == "closed"


def test_a_forced_option_is_taken_whenever_it_is_available():
    assert [{chosen(option, seed) for seed in range(8)} for option in ("", "close", "never")] == [{1, 2}, {2}, {1, 2}]


def test_history_as_recorded_takes_the_recorded_option():
    for option, number in (("stay", 1), ("close", 2)):
        start = build(load_text(WORLD + FORK.replace("recorded: stay", f"recorded: {option}"), "test.yaml"))
        later = as_recorded(start, (), date(2000, 3, 1))
        assert Expression(start.scenario, start.names, "chosen(fork)").value(later.space.world) == number


def test_run_prints_the_ending_and_follows_set_and_the_record(file, capsys):
    assert main(["run", str(file), "--set", "choices.fork=close"]) == 0
    assert "2004-12-31  Ending: Closed. The canal is shut." in capsys.readouterr().out
    assert main(["run", str(file), "--from", "2001-01-01", "--as-recorded"]) == 0
    assert "Ending: United" in capsys.readouterr().out


def test_a_batch_reports_the_share_of_each_ending(file, tmp_path):
    results = lab.batch(file, runs=20, out=tmp_path / "out", jobs=1)
    runs = pl.read_parquet(tmp_path / "out" / "runs.parquet")
    shares = {entry["name"]: entry["value"] for entry in results.summary["endings"]}
    assert shares == {name: (runs["ending"] == name).mean() for name in ("closed", "united", "other")}
    assert 0 < shares["closed"] == runs["ending_closed"].mean() < 1
    assert [row[0] for row in endings_of(results.summary).rows] == ["Closed", "United", "Other"]


def test_a_game_shows_indicators_and_is_named_after_its_ending(file):
    game = Game.start(str(file), overrides=("choices.fork=close",))
    convoys, canal = game.indicators("BIG")
    assert (convoys.value, convoys.out_of, convoys.is_low, canal.is_truth) == (1, 4, True, True)
    assert ([one.name for one in game.indicators("ISL")], game.named_ending) == (["canal"], None)
    while not game.is_over:
        game.advance(date(2005, 1, 1))
    headline, words = headline_words(game, "BIG")
    assert headline == "Closed" and words.startswith("The canal is shut.")


@pytest.mark.extended
def test_a_variant_tries_its_own_endings_first_and_inherits_the_rest():
    own = "format: 3\nid: own\ntitle: Own\nextends: real-timeline\nendings: {mine: {title: Mine, condition: 'year > 1'}}\n"
    assert [*load_text(own, "own.yaml").scenario.endings] == ["mine", *load("real-timeline").scenario.endings]


def test_an_inherited_ending_goes_with_the_state_that_it_names(tmp_path):
    (tmp_path / "parent.yaml").write_text(WORLD + ENDINGS.replace("flag(shut)", "present(NEW)"))
    (tmp_path / "child.yaml").write_text("format: 3\nid: child\ntitle: Child\nextends: parent.yaml\nremove: [states.NEW]\n")
    assert [*load(str(tmp_path / "child.yaml")).scenario.endings] == ["united", "other"]


@pytest.mark.parametrize(
    ("ending", "cause"),
    [
        ("last: {title: Last, condition: 'year < 2003'}", "cannot be true on 2004-12-31"),
        ("last: {title: Last, condition: 'flag(shut) and members(PACT) > 2'}", "the earlier ending closed always matches first"),
    ],
)
def test_check_reports_an_ending_that_can_never_hold(tmp_path, capsys, ending, cause):
    text = WORLD + FORK + ENDINGS.replace("other: {title: Other}", ending)
    (tmp_path / "world.yaml").write_text(text)
    main(["check", str(tmp_path / "world.yaml")])
    printed = " ".join("".join(capsys.readouterr()).split())
    assert f"world.yaml:{len(text.splitlines())}:3" in printed and cause in printed and "[ending-never-holds]" in printed


@pytest.mark.parametrize(
    ("sections", "cause", "remedy"),
    [
        (SEA.replace("[PAN]", "[PAM]"), 'routes.canal.through.0: there is no state "PAM"', "PAN"),
        (SEA.replace("stock: cay-fuel", "stock: cay-fule"), 'there is no stock "cay-fule"', "cay-fuel"),
        (SEA.replace("to: CAY, lift", "to: PAN, lift"), "no route links BIG with PAN", "add one under `routes`"),
        (SEA + "  back: {name: Sugar, from: ISL, lift: 1}\n", "ISL has no lift", "write `lift:`"),
        (SEA.replace("flag(shut)", "route_open(cap)"), 'there is no route "cap"', "cape"),
        (SEA.replace("amount: 2", "amount: 5"), "exceeds capacity", "raise"),
        (ARMY.replace("budgets:\n", "budgets:\n  own: {name: Own, payer: UNI}\n"), "UNI already holds", "combine"),
        (ARMY + "events: {go: {at: 2001-01-01, do: [{garrison: {id: nort, payer: BIG}}]}}\n", 'no garrison "nort"', "north"),
        ("disputes: {line: {between: [UNI, BIG]}}\n", "UNI is a government without territory", "territory: false"),
        (FORK + "choices: {fork: clos}\n", 'no option "clos"', "close"),
        (FORK.replace("recorded: stay", "recorded: go"), "not an option", "stay, close, never"),
        (ENDINGS + "expect: {often: {share: ending(close), at_least: 0.1}}\n", 'there is no ending "close"', "closed"),
        (ENDINGS.replace("flag(shut)", "ending(other)"), "cannot refer to an ending", "reorder"),
        ("indicators: {fuel: {label: Fuel, expression: stock(oil)}}\n", 'there is no stock "oil"', "unknown-stock"),
    ],
)
def test_bad_input_has_a_place_a_cause_and_a_remedy(sections, cause, remedy):
    (error,) = errors(sections)
    assert error.startswith("test.yaml:") and cause in error and remedy in error
