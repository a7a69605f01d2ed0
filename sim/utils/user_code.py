"""Load Python code that the user names, as `file.py:Name` or `module:Name`.

Call this only with a name from the command line or from a Python argument, never with one read from a scenario, save or archive.
"""

import ast
import builtins
import functools
import hashlib
import importlib
import importlib.machinery
import inspect
import sys
import threading
import traceback
from collections.abc import Mapping
from difflib import get_close_matches
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any

from sim.utils.input_files import note_input

PACKAGE = Path(__file__).resolve().parents[1]
IMPORTERS = {"importlib", "pickle", "cloudpickle", "joblib", "torch"}
"""Libraries that import a module by its name, as when they load a trained model."""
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
    note_input(getattr(module, "__file__", None) or file)
    if not hasattr(module, name):
        own = [key for key, value in vars(module).items() if getattr(value, "__module__", None) == module.__name__]
        near = get_close_matches(name, own, 1)
        hint = f"did you mean {near[0]}?" if near else f"it defines {', '.join(own) or 'no class or function'}"
        raise UserCodeError(f"cannot load {spec}: {place} has no {name}; {hint}")
    return getattr(module, name)


def run_source(path: Path, source: bytes, beside: Mapping[str, bytes] | None = None) -> ModuleType:
    """Run the content of a file as a module, unless it has been run already. The file need not exist on this machine.

    The modules that it imports from its folder are loaded in the same way, so that two folders may each have a `helper.py`, and
    an edit of one is noticed. `beside` gives their content by name; by default they are read from the folder.
    """
    sources = sources_beside(path, source, beside)
    name = f"user_{hashlib.sha256(repr((str(path), sorted(sources.items()))).encode()).hexdigest()[:12]}"
    with _loading:
        return _run_once(name, path, sources)


def _run_once(name: str, path: Path, sources: Mapping[str, bytes]) -> ModuleType:
    source = sources[path.stem]

    @functools.cache  # a method may import at every call
    def run_beside(wanted: str) -> ModuleType:
        return run_source(path.with_name(f"{wanted}.py"), sources[wanted], sources)

    def import_beside(wanted: str, globals: Any = None, locals: Any = None, fromlist: Any = (), level: int = 0) -> ModuleType:
        if level == 0 and wanted in sources and wanted != path.stem:
            return run_beside(wanted)
        return builtins.__import__(wanted, globals, locals, fromlist, level)

    if name not in sys.modules:
        module = sys.modules[name] = ModuleType(name)
        own_builtins = vars(builtins) | {"__import__": import_beside}
        vars(module).update(__file__=str(path), __source__=source, __beside__=sources, __builtins__=own_builtins)
        if str(path.parent) not in sys.path and _needs_folder(path.parent, sources):
            sys.path.append(str(path.parent))
        try:
            exec(compile(source, path, "exec", dont_inherit=True), vars(module))
        except BaseException:
            del sys.modules[name]
            raise
    return sys.modules[name]


def _needs_folder(folder: Path, sources: Mapping[str, bytes]) -> bool:
    """Return whether some files import a package from their folder, or may import a module by its name.

    Otherwise the folder stays off the path, where a library's optional `import pytz` would run a file of that name.
    """
    names = {name.partition(".")[0] for source in sources.values() for name in _imported_by(source)} - {*sources}
    found = (name for name in names if importlib.machinery.PathFinder.find_spec(name, [str(folder)]) and not _is_library(name))
    return bool(names & IMPORTERS) or any(found)


def sources_beside(path: Path, source: bytes, known: Mapping[str, bytes] | None = None) -> dict[str, bytes]:
    """Return by module name the content of a file, and of the files in its folder that it imports, directly or not.

    They are taken from `known` if it is given. A library takes precedence over a file of its name.
    """
    found, waiting = {path.stem: source}, [source]
    while waiting:
        for name in sorted(_imported_by(waiting.pop()) - set(found)):
            file = path.with_name(f"{name}.py")
            if name in known if known is not None else file.is_file() and not _is_library(name):
                note_input(file)
                found[name] = known[name] if known is not None else file.read_bytes()
                waiting.append(found[name])
    return found


def _imported_by(source: bytes) -> set[str]:
    try:
        nodes = list(ast.walk(ast.parse(source)))
    except (SyntaxError, ValueError):  # reported with its place when the file is run
        return set()
    plain = {alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names}
    return plain | {node.module for node in nodes if isinstance(node, ast.ImportFrom) and node.module and not node.level}


def _is_library(name: str) -> bool:
    spec = importlib.machinery.PathFinder.find_spec(name)
    is_installed = spec is not None and spec.origin is not None and not is_users(spec.origin)
    return is_installed or name in sys.stdlib_module_names or name == PACKAGE.name


def describe_error(error: BaseException) -> str:
    """Return an exception's type and message, with the innermost line of the user's own code that led to it."""
    if isinstance(error, SyntaxError) and error.filename:
        return f"SyntaxError: {error.msg} ({Path(error.filename).name}, line {error.lineno})"
    frames = [frame for frame in traceback.extract_tb(error.__traceback__) if is_users(frame.filename)]
    place = f" ({Path(frames[-1].filename).name}, line {frames[-1].lineno})" if frames else ""
    return f"{type(error).__name__}{f': {error}' if str(error) else ''}{place}"


def is_users(filename: str) -> bool:
    """Return whether a file is the user's, and not part of Python, this package or an installed library."""
    path, roots = Path(filename), (PACKAGE, Path(inspect.__file__).parent)
    is_library = "site-packages" in path.parts or any(path.is_relative_to(root) for root in roots)
    return not is_library and not filename.startswith("<frozen")


def names_in(code: CodeType) -> set[str]:
    """Return the global and attribute names that compiled code uses, also in its comprehensions and inner functions."""
    return set(code.co_names).union(*(names_in(inner) for inner in code.co_consts if isinstance(inner, CodeType)))


def source_of(thing: Any) -> str | None:
    """Return the text of the file that defines a class or function, or None if it has no file, as in a notebook."""
    module = sys.modules.get(getattr(thing, "__module__", ""))
    if hasattr(module, "__source__"):  # what was run, even if the file has been edited since
        return vars(module)["__source__"].decode(errors="replace")
    file = getattr(module, "__file__", None)
    if file is None or not file.endswith(".py") or not Path(file).is_file():
        return None
    return Path(file).read_bytes().decode(errors="replace")


def sources_of(thing: Any) -> dict[str, str]:
    """Return by file name `source_of` a class or function, then what it imports from its folder. Empty without a file."""
    text = source_of(thing)
    if text is None:
        return {}
    module = vars(sys.modules[thing.__module__])
    path = Path(module["__file__"])
    found = module.get("__beside__") or sources_beside(path, path.read_bytes())
    return {path.name: text} | {f"{name}.py": one.decode(errors="replace") for name, one in found.items() if name != path.stem}


class AgentError(Exception):
    """A user's agent raised an exception, gave an illegal answer or did not return. The message says who, when and what."""

    finished: Any = None
    """In a batch, the results of the runs that were completed before it in the same chunk."""
