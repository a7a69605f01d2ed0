"""A world's questions in an answer: which are the author's own, which are still open, and their chances on one line."""

import re
from collections.abc import Mapping, Sequence
from itertools import groupby
from typing import Any

from sim.experiments.batch.answers.parts import OwnQuestion
from sim.experiments.batch.answers.words import in_runs
from sim.experiments.formatting.numbers import percentage

Data = Mapping[str, Any]


def is_open(question: Data, since: str) -> bool:
    """Return whether a question is still open on a day: it is not only about events that are dated earlier."""
    return not question["date"] or question["date"] >= since


def own_ids(summary: Data) -> list[str]:
    """Return the ids of the questions that a variant's own files or its overrides write."""
    return summary.get("own", {}).get("questions", [])


def own_questions(summary: Data) -> list[OwnQuestion]:
    """Return the author's questions with their shares, whether or not they are open."""
    own = (one for one in summary["questions"] if one["n"] and one["name"] in own_ids(summary))
    return [OwnQuestion(one["meaning"], in_runs(one["value"])) for one in own]


def changing_overrides(summary: Data) -> list[str]:
    """Return a batch's overrides without those of questions, which change no run."""
    return [text for text in summary["overrides"] if not text.startswith("questions.")]


def open_questions(summary: Data) -> list[Data]:
    """Return the other questions of a batch that are open on the day of its change, or else on its first day."""
    since = summary.get("variant", {}).get("since") or summary.get("first_day", "")
    own = own_ids(summary)
    return [one for one in summary["questions"] if one["n"] and one["name"] not in own and is_open(one, since)]


def in_sentence(statement: str) -> str:
    """Return a question's title for the middle of a sentence. Only an article is known not to be a name."""
    return re.sub(r"^(The|An?) ", lambda article: article[0].lower(), statement)


def as_sentences(statements: Sequence[tuple[str, float]], opening: str = "In these runs:", never: str = "In no run:") -> str:
    """Return statements with their shares of runs. Equal neighbours share a figure, and those that never hold a sentence."""
    groups = groupby((one for one in statements if one[1]), key=lambda one: percentage(one[1]))
    listed = "; ".join(f"{', '.join(in_sentence(title) for title, _ in own)} ({share} %)" for share, own in groups)
    absent = ", ".join(in_sentence(title) for title, share in statements if not share)
    return " ".join(f"{start} {rest}." for start, rest in ((opening, listed), (never, absent)) if rest)
