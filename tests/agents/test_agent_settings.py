"""Results tell apart classes that behave differently, and a worker runs the class that the results record."""

import pickle
import sys
from dataclasses import dataclass
from functools import partial

import numpy as np
import pytest

from sim.agents.lineup import Lineup, record_of
from sim.model import State
from sim.utils.user_code import load_object

THEORY = """
from sim.model import State
import weights_beside
from weights_beside import lean

SCALE = {"vote": 1.0}

class Theory(State):
    weight = 1.0

    def motive(self, decision):
        return self.weight * SCALE["vote"] * lean() + weights_beside.BIAS
"""


@dataclass
class Beliefs:
    trust: float


def write(folder, value):
    folder.mkdir(exist_ok=True)
    (folder / "theory.py").write_text(THEORY)
    (folder / "weights_beside.py").write_text(f"BIAS = 0.0\ndef lean():\n    return {value}\n")
    return load_object(f"{folder / 'theory.py'}:Theory")


def motive_of(own):
    return own.motive(own, None)


def digest(own):
    return record_of(own)["sha256"]


def as_attribute(value):
    return type("Made", (State,), {"_setting": value})


def enclosed(value):
    class Made(State):
        def motive(self, decision):
            return [value for _ in "a"]

    return Made


def as_default(value):
    class Made(State):
        def motive(self, decision, setting=value):
            return setting

    return Made


def in_mixin(value):
    return type("Made", (State, type("Mixin", (), {"setting": value})), {})


@pytest.mark.parametrize("factory", [as_attribute, enclosed, as_default, in_mixin])
def test_classes_from_one_factory_differ_by_their_settings(factory):
    def values():
        plain = [None, 1, {"a": 1}, {"a": 2}, ["KAZ"], {"KGZ"}, np.zeros(2000), np.eye(1, 2000, 900)[0], np.int64(3)]
        return [*plain, Beliefs(0.1), Beliefs(0.2), max, min, partial(max, 1), partial(max, 2), lambda x: x + 1, lambda x: x - 1]

    digests = [digest(factory(value)) for value in values()]
    assert len(set(digests)) == len(digests) and digests == [digest(factory(value)) for value in values()]


def test_each_folder_has_its_own_helper_and_an_edit_of_it_counts(tmp_path):
    first, second, same = write(tmp_path / "a", 1.0), write(tmp_path / "b", 2.0), write(tmp_path / "c", 1.0)
    edited = write(tmp_path / "a", 3.0)
    assert [motive_of(own) for own in (first, second, edited)] == [1.0, 2.0, 3.0]
    assert len({digest(own) for own in (first, second, edited)}) == 3 and digest(same) == digest(first)
    assert list(record_of(first)["sources"]) == ["theory.py", "weights_beside.py"]


def test_a_worker_gets_the_helper_and_the_values_that_were_set_after_the_import(tmp_path):
    own = write(tmp_path / "a", 2.0)
    before, module = digest(own), sys.modules[own.__module__]
    own.weight, module.SCALE["vote"], module.weights_beside.BIAS = 3.0, 5.0, 0.5
    packed, recorded = pickle.dumps(Lineup({"*": own})), digest(own)
    del sys.modules[module.__name__], sys.modules[module.weights_beside.__name__]  # as in a new process on another machine
    for file in (tmp_path / "a").glob("*.py"):
        file.unlink()
    loaded = pickle.loads(packed).classes["*"]
    assert loaded is not own and motive_of(loaded) == motive_of(own) == 30.5
    assert digest(loaded) == recorded != before
