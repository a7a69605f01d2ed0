"""`python -m assets.recipe.coding [folder]`: regenerate the coded files of the real timeline."""

import sys
from pathlib import Path

from assets.recipe.coding.emit import FILES
from assets.recipe.coding.record import SCENARIO, CodingSources
from sim.utils.atomic_files import rewrite_file


def main(arguments: list[str]) -> None:
    """Write every coded file into the given folder (by default the real timeline's) and print which ones changed."""
    folder = Path(arguments[0]) if arguments else SCENARIO
    record = CodingSources(folder)
    for name, written in FILES.items():
        path = folder / name
        content = written(record)
        changed = not path.exists() or path.read_text(encoding="utf-8") != content
        rewrite_file(path, content.encode())
        print(f"{name}: {'written' if changed else 'unchanged'}")


if __name__ == "__main__":
    main(sys.argv[1:])
