"""Schema of a state's flag: bands of colour, or a picture.

The picture is embedded in the scenario, so that saved games and shared scenarios include it.
"""

import re
from typing import Annotated, ClassVar

from pydantic import AfterValidator, Field, model_validator

from sim.scenario.errors import did_you_mean
from sim.scenario.models.common import Strict
from sim.scenario.models.pictures import LongText
from sim.scenario.reader import pictures
from sim.scenario.reader.svg import rasterised

COLOURS = {
    "white": "ffffff", "black": "000000", "grey": "9aa0a6", "brown": "6b4423", "violet": "5f259f",
    "red": "c8102e", "dark-red": "8a1538", "orange": "f47a20", "yellow": "ffd100", "gold": "c9a227",
    "green": "00843d", "dark-green": "004d2c", "light-blue": "6cace4", "blue": "0050a0", "dark-blue": "0a2240",
}  # fmt: skip
"""Named colours, in the shades that flags commonly use."""


def _colour(written: str) -> str:
    """Validate a colour: a known name, or `#` and six hexadecimal digits."""
    if written not in COLOURS and not re.fullmatch(r"#[0-9a-fA-F]{6}", written):
        hint = did_you_mean(written, COLOURS) or f"known colours are {', '.join(COLOURS)}"
        raise ValueError(f"{written} is not a colour: {hint}; write any other colour like '#0050a0', in quotes")
    return written


def _picture(written: str) -> str:
    """Validate the text of an SVG, or an embedded picture."""
    if written.startswith(pictures.EMBEDDED):
        return pictures.verified(written, pictures.FLAG)
    try:
        rasterised(written)
    except pictures.InvalidPicture as error:
        raise ValueError(": ".join(error.args)) from None
    return written


class FlagEntry(Strict):
    """The flag of a state: `bands` of colours or a `picture`."""

    example: ClassVar[str] = "{bands: [white, light-blue]}"
    bands: Annotated[list[Annotated[str, AfterValidator(_colour)]], Field(min_length=1, max_length=12)] | None = Field(
        None,
        description="colours from the top: a name such as `light-blue`, or `'#0050a0'`; a colour listed twice is twice as wide",
    )
    upright: bool = Field(False, description="whether the bands are vertical, starting at the pole")
    picture: Annotated[LongText, AfterValidator(_picture)] | None = Field(
        None, description="an SVG, PNG, JPEG or WebP file in the scenario's folder, or the text of an SVG; drawn 4 by 3"
    )
    source: str | None = None

    @model_validator(mode="after")
    def _one_of_two(self) -> "FlagEntry":
        if (self.bands is None) == (self.picture is None):
            raise ValueError("a flag has either `bands` or a `picture`")
        return self

    def as_svg(self) -> str:
        """Return the flag as SVG, or as a data URI if it is a raster picture."""
        if self.picture is not None:
            return self.picture
        bands = self.bands or []
        part = (4 if self.upright else 3) / len(bands)
        drawn = []
        for number, colour in enumerate(bands):
            at = f"x='{number * part:.3f}' width='{part + 0.01:.3f}' height='3'"
            if not self.upright:
                at = f"y='{number * part:.3f}' width='4' height='{part + 0.01:.3f}'"
            drawn.append(f"<rect {at} fill='#{COLOURS.get(colour, colour.lstrip('#'))}'/>")
        return f"<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 4 3'>{''.join(drawn)}</svg>"


def svg_of(flag: FlagEntry | None) -> str:
    """Return a flag as SVG, or "" if there is none."""
    return flag.as_svg() if flag is not None else ""
