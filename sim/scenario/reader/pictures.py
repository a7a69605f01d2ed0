"""Turn a scenario's picture files into data URIs that are small enough to travel in every save."""

import base64
import io
import warnings
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from PIL.Image import Image

ENDINGS = (".png", ".jpg", ".jpeg", ".webp")
FORMATS = ("PNG", "JPEG", "WEBP")
EMBEDDED = "data:image/"
"""The start of an embedded picture."""
MAX_PIXELS = 25_000_000
QUALITY = 82
DAMAGED = "the picture is damaged, or is not a PNG, JPEG or WebP image"
SAVE_AGAIN = "open it in an image editor and save it again as PNG or JPEG"


class Use(NamedTuple):
    """What a picture is for: the size to which it is reduced, and the format in which it is kept."""

    size: tuple[int, int]
    format: str


SCENE, FLAG = Use((1280, 1280), "JPEG"), Use((240, 180), "PNG")


class InvalidPicture(ValueError):
    """A picture cannot be used. The arguments are the cause and the remedy."""


@lru_cache(maxsize=32)
def embedded(content: bytes, use: Use) -> str:
    """Return a picture as a data URI: upright, reduced for its use and without metadata. Raises InvalidPicture."""
    from PIL import Image  # deferred: few scenarios have pictures

    image = _upright(opened(content, MAX_PIXELS))
    if image.mode.startswith("I"):  # 16-bit grey, which `convert` would clip to white
        image = image.convert("I").point(lambda value: value * (1 / 256))
    image = image.convert("RGBA")
    image.thumbnail(use.size)
    if use.format == "JPEG":
        image = Image.alpha_composite(Image.new("RGBA", image.size, "black"), image).convert("RGB")
    image.info.clear()
    out = io.BytesIO()
    image.save(out, use.format, quality=QUALITY)
    return f"{EMBEDDED}{use.format.lower()};base64,{base64.b64encode(out.getvalue()).decode()}"


def _upright(image: "Image") -> "Image":
    """Return a picture turned as its EXIF data says. Raises InvalidPicture if that data is damaged."""
    from PIL import ImageOps

    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            return ImageOps.exif_transpose(image)
    except Exception:  # Pillow documents no errors here, and raises at least five kinds
        raise InvalidPicture("the picture's EXIF metadata is damaged", SAVE_AGAIN) from None


def content_of(uri: str) -> bytes:
    """Return the image file in a data URI. Raises ValueError if it is not Base64."""
    return base64.b64decode(uri.partition(",")[2], validate=True)


@lru_cache(maxsize=512)
def verified(uri: str, use: Use) -> str:
    """Return a data URI after checking that it holds a whole picture no larger than its use allows. Raises ValueError."""
    try:
        opened(content_of(uri), use.size[0] * use.size[1])
    except InvalidPicture as error:
        raise ValueError(f"{error.args[0]}: name a picture file instead of embedding it") from None
    return uri


def opened(content: bytes, max_pixels: int) -> "Image":
    """Decode a picture. Its size is checked first, because a small file can unpack to gigabytes. Raises InvalidPicture."""
    from PIL import Image

    too_large = InvalidPicture(f"the picture has more than {max_pixels:,} pixels", "scale it down; 1280 pixels across are enough")
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            image = Image.open(io.BytesIO(content), formats=FORMATS)
            if image.width * image.height <= max_pixels:
                image.load()
                return image
    except Image.DecompressionBombError:
        raise too_large from None
    except (OSError, SyntaxError, ValueError, EOFError):
        raise InvalidPicture(DAMAGED, SAVE_AGAIN) from None
    raise too_large
