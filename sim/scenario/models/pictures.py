"""Schema of pictures. An author names a file, which the reader embeds (`sim.scenario.reader.attachments`)."""

from typing import Annotated, Any

from pydantic import AfterValidator, BeforeValidator, PlainSerializer, WithJsonSchema

from sim.rules.vocab import cards
from sim.scenario.models.common import unknown_word
from sim.scenario.reader import pictures
from sim.scenario.reader.geojson import in_parts

_PARTS = {"type": "array", "items": {"type": "string"}}


def _joined(written: Any) -> Any:
    """Join a text that is written in parts."""
    return "".join(written) if isinstance(written, list) and all(isinstance(part, str) for part in written) else written


def _split(text: str) -> str | list[str]:
    parts = in_parts(text)
    return parts if len(parts) > 1 else text


LongText = Annotated[
    str, BeforeValidator(_joined), PlainSerializer(_split), WithJsonSchema({"anyOf": [{"type": "string"}, _PARTS]})
]
"""A text that may be written as a list of parts, because it can exceed the reader's limit for one value."""


SCENES = (*cards.SCENES, "bay", "jungle", "plaza", "ice")
"""The shipped pictures that a bookmark can name."""


def _scene(written: str) -> str:
    """Validate the name of a shipped scene, or an embedded picture."""
    if written.startswith(pictures.EMBEDDED):
        return pictures.verified(written, pictures.SCENE)
    if written not in SCENES:
        raise unknown_word("scene", written, SCENES)
    return written


Scene = Annotated[
    LongText,
    AfterValidator(_scene),
    WithJsonSchema({"anyOf": [{"enum": list(SCENES)}, {"type": "string", "pattern": r"\.[A-Za-z]+$|^data:"}, _PARTS]}),
]


ILLUSTRATIONS = tuple(sorted((
    *SCENES, "airfield", "blocks", "border", "hall", "harbour", "lake", "market", "office", "pipes", "steppe", "ward",
)))  # fmt: skip
"""All shipped pictures (`assets/scenes/`)."""


def _illustration(written: str) -> str:
    """Validate the name of a shipped illustration."""
    if written not in ILLUSTRATIONS:
        raise unknown_word("picture", written, ILLUSTRATIONS)
    return written


Illustration = Annotated[str, AfterValidator(_illustration), WithJsonSchema({"enum": list(ILLUSTRATIONS)})]
"""The picture of a card or a choice."""
