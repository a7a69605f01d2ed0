"""Keep old names working after a move or a rename. The table, and its syntax, are in `aliases.txt`.

An old name resolves to the same object as the new one, so classes and monkeypatches are shared. Its first use issues a
`DeprecationWarning` that names the replacement. Nothing is imported until it is asked for.
"""

import functools
import importlib
import os
import sys
import warnings
from collections.abc import Callable, Sequence
from importlib.machinery import ModuleSpec
from types import CodeType, FunctionType, ModuleType
from typing import TYPE_CHECKING, Any, cast

if TYPE_CHECKING:  # slow to import, so the loaders below implement it without inheriting from it
    from importlib.abc import Loader

TABLE = os.path.join(os.path.dirname(__file__), "aliases.txt")
DISSOLVED = "none"
"""The replacement of a package whose modules went to different places."""

_warned: set[str] = set()


def _warn(old: str, new: str) -> None:
    """Warn once about an old name, at the first line outside this module."""
    if old not in _warned:
        level, frame = 1, sys._getframe()
        while frame.f_back is not None and frame.f_globals is globals():
            level, frame = level + 1, frame.f_back
        warnings.warn(f"{old} is a deprecated alias; use {new}", DeprecationWarning, stacklevel=level)
        _warned.add(old)  # not reached where warnings are errors, so that every use fails


class AliasTable:
    """The parsed table.

    Attributes:
        modules: The current path for each old module path that has a line of its own.
        packages: The new path of each package that moved with everything below it, or `DISSOLVED`.
        names: For each current module path, the replacement for each of its old names, members and keywords.
    """

    def __init__(self, text: str) -> None:
        """Parse the text of a table. Raises ValueError for a malformed or contradictory line."""
        self.packages: dict[str, str] = {}
        moved: dict[str, str] = {}
        renamed: dict[str, str] = {}
        for number, line in enumerate(text.splitlines(), 1):
            words = line.partition("#")[0].split()
            if not words:
                continue
            if len(words) != 3 or words[1] != "->":
                raise ValueError(f"aliases.txt, line {number}: expected `old -> new`, found {line!r}")
            old, _, new = words
            entries = renamed if ":" in old else moved
            if old[-1] == "*":
                if new != DISSOLVED and not new.endswith(".*"):
                    raise ValueError(f"aliases.txt, line {number}: expected `{old} -> new.*` or `{DISSOLVED}`, found {line!r}")
                entries, old, new = self.packages, old.removesuffix(".*"), new.removesuffix(".*")
            if entries.setdefault(old, new) != new:
                raise ValueError(f"aliases.txt, line {number}: {old} already has the replacement {entries[old]}")
        self._prefixes = tuple(self.packages)
        self.modules = moved
        for old, new in moved.items():
            if new in moved or new.startswith(self._prefixes):
                moved[old] = self.current(new)
        self.names: dict[str, dict[str, str]] = {}
        self._homes: dict[str, str] = {}
        for old, new in renamed.items():
            module, _, name = old.partition(":")
            self.names.setdefault(self._homes.get(module) or self._home(module), {})[name] = new
        # For each current package, the old paths of its modules and subpackages.
        self._children: dict[str, list[str]] = {}
        for old in (*moved, *self.packages):
            parent = old.rpartition(".")[0]
            self._children.setdefault(self._homes.get(parent) or self._home(parent), []).append(old)

    def _home(self, module: str) -> str:
        """Return a module's current path and remember it, because many lines share one and every start reads them all."""
        self._homes[module] = self.current(module)
        return self._homes[module]

    def current(self, module: str) -> str:
        """Return the current path of a module, given its old or its current one. Raises ValueError for a loop of moves."""
        path, moves = module, 0
        while (new := self.modules.get(path) or self._in_moved_package(path)) is not None:
            path, moves = new, moves + 1
            if moves > len(self.modules) + len(self.packages):
                raise ValueError(f"aliases.txt: the replacements of {module} form a loop")
        return path

    def _in_moved_package(self, module: str) -> str | None:
        """Return where a module went with its nearest listed package, or None if it did not move with one."""
        package = module if module.startswith(self._prefixes) else ""
        while package and package not in self.packages:
            package = package.rpartition(".")[0]
        new = self.packages.get(package, DISSOLVED)
        return None if new == DISSOLVED else new + module.removeprefix(package)

    def affects(self, module: str) -> bool:
        """Return whether a module needs aliases added after it has been imported."""
        return module in self.names or module in self._children

    def apply(self, module: ModuleType) -> None:
        """Add its aliases to an imported module."""
        attributes: dict[str, str] = {}
        for old in self._children.get(module.__name__, ()):  # `from package import old_module` looks for an attribute first
            name, new = old.rpartition(".")[2], self.modules.get(old) or self.current(old)
            if new != f"{module.__name__}.{name}" or self.packages.get(old) == DISSOLVED:
                attributes[name] = new
        for old, new in self.names.get(module.__name__, {}).items():
            if old.endswith(")"):
                path, _, keyword = old[:-1].partition("(")
                _alias_keyword(module, path, keyword, new)
            elif "." in old:
                owner, _, member = old.rpartition(".")
                setattr(_lookup(module, owner), member, _MemberAlias(f"{module.__name__}.{owner}", member, new))
            else:
                attributes[old] = new if ":" in new else f"{module.__name__}:{new}"
                if new in vars(module).get("__all__", ()):  # `import *` must still bring the old name
                    vars(module)["__all__"] = [*module.__all__, old]
        if attributes:
            self._alias_attributes(module, attributes)

    def _alias_attributes(self, module: ModuleType, attributes: dict[str, str]) -> None:
        """Give a module a `__getattr__` for its old names, keeping one that it already has."""
        fallback = vars(module).get("__getattr__")

        def get(name: str) -> Any:
            if name in attributes:
                path, _, member = attributes[name].partition(":")
                path = self.current(path)
                if self.packages.get(path) != DISSOLVED:
                    _warn(f"{module.__name__}.{name}", f"{path}.{member}" if member else path)
                target = importlib.import_module(path)
                return _lookup(target, member) if member else target
            if fallback is not None:
                return fallback(name)
            raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}", name=name, obj=module)

        vars(module)["__getattr__"] = get


def _lookup(module: ModuleType, path: str) -> Any:
    """Return the object at a dotted path inside a module."""
    return functools.reduce(getattr, path.split("."), module)


class _MemberAlias:
    """A descriptor that forwards the old name of a method, property or attribute to the new one."""

    def __init__(self, owner: str, old: str, new: str) -> None:
        self.old, self.new = f"{owner}.{old}", new

    def __get__(self, instance: object, owner: type) -> Any:
        if instance is None and not hasattr(owner, self.new):  # an instance attribute
            return self
        _warn(self.old, self.new)
        return getattr(owner if instance is None else instance, self.new)

    def __set__(self, instance: object, value: object) -> None:
        _warn(self.old, self.new)
        setattr(instance, self.new, value)


def _alias_keyword(module: ModuleType, path: str, old: str, new: str) -> None:
    """Make the function, method or class at `path` accept the keyword `old` for its argument `new`."""
    parent, _, name = path.rpartition(".")
    owner = _lookup(module, parent) if parent else module
    if isinstance(target := getattr(owner, name), type):
        owner, name = target, "__init__" if isinstance(target.__init__, FunctionType) else "__new__"
    member = next(vars(base)[name] for base in getattr(owner, "__mro__", (owner,)) if name in vars(base))
    label = f"{module.__name__}.{path}"
    if isinstance(member, classmethod | staticmethod):
        setattr(owner, name, type(member)(_with_keyword(member.__func__, label, old, new)))
    else:
        setattr(owner, name, _with_keyword(member, label, old, new))


def _with_keyword(function: Callable[..., Any], label: str, old: str, new: str) -> Callable[..., Any]:
    """Wrap a function so that it accepts both keywords. Raises ValueError if it has no argument `new`."""
    import inspect  # slow to import, and most commands never get here

    signature = inspect.signature(function)
    if new not in signature.parameters:
        raise ValueError(f"aliases.txt: {label} has no argument {new}")

    @functools.wraps(function)
    def wrapper(*arguments: Any, **keywords: Any) -> Any:
        if old in keywords:
            if new in keywords:
                raise TypeError(f"{label}() got both {new} and its deprecated alias {old}")
            _warn(f"{label}({old}=...)", f"{new}=...")
            keywords[new] = keywords.pop(old)
        return function(*arguments, **keywords)

    # A released call must still bind to the signature, so the old name keeps its position and the new one is added.
    renamed = signature.parameters[new]
    parameters = [one.replace(name=old) if one is renamed else one for one in signature.parameters.values()]
    parameters.append(
        renamed.replace(kind=renamed.KEYWORD_ONLY, default=... if renamed.default is renamed.empty else renamed.default)
    )
    vars(wrapper)["__signature__"] = signature.replace(parameters=sorted(parameters, key=lambda one: one.kind))
    return wrapper


class _MovedLoader:
    """Loads an old module path by handing out the module at the new one."""

    def __init__(self, new: str) -> None:
        self.new = new

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        _warn(module.__name__, self.new)
        sys.modules[module.__name__] = importlib.import_module(self.new)

    def get_code(self, name: str) -> CodeType:
        """Support `python -m <old path>`."""
        _warn(name, self.new)
        return compile(f"import runpy; runpy.run_module({self.new!r}, run_name='__main__', alter_sys=True)", name, "exec")


class _DissolvedLoader:
    """Loads an empty package in place of a dissolved one, so that the old paths below it are found.

    It cannot lead to a current package, because importing an old module sets an attribute of its parent, and could replace one.
    """

    def __init__(self, table: AliasTable) -> None:
        self.table = table

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        self.table.apply(module)


class _AliasingLoader:
    """Runs a module's own loader, then adds the module's aliases."""

    def __init__(self, spec: ModuleSpec, table: AliasTable) -> None:
        self.spec, self.table = spec, table
        self.loader: Any = spec.loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self.loader, name)

    def exec_module(self, module: ModuleType) -> None:
        self.spec.loader = module.__loader__ = self.loader  # tools choose how to read resources by the loader's type
        self.loader.exec_module(module)
        self.table.apply(module)


class AliasFinder:
    """The import hook for one table."""

    def __init__(self, table: AliasTable) -> None:
        self.table = table

    def find_spec(self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None) -> ModuleSpec | None:
        """Return the spec of an old module path or of a module with aliases, and None for every other module."""
        if self.table.packages.get(name) == DISSOLVED:
            return ModuleSpec(name, cast("Loader", _DissolvedLoader(self.table)), is_package=True)
        if (new := self.table.current(name)) != name:
            from importlib.util import find_spec  # slow to import, and only old paths get here

            exists = name in self.table.modules or find_spec(new) is not None
            return ModuleSpec(name, cast("Loader", _MovedLoader(new))) if exists else None
        if self.table.affects(name):
            for finder in sys.meta_path:
                if not isinstance(finder, AliasFinder) and (spec := finder.find_spec(name, path, target)) is not None:
                    spec.loader = cast("Loader", _AliasingLoader(spec, self.table))
                    return spec
        return None


def read_table() -> AliasTable:
    """Return the package's alias table."""
    with open(TABLE, encoding="utf-8") as file:
        return AliasTable(file.read())


def install() -> None:
    """Register the import hook. Called once, while `sim` is imported."""
    table = read_table()
    sys.meta_path.insert(0, AliasFinder(table))
    table.apply(sys.modules["sim"])
