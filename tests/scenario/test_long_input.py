"""Input at or beyond a limit is handled in linear time. With a quadratic pattern, each of these takes minutes."""

import pytest

from sim.authoring.table_import.codes import normal_code
from sim.scenario.load import examine
from sim.scenario.presumptions import COUNT
from sim.scenario.reader.amount_suggestions import cut_number, days_meant, number_meant
from sim.scenario.record.record_values import _SEPARATOR
from sim.utils.escaping import single_line
from sim.utils.time_limit import time_limit

pytestmark = pytest.mark.extended

LENGTH = 300_000
PATIENCE = 20
"""Seconds. This stops a hang; the work takes well under one."""
CASES = {
    "code": lambda: normal_code("0" * LENGTH + "x").endswith("0x"),
    "line": lambda: single_line(" " * LENGTH + "a \t\n b").endswith(" a b"),
    "period": lambda: days_meant("a" * LENGTH + "!") is None and days_meant("9" * 400 + " weeks") is None,
    "amount": lambda: number_meant("1" + " " * LENGTH + "!") is None,
    "cut number": lambda: cut_number("111," * LENGTH + "x", 4 * LENGTH + 1) is None,
    "count": lambda: COUNT.search("111," * LENGTH) is None,
    "list of states": lambda: len(_SEPARATOR.split("A," * 20_000 + "A" * LENGTH)) == 20_001,
}


@pytest.mark.parametrize("case", CASES)
def test_a_long_text_is_scanned_once(case):
    with time_limit(PATIENCE):
        assert CASES[case]()


@pytest.mark.parametrize("repeated", ["<!--", "<?xml"])
def test_a_long_unfinished_flag_is_refused(repeated, tmp_path):
    (tmp_path / "flag.svg").write_text(f"<svg>{repeated * LENGTH}", encoding="utf-8")
    text = "format: 3\nid: mod\nextends: tutorial\nstates: {RUS: {flag: {picture: flag.svg}}}\n"
    (tmp_path / "scenario.yaml").write_text(text, encoding="utf-8")
    with time_limit(PATIENCE):
        assert any("invalid SVG" in fault.message for fault in examine(tmp_path).faults)


def test_a_long_chain_of_parents_is_not_followed_to_its_end(tmp_path):
    for number in range(30):
        (tmp_path / f"m{number}.yaml").write_text(f"format: 3\nid: m{number}\nextends: m{number + 1}.yaml\n", encoding="utf-8")
    assert [fault.key for fault in examine(tmp_path / "m0.yaml").faults] == ["too-many-layers"]
