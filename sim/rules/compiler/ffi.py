"""Call wrappers that pass values between Python and compiled functions.

Arguments can be numbers, table families, arrays and rows. Results can be numbers or tuples of numbers.

A *kind* is a type written as a string, so that it can be stored and compared without loading the compiler: `World` or `Setting`
for a table family, a NumPy type code such as `i8` or `f8` for a number, `f8[2]` for a two-dimensional array, and the full dtype
description for records, followed by `[0]` for a single row.
"""

import ctypes
import functools
from collections.abc import Callable
from numbers import Integral, Real
from typing import Annotated, Any, NamedTuple, get_args, get_origin

import numpy as np

from sim.rules.compiler.tables import LAYOUTS, Tables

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
    if type(value) is int:
        return "i8" if value < 2**63 else "u8"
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


def _address_of(tables: Tables) -> tuple[int, ...]:
    return (tables._address,)


def _of_truth(value: np.bool_) -> tuple[int, ...]:
    return (int(value),)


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
        return (0, 0, value.size, value.itemsize, value.ctypes.data, *value.shape, *value.strides)

    return words


WORD = ctypes.c_int64
"""The C type of addresses, lengths and strides."""
Conversion = Callable[[Any], tuple[int, ...]]


def c_types_of(kind: str) -> tuple[type, ...]:
    """Return the C types in which an argument of this kind is passed."""
    if kind in SCALARS:
        return (SCALARS[kind][0],)
    is_array = kind.endswith("]") and not kind.endswith("[0]")
    return (WORD,) * (5 + 2 * int(kind[kind.rindex("[") + 1 : -1])) if is_array else (WORD,)


def find_conversion(kind: str, given: type) -> Conversion | None:
    """Return the conversion of an argument of the type `given` to this kind, or None if ctypes takes it as it is.

    Raises:
        TypeError: The type does not fit the kind.
    """
    if kind.endswith("]"):
        return _of_row if kind.endswith("[0]") else _of_array(kind)
    if kind not in SCALARS:
        if given.__name__ != kind:
            raise TypeError(f"tables of a {kind} are needed, not {given.__name__}")
        return _address_of
    if given is np.bool_:
        return _of_truth
    if not issubclass(given, Real if kind == "f8" else Integral):
        raise TypeError(f"{'a number' if kind == 'f8' else 'an integer'} is needed, not {given.__name__}")
    return None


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

    __slots__ = ("_conversions", "_function", "_kinds", "_result", "name")

    def __init__(self, name: str, address: int, arguments: tuple[str, ...], returns: str) -> None:
        """Wrap the machine code at `address`, given the kinds of its arguments and result."""
        types = [part for kind in arguments for part in c_types_of(kind)]
        self.name, self._kinds, self._result = name, arguments, returning(returns)
        self._function = ctypes.CFUNCTYPE(ctypes.c_int32, ctypes.c_void_p, ctypes.c_void_p, *types)(address)
        self._conversions: dict[tuple[type, ...], list[tuple[int, Conversion]]] = {}

    def _prepare(self, types: tuple[type, ...]) -> list[tuple[int, Conversion]]:
        """Check the types of a call's arguments once, and return the conversions that they need, by index."""
        if len(types) != len(self._kinds):
            raise TypeError(f"{self.name} takes {len(self._kinds)} arguments, not {len(types)}")
        conversions = enumerate(map(find_conversion, self._kinds, types))
        # Last first, because an array becomes several words and would shift the arguments after it.
        self._conversions[types] = [(index, convert) for index, convert in conversions if convert is not None][::-1]
        return self._conversions[types]

    def __call__(self, *values: object) -> Any:
        """Call the function. Raise TypeError for a wrong number or type of arguments, and `CompiledCodeError` if the function
        fails."""
        types, words = tuple(map(type, values)), [*values]
        conversions = self._conversions.get(types)
        for index, convert in self._prepare(types) if conversions is None else conversions:
            words[index : index + 1] = convert(values[index])
        result, error = self._result.room(), ctypes.c_void_p()
        status = self._function(ctypes.addressof(result), ctypes.addressof(error), *words)
        if status not in (0, NOTHING):
            raise CompiledCodeError(f"{self.name} failed with status {status}: an index lies outside its table")
        return self._result.read(result)
