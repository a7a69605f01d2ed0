"""Turn a linked program into machine code without making the first start wait for the optimiser.

Unoptimised code is generated in a fifth of the time, runs at half the speed and gives the same bytes. It serves until a child
process has generated the optimised code. The child ends with its parent, so a short command leaves that work to a longer one.
"""

import atexit
import hashlib
import os
import subprocess
import sys
import threading
from collections.abc import Callable, Collection
from contextlib import suppress
from pathlib import Path

from sim.rules.compiler import llvm
from sim.utils.cache_dirs import prune_oldest, read_checksummed, usable_folder, write_checksummed
from sim.utils.file_locks import file_build_lock

PROGRAMS_KEPT = 24
"""Maximum number of files in the cache folder of linked programs and their machine code."""


class MachineCode:
    """The loaded code of a program.

    Attributes:
        addresses: The address of each exported symbol. Earlier addresses stay valid when optimised code replaces them.
    """

    def __init__(self, bitcode: bytes, symbols: Collection[str], on_optimised: Callable[[], None]) -> None:
        """Load the best code that is cached, or else generate unoptimised code.

        Args:
            bitcode: The linked program.
            symbols: Its exported symbols.
            on_optimised: Called from another thread after `addresses` has changed.
        """
        self._bitcode, self._symbols, self._on_optimised = bitcode, symbols, on_optimised
        # Keyed by the bitcode, not the source digest: the same sources can be linked with different exports.
        self._path = usable_folder("programs") / f"{hashlib.sha256(bitcode).hexdigest()[:32]}-{llvm.processor()}"
        self._interim_path = self._path.with_suffix(".unoptimised")
        self._thread = threading.Thread(target=self._optimise, name="optimiser", daemon=True)
        self._child: subprocess.Popen[bytes] | None = None
        self._busy, self._is_stopped = threading.Lock(), False
        optimised = read_checksummed(self._path)
        self.addresses = self._load(optimised or self._unoptimised())
        if optimised is None:
            atexit.register(self.stop)
            self._thread.start()

    def wait(self) -> None:
        """Wait until the optimised code is in use, or `stop` has taken effect."""
        if self._thread.is_alive():
            self._thread.join()

    def stop(self) -> None:
        """Give up optimising. This waits for LLVM, which would crash if the process ended while another thread is inside it."""
        if not self._thread.is_alive():  # also in a forked process, which must leave its parent's child alone
            return
        with self._busy:
            self._is_stopped = True
            if self._child is not None:
                self._child.kill()

    def _load(self, code: bytes) -> dict[str, int]:
        memory = llvm.Memory()
        memory.load(code)
        return {symbol: memory.address(symbol) for symbol in self._symbols}

    def _unoptimised(self) -> bytes:
        code = read_checksummed(self._interim_path)
        if code is None:
            code = llvm.translated(self._bitcode, is_optimised=False)
            store(self._interim_path, code)
        return code

    def _optimise(self) -> None:
        with file_build_lock(self._path):
            cached = read_checksummed(self._path)
            code = cached or self._translate_in_child()
            with self._busy:
                if self._is_stopped:
                    return
                code = code or llvm.translated(self._bitcode)
                if cached is None:
                    store(self._path, code)
                with suppress(OSError):
                    self._interim_path.unlink()
                self.addresses = self._load(code)
        self._on_optimised()

    def _translate_in_child(self) -> bytes | None:
        """Return optimised code, or None if no child process can generate it, as in a build without a Python interpreter."""
        with self._busy:
            if self._is_stopped or getattr(sys, "frozen", False) or not sys.executable:
                return None
            try:
                self._child = subprocess.Popen(
                    [sys.executable, "-P", llvm.__file__],
                    stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE,
                    stderr=subprocess.DEVNULL,
                    # Ctrl+C must not reach the child: its parent would take over the work, and be slow to exit.
                    start_new_session=os.name == "posix",
                    creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
                )
            except OSError:
                return None
        output = b""
        with suppress(OSError), self._child as child:
            assert child.stdin is not None and child.stdout is not None
            child.stdin.write(b"%d\n%b" % (len(self._bitcode), self._bitcode))
            child.stdin.flush()
            output = child.stdout.read()
        # A start-up hook of that Python may have printed something, and loading that would crash.
        return output[32:] if output[:32] == hashlib.sha256(output[32:]).digest() else None


def store(path: Path, code: bytes) -> None:
    """Write machine code to the cache, and make room for it."""
    if write_checksummed(path, code):
        prune_oldest(path.parent, PROGRAMS_KEPT)
