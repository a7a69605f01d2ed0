"""The user's classes for an experiment: checked, recorded, and portable to another process."""

import hashlib
import inspect
import json
import pickle
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any
from weakref import WeakKeyDictionary

import cloudpickle

from sim.agents.model import AllianceModel
from sim.agents.state_classes import REST, classes_by_index
from sim.agents.states import State, defines
from sim.rules.engine.run import Run
from sim.utils.user_code import AgentError, UserCodeError, describe_error, run_source, sources_of
from sim.utils.user_settings import Carried, Settings, carry, restore

MOST_SOURCE = 100_000
"""Characters of source that results record for one class."""
NO_FILE = "notebook.py"
PLAIN = (bool, int, float, str)
_RESTORED: WeakKeyDictionary[type, list[Carried]] = WeakKeyDictionary()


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
                self._classes = _unpacked(self._packed or b"")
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
        """Return the whole record of each class. Results hold a part of it (`sim.experiments.batch.agent_privacy`).

        Raises UserCodeError for too long a source.
        """
        states: dict[tuple[type[State], bool], list[str]] = {}
        for code, own in sorted(self.classes.items()):
            states.setdefault((own, code == REST), []).extend([] if code == REST else [code])
        return tuple({"states": codes} | record_of(own) for (own, _), codes in states.items())

    def __getstate__(self) -> dict[str, Any]:
        """Pack the classes once, before any run can change them. Workers need no access to the user's file."""
        if self._packed is None:
            try:
                self._packed = cloudpickle.dumps(
                    {code: (_portable(own), carry(_bases(own))) for code, own in self.classes.items()}
                )
            except Exception as error:
                remedy = "put the class in a file and name it as FILE.py:CLASS"
                raise AgentError(f"{self.label} cannot be sent to a worker: {describe_error(error)}; {remedy}") from error
        return vars(self) | {"_classes": None}


def _unpacked(packed: bytes) -> dict[str, type[State]]:
    """Load packed classes, with the values that their variables had when they were packed."""
    found = pickle.loads(packed)
    for own, carried in found.values():
        if _RESTORED.get(own) != carried:  # not again for each chunk, which would undo what other runs have stored
            restore(_bases(own), carried)
            _RESTORED[own] = carried
    return {code: own for code, (own, _) in found.items()}


class _FromSource:
    """Stands for a class from a file that the user named. Unpickling runs the file's content and gives the class."""

    def __init__(self, path: str, source: bytes, beside: Mapping[str, bytes], name: str) -> None:
        self._arguments = path, source, beside, name

    def __reduce__(self) -> tuple[Any, ...]:
        return _class_from_source, self._arguments


def _class_from_source(path: str, source: bytes, beside: Mapping[str, bytes], name: str) -> type[State]:
    return getattr(run_source(Path(path), source, beside), name)


def _portable(own: type[State]) -> Any:
    module = sys.modules.get(own.__module__)
    if hasattr(module, "__source__"):
        for name, value in vars(module).items():
            if value is own:
                return _FromSource(vars(module)["__file__"], vars(module)["__source__"], vars(module)["__beside__"], name)
    return own


def record_of(own: type[State], further_settings: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Return a class's name, source and settings, with a digest of them. The source that defines the class comes first.

    Raises UserCodeError for too long a source.
    """
    sources: dict[str, str] = {}
    settings = dict(further_settings or {})
    for base in _bases(own):
        sources |= sources_of(base) or {NO_FILE: _methods_source(base) + sources.get(NO_FILE, "")}
        settings = Settings().of_class(base) | settings
    digest = hashlib.sha256(json.dumps([own.__name__, [*sources.values()], settings], sort_keys=True).encode()).hexdigest()
    name = f"{next(iter(sources), 'sim.model')}:{own.__name__}"
    if own.__module__ == "__main__":  # the rest of a script is no part of the agent, and has the user's paths
        sources = {NO_FILE: sources.get(NO_FILE) or _methods_source(own)} | sources
    if len(next(iter(sources.values()), "")) > MOST_SOURCE:
        raise UserCodeError(f"the file of {name} has over {MOST_SOURCE:,} characters; give the class a file of its own")
    return {"name": name, "sha256": digest, "settings": settings, "sources": sources}


def _bases(own: type[State]) -> list[type]:
    """Return a class and those of its bases that `State` does not have, including mixins that are listed after it."""
    return [base for base in own.__mro__ if base not in State.__mro__]


def _methods_source(base: type) -> str:
    """Return what can be recovered of a class without a file. Notebooks keep the source of methods; a prompt does not."""
    lines = [f"class {base.__name__}({', '.join(parent.__name__ for parent in base.__bases__)}):\n"]
    for name, method in vars(base).items():
        if inspect.isfunction(method) and name != "__annotate_func__":  # Python makes that one
            try:
                lines.append(inspect.getsource(method))
            except OSError:
                plain = [value for value in method.__code__.co_consts if isinstance(value, PLAIN)]
                lines.append(f"    # {name}: no source; {method.__code__.co_code.hex()} {method.__code__.co_names} {plain}\n")
    return "".join(lines)
