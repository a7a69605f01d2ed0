"""Load Python code that the user names, as `file.py:Name` or `module:Name`.

Call this only with a name from the command line or from a Python argument, never with one read from a scenario, save or archive.
"""

import hashlib
import importlib
import inspect
import sys
import threading
import traceback
from difflib import get_close_matches
from pathlib import Path
from types import ModuleType
from typing import Any

PACKAGE = Path(__file__).resolve().parents[1]
_loading = threading.RLock()
"""Keeps the threads of a cluster's worker from seeing a module that another is still running."""


class UserCodeError(ValueError):
    """The user's code cannot be loaded."""


def load_object(spec: str) -> Any:
    """Import a file or module and return one of its objects.

    Args:
        spec: `path/to/file.py:Name` or `package.module:Name`. A file may import the modules beside it.

    Raises:
        UserCodeError: The spec is malformed, the file or name does not exist, or importing it raises.
    """
    place, _, name = spec.rpartition(":")
    if not place or not name.isidentifier():
        raise UserCodeError(f"{spec!r} does not name an object; write FILE.py:NAME or MODULE:NAME")
    if place.endswith(".py") and not Path(place).is_file():
        raise UserCodeError(f"cannot load {spec}: there is no file {place}; check the path")
    try:
        file = Path(place).resolve()
        module = run_source(file, file.read_bytes()) if place.endswith(".py") else importlib.import_module(place)
    except (Exception, SystemExit) as error:
        raise UserCodeError(f"cannot load {spec}: {describe_error(error)}; fix it so that Python can import {place}") from error
    if not hasattr(module, name):
        own = [key for key, value in vars(module).items() if getattr(value, "__module__", None) == module.__name__]
        near = get_close_matches(name, own, 1)
        hint = f"did you mean {near[0]}?" if near else f"it defines {', '.join(own) or 'no class or function'}"
        raise UserCodeError(f"cannot load {spec}: {place} has no {name}; {hint}")
    return getattr(module, name)


def run_source(path: Path, source: bytes) -> ModuleType:
    """Run the content of a file as a module, unless it has been run already. The file need not exist on this machine."""
    name = f"user_{hashlib.sha256(str(path).encode() + source).hexdigest()[:12]}"
    with _loading:
        return _run_once(name, path, source)


def _run_once(name: str, path: Path, source: bytes) -> ModuleType:
    if name not in sys.modules:
        module = sys.modules[name] = ModuleType(name)
        vars(module).update(__file__=str(path), __source__=source)
        if str(path.parent) not in sys.path:
            sys.path.append(str(path.parent))
        try:
            exec(compile(source, path, "exec", dont_inherit=True), vars(module))
        except BaseException:
            del sys.modules[name]
            raise
    return sys.modules[name]


def describe_error(error: BaseException) -> str:
    """Return an exception's type and message, with the innermost line of the user's own code that led to it."""
    if isinstance(error, SyntaxError) and error.filename:
        return f"SyntaxError: {error.msg} ({Path(error.filename).name}, line {error.lineno})"
    frames = [frame for frame in traceback.extract_tb(error.__traceback__) if _is_users(frame.filename)]
    place = f" ({Path(frames[-1].filename).name}, line {frames[-1].lineno})" if frames else ""
    return f"{type(error).__name__}{f': {error}' if str(error) else ''}{place}"


def _is_users(filename: str) -> bool:
    path, roots = Path(filename), (PACKAGE, Path(inspect.__file__).parent)
    is_library = "site-packages" in path.parts or any(path.is_relative_to(root) for root in roots)
    return not is_library and not filename.startswith("<frozen")


def source_of(thing: Any) -> str | None:
    """Return the text of the file that defines a class or function, or None if it has no file, as in a notebook."""
    module = sys.modules.get(getattr(thing, "__module__", ""))
    if hasattr(module, "__source__"):  # what was run, even if the file has been edited since
        return vars(module)["__source__"].decode(errors="replace")
    file = getattr(module, "__file__", None)
    if file is None or not file.endswith(".py") or not Path(file).is_file():
        return None
    return Path(file).read_text(encoding="utf-8", errors="replace")


class AgentError(Exception):
    """A user's agent raised an exception, gave an illegal answer or did not return. The message says who, when and what."""

    finished: Any = None
    """In a batch, the results of the runs that were completed before it in the same chunk."""
