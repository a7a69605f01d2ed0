"""Export a report's charts as SVG, PDF and PNG, always in the light colour scheme for print."""

import io
import re
import unicodedata
from collections.abc import Callable
from pathlib import Path
from xml.etree import ElementTree

from sim.experiments.batch.errors import BatchError
from sim.utils.asset_paths import asset
from sim.utils.input_warnings import warn_about_input
from sim.utils.language import font_files
from sim.utils.own_files import write_output

LOOK = {
    "name": 'fill="#1d2327" font-weight="600"',
    "heading": 'fill="#1f5f8b" font-weight="600"',  # coloured, because the shipped font has no bold face
    "zero": 'stroke="#5c666d"',
    "value": 'fill="#1d2327"',
    "year": 'fill="#5c666d" font-size="8"',
    "axis": 'stroke="#d9dcd8"',
    "band": 'fill="#1f5f8b" fill-opacity="0.25"',
    "line": 'fill="none" stroke="#1f5f8b" stroke-width="2"',
    "clear": 'stroke="#1f5f8b" stroke-width="2.5" fill="#1f5f8b"',
    "unclear": 'stroke="#5c666d" stroke-width="1.5" fill="#ffffff"',
    "unbeaten": 'stroke="#1f5f8b" fill="#1f5f8b"',
    "beaten": 'stroke="#8894a3" fill="#8894a3"',
    "unchanged": 'stroke="#d9a520" fill="#d9a520"',
    "frontier": 'fill="none" stroke="#1f5f8b" stroke-dasharray="4 4"',
}
"""SVG attributes that replace the page's CSS classes in a standalone file."""
SCALE = 4
"""PNG pixels per SVG unit: 300 dpi at the width of a text column."""
FONT = "DejaVu Sans"
"""The shipped font with the most alphabets. It is wider than the page's, so its sizes are smaller."""
MOST_LISTED = 8
"""The number of letters or charts that a warning names."""
MAP_LOOK = {
    "sea": 'fill="#cfe2ee"',
    "lakes": 'fill="#cfe2ee"',
    "rivers": 'fill="none" stroke="#b9cfdd"',
    "others": 'fill="#e4e3dd" stroke="#e4e3dd" fill-rule="evenodd"',
    "enemy": 'fill="#eed3c9" stroke="#eed3c9" fill-rule="evenodd"',
    "country": 'fill="#fdfaf0" stroke="#fdfaf0" fill-rule="evenodd"',
    "borders": 'fill="none" stroke="#5c666d" stroke-linejoin="round"',
    "leader": 'fill="none" stroke="#5c666d"',
    "attack": 'fill="#c03d33"',
    "road": 'stroke="#5c666d" stroke-width="1.5" stroke-dasharray="2 4"',
    "disc": 'fill="#ffffff"',
    "rim": 'fill="none" stroke="#1d2327" stroke-width="1.3"',
    "fallen": 'fill="none" stroke="#c03d33"',
    "landing": 'fill="none" stroke="#1f5f8b" stroke-width="3"',
    "state": 'fill="#5c666d" font-size="12" text-anchor="middle"',
    "town": 'fill="#1d2327" font-size="14" font-weight="600"',
}
"""The same for the map of a front."""


def standalone(drawing: str) -> str:
    """Convert an inline chart to a standalone SVG document."""
    plain = f'font-family="{FONT}, Helvetica, Arial, sans-serif" font-size="10"'
    width, height = re.findall(r'viewBox="0 0 ([\d.]+) ([\d.]+)"', drawing)[0]
    head = f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" {plain} '
    parts = re.sub(r'^<svg class="(\w+)" ', lambda found: f"{head} ", drawing)
    look = LOOK | {"name": LOOK["value"]} if drawing.startswith('<svg class="forest"') else LOOK
    look = MAP_LOOK if drawing.startswith('<svg class="map"') else look
    return re.sub(r'class="(\w+)"', lambda found: look[found[1]], parts) + "\n"


def write_figures(drawings: dict[str, str], folder: Path) -> list[str]:
    """Write each chart as SVG, PDF and PNG. Letters that a format cannot show get an `InputWarning`.

    Args:
        drawings: Inline charts by file stem.
        folder: Where to write them. It is created if necessary.

    Returns:
        The file stems.

    Raises:
        BatchError: The optional packages are missing.
    """
    converter = _Converter()
    documents = {name: standalone(drawing) for name, drawing in drawings.items()}
    folder.mkdir(parents=True, exist_ok=True)
    for name, svg in documents.items():
        for ending, content in (("svg", svg.encode()), ("png", converter.to_png(svg)), ("pdf", converter.to_pdf(svg))):
            write_output(folder / f"{name}.{ending}", content, "report")
    missing = f"are not in {FONT}: the PDF shows boxes, and so does the PNG unless an installed font has them"
    _warn_about_letters(folder, documents, converter.lacks, missing)
    _warn_about_letters(folder, documents, _is_right_to_left, "run from right to left: the PDF shows them in the wrong order")
    return [*drawings]


class _Converter:
    """Converts SVG documents with the shipped font."""

    def __init__(self) -> None:
        """Load the font. Raise BatchError if the optional packages are missing."""
        try:
            from svglib.fonts import FontMap  # also imports ReportLab
        except ImportError:
            raise BatchError('figures need two more packages: pip install ".[figures]" in a clone') from None
        self._font_file = str(asset(font_files.FOLDER, font_files.FALLBACK))
        self._font_map = FontMap()
        for weight in ("normal", "600", "bold"):  # otherwise svglib looks for a bold face among the system's fonts
            self._font_map.register_font(FONT, self._font_file, weight, rlgFontName=font_files.FALLBACK)
        self._glyphs = font_files.FontFile(Path(self._font_file).read_bytes())

    def lacks(self, letter: str) -> bool:
        """Return whether the font has no glyph for a character."""
        return not letter.isascii() and not self._glyphs.has(letter)

    def to_png(self, svg: str) -> bytes:
        """Return a picture that is the same on every machine, unless it needs letters from the system's fonts."""
        import resvg_py

        is_covered = not any(map(self.lacks, _letters_in(svg)))
        return resvg_py.svg_to_bytes(
            svg_string=svg, zoom=SCALE, background="white", font_files=[self._font_file], skip_system_fonts=is_covered
        )

    def to_pdf(self, svg: str) -> bytes:
        """Return a PDF document with the font embedded."""
        from reportlab.graphics import renderPDF
        from svglib.svglib import svg2rlg

        drawing = svg2rlg(io.BytesIO(svg.encode()), font_map=self._font_map)
        assert drawing is not None, "a chart is valid SVG"
        pdf = io.BytesIO()
        renderPDF.drawToFile(drawing, pdf, invariant=True)
        return pdf.getvalue()


def _letters_in(svg: str) -> str:
    """Return the visible text of an SVG document."""
    return "".join(ElementTree.fromstring(svg).itertext())


def _is_right_to_left(letter: str) -> bool:
    """Return whether a letter belongs to a script such as Arabic or Hebrew, which ReportLab does not reorder."""
    return unicodedata.bidirectional(letter) in ("R", "AL")


def _warn_about_letters(folder: Path, documents: dict[str, str], is_affected: Callable[[str], bool], problem: str) -> None:
    """Issue one warning for all the charts that have affected letters."""
    affected = {name: [*filter(is_affected, _letters_in(svg))] for name, svg in documents.items()}
    charts = [name for name, letters in affected.items() if letters]
    if charts:
        letters = [*dict.fromkeys(letter for name in charts for letter in affected[name])]
        warn_about_input(
            f"{folder}: in {_listed(charts)}, the letters {_listed(letters)} {problem}; open the SVG in a browser and print it"
        )


def _listed(names: list[str]) -> str:
    """Join the first few names, and count the rest."""
    rest = len(names) - MOST_LISTED
    return ", ".join(names[:MOST_LISTED]) + (f" and {rest} more" if rest > 0 else "")
