"""Tune the allocator and garbage collector for map images, which take tens of megabytes in several threads.

glibc raises its mmap threshold whenever a large block is freed and keeps an arena per thread, so freed memory can accumulate
without limit. Fixed limits retain only what the next frames need.

Once the simulation is compiled or loaded, about 70 MB of compiler code stays mapped but unused. Those pages are released, and are
read from the file again if needed. Both measures apply only on Linux with glibc.

Loaded objects are excluded from garbage collection, because scanning them takes about ten frames and frees nothing.
"""

import ctypes
import gc
import re
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

TRIM, MAPPED, ARENAS = -1, -3, -8
"""The `mallopt` parameters M_TRIM_THRESHOLD, M_MMAP_THRESHOLD and M_ARENA_MAX (malloc.h)."""
LARGEST = 64 << 20
"""Blocks up to this size come from the heap; a 4K image takes 33 MB.

Mapping each image separately causes thousands of page faults, which took a third of the drawing time on virtual machines.
"""
KEPT = 128 << 20
"""Bytes of free memory to retain at the top of the heap for the next images."""
NOT_NEEDED = 4
"""MADV_DONTNEED (sys/mman.h): file-backed pages are dropped and read again on demand."""
NEW_OBJECTS = 10_000
"""Net allocations between garbage collections. A panel's strokes exceed Python's 700 many times, and are freed without one."""
COMPILER = "libllvmlite"
AREA = re.compile(r"^([0-9a-f]+)-([0-9a-f]+) (\S{4}) \S+ \S+ \S+\s*(.*)$")


@cache
def bound_heap() -> bool:
    """Set the allocator limits, once. Return False if the C library does not support them."""
    if not sys.platform.startswith("linux"):
        return False
    try:
        mallopt = ctypes.CDLL(None).mallopt
    except OSError, AttributeError:
        return False
    return all([mallopt(MAPPED, LARGEST), mallopt(TRIM, KEPT), mallopt(ARENAS, 2)])


def freeze_gc() -> None:
    """Exclude all current objects from garbage collection, and collect less often. Call this after loading something large."""
    gc.set_threshold(NEW_OBJECTS)
    gc.unfreeze()
    gc.collect()
    gc.freeze()


def release_memory() -> bool:
    """Release free heap blocks and the compiler's code pages. Return False if that is not possible."""
    if not sys.platform.startswith("linux"):
        return False
    try:
        library = ctypes.CDLL(None)
        trim, advise = library.malloc_trim, library.madvise
        advise.argtypes = (ctypes.c_void_p, ctypes.c_size_t, ctypes.c_int)
        trim(0)
        return all([advise(start, size, NOT_NEEDED) == 0 for start, size in untouched(COMPILER)])
    except OSError, AttributeError:
        return False


def untouched(library: str) -> Iterator[tuple[int, int]]:
    """Yield the start address and size of each of a library's mappings that has not been written to."""
    area: tuple[int, int] | None = None
    for line in Path("/proc/self/smaps").read_text(encoding="utf-8", errors="replace").splitlines():
        found = AREA.match(line)
        if found is not None:
            start, end, rights, path = found.groups()
            named = Path(path).name.startswith(library) and "w" not in rights
            area = (int(start, 16), int(end, 16) - int(start, 16)) if named else None
        elif area is not None and line.startswith("Anonymous:"):
            if int(line.split()[1]) == 0:
                yield area
            area = None
