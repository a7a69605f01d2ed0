# The game as a folder that needs nothing else on the machine, neither Python nor a network:
#     pip install . pyinstaller && pyinstaller packaging/article4.spec
# writes dist/article4 (some 340 MB, half of them LLVM); the program in it is `article4`. PyInstaller builds for the system that it runs on.
#
# The sources go along as they are: the compiled rules are used only beside the very letters that they were made of.
# What only batches and studies need stays away.

import tomllib
from pathlib import Path

from PyInstaller.utils.hooks import collect_data_files

ROOT = Path(SPECPATH).parent
TABLE = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["tool"]["hatch"]["build"]["targets"]["wheel"]


def at(source: str, place: str) -> tuple[str, str]:
    """A file or folder of the checkout, and the folder that it comes into: where the wheel has it."""
    path = ROOT / source
    return str(path), place if path.is_dir() else str(Path(place).parent)


found = Analysis(
    [str(ROOT / "packaging" / "start.py")],
    pathex=[str(ROOT)],
    datas=[
        *collect_data_files("sim", include_py_files=True, excludes=["_shipped", "**/__pycache__"]),
        *(at(*one) for one in TABLE["force-include"].items()),
    ],
    # Commands and the targets of `sim.gui.screens.flow.routes` are imported by name.
    hiddenimports=[
        "sim.cli.commands.play", "sim.cli.commands.replay", "sim.cli.commands.shot",
        "sim.gui.screens.flow.game_screen", "sim.gui.screens.flow.main_menu",
    ],  # fmt: skip
    excludes=[
        "numba", "scipy", "polars", "mesa", "networkx", "pandas", "matplotlib", "tkinter", "dask", "distributed", "pytest",
        "IPython", "jedi", "psutil", "hypothesis", "jsonschema", "setuptools", "pkg_resources",
    ],  # fmt: skip
    module_collection_mode={"sim": "py"},
)
program = EXE(PYZ(found.pure), found.scripts, [], exclude_binaries=True, name="article4", console=True, icon=None)
COLLECT(program, found.binaries, found.datas, name="article4")
