"""Arrays that NumPy has saved are read without it as it reads them, or not at all."""

import zipfile

import numpy as np
import pytest

from sim.system.arrays import arrays_in


@pytest.mark.parametrize(
    "saved",
    [np.array([[1, -2], [3, 4]], "<i2"), np.arange(9, dtype="<i4"), np.array(0.01), np.array(["Türkiye", "", "Cuba"])],
    ids=lambda saved: saved.dtype.str,
)
def test_an_array_is_read_as_it_was_saved(saved, tmp_path):
    np.savez_compressed(tmp_path / "some.npz", one=saved)
    (found,) = arrays_in(tmp_path / "some.npz", "one")
    assert [*found] == saved.ravel().tolist()


@pytest.mark.parametrize("saved", [np.ones((2, 3), "<i2").T, np.ones(2, ">i2"), np.ones(2, "<f4"), np.array([{}])])
def test_an_array_of_another_kind_or_order_is_refused(saved, tmp_path):
    np.savez(tmp_path / "some.npz", one=saved)
    with pytest.raises(ValueError, match="no array"):
        arrays_in(tmp_path / "some.npz", "one")


def test_an_array_that_is_cut_short_is_refused(tmp_path):
    np.save(tmp_path / "one.npy", np.ones(4, "<i4"))
    with zipfile.ZipFile(tmp_path / "some.npz", "w") as archive:
        archive.writestr("one.npy", (tmp_path / "one.npy").read_bytes()[:-4])
    with pytest.raises(ValueError, match="not as long"):
        arrays_in(tmp_path / "some.npz", "one")
