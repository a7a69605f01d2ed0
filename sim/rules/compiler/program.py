"""Find, link and load compiled code: either the linked program or separately compiled functions.

The linked program contains every entry point and its callees, inlined. It is shipped with the package or built locally, and
batches and games run on it. Editing the model invalidates it. Calls then use separately compiled functions, of which only the
edited ones are recompiled, until `use_linked_program` is called.

Functions that only tests call are always compiled separately, because an exported function is not inlined into its caller.
With two hundred such exports a run took a tenth longer.
"""

import functools
import hashlib
import json
import zlib
from collections.abc import Collection, Mapping
from pathlib import Path
from threading import RLock
from typing import Any, NamedTuple

from llvmlite import binding

from sim.rules.compiler import llvm
from sim.rules.compiler.ffi import CallWrapper, can_pass
from sim.rules.compiler.ir_builder import form, reached
from sim.rules.compiler.ir_cache import Form, checks_indices
from sim.rules.compiler.machine_code import MachineCode
from sim.rules.compiler.registry import RULES, Rule
from sim.rules.compiler.sources import SHIPPED, rules_digest, source_bytes_digest
from sim.utils.cache_dirs import read_checksummed, usable_folder, write_checksummed

PROMOTIONS = {"b1": ("i8", "f8"), "i8": ("u8", "f8")}
"""The other parameter kinds that take each kind of argument.

The type checker allows a `bool` for an `int` and an `int` for a `float`, so such a call must not need a variant of its own.
Unsigned parameters are RNG occasion keys.
"""


class Program(NamedTuple):
    """Optimised bitcode of all entry points and their callees, with digests of the sources it was built from."""

    rules: str
    letters: str
    translator: int
    """The version of LLVM that wrote the bitcode; an older one may not read it."""
    doors: list[Any]
    """For each exported function: its name, argument kinds, result kind and symbol."""
    bitcode: bytes

    def packed(self) -> bytes:
        """Serialise the program as a line of JSON followed by the compressed bitcode."""
        head = {name: getattr(self, name) for name in self._fields[:-1]}
        return json.dumps(head, sort_keys=True).encode() + b"\n" + zlib.compress(self.bitcode, 9)

    @classmethod
    def unpacked(cls, content: bytes) -> "Program":
        """Deserialise a program written by `packed`."""
        head, _, bitcode = content.partition(b"\n")
        return cls(**json.loads(head), bitcode=zlib.decompress(bitcode))

    @property
    def fits(self) -> bool:
        """Whether the program matches the current sources and the installed LLVM can read it."""
        readable = self.translator <= binding.llvm_version_info[0]
        return readable and (self.letters == source_bytes_digest() or self.rules == rules_digest())


class Whole:
    """A linked program. Its machine code is generated and loaded when the first of its functions is requested."""

    def __init__(self, program: Program) -> None:
        """Index the exported functions, so that looking up a missing one does not trigger code generation."""
        self._program = program
        self._variants: dict[str, list[tuple[tuple[str, ...], str, str]]] = {}
        for rule, kinds, returns, symbol in program.doors:
            self._variants.setdefault(rule, []).append((tuple(kinds), returns, symbol))

    @functools.cached_property
    def code(self) -> MachineCode:
        """The loaded machine code."""
        return MachineCode(self._program.bitcode, [symbol for *_, symbol in self._program.doors], forget_wrappers)

    def wrapper(self, rule: Rule, arguments: tuple[str, ...]) -> CallWrapper | None:
        """Return a call wrapper for the variant that needs the fewest promotions, or None if none takes the arguments."""
        usable = [variant for variant in self._variants.get(rule.key, ()) if accepts(variant[0], arguments)]
        if not usable:
            return None
        kinds, returns, symbol = min(usable, key=lambda variant: sum(map(str.__ne__, variant[0], arguments)))
        return CallWrapper(rule.key, self.code.addresses[symbol], kinds, returns)


def accepts(parameters: tuple[str, ...], arguments: tuple[str, ...]) -> bool:
    """Return whether parameters of these kinds take arguments of those kinds, unchanged or by one of the `PROMOTIONS`."""
    return len(parameters) == len(arguments) and all(
        parameter == argument or parameter in PROMOTIONS.get(argument, ())
        for parameter, argument in zip(parameters, arguments, strict=True)
    )


class Pieces:
    """Loader for separately compiled functions. They run at half the speed of a linked program."""

    def __init__(self) -> None:
        """Start with no functions loaded."""
        self._memory = llvm.Memory()
        self._loaded: set[str] = set()

    def wrapper(self, rule: Rule, arguments: tuple[str, ...]) -> CallWrapper:
        """Return a call wrapper for a function, first recompiling whatever has changed."""
        root = form(rule.key, arguments)
        new = [piece for piece in reached([root]) if piece.symbol not in self._loaded]
        self._memory.load(*map(machine_code, new))
        self._loaded.update(piece.symbol for piece in new)
        return CallWrapper(rule.key, self._memory.address(root.symbol), arguments, root.returns)


def machine_code(piece: Form) -> bytes:
    """Return the object code of a single function, from the cache or newly generated."""
    name = hashlib.sha256(b"long addresses" + piece.bitcode).hexdigest()[:32]  # 0.7.0 shares the cache, and has short ones
    path = usable_folder("pieces") / f"{name}-{llvm.processor()}"
    code = read_checksummed(path)
    if code is None:
        code = llvm.translated(piece.bitcode, is_whole=False)
        write_checksummed(path, code)
    return code


LOCK = RLock()
"""Serialises lookups of compiled code between threads."""


def find_program() -> Program | None:
    """Return the shipped or locally built program that matches the current sources, or None."""
    if checks_indices():
        return None
    return read_program(SHIPPED) or read_program(path_here())


def path_here() -> Path:
    """Return the cache path of a locally built program for the current sources."""
    return usable_folder("programs") / f"{rules_digest()}.program"


def read_program(path: Path) -> Program | None:
    """Return the program in a file, or None if it is missing, corrupt or out of date."""
    content = read_checksummed(path)
    program = None if content is None else Program.unpacked(content)
    return program if program is not None and program.fits else None


@functools.cache
def linked_program() -> Whole | None:
    """Return the linked program, or None if there is no usable one."""
    program = find_program()
    return None if program is None else Whole(program)


@functools.cache
def _pieces() -> Pieces:
    return Pieces()


@functools.cache
def call_wrapper(rule: Rule, arguments: tuple[str, ...]) -> CallWrapper:
    """Return a call wrapper for a function and argument kinds, from a linked program if possible."""
    with LOCK:
        program = linked_program()
        return (program and program.wrapper(rule, arguments)) or _pieces().wrapper(rule, arguments)


def link(wanted: Mapping[str, tuple[str, ...]], asked: Collection[str] = ()) -> Program:
    """Link functions and their transitive callees into a program.

    Args:
        wanted: The functions to export, mapped to their argument kinds.
        asked: Unqualified names of callees to export as well.
    """
    roots = [form(rule, arguments) for rule, arguments in wanted.items()]
    pieces = [*reached(roots)]
    seldom = {piece.symbol for piece in pieces if RULES[piece.rule].is_seldom}
    inlined = {piece.symbol for piece in pieces if RULES[piece.rule].is_inlined}
    named = (piece for piece in pieces if piece.rule.rpartition(".")[2] in asked)
    called = {root.symbol for root in roots} | {piece.symbol for piece in named if can_pass(piece.arguments, piece.returns)}
    bitcode = llvm.linked([piece.bitcode for piece in pieces], called, seldom, inlined)
    doors = [[piece.rule, [*piece.arguments], piece.returns, piece.symbol] for piece in pieces if piece.symbol in called]
    return Program(rules_digest(), source_bytes_digest(), binding.llvm_version_info[0], doors, bitcode)


def use_linked_program() -> None:
    """Look for the linked program again and use it from now on, replacing any separately compiled functions."""
    with LOCK:
        linked_program.cache_clear()
        forget_wrappers()


def load_linked_program() -> MachineCode | None:
    """Load the linked program's machine code ahead of the first call. Return it, or None if there is no usable program."""
    with LOCK:
        program = linked_program()
        return None if program is None else program.code


def wait_for_optimised_code() -> None:
    """Wait until the linked program runs at full speed. Only a benchmark needs to."""
    if (code := load_linked_program()) is not None:
        code.wait()


def forget_wrappers() -> None:
    """Make every later call look its function up again."""
    with LOCK:
        call_wrapper.cache_clear()
        for rule in [*RULES.values()]:  # another thread may be importing rules
            rule.__dict__.pop("compiled", None)
