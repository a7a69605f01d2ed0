"""Write the linked program next to the sources, so that users need not compile: `python -m sim.rules.engine.build_bitcode`.

The program is LLVM bitcode, so it works on any 64-bit processor that LLVM supports. It stays valid until the code of the model
changes; editing comments does not invalidate it.
"""

import sys

from sim.rules.compiler import PLAIN, program
from sim.rules.engine.compiling import compiled_program
from sim.utils.cache_dirs import write_checksummed

if __name__ == "__main__":
    if PLAIN:
        sys.exit("the rules run as plain Python: take NUMBA_DISABLE_JIT out of the environment")
    packed = compiled_program().packed()
    if not write_checksummed(program.SHIPPED, packed):
        sys.exit(f"{program.SHIPPED} cannot be written")
    print(f"{program.SHIPPED}: {len(packed):,} bytes")
