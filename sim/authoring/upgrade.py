"""Upgrade scenario files on disk, keeping their comments, anchors and layout."""

import difflib
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.merging.extends import parents_of
from sim.scenario.migration.retired import retired_key_warnings
from sim.scenario.migration.upgrade import format_of, upgrade_texts
from sim.scenario.reader.discovery import find, path_named
from sim.scenario.reader.formats import FIRST_WITH_NEW_KEYS
from sim.scenario.reader.merged_source import included_files
from sim.scenario.reader.strict_yaml import read
from sim.scenario.reader.zip_archive import is_packed
from sim.utils.atomic_files import rewrite_file
from sim.utils.text_layout import with_unix_line_ends


class Upgraded(NamedTuple):
    """A file's text before and after an upgrade, and a description of each change."""

    path: Path
    before: str
    after: str
    changes: tuple[str, ...]
    warnings: tuple[Diagnostic, ...] = ()
    """Warnings about keys that the upgrade drops and aliases that it writes out."""

    def difference(self) -> str:
        """Return the change as a unified diff."""
        name = str(self.path)
        before, after = (with_unix_line_ends(text).splitlines(True) for text in (self.before, self.after))
        lines = difflib.unified_diff(before, after, name, f"{name} (upgraded)")
        return "".join(line if line.endswith("\n") else line + "\n" for line in lines)


def upgraded(name_or_path: str) -> list[Upgraded]:
    """Return the files of a scenario that an upgrade changes. Raises ScenarioError if one cannot be read or converted."""
    main = find(name_or_path)
    document = read(main)
    if (given := path_named(name_or_path)).is_file() and is_packed(given):
        if format_of(document) >= FIRST_WITH_NEW_KEYS:
            return []
        message = f"{name_or_path} is a packed scenario, which cannot be changed in place; it loads without an upgrade"
        raise ScenarioError([Diagnostic("error", "not-a-world", None, message, "to edit it, unzip it and upgrade the folder")])
    documents = {main: document} | {path: read(path) for path in included_files(main)}
    files = []
    for path, (text, changes, warnings) in upgrade_texts(documents, parents_of(main)).items():
        old = documents[path]
        files.append(Upgraded(path, old.content.decode(), text, tuple(changes), (*retired_key_warnings(old), *warnings)))
    return files


def written(one: Upgraded) -> None:
    """Replace the old file with the upgraded one, in UTF-8, keeping its permissions and any symbolic link. Raises OSError."""
    rewrite_file(one.path, one.after.encode())


def write_all(files: Sequence[Upgraded]) -> None:
    """Write the files of one scenario. If one fails, the others are restored, because a mix of formats does not load.

    Raises:
        OSError: A file cannot be written.
    """
    originals: dict[Path, bytes] = {}
    try:
        for one in files:
            original = one.path.read_bytes()
            written(one)
            originals[one.path] = original
    except BaseException:
        for path, original in originals.items():
            with suppress(OSError):
                rewrite_file(path, original)
        raise
