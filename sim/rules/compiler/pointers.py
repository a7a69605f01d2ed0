"""Numba extension that represents a table family (`sim.rules.compiler.tables`) as one pointer. Imported only when compiling."""

import functools
from collections.abc import Callable
from typing import Any

import numba
import numpy as np
from numba.core import cgutils, types
from numba.core.typing.templates import AttributeTemplate
from numba.extending import infer_getattr, lower_builtin, lower_getattr_generic, models, register_model, type_callable
from numba.np.arrayobj import populate_array

from sim.rules.compiler.row_views import reals_at
from sim.rules.compiler.tables import LAYOUTS, WORDS_PER_TABLE


@functools.cache
def arrays(family: str) -> dict[str, types.Array]:
    """Return the array type of each table of a family, in directory order."""
    return {name: numba.typeof(np.zeros((1,) * dimensions, dtype)) for name, (dtype, dimensions) in LAYOUTS[family].items()}


class FamilyType(types.Type):
    """The numba type of a table family. Types with the same name are equal in every process."""

    def __init__(self, family: str) -> None:
        """Create the type for the `Tables` subclass with this name."""
        super().__init__(name=f"Tables({family})")
        self.family = family


register_model(FamilyType)(models.OpaqueModel)


@infer_getattr
class FamilyAttributes(AttributeTemplate):
    """Typing template that exposes each table as an attribute."""

    key = FamilyType

    def generic_resolve(self, typ, attr):
        """Return the array type of a table, or None if there is no such table."""
        return arrays(typ.family).get(attr)


@lower_getattr_generic(FamilyType)
def load_table(context, builder, typ, value, attr):
    """Build the array view of a table from its address and lengths in the directory."""
    tables = arrays(typ.family)
    array_type = tables[attr]
    first = list(tables).index(attr) * WORDS_PER_TABLE
    words = builder.bitcast(value, cgutils.intp_t.as_pointer())

    def word(place):
        load = builder.load(cgutils.gep_inbounds(builder, words, first + place))
        # The directory is constant while compiled code runs, so the optimiser may reuse loaded values.
        load.set_metadata("invariant.load", builder.module.add_metadata([]))
        return load

    array = context.make_array(array_type)(context, builder)
    dtype = array_type.dtype
    itemsize = context.get_constant(types.intp, dtype.size if isinstance(dtype, types.Record) else dtype.bitwidth // 8)
    lengths = [word(1 + axis) for axis in range(array_type.ndim)]
    strides = [itemsize]
    for length in reversed(lengths[1:]):
        strides.insert(0, builder.mul(strides[0], length))
    populate_array(
        array,
        data=builder.inttoptr(word(0), array.data.type),
        shape=cgutils.pack_array(builder, lengths),
        strides=cgutils.pack_array(builder, strides),
        itemsize=itemsize,
        meminfo=None,
    )
    return array._getvalue()


@type_callable(reals_at)
def type_reals_at(context: Any) -> Callable[[Any, Any, Any], types.Array]:
    """Give `reals_at` its result type."""
    return lambda row, first, count: types.float64[::1]


@lower_builtin(reals_at, types.Record, types.Integer, types.Integer)
def load_reals(context: Any, builder: Any, signature: Any, arguments: Any) -> Any:
    """Build the array view of `reals_at` from the address of the row."""
    row, first, count = arguments
    array = context.make_array(signature.return_type)(context, builder)
    itemsize = context.get_constant(types.intp, 8)
    data = builder.gep(builder.bitcast(row, array.data.type), [first], inbounds=True)
    populate_array(array, data=data, shape=[count], strides=[itemsize], itemsize=itemsize, meminfo=None)
    return array._getvalue()
