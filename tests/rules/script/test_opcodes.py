"""The table of op-codes is complete: documented, bounded, and in step with the layout. That each is carried out is shown by
`test_conditions` and `test_effects`, whose examples cover the table."""

from itertools import groupby

from sim.rules.script import opcodes
from sim.rules.script.opcodes import FIRST_QUANTITY, LAST_QUANTITY, OPCODES, REGISTERS
from sim.rules.world import layout
from sim.rules.world.tables.quantities import A_TRUTH, ANY, PAIR, REGISTER


def test_every_op_code_has_a_meaning_and_those_that_are_not_in_the_register_a_constant():
    constants = {value for name, value in vars(opcodes).items() if name.isupper() and isinstance(value, int)}
    assert {*range(len(OPCODES))} - {*range(FIRST_QUANTITY, LAST_QUANTITY + 1)} <= constants
    assert all(row.meaning and row.name == row.name.lower() for row in OPCODES)
    assert len({row.name for row in OPCODES}) == len(OPCODES)


def test_groups_lie_together():
    """The interpreter tells steps, readings and effects apart by their ranges."""
    groups = ["reading" if row.group in ("quantity", "question") else row.group for row in OPCODES]
    assert [group for group, _ in groupby(groups)] == ["control", "step", "reading", "effect", "control"]


def test_effects_write_numbers_within_what_their_field_may_hold():
    for row in REGISTER:
        low, high = row.column.range
        assert low <= row.range[0] < row.range[1] <= max(high, ANY) or row.gives == A_TRUTH, row.name
        assert not row.is_written or row.column.kind == "f8" or (row.column.kind == "i8" and row.range[1] < 2**53), row.name
        assert len(row.told) in (0, 4 if row.takes == PAIR else 1), row.name


def test_the_registers_are_those_of_the_layout():
    (scratch,) = (table for table in layout.WORLD if table.name == "scratch")
    assert scratch.shape == (str(REGISTERS),)
