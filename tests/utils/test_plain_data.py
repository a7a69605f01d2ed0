"""Plain data gives back equal objects, and cannot name anything but the program's data classes."""

import marshal
from datetime import date
from pathlib import Path

import numpy as np
import pytest

from sim.scenario.errors import Diagnostic, SourceLocation
from sim.scenario.models.common import Coded
from sim.utils.plain_data import Adapter, from_plain_data, to_plain_data

PLACE = SourceLocation("a.yaml", 1, 2)


def restored(value, adapters=None):
    return from_plain_data(to_plain_data(value, adapters or {}), adapters or {})


@pytest.mark.parametrize(
    "value",
    [
        None,
        {"a": [1, 2.0, True, b"x", (None,)], ("b", 1): frozenset("c")},
        {date(2020, 9, 27): Path("a/b"), PLACE: [PLACE, (PLACE,)]},
        {date(2020, 9, 27)},
        Diagnostic("warning", "key", PLACE, "message", path=("a", 0)),
        [Coded(value=1.0, range=(0.0, 2.0))],
    ],
    ids=repr,
)
def test_values_keep_their_types_and_order(value):
    assert (restored(value), repr(restored(value))) == (value, repr(value))


def test_a_model_remembers_which_fields_were_given():
    assert restored(Coded(value=1.0, source=None)).model_dump(exclude_unset=True) == {"value": 1.0, "source": None}


def test_shared_objects_stay_shared():
    plain, mixed = [1], [PLACE]
    first, second = restored([{"plain": plain, "mixed": mixed}, (plain, mixed, PLACE)])
    assert first["plain"] is second[0] and first["mixed"] is second[1] and second[1][0] is second[2]


def test_an_adapter_stores_another_class():
    adapter = Adapter(lambda span: (span.start, span.stop), range)
    assert restored({"days": range(3, 9)}, {range: adapter}) == {"days": range(3, 9)}


@pytest.mark.parametrize("value", [print, np.float64(1), np.zeros(2), range(2)], ids=repr)
def test_what_would_not_come_back_is_refused(value):
    with pytest.raises(TypeError, match="cannot be stored"):
        to_plain_data({"a": [value]}, {})


@pytest.mark.parametrize("name", [("builtins", "print"), ("sim.cli", "main"), ("sim.utils.language.alphabet", "Alphabet")])
def test_the_data_cannot_call_anything(name):
    with pytest.raises(TypeError):
        from_plain_data(marshal.dumps(([name], [(0, [], ())])), {})
