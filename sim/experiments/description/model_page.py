"""Read the manual's pages on the model for use in another Markdown document. An installed package has a copy of them."""

import re

from sim.utils.asset_paths import MissingAssetsError, asset_folder

OVERVIEW, *SUBMODELS = PAGES = ("model.md", "decisions.md", "wars.md", "living-history.md", "equations.md")
LEFT_OUT = re.compile(r"<!-- equations: \w+ -->\n\n|<!-- manual only -->\n\n.*?(?:\n\n|\Z)", re.DOTALL)
"""The marks by which tests find equations, and the marked paragraphs, which are about the program and not the model."""
LINK_TO_PAGE = re.compile(r"\[([^\]]+)\]\(([\w./-]+\.md)(#[\w-]+)?\)")


def section(heading: str) -> str:
    """Return the text under a second-level heading of the overview.

    Raises:
        MissingAssetsError: The installation lacks the page.
        ValueError: The page lacks the heading.
    """
    _, text = _read(OVERVIEW).split(f"\n## {heading}\n")
    return text.partition("\n## ")[0].strip()


def submodels() -> str:
    """Return the pages below the overview and its section on randomness, under third-level headings. Raises as `section`."""
    pages = (re.sub(r"(?m)^(?=#+ )", "##", _read(page)).strip() for page in SUBMODELS)
    return "\n\n".join((*pages, "### Randomness", section("Randomness")))


def _read(name: str) -> str:
    """Return a page without its marks and with links that work in a document that stands alone."""
    page = asset_folder().parent / "docs" / name
    try:
        text = page.read_text(encoding="utf-8")
    except OSError as error:
        raise MissingAssetsError(f"{page} cannot be read ({error.strerror}): install article4 again") from None
    return LINK_TO_PAGE.sub(_relinked, LEFT_OUT.sub("", text))


def _relinked(link: re.Match[str]) -> str:
    """Return a link to a heading of the same document or, for any other page, a plain reference."""
    words, page, anchor = link.groups("")
    if page in SUBMODELS:
        return f"[{words}]({anchor or '#' + page.removesuffix('.md')})"
    return f"{words} (`docs/{page}{anchor}`)"
