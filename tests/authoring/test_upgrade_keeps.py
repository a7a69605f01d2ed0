"""`upgrade` keeps the comments, anchors and aliases of every older format, in every style, and with them the meaning."""

import re
from pathlib import Path

import pytest
import yaml

from sim.authoring.upgrade import upgraded, write_all
from sim.cli import main
from sim.scenario.load import load
from sim.scenario.migration import upgrade
from sim.scenario.migration.rewrite_keys import COMPARED_RUNG
from sim.scenario.migration.rewriting import with_edits
from sim.scenario.models.rungs import WRITTEN
from sim.scenario.reader.strict_yaml import read_text

pytestmark = pytest.mark.extended

RELEASED = Path(__file__).parents[1] / "released"
HEAD = """\
id: old
title: Old
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
states:
  ALF: {name: Alfa, capital: {latitude: 50, name: A, longitude: 30}, population: 9000000, gdp: 9000000000, active_military: 900}
  BET: {name: Beta, capital: {name: B, longitude: 35, latitude: 50}, population: 9000000, gdp: 9000000000, active_military: 900}
organisations:
  PACT:
    name: The Pact
    leading: ALF
    members: {ALF: {}, BET: {}}
"""
LAW = """\
    charter:
      instruments: [consultation, statement, material_aid]
      scope: [external, internal]
      notice_months: 12
      chair_months: 12
      articles: {exit: "Article 9, #2"}
      council:
        statement: {rule: simple_majority}
        aid: {rule: simple_majority}
        membership: {rule: qualified_majority, majority: 0.75, quorum: 0.75}
events:
  reform:
    at: 2001-01-01
    do:
      - amend: {organisation: PACT, set: {scope: [external, internal], notice_months: 3}, council: {aid: {rule: unanimity}}}
      - amend: {organisation: PACT, set: {tasks: [guard]}}
expect:
  wide: {share: fired(reform), at_least: 0, set: [organisations.PACT.charter.council.aid.rule=unanimity, focus=PACT]}
"""
GAME = """\
    charter: {ladder: [statement, aid], in_case_of: {attack: aid}}
history: living
events:
  riot: {at: 2000-03-01, requires: year > 1999, crisis: {kind: unrest, target: BET}}
bookmarks:
  start: {day: 2000-01-01, until: 2000-12-31, title: T, line: L, story: S, heat: 3,
          seats: {BET: {line: L, aims: {calm: {title: T, level: home, at_least: 40, day: 2000-12-01, won: W, lost: L}}}}}
cards:
  gate:
    past: {member: true, dead: 3}
    bookmark: start
    seats: [BET]
    when: year > 1999
    calls: home
    place: capital
    speaker: {office: minister}
    title: T
    text: T
    stake: S
    answers:
      a: {title: A, works: {says: A., season: 2}}
      b: {title: B, past: {member: true, dead: 3}, works: {says: B., do: [{shift: {stability: BET, by: 0.1}}]}}
    leave: {says: C.}
"""
OLD = {"1": f"format: 1\n{HEAD}{LAW}", "2": f"format: 2\n{HEAD}{GAME}", "3": f"format: 3\n{HEAD}{GAME}"}
WORLDS = ("ad70412/worlds/two-rivers.yaml", "ad70412/worlds/my-world/scenario.yaml", "e06bd7f/worlds/my-world/scenario.yaml")
OLD |= {name: (RELEASED / name).read_text(encoding="utf-8") for name in WORLDS}
CASES = [pytest.param(name, marks=[pytest.mark.extended] if name in WORLDS else []) for name in OLD]


class AnchoringDumper(yaml.SafeDumper):
    """Gives an anchor to every node, also to those without an alias."""

    def anchor_node(self, node):
        super().anchor_node(node)
        self.anchors[node] = self.anchors[node] or self.generate_anchor(node)


def restyle(text, is_flow, anchors):
    """Write a file in one style, with one value a line. With `anchors`, every repeated key or value is an alias."""
    seen = {}

    def share(node):
        if isinstance(node, yaml.ScalarNode):
            node.style = '"' if node.style or re.search(r"[^\w .-]", node.value) else None
            content = (node.style, node.value)
        else:
            node.flow_style = is_flow
            node.value = [tuple(map(share, item)) if isinstance(item, tuple) else share(item) for item in node.value]
            content = (node.id, *node.value)
        return seen.setdefault(content, node) if anchors else node

    dumper = AnchoringDumper if anchors else yaml.SafeDumper
    text = yaml.serialize(share(yaml.compose(text)), Dumper=dumper, width=10**9, allow_unicode=True)
    commas = (token.end_mark.index for token in yaml.scan(text) if isinstance(token, yaml.FlowEntryToken))
    return with_edits(text, ((offset, "", "\n ") for offset in commas))


def with_comments(text):
    """Put a comment of its own above and after every line, with characters that could be taken for YAML."""
    lines = enumerate(text.splitlines())
    return "".join(
        f"# above {number}: it's &x,\n{line} # after {number} \"granted(a) > 'material_aid',\n" for number, line in lines
    )


def meaning_of(path):
    """Return a loaded scenario without what an upgrade only spells differently."""
    scenario = load(path).scenario
    guards = [sorted((part.guard or "").split(" and ")) for card in scenario.cards.values() for _, part in card.list_guarded()]
    text = scenario.model_dump_json(exclude={"reference", "cards"}) + str(guards)
    return COMPARED_RUNG.sub(lambda match: match[0].removesuffix(match[1]) + WRITTEN[match[1]], text)


def upgrade_file(path, text):
    """Upgrade a text, check that it means the same, and return the new text with the warnings."""
    path.write_text(text, encoding="utf-8")
    before = meaning_of(path)
    (file,) = upgraded(str(path))
    write_all([file])
    assert meaning_of(path) == before
    assert not upgraded(str(path))
    return file.after, file.warnings


@pytest.mark.parametrize("anchors", [False, True], ids=["plain", "anchors"])
@pytest.mark.parametrize("is_flow", [False, True], ids=["block", "flow"])
@pytest.mark.parametrize("name", CASES)
def test_every_comment_stays_and_every_anchor_stays_or_is_reported(tmp_path, name, is_flow, anchors):
    path = tmp_path / "old.yaml"
    path.write_text(OLD[name], encoding="utf-8")
    expected = read_text(upgraded(str(path))[0].after, "expected").data
    old = with_comments(restyle(OLD[name], is_flow, anchors))
    new, warnings = upgrade_file(path, old)
    comments = re.compile(r"# (?:above|after) .*")
    assert sorted(comments.findall(new)) == sorted(comments.findall(old))
    reported = {name for warning in warnings for name in re.findall(r"&(id\d+)", warning.message)}
    uses = ([use for use in re.findall(r"[&*](id[\w-]+)", text) if use not in reported] for text in (old, new))
    assert sorted(next(uses)) == sorted(next(uses))
    if not is_flow:  # a flow list keeps an amendment that no longer has an effect
        assert read_text(new, "new").data == expected


@pytest.mark.parametrize(
    ("number", "changes", "kept"),
    [
        ("1", {"statement: {": "statement: &easy {", "aid: {rule: simple_majority}": "aid: *easy"}, ["&easy majority", "*easy"]),
        ("1", {"notice_months: 12": "notice_months: &year 12", "chair_months: 12": "chair_months: *year"}, ["&year 12", "*year"]),
        ("1", {"charter:": "charter: &law  # ours"}, ["charter: &law  # ours\n"]),
        ("1", {"council:\n": "council: &votes\n"}, ["votes: &votes"]),
        (
            "3",
            {"latitude: 50,": "latitude: &north 50,", "latitude: 50}": "latitude: *north}"},
            ["[30, &north 50]", "[35, *north]"],
        ),
        ("3", {"format: 3": "format: &three 3", "heat: 3": "heat: *three"}, ["format: &three 9", "difficulty: hard"]),
        ("3", {"when: year > 1999": "when: >- # why\n      year > 1999"}, ["    # why\n    if: "]),
    ],
)
def test_an_anchor_follows_its_setting(tmp_path, number, changes, kept):
    old = OLD[number]
    for before, after in changes.items():
        old = old.replace(before, after, 1)
    new, _ = upgrade_file(tmp_path / "old.yaml", old)
    assert [text for text in kept if text not in new] == []


def test_an_alias_that_must_be_written_out_is_reported_at_its_anchor(tmp_path):
    old = OLD["3"].replace("heat: 3", "heat: &three 3").replace("at_least: 40", "at_least: *three")
    new, (warning,) = upgrade_file(tmp_path / "old.yaml", old)
    assert "difficulty: &three hard" in new and "*three" not in new
    assert warning.key == "alias-expanded" and warning.source_line[warning.place.column - 1 :].startswith("&three")


@pytest.mark.parametrize("paths", [["events.reform", "organisations.PACT.charter.tasks"], ["organisations.PACT.charter.tasks"]])
def test_comments_stay_in_a_list_that_loses_items(tmp_path, paths):
    (tmp_path / "base.yaml").write_text(OLD["1"].partition("expect:")[0], encoding="utf-8")
    items = "".join(f"- {path}\n" for path in paths)
    old = with_comments(f"format: 1\nid: mod\ntitle: Mod\nextends: base.yaml\nremove:\n{items}")
    new, _ = upgrade_file(tmp_path / "mod.yaml", old.rstrip())
    assert new.count("#") == old.count("#") and "tasks" not in new


def test_a_file_is_left_alone_rather_than_lose_a_comment(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(upgrade, "apply_keeping_comments", with_edits)
    path = tmp_path / "old.yaml"
    old = OLD["3"].replace("{member: true,", "{member: true, # of the Pact\n     ", 1)
    path.write_text(old, encoding="utf-8")
    assert main(["upgrade", str(path)]) == 1
    assert "# of the Pact" in capsys.readouterr().err
    assert path.read_text(encoding="utf-8") == old
