"""The check for the packages of the extra `agents`."""

from importlib.util import find_spec

INSTALL = "pip install 'article4[agents]'"


def require(purpose: str, *packages: str) -> None:
    """Raise ModuleNotFoundError, with the command that installs them, unless all these packages can be imported."""
    for package in packages:
        if find_spec(package) is None:
            raise ModuleNotFoundError(f"{purpose} needs the package {package}: {INSTALL}", name=package)
