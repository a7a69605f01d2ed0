"""What a comparison says about defaults, references and measures that one scenario lacks."""

import pytest

from sim.cli import main
from sim.experiments.comparison.changes import scenario_changes
from sim.scenario.load import load

pytestmark = pytest.mark.extended


def test_a_default_is_named_by_its_value():
    usual = load("tutorial").scenario
    other = load("tutorial", (f"organisations.{usual.focus}.members.VAL.status=observer",)).scenario
    (there,), (back,) = scenario_changes(usual, other), scenario_changes(other, usual)
    assert there.text.endswith("from member to observer") and back.text.endswith("from observer to member")


def test_another_reference_is_at_most_one_change():
    changes = scenario_changes(*(load(name).scenario for name in ("preserved-ussr", "preserved-ussr-federation")))
    assert changes and not [one for one in changes if one.path.startswith("reference.") or "not set" in one.text]


def test_a_measure_of_one_scenario_is_reported(tmp_path, capsys):
    variant, out = tmp_path / "calm.yaml", tmp_path / "out"
    measure = "{title: Calm in Valden, unit: index, definition: at the end, expression: stability(VAL)}"
    variant.write_text(f"format: 3\nid: calm\ntitle: Calm\nextends: tutorial\nmeasures:\n  calm: {measure}\n")
    assert main(["compare", "tutorial", str(variant), "--runs", "2", "--partings", "0", "--tables", "--out", str(out)]) == 0
    assert main(["report", str(out)]) == 0
    for text in (capsys.readouterr().out, *((out / name).read_text("utf-8") for name in ("comparison.md", "report.html"))):
        assert "Measured only in calm" in text and "Calm in Valden" in text
