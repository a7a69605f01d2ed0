"""How long members stay, against a published table of the estimator."""

import numpy as np
import polars as pl
import pytest

from sim.experiments.batch.survival import _survival, membership_survival


def test_the_estimator_gives_the_published_shares():
    """Weeks of remission of leukaemia under 6-MP (Freireich and others 1963), the example of textbooks: 9 of 21 relapsed."""
    relapsed, cut_off = [6, 6, 6, 7, 10, 13, 16, 22, 23], [6, 9, 10, 11, 17, 19, 20, 25, 32, 32, 34, 35]
    found = {one.years: one for one in _survival(np.array(relapsed + cut_off), np.array([True] * 9 + [False] * 12))}
    shares = {6: 0.857, 7: 0.807, 10: 0.753, 13: 0.690, 16: 0.627, 22: 0.538, 23: 0.448}
    assert {week: round(found[week].share, 3) for week in shares} == shares
    assert found[10].at_risk == 15 and found[10].low == pytest.approx(0.753 - 1.96 * 0.0963, abs=2e-3)


def test_who_comes_back_begins_anew_and_who_is_in_at_the_end_is_cut_off():
    statuses = ["none", "member", "member", "none", "member"]
    series = pl.DataFrame({"seed": [1] * 5, "year": range(2000, 2005), "status_KAZ": statuses})
    first, second = membership_survival(series, "KAZ")
    assert (first.at_risk, first.left) == (2, 0) and (second.at_risk, second.left, second.share) == (1, 1, 0.0)
    with pytest.raises(ValueError, match="no state is called XYZ"):
        membership_survival(series, "XYZ")
