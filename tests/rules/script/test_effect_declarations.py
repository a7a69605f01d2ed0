"""Each effect class declares all that is derived from it. The failure messages say what to add."""

import importlib
import pkgutil

import pytest

from sim.rules.script import opcodes
from sim.scenario.models import effects
from sim.scenario.models.effects import EFFECTS, PLAIN_EFFECTS, EffectBody

GUIDE = "see docs/development.md"
OPCODES = {row.name: number for number, row in enumerate(opcodes.OPCODES) if row.group == "effect" and number != opcodes.CHOICE}


def test_every_effect_class_is_registered():
    for found in pkgutil.iter_modules(effects.__path__):
        for body in vars(importlib.import_module(f"{effects.__name__}.{found.name}")).values():
            if isinstance(body, type) and issubclass(body, EffectBody) and "key" in vars(body):
                assert body in EFFECTS, f"add {body.__module__} to MODULES in sim/scenario/models/effects/registry.py"


@pytest.mark.parametrize("name", OPCODES)
def test_every_op_code_has_exactly_one_description(name):
    number = OPCODES[name]
    descriptions = [body.describe for body in PLAIN_EFFECTS if getattr(body, "op", None) == number]
    descriptions += [describe for body in PLAIN_EFFECTS for op, describe in body.follow_ups if op == number]
    assert descriptions, (
        f"no effect class declares the op-code `{name}`: give its class `op = opcodes.<NAME>`, a static method `describe` and, "
        f"if the event's title covers what it logs, `brings = (kinds.E_<KIND>,)`; {GUIDE}"
    )
    assert EffectBody.describe not in descriptions, f"the class with the op-code `{name}` lacks `describe`; {GUIDE}"
    assert len(set(descriptions)) == 1, f"several classes describe the op-code `{name}`: set `op` on only one; {GUIDE}"
