"""Write the encyclopedia article of a timeline, with its map and the window's translations of names."""

from pathlib import Path

from sim.game.article.compose import compose
from sim.game.article.page import Page
from sim.game.article.timeline import Timeline
from sim.gui.article_map import article_map
from sim.utils.language.translation import ENGLISH, languages, names_in
from sim.utils.own_files import write_output

ARTICLE = "article"


def article_page(timeline: Timeline, language: str = "en") -> str:
    """Return the article as HTML. A language without a catalogue gives English."""
    language = language if language in languages() else ENGLISH
    timeline = timeline.in_language(language, dict(names_in(language)))
    return Page(compose(timeline)).render(article_map(timeline))


def write_article(timeline: Timeline, path: Path, language: str = "en") -> None:
    """Write the article to a file. Raises OSError if that fails; an older file is then unchanged."""
    write_output(path, article_page(timeline, language).encode(), ARTICLE)
