"""`check` reports a change that cannot affect a run, and counts garrisons as an army."""

from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended


def variant(folder: Path, world: str, effects: str, condition: str = "present(SIB)") -> Path:
    event = f'{{at: 2012-03-01, if: "{condition}", do: [{effects}]}}'
    (folder / "variant.yaml").write_text(f"format: 7\nextends: {world}\nevents:\n  change: {event}\n", encoding="utf-8")
    return folder / "variant.yaml"


def codes(path: Path) -> list[str]:
    return [one.fault.key for one in report(path).findings]


@pytest.mark.parametrize(
    ("world", "subjects"),
    [
        ("siberia", ["orientation: SIB", "lift: ETH", "cohesion: SAC", "channel: SAC", "arms_discount: SAC"]),
        ("siberia", ["security: NIC", "office: NIC", "independence: NIC"]),
        ("siberia\nremove: [patrons]", ["orientation: CUB"]),
    ],
)
def test_a_change_that_is_reported_really_changes_no_chronicle(tmp_path: Path, world: str, subjects: list[str]) -> None:
    chronicles = []
    for value in (0, 1):
        path = variant(tmp_path, world, ", ".join(f"set: {{{subject}, to: {value}}}" for subject in subjects))
        start = build(load(path))
        chronicles.append([Run(start, seed).finish()[0].tobytes() for seed in range(5)])
    assert codes(path).count("change-unread") == len(subjects)
    assert chronicles[0] == chronicles[1]


def test_a_change_that_a_rule_or_a_condition_reads_is_not_reported(tmp_path: Path) -> None:
    subjects = ("orientation: CUB", "lift: DOM", "cohesion: CSTO", "cohesion: SAC")
    effects = ", ".join(f"shift: {{{subject}, by: 0.2}}" for subject in subjects)
    assert codes(variant(tmp_path, "siberia", effects, "cohesion(SAC) > 0.5")) == []


@pytest.mark.parametrize(("men", "expected"), [(80_000, []), (8_000_000, ["absurd-strength", "attack-not-delivered"])])
def test_garrisons_count_as_an_army(tmp_path: Path, men: int, expected: list[str]) -> None:
    war = f"{{at: 1993-03-01, crisis: {{kind: aggression, target: UKR, by: UNI, men: {men}}}}}"
    (tmp_path / "war.yaml").write_text(f"format: 7\nextends: preserved-ussr\nevents:\n  war: {war}\n", encoding="utf-8")
    assert codes(tmp_path / "war.yaml") == expected
