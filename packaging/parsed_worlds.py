"""What Hatchling does before it makes a wheel: the shipped worlds are parsed, and go along (`sim.scenario.ship`)."""

import subprocess
import sys
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class ParsedWorlds(BuildHookInterface):
    """Adds the parsed worlds. An editable installation reads the checkout, whose worlds are there to be edited, and gets none."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Parse them into a folder outside the source."""
        self.folder = TemporaryDirectory()
        if version != "editable":
            subprocess.run([sys.executable, "-B", "-m", "sim.scenario.ship", self.folder.name], cwd=self.root, check=True)
            build_data["force_include"][self.folder.name] = "sim/_shipped/documents"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        """Let that folder go."""
        self.folder.cleanup()
