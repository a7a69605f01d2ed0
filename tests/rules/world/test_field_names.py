"""The names of fields, which plain Python reads from a NumPy record that has attributes of its own."""

import numpy as np

from sim.rules.world.layout import WORLD
from sim.rules.world.parameters import SETTING


def test_no_field_is_called_like_an_attribute_of_a_record():
    record = np.recarray((1,), dtype=[("a", "i8")])[0]
    taken = {name for name in dir(record) if name != "a"}
    assert [(table.name, field.name) for table in (*WORLD, *SETTING) for field in table.fields if field.name in taken] == []
