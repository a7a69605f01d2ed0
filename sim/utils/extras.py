"""The check for the packages of an optional extra."""

from importlib.util import find_spec


def require_extra(extra: str, purpose: str, *packages: str) -> None:
    """Raise ModuleNotFoundError, with the command that installs the extra, unless all these packages can be imported."""
    for package in packages:
        if find_spec(package) is None:
            raise ModuleNotFoundError(f'{purpose} needs the package {package}: pip install ".[{extra}]" in a clone', name=package)
