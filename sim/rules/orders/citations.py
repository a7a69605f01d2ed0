"""Make a scenario's legal citations translatable."""

import re

from sim.utils.language.messages import Message, join_messages

DOCUMENTS = {
    "Charter": Message("Charter {}"),
    "Treaty": Message("Treaty {}"),
    "Compact": Message("Compact {}"),
    "Statute": Message("Statute {}"),
}
"""The citation format of each kind of document that the catalogues translate."""
CITATION = re.compile(r"(\D+|\D+ \d{4}) (\d.*)")
"""The name of a document, which may end in a year, and the number of an article."""


def citation(article: str) -> str:
    """Return a citation such as "Charter 12" as a `Message`. Any other document is translated like the name of a place."""
    organisation, _, cited = article.partition(": ")
    if cited:
        return join_messages(": ", (organisation, citation(cited)))
    if (match := CITATION.fullmatch(article)) is None:
        return article
    return DOCUMENTS[match[1]].fill(match[2]) if match[1] in DOCUMENTS else join_messages(" ", match.groups())
