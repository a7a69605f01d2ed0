"""The README's what-if, which its animation and its map show."""

import re
from pathlib import Path

README = Path(__file__).parents[2] / "README.md"


def write_what_if(folder: Path) -> Path:
    """Save the README's invasion in a folder, under the name that the README gives it, and return its path."""
    (text,) = re.findall(r"```yaml\n(# invasion\.yaml\n.*?)```", README.read_text(encoding="utf-8"), re.DOTALL)
    file = folder / "invasion.yaml"
    file.write_text(text, encoding="utf-8")
    return file
