"""The entries of an author's files that a run ignores, for the answer of a batch."""

from sim.scenario.errors import Diagnostic
from sim.scenario.load import LoadedScenario
from sim.scenario.merging.misfits import is_in_shipped_file
from sim.scenario.validation.pydantic_errors import dotted

SELF_CONTAINED = ("unusable-approach", "unused-town", "circular-places", "retired-parameter")
"""The warnings about skipped entries whose message names the entry without its path."""
SKIPPING = (*SELF_CONTAINED, "retired-entry", "stray-key", "foreign-column")
"""The codes of the warnings that an entry is ignored."""


def skipped_entries(loaded: LoadedScenario) -> list[str]:
    """Return a sentence for each entry of the author's files or overrides that a run ignores, with the cause and the remedy.

    The sentences name no file or line, so that stored results do not depend on where the scenario lies.
    """
    # The flattened copy of a variant has all that its parent dates outside the span, which is not its author's.
    codes = (*SKIPPING, "outside-span") if "extends" in loaded.written.data else SKIPPING
    skipped = (warning for warning in loaded.warnings if warning.key in codes and not is_in_shipped_file(warning))
    return list(dict.fromkeys(map(_sentence, skipped)))


def _sentence(warning: Diagnostic) -> str:
    message = warning.message
    if warning.key in SELF_CONTAINED:
        message = message.removeprefix(f"{dotted(warning.path)}: ")
        message = message[0].upper() + message[1:]
    elif warning.key == "outside-span":
        message += ", so it has no effect"
    text = f"{message}; {warning.suggestion or 'correct or remove it'}"
    return text if text.endswith("?") else f"{text}."
