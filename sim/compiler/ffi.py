"""Call wrappers that pass values between Python and compiled functions.

Arguments can be numbers, table families, arrays and rows. Results can be numbers or tuples of numbers.

A *kind* is a type written as a string, so that it can be stored and compared without loading the compiler: `World` or `Setting`
for a table family, a NumPy type code such as `i8` or `f8` for a number, `f8[2]` for a two-dimensional array, and the full dtype
description for records, followed by `[0]` for a single row.
"""

import ctypes
import functools
import operator
from collections.abc import Callable
from numbers import Real
from typing import Annotated, Any, NamedTuple, get_args, get_origin

import numpy as np

from sim.compiler.tables import LAYOUTS, Tables

Reals = Annotated[np.ndarray, "f8[1]"]
"""Annotation for an entry point's 1-D float64 array argument. Other arrays are annotated in the same way."""
Wholes = Annotated[np.ndarray, "i8[1]"]
"""Annotation for a 1-D int64 array argument."""

SCALARS: dict[str, tuple[Any, Callable[[Any], Any]]] = {
    "b1": (ctypes.c_uint8, bool),
    "i4": (ctypes.c_int32, int),
    "i8": (ctypes.c_int64, int),
    "u8": (ctypes.c_uint64, int),
    "f8": (ctypes.c_double, float),
}
"""The C type and the Python conversion for each scalar kind."""

ANNOTATIONS: dict[Any, str] = {int: "i8", float: "f8", bool: "b1", np.uint64: "u8"}


@functools.cache
def kind_of_array(dtype: np.dtype, dimensions: int) -> str:
    """Return the kind of an array, or of a single row if `dimensions` is 0."""
    return f"{dtype.descr if dtype.names else dtype.str[1:]}[{dimensions}]"


def kind_of(value: object) -> str:
    """Return the kind of an argument value. Raise TypeError if compiled functions cannot accept it."""
    if isinstance(value, Tables):
        return type(value).__name__
    if isinstance(value, bool | np.bool_):
        return "b1"
    if isinstance(value, np.uint64) or (isinstance(value, int) and value >= 2**63):
        return "u8"
    if isinstance(value, int | np.integer):
        return "i8"
    if isinstance(value, float | np.floating):
        return "f8"
    if isinstance(value, np.void):
        return kind_of_array(value.dtype, 0)
    if isinstance(value, np.ndarray):
        return kind_of_array(value.dtype, value.ndim)
    raise TypeError(f"a rule takes tables, numbers, arrays and rows, not {type(value).__name__}")


def kind_of_annotation(annotation: object) -> str:
    """Return the kind declared by an entry point's argument annotation. Raise TypeError if it is unsupported."""
    if isinstance(annotation, type) and issubclass(annotation, Tables):
        return annotation.__name__
    if get_origin(annotation) is Annotated:
        return str(get_args(annotation)[1])
    if annotation in ANNOTATIONS:
        return ANNOTATIONS[annotation]
    raise TypeError(f"an entry's argument is a family of tables, int, float, np.uint64 or an annotated array, not {annotation!r}")


def declared_kinds(function: Callable) -> tuple[str, ...]:
    """Return the kind of each argument of a function. Raise TypeError if an annotation is missing or unsupported."""
    code, stated = function.__code__, function.__annotations__
    return tuple(kind_of_annotation(stated.get(name)) for name in code.co_varnames[: code.co_argcount])


def _of_real(value: Real) -> tuple[float, ...]:
    if not isinstance(value, Real | np.bool_):
        raise TypeError(f"a number is needed, not {value!r}")
    return (float(value),)


def _of_integer(value: int) -> tuple[int, ...]:
    return (int(value) if isinstance(value, np.bool_) else operator.index(value),)


def _of_tables(kind: str, value: Tables) -> tuple[int, ...]:
    if type(value).__name__ != kind:
        raise TypeError(f"tables of a {kind} are needed, not {type(value).__name__}")
    return (value._address,)


def _of_row(value: np.void) -> tuple[int, ...]:
    return (value.__array_interface__["data"][0],)


def _of_array(kind: str) -> Callable[[np.ndarray], tuple[int, ...]]:
    """Return a converter from an array to numba's representation: null owner, size, address, shape and strides."""
    known: set[tuple[np.dtype, int]] = set()

    def words(value: np.ndarray) -> tuple[int, ...]:
        if (value.dtype, value.ndim) not in known:
            if kind_of_array(value.dtype, value.ndim) != kind:  # compiled code would misinterpret the memory
                raise TypeError(f"an array {kind} is needed, not {kind_of_array(value.dtype, value.ndim)}")
            known.add((value.dtype, value.ndim))
        if not value.flags.c_contiguous:
            raise ValueError("a rule takes arrays that are stored row by row")
        return (0, 0, value.size, value.itemsize, value.__array_interface__["data"][0], *value.shape, *value.strides)

    return words


WORD = ctypes.c_int64
"""The C type of addresses, lengths and strides."""


def passing(kind: str) -> tuple[tuple[type, ...], Callable[[Any], tuple]]:
    """Return the C types used to pass an argument of this kind, and a function that converts a value to them."""
    if kind.endswith("[0]"):
        return (WORD,), _of_row
    if kind.endswith("]"):
        return (WORD,) * (5 + 2 * int(kind[kind.rindex("[") + 1 : -1])), _of_array(kind)
    if kind == "f8":
        return (ctypes.c_double,), _of_real
    if kind in SCALARS:
        return (SCALARS[kind][0],), _of_integer
    return (WORD,), functools.partial(_of_tables, kind)


def can_pass(arguments: tuple[str, ...], returns: str) -> bool:
    """Return whether Python can call this signature. Tuple or omitted arguments and array results are unsupported."""
    goes_in = all(kind in SCALARS or kind in LAYOUTS or kind.endswith("]") for kind in arguments)
    return goes_in and (returns == "none" or all(part in SCALARS for part in returns.strip("()").split(",")))


class Result(NamedTuple):
    """The C type that receives a return value, and the function that converts it to Python."""

    room: Any
    read: Callable[[Any], Any]


def returning(kind: str) -> Result:
    """Return the `Result` for a scalar kind, a tuple of scalars such as `(f8,i8)`, or `none`."""
    if kind == "none":
        return Result(WORD, lambda room: None)
    if kind in SCALARS:
        convert = SCALARS[kind][1]
        return Result(SCALARS[kind][0], lambda room: convert(room.value))
    if not kind.startswith("("):
        raise TypeError(f"a rule that Python calls returns numbers or a tuple of numbers, not {kind}")
    parts = [(f"part{place}", *SCALARS[part]) for place, part in enumerate(kind[1:-1].split(","))]
    room = type("Parts", (ctypes.Structure,), {"_fields_": [(name, type_in_c) for name, type_in_c, _ in parts]})
    return Result(room, lambda found: tuple(convert(getattr(found, name)) for name, _, convert in parts))


class CompiledCodeError(RuntimeError):
    """A compiled function failed: an index was out of range while bounds checking was enabled."""


NOTHING = -2
"""The status code of a compiled function that returns None."""


class CallWrapper:
    """A Python callable that wraps a compiled function. The GIL is released during the call."""

    __slots__ = ("_function", "_pass", "_result", "name")

    def __init__(self, name: str, address: int, arguments: tuple[str, ...], returns: str) -> None:
        """Wrap the machine code at `address`, given the kinds of its arguments and result."""
        ways = [passing(kind) for kind in arguments]
        types = [part for parts, _ in ways for part in parts]
        self.name = name
        self._function = ctypes.CFUNCTYPE(ctypes.c_int32, ctypes.c_void_p, ctypes.c_void_p, *types)(address)
        self._pass = tuple(convert for _, convert in ways)
        self._result = returning(returns)

    def __call__(self, *values: object) -> Any:
        """Call the function. Raise TypeError for a wrong number or type of arguments, and `CompiledCodeError` if the function
        fails."""
        if len(values) != len(self._pass):
            raise TypeError(f"{self.name} takes {len(self._pass)} arguments, not {len(values)}")
        words = [word for convert, value in zip(self._pass, values, strict=True) for word in convert(value)]
        result, error = self._result.room(), ctypes.c_void_p()
        status = self._function(ctypes.addressof(result), ctypes.addressof(error), *words)
        if status not in (0, NOTHING):
            raise CompiledCodeError(f"{self.name} failed with status {status}: an index lies outside its table")
        return self._result.read(result)
