"""Rasterise an untrusted SVG flag with resvg.

resvg runs no scripts and uses no network, but it opens the files that an image links to and has no option against that. It is
therefore given only a parsed and checked copy of the picture.
"""

import re
from functools import lru_cache
from xml.etree import ElementTree

from sim.scenario.errors import quote
from sim.scenario.reader.pictures import FLAG, MAX_PIXELS, InvalidPicture, content_of, opened
from sim.utils.asset_paths import asset

NAMESPACE = "{http://www.w3.org/2000/svg}"
MAX_DEPTH = 64
"""Maximum nesting of elements. resvg is recursive, and the threads that load scenarios have small stacks."""
FONT = "DejaVu Sans"
EXPORT_AGAIN = "save it again as plain SVG, or export it as PNG"
_EMBEDDED_RASTER = re.compile(r"data:image/(png|jpe?g|webp);base64,")


@lru_cache(maxsize=512)
def rasterised(svg: bytes | str) -> bytes:
    """Return an SVG flag as a PNG file no larger than `FLAG.size`. Text is set in the shipped font.

    Raises:
        InvalidPicture: It is not valid SVG, or it links to another file.
    """
    import resvg_py  # deferred: few scenarios have pictures

    root, (width, height) = _checked(svg), FLAG.size
    if "viewBox" in root.attrib:  # resvg would round a size such as 1.9 by 1 to whole pixels before scaling it
        root.attrib |= {"width": str(width), "height": str(height), "preserveAspectRatio": "none"}
    try:
        return resvg_py.svg_to_bytes(
            svg_string=ElementTree.tostring(root, encoding="unicode"),
            width=width,
            height=height,
            dpi=96,
            skip_system_fonts=True,
            font_files=[str(asset("fonts", "DejaVuSans.ttf"))],
            font_family=FONT,
            serif_family=FONT,  # also stands in for every font that is missing
        )
    except ValueError as error:
        raise InvalidPicture(f"the SVG cannot be drawn ({error})", EXPORT_AGAIN) from None


def _checked(svg: bytes | str) -> ElementTree.Element:
    """Parse an SVG that needs no other file, adding the namespace if it has none. Raises InvalidPicture."""
    try:
        root = ElementTree.fromstring(svg.lstrip())
    except (ElementTree.ParseError, LookupError, ValueError) as error:
        raise InvalidPicture(f"invalid SVG ({error})", EXPORT_AGAIN) from None
    if root.tag.removeprefix(NAMESPACE) != "svg":
        raise InvalidPicture("the picture does not begin with <svg>", "if it is a web page, download the picture itself")
    level = [root]
    for _ in range(MAX_DEPTH):
        level = [child for element in level for child in element]
    if level:
        raise InvalidPicture(f"the SVG has more than {MAX_DEPTH} levels of groups", "ungroup its shapes, or export it as PNG")
    for element in root.iter():
        name = element.tag.rpartition("}")[2]
        if name == element.tag:
            element.tag = NAMESPACE + name
        for key, target in element.attrib.items():
            if key.rpartition("}")[2] == "href" and name in ("image", "feImage", "use"):
                _check_link(name, target)
    return root


def _check_link(element: str, target: str) -> None:
    """Raise InvalidPicture unless a link is to a part of the same picture or holds a valid raster image."""
    if element == "use" and target.lstrip().startswith("#"):  # for an image, resvg would take this as a file name
        return
    if not _EMBEDDED_RASTER.match(target):
        remedy = "embed that part as a PNG or JPEG image, or export the whole flag as PNG"
        raise InvalidPicture(f"<{element}> links to {quote(target)}, and links are not followed", remedy)
    try:
        opened(content_of("".join(target.split())), MAX_PIXELS)
    except ValueError:
        raise InvalidPicture("an image inside the SVG is damaged or too large", "export the whole flag as PNG") from None
