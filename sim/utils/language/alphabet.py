"""Leave out the translations that the window's fonts cannot draw, so that it shows English instead of empty boxes.

Nothing is left out while no window is open, because a terminal or a browser has fonts of its own.
"""

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from threading import Lock
from typing import Any

from sim.utils.input_warnings import warn_about_input
from sim.utils.language.catalogues import Catalogue
from sim.utils.language.font_files import FOLDER, FontFile, read_fonts


class Alphabet:
    """The letters that can be shown."""

    def __init__(self) -> None:
        self.can_draw: Callable[[str], bool] | None = None
        """Tells whether the fonts have a letter. None allows all letters."""
        self._reported: set[str] = set()
        self.fonts: tuple[FontFile, ...] = ()
        """The fonts that scenarios and translations have brought. They are read only while a window is open."""
        self._unread: dict[Path, None] = {}
        self._lock = Lock()

    def add_font_folders(self, folders: Iterable[Path]) -> None:
        """Use the fonts in each folder's `fonts` from now on. An unusable one issues an `InputWarning`."""
        with self._lock:
            self._unread |= dict.fromkeys(folder.absolute() for folder in folders if (folder / FOLDER).is_dir())
            for folder in [*self._unread] if self.can_draw else ():
                del self._unread[folder]
                usable, faults = read_fonts(folder)
                self.fonts += tuple(font for font in usable.values() if all(font.content != one.content for one in self.fonts))
                for file, error in faults.items():
                    if str(file) not in self._reported:
                        self._reported.add(str(file))
                        warn_about_input(f"{file}: the font is not used: {'; '.join(error.args)}")

    def limit_to(self, can_draw: Callable[[str], bool] | None) -> None:
        """Allow only the letters that pass a test, or all again."""
        self.can_draw, self._reported = can_draw, set()

    def find_missing(self, text: str) -> str:
        """Return a letter of a text that cannot be shown, or ""."""
        can_draw = self.can_draw
        if can_draw is None or text.isascii() or all(map(can_draw, {*text})):
            return ""
        return next(letter for letter in text if not can_draw(letter))

    def filter_catalogue(self, catalogue: Catalogue, path: Path) -> Catalogue:
        """Remove the entries that cannot be shown from a catalogue, with one `InputWarning` for all of them."""
        texts = catalogue.texts | {key: "".join(forms) for key, forms in catalogue.plurals.items()}
        if self.find_missing("".join(texts.values())):
            missing = {key: letter for key, text in texts.items() if (letter := self.find_missing(text))}
            for key in missing:
                catalogue.texts.pop(key, None)
                catalogue.plurals.pop(key, None)
            example = min(missing, key=lambda key: not key[1][:1].isalpha())  # rather a word than a fragment
            others = f" and for {len(missing) - 1} more like it" if len(missing) > 1 else ""
            _warn(str(path), example[1], missing[example], others)
        return catalogue

    def filter_text(self, text: Mapping[Any, Any], languages: Iterable[str]) -> Mapping[Any, Any]:
        """Return a scenario's text without those translations into `languages` that cannot be shown, if it has English.

        The first such text of each language issues an `InputWarning`.
        """
        for language in {*languages} - {"en"} if self.can_draw and "en" in text else ():
            if letter := self.find_missing(text.get(language, "")):
                text = {code: words for code, words in text.items() if code != language}
                if language not in self._reported:
                    self._reported.add(language)
                    _warn(f"the scenario's translation into {language}", text["en"], letter, " and for all others like it")
        return text


def _warn(source: str, english: str, letter: str, others: str) -> None:
    warn_about_input(
        f"{source}: entry {english[:80]!r}: the window's fonts lack {letter!r} (U+{ord(letter):04X}). "
        f"English is shown for this entry{others}. Put a font with these letters into the folder `{FOLDER}` "
        "of the scenario or of ARTICLE4_TEXTS."
    )


ALPHABET = Alphabet()
"""The alphabet of this process, which the window limits while it is open."""
