"""A batch's answer fits one screen and is true of its runs, and its page never costs a file or the results."""

import io
import json
import re
import shlex
import sys
from html import unescape
from pathlib import Path

import pytest
from answer_checks import assert_true_of_the_tables, page_text, screen

from sim.cli import batch_answers as answers
from sim.cli import main
from sim.cli.commands.scenarios import FEATURED
from sim.cli.layout.answers import answer_lines
from sim.experiments.batch.answers.parts import Answer, End, Member, Share
from sim.experiments.comparison.batch_answer import answer_of
from sim.experiments.drivers import result_page
from sim.game.core.setup import Setup
from sim.game.watch.history import History
from sim.scenario.reader.discovery import shipped

OUT = Path("out")
WAR = {"at": "2001-05-01", "crisis": {"kind": "aggression", "target": "VAL", "by": "ESK", "men": 9000}}
INVASION = {"at": "2023-05-01", "crisis": {"kind": "aggression", "target": "TJK", "by": "AFG", "men": 20000}}
SHIRKER = """
from sim.model import State

class Shirker(State):
    decides = ("vote", "contribute")

    def decide(self, decision):
        return "yes" if decision.kind == "vote" else "no" if "no" in decision.options else None
"""
MARKUP = "<script>alert(1)</script> [bold]{0} *x*"


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(**keys):
    Path("mine.yaml").write_text(json.dumps({"format": 6, **keys}), encoding="utf-8")
    return "mine.yaml"


def alliance_of(count, events):
    """Write a world without flags, whose first state is outside an alliance of all the others."""
    size = {"population": 5e6, "gdp": 2e10, "active_military": 30_000}
    states = {f"S{n}": {"name": f"Land {n}", "capital": {"name": "Town", "at": [n / 4, 45]}, **size} for n in range(count + 1)}
    pact = {
        "name": "The Pact",
        "leading": "S1",
        "in_force": "2000-01-01",
        "members": {state: {"dues_share": 1 / count} for state in [*states][1:]},
    }
    pact["charter"] = {"ladder": ["statement", "defence"], "in_case_of": {"attack": "defence"}}
    span = {"from": "2001-01-01", "to": "2002-12-31"}
    return write(id="mine", title="Mine", span=span, focus="PACT", states=states, organisations={"PACT": pact}, events=events)


@pytest.mark.extended(but=["tutorial"])
@pytest.mark.parametrize("scenario", shipped())
def test_the_answer_of_a_shipped_scenario_is_true(scenario, capsys):
    printed = screen(capsys, "batch", scenario, "--runs", 12)
    own, shown = assert_true_of_the_tables(OUT), answer_of(OUT, json.loads((OUT / "summary.json").read_bytes()))
    assert shown.sentence in printed and (shown != own) == bool(own.parent)  # a variant is answered against its parent
    assert not set(json.loads((OUT / "summary.json").read_bytes())["names"]["states"]) & set(re.findall(r"\w+", printed))


@pytest.mark.parametrize("runs", [1, 30])
def test_an_added_crisis_is_answered_in_four_steps(runs, capsys):
    printed = screen(capsys, "batch", write(extends="tutorial", events={"war": WAR}), "--runs", runs)
    answer = assert_true_of_the_tables(OUT)
    assert answer.figures[0].step == "Appeal" and answer.figures[-1].step == "Outcome" and not answer.crises
    assert "The crisis: Eskaria attacks Valden, 2001." in printed and ("One run says nothing" in printed) == (runs == 1)


@pytest.mark.extended
def test_the_answer_and_explain_say_who_stays_at_home(capsys):
    Path("shirker.py").write_text(SHIRKER, encoding="utf-8")
    world = write(format=8, extends="real-timeline", start="2023-03-01", events={"war": INVASION})
    agents = ("--agents", "shirker.py:Shirker")
    printed = screen(capsys, "batch", world, *agents, "--runs", 10)
    assert re.search(r"granted but never comes in [^:]*: Russia and \d others stay at home", printed)
    assert main(["explain", world, "war", *agents, "--seed=1"]) == 0
    assert re.search("after all: Russia, [^:]* stay at home", " ".join(capsys.readouterr().out.split()))


def test_a_reason_names_its_vote_and_a_toll_stays_on_one_line():
    ballots = [Share("yes", 0.3, "good"), Share("abstains", 0.7, "nothing")]
    member = Member("VAL", "Valden", ballots, "abstains: it wants no quarrel with Eskaria, its neighbour", 0.5, 1000)
    end = End(
        "Without troops (1,000 runs)", [Share("government falls", 0.5, ""), Share("front freezes", 0.5, "")], "about 900 dead"
    )
    lines = [line.text for line in answer_lines(Answer("Question", "Answer", members=[member], ends=[end]))]
    head, row, rest = lines[4:7]
    assert row.index("70 %") == head.index("abstain") and rest.index(rest.strip()) == row.index("abstains:")
    assert "  about 900 dead" in lines


def test_an_error_stream_that_is_a_file_stays_empty(capsys):
    assert main(["batch", "tutorial", "--runs", "2", "--jobs", "1", "--out", "out"]) == 0
    assert "merging" not in capsys.readouterr().err


@pytest.mark.parametrize(("members", "target"), [(2, None), (2, "S0"), (40, "S2")], ids=["no crisis", "no appeal", "40 members"])
def test_a_world_at_the_edges(members, target, capsys):
    crisis = {"kind": "aggression", "target": target, "by": "S1" if target == "S0" else "S0", "men": 9000}
    events = {"war": WAR | {"crisis": crisis}} if target else {}
    printed = screen(capsys, "batch", alliance_of(members, events), "--runs", 8)
    answer = assert_true_of_the_tables(OUT)
    assert ("No state asks" in printed) == (target != "S2") and 'class="flag' not in (OUT / "report.html").read_text("utf-8")
    if members == 40:
        assert len(answer.crises[0].members) == 39
        assert "more members" in screen(capsys, "batch", "mine.yaml", "--runs", 8, "--fresh", "--set", "events.war.title=War")


@pytest.mark.parametrize("title", [MARKUP, "Long " * 38, "戦" * 150], ids=["markup", "long", "wide"])
@pytest.mark.parametrize("crises", [1, 2])
def test_a_title_stays_text_and_leaves_room_for_the_answer(title, crises, capsys):
    events = {f"war{n}": WAR | {"title": title, "at": f"2001-0{2 + 5 * n}-01"} for n in range(crises)}
    printed = screen(capsys, "batch", write(extends="tutorial", title=title, events=events), "--runs", 4)
    assert title[:30] in printed and "sends troops" in printed and "4 runs" in printed and title[:30] in page_text(OUT)
    assert all("<script" not in (OUT / name).read_text("utf-8") for name in ("report.html", "summary.md"))


def test_a_change_without_a_crisis_is_described_and_its_comparison_runs(capsys):
    leaves = {"at": "2000-11-01", "do": [{"leave": {"organisation": "COMPACT", "state": "COS"}}]}
    printed = screen(capsys, "batch", write(extends="tutorial", events={"x": leaves}), "--runs", 6)
    assert assert_true_of_the_tables(OUT).changed.startswith("Changed: Costerra leaves") and "Changed: Costerra leaves" in printed
    assert main([*re.search(r"article4 (compare \S+ \S+)", printed)[1].split(), "--runs", "2", "--quiet"]) == 0


@pytest.mark.extended
@pytest.mark.parametrize("scenario", ["real-timeline", "siberia", "preserved-ussr", "mine.yaml"])
def test_the_seeds_of_the_page_show_what_it_says(scenario, capsys):
    write(extends="tutorial", events={"war": WAR})
    screen(capsys, "batch", scenario, "--runs", 80)
    examples = re.findall(r"<dt>(.*?)</dt><dd><code>(article4 watch.*?)</code>", (OUT / "report.html").read_text("utf-8"))
    titles = json.loads((OUT / "summary.json").read_bytes())["names"]["events"]
    assert len(examples) == 2
    for text, command in examples:
        _, _, world, _, seed = shlex.split(unescape(command))
        history = History(Setup(world, int(seed)))
        events = {history.names.event(event) for event, title in titles.items() if f"“{title}”" in unescape(text)}
        crises = [history.morning(one.day + 1).space.world.crises for one in history.episodes]
        serials = {int(row["serial"]) for table in crises for row in table if row["event"] in events}
        shown = {(bool(one.helpers), one.appeal is None) for one in history.episodes if one.serial in serials}
        assert ("no troops come" not in text, "no appeal" in text) in shown


def test_no_seed_is_named_that_watch_would_show_otherwise(capsys):
    screen(capsys, "batch", write(extends="tutorial", events={"war": WAR}), "--runs", 4, "--uncertain", "coding")
    assert "article4 watch" not in page_text(OUT)


def test_a_page_is_replaced_only_while_it_is_the_commands_own(capsys):
    page = OUT / "report.html"
    for runs in (2, 3):
        screen(capsys, "batch", "tutorial", "--runs", runs, "--fresh")
    assert "3 runs" in page_text(OUT) and "2 runs" in page_text(OUT / "earlier-results/1")
    page.write_bytes(edited := page.read_bytes().replace(b"<main>", b"<main>My note"))
    screen(capsys, "batch", "tutorial", "--runs", 3)
    assert page.read_bytes() == edited
    screen(capsys, "batch", "tutorial", "--runs", 4, "--fresh")
    assert (OUT / "earlier-results/2/report.html").read_bytes() == edited and "4 runs" in page_text(OUT)


@pytest.mark.parametrize("obstacle", ["file", "folder", "full disk"])
def test_a_page_that_cannot_be_written_costs_only_a_warning(obstacle, capsys, monkeypatch):
    def fail(*_):
        raise OSError(28, "No space left on device")

    OUT.mkdir()
    if obstacle == "file":
        (OUT / "report.html").write_text("mine")
    elif obstacle == "folder":
        (OUT / "report.html").mkdir()
    else:
        monkeypatch.setattr(result_page, "write_atomically", fail)
    assert main(["batch", "tutorial", "--runs", "2"]) == 0
    printed = capsys.readouterr()
    assert "report.html was not written" in printed.err and "report.html" not in printed.out and (OUT / "card.json").is_file()
    assert obstacle != "file" or (OUT / "report.html").read_text() == "mine"


def test_merged_partitions_answer_the_authors_question(capsys):
    write(extends="tutorial", events={"war": WAR})
    for part in ("1/2", "2/2"):
        assert main(["batch", "mine.yaml", "--runs", "4", "--shard", part]) == 0
    assert not [*OUT.rglob("report.html")] and main(["merge", "out"]) == 0
    assert "The crisis: Eskaria" in capsys.readouterr().out and assert_true_of_the_tables(OUT).figures[0].step


def test_a_terminal_without_unicode_gets_plain_bars(capsys, monkeypatch):
    screen(capsys, "batch", write(extends="tutorial", events={"war": WAR}), "--runs", 4)
    monkeypatch.setattr(sys, "stdout", stream := io.TextIOWrapper(io.BytesIO(), "cp1252"))
    answers.print_batch(OUT, json.loads((OUT / "summary.json").read_bytes()), None)
    assert re.search(r"Appeal +[#.]{10}", stream.buffer.getvalue().decode("ascii"))


@pytest.mark.extended
def test_the_list_of_scenarios_leads_with_the_start_screen_and_fits_one_screen(capsys, monkeypatch):
    from sim.gui.screens.flow.featured_starts import TUTORIAL, featured_starts

    monkeypatch.delenv("COLUMNS", raising=False)
    assert main(["scenarios"]) == 0
    assert {line.split()[0] for line in capsys.readouterr().out.splitlines() if line[:1].strip()} == {*shipped()}
    monkeypatch.setenv("COLUMNS", "80")
    assert main(["scenarios"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert len(lines) <= 24 and max(map(len, lines)) <= 80 and {*shipped()} <= {*re.findall(r"[\w-]+", " ".join(lines))}
    assert {*[*FEATURED.values()][1]} == {TUTORIAL, *(start.world.id for start in featured_starts())}


@pytest.mark.extended
def test_a_request_that_is_dropped_before_a_vote_still_has_its_objector(capsys):
    joins = {"at": "2018-04-01", "do": [{"join": {"organisation": "CSTO", "state": "IRN"}}]}
    war = {"at": "2018-05-01", "crisis": {"kind": "aggression", "target": "IRN", "by": "USA", "men": 200_000}}
    printed = screen(
        capsys, "batch", write(extends="real-timeline", start="2018-03-01", events={"a": joins, "b": war}), "--runs", 20
    )
    assert_true_of_the_tables(OUT)
    assert re.search("dropped before a vote, as Russia objects, with . others: it fears being drawn into the war", printed)
