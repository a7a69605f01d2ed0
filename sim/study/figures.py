"""Export a report's charts as SVG, PDF and PNG, always in the light colour scheme for print."""

import re
from pathlib import Path

from sim.batch.errors import BatchError
from sim.utils.atomic_files import open_atomically, write_atomically

LOOK = {
    "name": 'fill="#1d2327" font-weight="600"',
    "heading": 'fill="#1d2327" font-weight="600"',
    "zero": 'stroke="#5c666d"',
    "value": 'fill="#1d2327"',
    "year": 'fill="#5c666d" font-size="9"',
    "axis": 'stroke="#d9dcd8"',
    "band": 'fill="#1f5f8b" fill-opacity="0.25"',
    "line": 'fill="none" stroke="#1f5f8b" stroke-width="2"',
    "clear": 'stroke="#1f5f8b" stroke-width="2.5" fill="#1f5f8b"',
    "unclear": 'stroke="#5c666d" stroke-width="1.5" fill="#ffffff"',
}
"""SVG attributes that replace the page's CSS classes in a standalone file."""
SCALE = 4
"""PNG pixels per SVG unit: 300 dpi at the width of a text column."""


def standalone(drawing: str) -> str:
    """Convert an inline chart to a standalone SVG document."""
    plain = 'font-family="Helvetica, Arial, sans-serif" font-size="11"'
    width, height = re.findall(r'viewBox="0 0 ([\d.]+) ([\d.]+)"', drawing)[0]
    head = f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" {plain} '
    parts = re.sub(r'^<svg class="(\w+)" ', lambda found: f"{head} ", drawing)
    look = LOOK | {"name": LOOK["value"]} if drawing.startswith('<svg class="forest"') else LOOK
    return re.sub(r'class="(\w+)"', lambda found: look[found[1]], parts) + "\n"


def write_figures(drawings: dict[str, str], folder: Path) -> list[str]:
    """Write each chart, keyed by file stem, as SVG, PDF and PNG. Raises BatchError if the optional packages are missing."""
    try:
        import reportlab
        import resvg_py
        from reportlab.graphics import renderPDF
        from svglib.svglib import svg2rlg
    except ImportError:
        raise BatchError("figures need two more packages: pip install 'article4[figures]'") from None
    folder.mkdir(parents=True, exist_ok=True)
    # Without Helvetica or Arial, as on most Linux systems, resvg silently leaves out all text. ReportLab ships a font.
    fonts = [str(Path(reportlab.__file__).with_name("fonts") / name) for name in ("Vera.ttf", "VeraBd.ttf")]
    for name, drawing in drawings.items():
        text = standalone(drawing)
        write_atomically(folder / f"{name}.svg", text.encode())
        picture = resvg_py.svg_to_bytes(
            svg_string=text, zoom=SCALE, background="white", font_files=fonts, sans_serif_family="Bitstream Vera Sans"
        )
        write_atomically(folder / f"{name}.png", bytes(picture))
        drawn = svg2rlg(str(folder / f"{name}.svg"))
        assert drawn is not None, "the SVG file just written must be readable"
        with open_atomically(folder / f"{name}.pdf") as file:
            renderPDF.drawToFile(drawn, file, invariant=True)
    return [*drawings]
