"""`sim.lab` writes the page that the commands write, and a comparison displays its answer."""

from html import escape

import pytest

from sim import lab
from sim.experiments.batch.result_folders.own_page import is_own_page

pytestmark = pytest.mark.extended


def test_a_batch_has_its_page(tmp_path):
    lab.batch("tutorial", 3, out=tmp_path / "out", jobs=1)
    assert is_own_page(tmp_path / "out" / "report.html")


def test_a_comparison_has_its_page_and_displays_its_answer(tmp_path):
    comparison = lab.compare("tutorial", ballot=True, runs=3, seeds_parted=1, out=tmp_path / "out", jobs=1)
    assert is_own_page(tmp_path / "out" / "report.html")
    [line] = repr(comparison).splitlines()
    assert escape(line[-30:]) in comparison._repr_html_()
