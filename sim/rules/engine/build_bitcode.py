"""Write the linked program next to the sources, so that users need not compile: `python -m sim.rules.engine.build_bitcode`.

The program is LLVM bitcode, so it works on any 64-bit processor that LLVM supports. It stays valid until the code of the model
changes; editing comments does not invalidate it. A second program holds the functions that only tests call.
"""

import sys
from pathlib import Path

from sim.rules.compiler import PLAIN, program
from sim.rules.engine.compiling import build_test_program, compiled_program
from sim.utils.cache_dirs import write_checksummed


def ship() -> dict[Path, int]:
    """Compile and write both programs. Return each path with its size in bytes; exit if a file cannot be written."""
    files = {
        program.SHIPPED: compiled_program().packed(),
        program.SHIPPED.with_name(program.ASKED): build_test_program().packed(),
    }
    for path, packed in files.items():
        if not write_checksummed(path, packed):
            raise SystemExit(f"{path} cannot be written")
    return {path: len(packed) for path, packed in files.items()}


if __name__ == "__main__":
    if PLAIN:
        sys.exit("the rules run as plain Python: take NUMBA_DISABLE_JIT out of the environment")
    for path, size in ship().items():
        print(f"{path}: {size:,} bytes")
