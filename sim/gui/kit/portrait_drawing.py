"""Compose a portrait from a person's features and a mood. The fixed shapes are in `assets/portraits/parts.yaml`."""

import re
from collections.abc import Generator, Mapping
from contextlib import contextmanager
from functools import cache
from io import BytesIO
from string import Template
from typing import Any, Literal, NamedTuple

import pygame
import yaml

from sim.gui.kit.theme import Colour, mix_colours
from sim.scenario.models.portraits import PortraitEntry
from sim.utils.asset_paths import asset

Mood = Literal["neutral", "hopeful", "pleased", "worried", "angry"]
SHAPE = re.compile(r"(both )?(\w+)(?:/([\d.]+))? (?:([\d.]+) )?(M.*)")
WHOLE, CLOSE_UP = "-50 0 100 100", "-45 3 90 90"
USUAL_AGE, LINED_AGE, WRINKLED_AGE, GREYING_YEARS = 54, 45, 60, 20


class Head(NamedTuple):
    """The scale of a head, and the half widths of its jaw and chin."""

    across: float
    down: float
    jaw: float
    chin: float


class Expression(NamedTuple):
    """The heights of a brow's inner end, middle and outer end, how far each lid opens, and the head's tilt in degrees."""

    brow: tuple[float, float, float]
    upper_lid: float
    lower_lid: float
    tilt: float


HEADS = {
    "oval": Head(1.0, 1.0, 16, 7),
    "round": Head(1.09, 0.97, 17.5, 9),
    "square": Head(1.02, 0.99, 19, 10),
    "long": Head(0.96, 1.06, 17.5, 9),
    "broad": Head(1.1, 1.02, 19.5, 12),
    "narrow": Head(0.98, 1.0, 14.5, 6),
}
EXPRESSIONS: dict[Mood, Expression] = {
    "neutral": Expression((39.3, 37.2, 39.5), 1.0, 1.0, 0),
    "hopeful": Expression((36.2, 33.8, 38), 1.25, 1.0, -5),
    "pleased": Expression((38.3, 35, 39), 0.95, -0.1, 3),
    "worried": Expression((35, 38.5, 40.5), 1.2, 1.15, 4),
    "angry": Expression((42.3, 39, 37), 0.7, 0.8, 0),
}
EYES = {"open": (3.7, 45.5), "almond": (3.0, 44.6), "hooded": (2.8, 46.0)}
"""The rise of the upper lid and the height of the outer corner."""
BROWS = {"thin": 1.5, "medium": 2.3, "thick": 3.5}


@cache
def portrait_asset(name: str) -> dict[str, Any]:
    """Return the content of a YAML file in `assets/portraits`, given its stem."""
    text = asset("portraits", f"{name}.yaml").read_text(encoding="utf-8")
    return yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader))


class PortraitCanvas:
    """Collects shapes, written as in `parts.yaml`, into an SVG image."""

    def __init__(self, colours: Mapping[str, Colour], outlines: Mapping[str, str]) -> None:
        """Start an empty image whose shapes can name these `colours` and `outlines`."""
        self.colours, self.outlines = colours, outlines
        self.elements: list[str] = []

    def draw(self, *shapes: str) -> None:
        """Add shapes over the earlier ones. Raises ValueError for a malformed one."""
        for shape in shapes:
            if (match := SHAPE.fullmatch(shape)) is None:
                raise ValueError(f"the portrait shape {shape!r} is not '[both] COLOUR[/OPACITY] [WIDTH] PATH'")
            both, name, opacity, width, path = match.groups()
            colour = "#" + bytes(self.colours[name][:3]).hex()
            paint = f'fill="none" stroke="{colour}" stroke-width="{width}"' if width else f'fill="{colour}"'
            element = f'<path {paint} opacity="{opacity or 1}" d="{Template(path).substitute(self.outlines)}"/>'
            self.elements.append(f'{element}<g transform="scale(-1 1)">{element}</g>' if both else element)

    @contextmanager
    def transformed(self, transform: str) -> Generator[None]:
        """Apply an SVG transform to what the block draws."""
        self.elements.append(f'<g transform="{transform}">')
        yield
        self.elements.append("</g>")

    def render(self, side: int, view: str = WHOLE) -> pygame.Surface:
        """Return the `view` of the image, antialiased and `side` pixels square."""
        svg = (
            f'<svg width="{side}" height="{side}" viewBox="{view}">'
            f'<g stroke-linecap="round" stroke-linejoin="round">{"".join(self.elements)}</g></svg>'
        )
        return pygame.image.load(BytesIO(svg.encode()), "portrait.svg")


def _palette(person: PortraitEntry, hue: Colour) -> dict[str, Colour]:
    """Return the colours that shapes can name."""
    tables = portrait_asset("parts")["colours"]

    def colour(table: str, name: str) -> Colour:
        red, green, blue = bytes.fromhex(str(tables[table][name]))
        return red, green, blue

    fixed = {name: colour("fixed", name) for name in tables["fixed"]}
    ink, white = fixed["ink"], fixed["white"]
    skin, cloth = colour("skin", person.skin or "olive"), colour("cloth", person.dress_colour)
    young = colour("hair", person.hair_colour)
    grey = min(1.0, max(0.0, 1 + ((person.age or USUAL_AGE) - person.grey_at) / GREYING_YEARS))
    hair = young if person.hair_colour == "white" else mix_colours(young, colour("hair", "grey"), grey)
    return fixed | {
        # Darker skin would vanish on the usual ground.
        "ground": mix_colours((205, 210, 215) if person.skin in ("brown", "dark") else (12, 20, 30), hue, 0.46),
        "hue": hue,
        "skin": skin,
        "shadow": mix_colours(skin, (74, 24, 18), 0.5),
        "lip": mix_colours(skin, (168, 52, 60), 0.75 if person.sex == "female" else 0.28),
        "iris": colour("eyes", person.eye_colour),
        "hair": hair,
        "hair_light": mix_colours(hair, white, 0.2),
        "hair_dark": mix_colours(hair, ink, 0.3),
        "whiskers": mix_colours(hair, young, 0.48),
        "brow": mix_colours(mix_colours(hair, young, 0.55), ink, 0.3),
        "cloth": cloth,
        "cloth_light": mix_colours(cloth, white, 0.11),
        "accent": colour("cloth", person.tie) if person.tie else hue,
    }


def _circle(x: float, y: float, radius: float) -> str:
    return f"M{x - radius} {y} a{radius} {radius} 0 1 0 {2 * radius} 0 a{radius} {radius} 0 1 0 {-2 * radius} 0Z"


def _eyes(person: PortraitEntry, expression: Expression) -> list[str]:
    """Return the shapes of the eyes and brows."""
    rise, corner = EYES[person.eyes]
    up, down = 45.5 - rise * expression.upper_lid, 45.8 + 2 * expression.lower_lid
    lid = f"M5 45.8 C7 {up} 12 {up} 14.3 {corner}"
    # The renderer cannot clip, so the iris is cut to the heights of the lids at their middle.
    top, bottom = ((45.8 + corner) / 8 + 0.75 * height for height in (up, down))
    middle, weight = (top + bottom) / 2, BROWS[person.brows] / (2.8 if person.sex == "female" else 2)
    inner, arch, outer = expression.brow
    return [
        f"both white {lid} C12 {down} 7 {down} 5 45.8Z",
        f"both iris M7.7 {top} H11.1 Q12.6 {middle + 0.5} 10.5 {bottom} H8.3 Q6.2 {middle + 0.5} 7.7 {top}Z",
        f"both ink {_circle(9.4, middle, 1.15)}",
        f"white {_circle(-10.2, middle - 0.5, 0.55)} {_circle(8.6, middle - 0.5, 0.55)}",
        f"both ink 1.3 {lid} l1.2 -1" if person.sex == "female" else f"both ink/.9 1 {lid}",
        f"both brow M3.8 {inner - weight} Q12 {arch - 1.6 * weight} 16 {outer - weight / 2} L17 {outer + 0.7} "
        f"Q11 {arch + weight} 3.4 {inner + weight}Z",
    ]


def _head(person: PortraitEntry, mood: Mood, hair: str) -> list[str]:
    """Return the shapes of the head, from back to front."""
    parts, age = portrait_asset("parts"), person.age or USUAL_AGE
    body = parts["body"]
    return [
        *body["head"],
        *(body["lines"] if age >= LINED_AGE else ()),
        *(body["wrinkles"] if age >= WRINKLED_AGE else ()),
        *(body["earrings"] if person.sex == "female" else ()),
        *parts["beard"][person.beard],
        *parts["mood"][mood],
        *(body["moustache"] if person.moustache or person.beard not in ("none", "stubble") else ()),
        *parts["nose"][person.nose],
        *_eyes(person, EXPRESSIONS[mood]),
        *parts["glasses"][person.glasses],
        *parts["hair"][hair if person.hat == "none" or hair == "bald" else "under hat"],
        *parts["hat"][person.hat],
    ]


def _figure(person: PortraitEntry, mood: Mood, hue: Colour, *ground: str) -> PortraitCanvas:
    """Return a canvas with a person's head and shoulders over the shapes of a `ground`."""
    parts, head, is_woman = portrait_asset("parts"), HEADS[person.head], person.sex == "female"
    jaw, chin = (head.jaw - 1.5, head.chin - 2) if is_woman else (head.jaw, head.chin)
    cheek = f"C21 54 {jaw + 3} 60 {jaw} 65.5 C{jaw - 3} 71 {chin} 76.5 0 76.5"
    left = f"C{-chin} 76.5 {3 - jaw} 71 {-jaw} 65.5 C{-jaw - 3} 60 -21 54 -21 46"
    colours = _palette(person, hue)
    canvas = PortraitCanvas(colours, {"cheek": cheek, "jaw": f"{cheek} {left}"})
    hair = person.hair or ("bob" if is_woman else "short")
    pose = f"translate(0 52) rotate({EXPRESSIONS[mood].tilt}) scale({1.04 * head.across} {1.02 * head.down}) translate(0 -52)"
    canvas.draw(*ground)
    if person.hat not in ("headscarf", "mask"):
        with canvas.transformed(pose):
            canvas.draw(*parts["hair behind"].get(hair, ()))
    with canvas.transformed(f"scale({head.across * (0.85 if is_woman else 1.1)} 1)"):
        canvas.draw(*parts["body"]["shoulders"], *parts["dress"][person.dress or ("jacket" if is_woman else "suit")])
    with canvas.transformed(pose):
        canvas.draw(*_head(person, mood, hair))
    return canvas


def render_bust(person: PortraitEntry, mood: Mood, hue: Colour, side: int) -> pygame.Surface:
    """Return the head and shoulders of `render_portrait` without a ground."""
    image = pygame.Surface((side, side), pygame.SRCALPHA)
    image.blit(_figure(person, mood, hue).render(side), (0, 0))
    return image.premul_alpha()


def render_portrait(person: PortraitEntry, mood: Mood, hue: Colour, side: int, is_close: bool = False) -> pygame.Surface:
    """Return the round portrait of a `person` in a `mood` on a ground of `hue`, `side` pixels wide, with premultiplied alpha.

    `is_close` crops the shoulders, so that a small face stays legible.
    """
    ground = ("ground M-51 -1 H51 V101 H-51Z", f"hue/.2 {_circle(-5, 42, 42)}", f"hue/.16 {_circle(-5, 42, 33)}")
    canvas = _figure(person, mood, hue, *ground)
    image = pygame.Surface((side, side), pygame.SRCALPHA)
    image.blit(canvas.render(side, CLOSE_UP if is_close else WHOLE), (0, 0))
    disc = PortraitCanvas({"white": (255, 255, 255)}, {})
    disc.draw(f"white {_circle(0, 50, 49.5)}")
    image.blit(disc.render(side), (0, 0), special_flags=pygame.BLEND_RGBA_MULT)
    return image.premul_alpha()
