"""Link and optimise LLVM bitcode, and turn it into machine code that Python can call. Needs only llvmlite."""

import ctypes
import functools
import hashlib
import os
import platform
import sys
import threading
from collections.abc import Collection

from llvmlite import binding

MATHEMATICS = ("ldexp", "frexp")
"""The C math functions that compiled code calls. Both are exact, so all platforms give identical results."""
HAS_SHORT_ADDRESSES = sys.platform == "linux" and platform.machine() == "x86_64"
"""Whether code reaches its constants and callees by 32-bit offsets, which is 3% faster. Other systems are untested with it."""


@functools.cache
def start() -> None:
    """Initialise LLVM code generation, once per process."""
    binding.initialize_native_target()
    binding.initialize_native_asmprinter()
    mathematics = ctypes.cdll.msvcrt if sys.platform == "win32" else ctypes.CDLL(None)
    for name in MATHEMATICS:  # numba's names for them
        binding.add_symbol(f"numba_{name}", ctypes.cast(getattr(mathematics, name), ctypes.c_void_p).value)


@functools.cache
def processor() -> str:
    """Return a digest of what machine code depends on: the target triple, the CPU and its features, and the LLVM version."""
    features = binding.get_host_cpu_features().flatten()
    parts = [binding.get_process_triple(), binding.get_host_cpu_name(), features, str(binding.llvm_version_info)]
    parts += ["short addresses"] * HAS_SHORT_ADDRESSES  # earlier releases share the cache, and cannot load such code safely
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:16]


def target(any_processor: bool = False, is_optimised: bool = True, is_whole: bool = True) -> binding.TargetMachine:
    """Return an LLVM target machine for this CPU, or for any CPU of its architecture.

    Code that is not a whole program calls other objects, which may lie beyond the reach of a short address.
    """
    start()
    is_short = HAS_SHORT_ADDRESSES and is_whole
    kind = binding.Target.from_triple(binding.get_process_triple())
    relocation = "static" if kind.name.startswith("x86") else "default"  # on x86, long addresses must be static to be loaded
    return kind.create_target_machine(
        cpu="" if any_processor else binding.get_host_cpu_name(),
        features="" if any_processor else binding.get_host_cpu_features().flatten(),
        reloc="pic" if is_short else relocation,
        opt=2 if is_optimised else 0,
        codemodel="small" if is_short else "jitdefault",
        jit=True,
    )


def translated(bitcode: bytes, any_processor: bool = False, is_optimised: bool = True, is_whole: bool = True) -> bytes:
    """Compile bitcode from any 64-bit machine to an object file for this CPU, or for any CPU of its architecture."""
    machine = target(any_processor, is_optimised, is_whole)
    module = binding.parse_bitcode(bitcode)
    module.triple = binding.get_process_triple()
    module.data_layout = str(machine.target_data)
    return machine.emit_object(module)


@functools.cache
def _for_passes() -> binding.TargetMachine:
    """Return the generic target for optimisation passes. Cached, since creating it takes as long as a small function."""
    return target(any_processor=True)


def simplify(module: binding.ModuleRef) -> None:
    """Optimise each function of a module in isolation."""
    for function in module.functions:
        if not function.is_declaration:
            builder = binding.create_pass_builder(_for_passes(), binding.create_pipeline_tuning_options(speed_level=3))
            builder.getFunctionPassManager().run(function, builder)


def joined(modules: list[bytes]) -> binding.ModuleRef:
    """Link bitcode modules into one by recursive halving, because each link step scans the whole destination module."""
    if len(modules) <= 1:
        return binding.parse_bitcode(modules[0]) if modules else binding.parse_assembly("")
    half = len(modules) // 2
    both = joined(modules[:half])
    both.link_in(joined(modules[half:]))
    return both


def linked(modules: list[bytes], called_by_python: set[str], apart: set[str], inlined: Collection[str] = ()) -> bytes:
    """Link bitcode modules into one program, optimise it for a generic CPU, and return its bitcode.

    Targeting a specific CPU gains nothing.

    Args:
        called_by_python: Symbols to export. All others become internal, so the optimiser may specialise or remove them.
        apart: Symbols of rarely called functions, which are not inlined.
        inlined: Symbols of functions that are inlined whatever their size.
    """
    program = joined(modules)
    for function in program.functions:
        if not function.is_declaration:
            function.linkage = binding.Linkage.external if function.name in called_by_python else binding.Linkage.internal
            if function.name in apart:
                function.add_function_attribute("noinline")
                function.add_function_attribute("cold")
            elif function.name in inlined:
                function.add_function_attribute("alwaysinline")
    options = binding.create_pipeline_tuning_options(speed_level=2)
    options.loop_vectorization = options.loop_interleaving = options.loop_unrolling = (
        False  # the model's loops branch on each row
    )
    builder = binding.create_pass_builder(_for_passes(), options)
    passes = builder.getModulePassManager()
    passes.add_jump_threading_pass()  # removes tests that inlining has made redundant
    passes.run(program, builder)
    program.verify()
    return program.as_bitcode()


ENGINES: list[binding.ExecutionEngine] = []
"""The engines that own loaded code. They are never released, because a thread may still be running the code."""


class Memory:
    """Machine code in memory. It stays there until the process ends."""

    def __init__(self) -> None:
        """Create an empty execution engine."""
        # Only llvmlite's memory manager keeps an object's sections within reach of short addresses. None is the system's default.
        self._engine = binding.create_mcjit_compiler(binding.parse_assembly(""), target(), use_lmm=HAS_SHORT_ADDRESSES or None)
        ENGINES.append(self._engine)

    def load(self, *object_codes: bytes) -> None:
        """Load object files; they may call each other and what has been loaded before."""
        for code in object_codes:
            self._engine.add_object_file(binding.ObjectFileRef.from_data(code))
        self._engine.finalize_object()

    def address(self, symbol: str) -> int:
        """Return a function's address. Raise KeyError if it is not loaded, since calling a null address would crash."""
        found = self._engine.get_function_address(symbol)
        if not found:
            raise KeyError(symbol)
        return int(found)


def translate_for_parent() -> None:
    """Read a line with a length, then that much bitcode, and write the SHA-256 of its object code, then the code.

    The process ends as soon as its input is closed, which happens however its parent ends.
    """

    def end_with_parent() -> None:
        sys.stdin.buffer.read()
        os._exit(1)

    bitcode = sys.stdin.buffer.read(int(sys.stdin.buffer.readline()))
    start()  # first, because on Windows loading a library can wait for a pending read of the input
    threading.Thread(target=end_with_parent, daemon=True).start()
    object_code = translated(bitcode)
    sys.stdout.buffer.write(hashlib.sha256(object_code).digest() + object_code)
    sys.stdout.buffer.flush()
    os._exit(0)


if __name__ == "__main__":  # the child process of `sim.rules.compiler.machine_code`
    translate_for_parent()
