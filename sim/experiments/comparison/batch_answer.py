"""The answer of a batch's folder: what its change brings about if the parent was run, and otherwise the batch's own answer."""

from pathlib import Path
from typing import Any

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.parts import Answer
from sim.experiments.batch.answers.words import short_title
from sim.experiments.batch.council.findings import completed_runs
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.files import file_digest
from sim.experiments.batch.layout import AGAINST_PARENT, CARD
from sim.experiments.batch.metadata_reader import read_json
from sim.utils.language.translation import ENGLISH

Data = dict[str, Any]
PARENT_TITLE = 45
"""The columns of the parent's title, so that the question keeps to two lines."""


def stored_comparison(folder: Path) -> Data | None:
    """Return a batch's comparison with its parent, or None unless it has an undamaged one of these very results."""
    try:
        stored = read_json(folder / AGAINST_PARENT)
    except BatchError:  # the batch has an answer without it, and the same command writes it again
        return None
    return stored if stored and stored.get("card") == file_digest(folder / CARD) else None


def answer_of(folder: Path, summary: Data, language: str = ENGLISH) -> Answer:
    """Return the answer of the finished batch in a folder, given its summary. Only a comparison has another `language`."""
    own = batch_answer(summary)
    if not own.parent or (stored := stored_comparison(folder)) is None:
        return own
    from sim.experiments.comparison.answer import comparison_answers  # deferred: other batches need no comparison
    from sim.experiments.comparison.story.translated import wording_for

    (other,) = stored["comparison"]["others"]
    (answer,) = comparison_answers(
        stored["comparison"], stored["explanation"], {other["scenario"]: summary}, wording_for(language, [folder])
    )
    if language != ENGLISH:
        return answer._replace(examples=own.examples, parent=own.parent)
    parent = short_title(stored["explanation"]["titles"]["scenarios"][stored["comparison"]["first"]], PARENT_TITLE)
    part = f"; the first {other['runs']:,}" if other["runs"] < completed_runs(summary) else ","
    question = f"{own.question}{part} against “{parent}”"
    return answer._replace(question=question, measures=own.measures, examples=own.examples, parent=own.parent)
