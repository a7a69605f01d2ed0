"""The user's classes for an experiment: checked, recorded, and portable to another process."""

import hashlib
import inspect
import json
import pickle
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import cloudpickle

from sim.engine.run import Run
from sim.mesa.agents import State
from sim.mesa.consultation import defines
from sim.mesa.model import AllianceModel
from sim.mesa.state_classes import REST, classes_by_index
from sim.utils.user_code import AgentError, UserCodeError, describe_error, run_source, source_of

MOST_SOURCE = 100_000
"""Characters of source that results record for one class."""
NO_FILE = "notebook.py"
PLAIN = (bool, int, float, str)


class Lineup:
    """A class for each of some states, with `REST` for all others. It implements `sim.scenario.build.AgentSource`."""

    def __init__(self, classes: Mapping[str, type[State]]) -> None:
        """Keep the classes by state id."""
        self._classes: dict[str, type[State]] | None = dict(classes)
        self._packed: bytes | None = None
        self.label = ", ".join(dict.fromkeys(own.__name__ for own in classes.values()))
        self.is_reproducible = all(own.reproducible for own in classes.values())

    @property
    def classes(self) -> dict[str, type[State]]:
        """The classes by state id. In a worker they are loaded on first use, so that a failure reaches the user."""
        if self._classes is None:
            try:
                self._classes = pickle.loads(self._packed or b"")
            except (Exception, SystemExit) as error:
                remedy = "install what it imports on every worker"
                raise AgentError(f"a worker cannot load {self.label}: {describe_error(error)}; {remedy}") from error
        return self._classes or {}

    def attach(self, run: Run) -> AllianceModel:
        """Return a model that continues a run with new instances of the classes."""
        return AllianceModel(run, collect=False, state_class=self.classes)

    def texts(self, ids: Sequence[str]) -> dict[tuple[str, str], dict[str, str]]:
        """Return the names of each state's class and motive, as entries of `Names.texts`. Raises as `classes_by_index` does."""
        texts = {}
        for code, own in zip(ids, classes_by_index(self.classes, ids), strict=True):
            if defines(own, "decide"):
                texts["agents", code] = {"en": own.__name__}
            if defines(own, "motive"):
                texts["motives", code] = {"en": own.motive_name}
        return texts

    def records(self) -> tuple[dict[str, Any], ...]:
        """Return what results record of each class (`sim.batch.agent_records`). Raises UserCodeError for too long a source."""
        states: dict[tuple[type[State], bool], list[str]] = {}
        for code, own in sorted(self.classes.items()):
            states.setdefault((own, code == REST), []).extend([] if code == REST else [code])
        return tuple({"states": codes} | record_of(own) for (own, _), codes in states.items())

    def __getstate__(self) -> dict[str, Any]:
        """Pack the classes once, before any run can change them. Workers need no access to the user's file."""
        if self._packed is None:
            try:
                self._packed = cloudpickle.dumps({code: _portable(own) for code, own in self.classes.items()})
            except Exception as error:
                remedy = "put the class in a file and name it as FILE.py:CLASS"
                raise AgentError(f"{self.label} cannot be sent to a worker: {describe_error(error)}; {remedy}") from error
        return vars(self) | {"_classes": None}


class _FromSource:
    """Stands for a class from a file that the user named. Unpickling runs the file's content and gives the class."""

    def __init__(self, path: str, source: bytes, name: str) -> None:
        self._arguments = path, source, name

    def __reduce__(self) -> tuple[Any, ...]:
        return _class_from_source, self._arguments


def _class_from_source(path: str, source: bytes, name: str) -> type[State]:
    return getattr(run_source(Path(path), source), name)


def _portable(own: type[State]) -> Any:
    module = sys.modules.get(own.__module__)
    if hasattr(module, "__source__"):
        for name, value in vars(module).items():
            if value is own:
                return _FromSource(vars(module)["__file__"], vars(module)["__source__"], name)
    return own


def record_of(own: type[State]) -> dict[str, Any]:
    """Return a class's name, source and plain settings, with a digest of them. Raises UserCodeError for too long a source."""
    sources: dict[str, str] = {}
    settings: dict[str, str] = {}
    for base in own.__mro__[: own.__mro__.index(State)]:
        if (text := source_of(base)) is not None:
            sources[Path(vars(sys.modules[base.__module__])["__file__"]).name] = text
        else:
            sources[NO_FILE] = _methods_source(base) + sources.get(NO_FILE, "")
        settings = _settings_of(base) | settings
    if sum(map(len, sources.values())) > MOST_SOURCE:
        raise UserCodeError(f"the file of {own.__name__} has over {MOST_SOURCE:,} characters; give the class a file of its own")
    digest = hashlib.sha256(json.dumps([own.__name__, [*sources.values()], settings], sort_keys=True).encode()).hexdigest()
    name = f"{next(iter(sources), 'sim.model')}:{own.__name__}"
    return {"name": name, "sha256": digest, "settings": settings, "sources": sources}


def _settings_of(base: type) -> dict[str, str]:
    """Return the plain attributes of a class, and the plain values that its methods read from outside it.

    Classes that one function makes, or that a notebook redefines, may differ only in these.
    """
    values = {name: value for name, value in vars(base).items() if not name.startswith("_")}
    for method in filter(inspect.isfunction, vars(base).values()):
        outer = inspect.getclosurevars(method)
        values = {**outer.globals, **outer.nonlocals} | values
    return {name: repr(value) for name, value in values.items() if isinstance(value, PLAIN)}


def _methods_source(base: type) -> str:
    """Return what can be recovered of a class without a file. Notebooks keep the source of methods; a prompt does not."""
    lines = [f"class {base.__name__}({', '.join(parent.__name__ for parent in base.__bases__)}):\n"]
    for name, method in vars(base).items():
        if inspect.isfunction(method):
            try:
                lines.append(inspect.getsource(method))
            except OSError:
                plain = [value for value in method.__code__.co_consts if isinstance(value, PLAIN)]
                lines.append(f"    # {name}: no source; {method.__code__.co_code.hex()} {method.__code__.co_names} {plain}\n")
    return "".join(lines)
