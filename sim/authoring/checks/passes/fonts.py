"""Check that the window can draw a scenario's texts."""

from sim.scenario.errors import Diagnostic, SourceLocation
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, Finding
from sim.scenario.merging.extends import folders_of
from sim.scenario.models.translations import find_texts
from sim.scenario.reader.document import KeyPath
from sim.utils.language.font_files import FOLDER, FontFile, is_drawable, read_fonts


def letters_without_font(view: LintContext) -> None:
    """Report unusable font files, and for each language the first text with a letter that no font has."""
    fonts: list[FontFile] = []
    for folder in folders_of(view.layers):
        usable, faults = read_fonts(folder)
        fonts += usable.values()
        for file, error in faults.items():
            cause, remedy = error.args
            fault = Diagnostic("warning", "bad-font", SourceLocation(str(file), 1, 1), f"the font is not used: {cause}", remedy)
            view.findings.append(Finding(fault, CERTAIN))
    lacking: dict[str, list[tuple[KeyPath, str]]] = {}
    for place in find_texts(view.written.data):
        for language, text in place.by_language.items():
            if not text.isascii() and (missing := [letter for letter in {*text} if not is_drawable(letter, fonts)]):
                lacking.setdefault(language, []).append(((*place.path, language), min(missing, key=text.index)))
    for (path, letter), *others in lacking.values():
        more = f" and {len(others)} more" if others else ""
        message = f"no font has {letter!r} (U+{ord(letter):04X}), so the window cannot show this text{more}"
        hint = f"put a .ttf or .otf font with these letters into a folder `{FOLDER}` beside the main file"
        view.tell("missing-letters", path, message, hint, confidence=CERTAIN)
