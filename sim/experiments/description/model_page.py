"""Read sections of `docs/model.md` for use in another Markdown document. An installed package has a copy of the page."""

import re

from sim.utils.asset_paths import MissingAssetsError, asset_folder

LEFT_OUT = re.compile(r"<!-- equations: \w+ -->\n\n|<!-- manual only -->\n\n.*?\n\n", re.DOTALL)
"""The marks by which tests find equations, and the marked paragraphs, which are about the program and not the model."""
LINK_TO_PAGE = re.compile(r"\[([^\]]+)\]\((\w[\w/-]*\.md(?:#[\w-]+)?)\)")


def sections_between(first: str, following: str) -> str:
    """Return the page from one second-level heading up to another, with each heading one level lower.

    Links to the manual's other pages become plain references, because the result stands alone.

    Args:
        first: The first heading.
        following: The heading before which to stop; "" for the end of the page.

    Raises:
        MissingAssetsError: The installation lacks the page.
        ValueError: The page lacks one of the headings.
    """
    page = asset_folder().parent / "docs" / "model.md"
    try:
        text = page.read_text(encoding="utf-8")
    except OSError as error:
        raise MissingAssetsError(f"{page} cannot be read ({error.strerror}): install article4 again") from None
    text = text[text.index(f"\n## {first}\n") : text.index(f"\n## {following}\n") if following else None]
    text = LINK_TO_PAGE.sub(r"\1 (`docs/\2`)", LEFT_OUT.sub("", text))
    return re.sub(r"(?m)^##", "###", text).strip()
