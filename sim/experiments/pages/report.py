"""Render results as one self-contained, printable HTML page, with no scripts or external resources."""

from collections.abc import Iterator, Mapping, Sequence
from html import escape
from pathlib import Path
from typing import Any

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.parts import Answer
from sim.experiments.batch.commands import (
    comparison_commands,
    on_page,
    stored_batch,
    stored_sweep_command,
    watch_command,
    without_folders,
    worlds_in,
)
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.layout import SCENARIO_COPY, STORIES_DATA, SWEEP_CARD
from sim.experiments.batch.metadata_reader import read_json, read_run_metadata, read_summary
from sim.experiments.batch.render import blocks, comparison_blocks
from sim.experiments.comparison.answer import comparison_answers, summaries_of
from sim.experiments.comparison.batch_answer import answer_of
from sim.experiments.comparison.batch_places import folder_at
from sim.experiments.comparison.differences import COMPARISON_DATA
from sim.experiments.comparison.explanation import CONSEQUENCES_DATA, read_explanation
from sim.experiments.comparison.findings import scenario_title
from sim.experiments.comparison.story.translated import wording_for
from sim.experiments.formatting.reliability_plot import drawing
from sim.experiments.formatting.tables import Block
from sim.experiments.grid.parts import stored_grid
from sim.experiments.pages.answer import Flags, banner, pictures
from sim.experiments.pages.batch import batch_details, batch_page, membership_charts, next_steps, yearly_charts
from sim.experiments.pages.comparison import comparison_figures, comparison_sections, comparison_title
from sim.experiments.pages.document import document, folded, font_style, reproduction, table
from sim.experiments.pages.front_exports import front_maps, front_tables
from sim.experiments.pages.grid import chain_section, grid_drawings, grid_page
from sim.experiments.pages.hindcast import KEPT as HINDCAST
from sim.experiments.pages.hindcast import panels_of
from sim.experiments.pages.sweep import sweep_drawings, sweep_sections
from sim.experiments.sweep.runner import SWEPT
from sim.scenario.reader.discovery import MAIN_FILE

NOTHING = "{} holds no finished batch, comparison or sweep; article4 batch, compare and sweep write one"


def page(folder: Path, language: str = "en") -> str:
    """Return the HTML report of a batch, a sweep, or a comparison with its batches and sweeps.

    A hindcast stored in the folder (`article4 hindcast --report`) is shown below them, or alone. `language` is that of the
    story of a what-if or a comparison; all else is in English.

    Raises:
        BatchError: The folder holds none of these.
    """
    comparison, swept, tried = read_json(folder / COMPARISON_DATA), read_json(folder / SWEPT), read_json(folder / HINDCAST)
    forecasts, asked = ([], []) if tried is None else (_hindcast(tried), [without_folders(tried["command"])])
    if grid := stored_grid(swept, folder / SWEPT):
        return grid_page(grid, [*forecasts, _reproduction(folder, {}, [""], asked)])
    if swept is not None:
        return document(swept["title"], [*sweep_sections(folder), *forecasts, _reproduction(folder, {}, [""], asked)])
    if comparison is not None:
        return _comparison_page(folder, comparison, forecasts, asked, language)
    summary, card = read_summary(folder), read_run_metadata(folder)
    if summary is not None and card is not None:
        return batch_page(folder, summary, answer_of(folder, summary, language), card, more=forecasts, commands=asked)
    if tried is None:
        raise BatchError(NOTHING.format(folder))
    return document("The simulation against the historical record", [*forecasts, reproduction(asked, [])])


def _comparison_page(
    folder: Path, comparison: dict[str, Any], forecasts: Sequence[str], asked: Sequence[str], language: str
) -> str:
    """Return the page of a comparison, with the sections and commands of a hindcast."""
    names, sweeps, summaries = worlds_in(comparison), _sweeps_below(folder), summaries_of(folder, comparison)
    cards = {name: found for name in names if (found := read_run_metadata(folder / name)) is not None}
    explanation, flags = read_explanation(folder, names), Flags(summaries.values())
    details = [part for name in sweeps for part in sweep_sections(folder / name)]
    for name, summary in summaries.items():
        own = batch_answer(summary)
        content = [banner(own, "h2"), pictures(own, flags), *batch_details(summary)]
        details.append(folded(f"{scenario_title(explanation, name)}: the scenario on its own", "".join(content)))
    details += [*forecasts, _reproduction(folder, cards, sweeps, asked, comparison)]
    grid = stored_grid(explanation, folder / CONSEQUENCES_DATA)
    if grid and not explanation["others"]:
        return grid_page(grid, details, flags.style())
    batches = [folder_at(folder, comparison.get("folders", {}).get(name, name)) for name in reversed(names)]
    answers = comparison_answers(comparison, explanation, summaries, wording_for(language, batches))
    parts = [chain_section(grid, has_heading=False)] if grid else []
    parts += [banner(answer, "h2") * (len(answers) > 1) + pictures(answer, flags) for answer in answers]
    parts.append(next_steps([*_typical_runs(folder, explanation, cards)]))
    parts += [*comparison_sections(comparison, explanation, read_json(folder / STORIES_DATA) or {}), *details]
    return document(
        comparison_title(comparison, explanation),
        parts,
        banner(answers[0]) * (len(answers) == 1),
        flags.style() + font_style(),
        language,
    )


def _typical_runs(folder: Path, explanation: Mapping[str, Any], cards: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the two commands that show each scenario's typical pair of runs, each with its caption."""
    for other, explained in explanation["others"].items():
        for name, side in ((explanation["first"], "before"), (other, "after")) if explained.get("typical") else ():
            copy = on_page(folder, name, SCENARIO_COPY, MAIN_FILE)
            if name in cards and (command := watch_command(cards[name], copy, explained["typical"]["seed"])):
                yield f"A typical run {side} the change", command


def notebook_html(folder: Path) -> str:
    """Return a batch's answer as HTML for a notebook, in a frame that keeps its style apart. Raises BatchError as `page` does."""
    summary = read_summary(folder)
    if summary is None:
        raise BatchError(NOTHING.format(folder))
    answer, flags = batch_answer(summary), Flags([summary])
    return notebook_frame(answer, flags, batch_details(summary)[0])


def notebook_frame(answer: Answer, flags: Flags, details: str = "") -> str:
    """Return an answer as HTML for a notebook: its sentence, and a frame with its pictures and further `details`."""
    content = document(answer.question, [pictures(answer, flags), details], banner(answer), flags.style())
    frame = f'<iframe sandbox title="The answer" width="100%" height="720" style="border:0" srcdoc="{escape(content)}"></iframe>'
    return f"<p><b>{escape(answer.question)}.</b> {escape(answer.in_brief)}</p>{frame}"  # some viewers drop frames


def _hindcast(tried: dict[str, Any]) -> list[str]:
    """Render the hindcast section: scores against the baseline models, and calibration."""
    first, *rest = (Block(*(block[name] for name in Block._fields)) for block in tried["blocks"])
    drawn = "".join(_forecasts(tried).values())
    note = (
        "Dots on the diagonal are well calibrated: events forecast at 40 % occurred four times in ten. Lines are 95 % intervals."
    )
    return [
        f'<section><h2>Forecast accuracy</h2><p class="note">{escape(tried["headline"])}</p>{table(first)}'
        f'<figure><div class="wide">{drawn}</div><figcaption>{note}</figcaption></figure><details><summary>All '
        f"tables of the forecasts</summary>{''.join(map(table, rest))}</details></section>"
    ]


def _forecasts(tried: dict[str, Any]) -> dict[str, str]:
    """Return the calibration chart by file stem, or {} if there are too few forecasts."""
    panels = panels_of(tried)
    return {"forecasts": drawing(panels, "Forecast probability against observed frequency")} if panels else {}


def _sweeps_below(folder: Path) -> list[str]:
    """Return the names of the subfolders that hold a finished sweep."""
    return [path.parent.name for path in sorted(folder.glob(f"*/{SWEPT}"))]


def tables_of(folder: Path) -> list[tuple[str, Block]]:
    """Return every table of a folder's results with its file name prefix, which is "" or the scenario's."""
    comparison = read_json(folder / COMPARISON_DATA)
    if comparison is None:
        summary, swept = read_summary(folder), read_json(folder / SWEPT) or read_json(folder / HINDCAST) or {"blocks": []}
        stored = [Block(*(block[name] for name in Block._fields)) for block in swept["blocks"]]
        return [("", block) for block in (stored if summary is None else _tables(summary))]
    names = worlds_in(comparison)
    found = [(f"{name}-", block) for name in names if (one := read_summary(folder / name)) for block in _tables(one)]
    found += [(f"{name}-", block) for name in _sweeps_below(folder) for _, block in tables_of(folder / name)]
    return [*(("", block) for block in comparison_blocks(comparison)), *found]


def drawings_of(folder: Path) -> dict[str, str]:
    """Return every chart of a folder's results by file stem. Raises BatchError as `page` does."""
    comparison, summary, tried = read_json(folder / COMPARISON_DATA), read_summary(folder), read_json(folder / HINDCAST)
    forecasts = {} if tried is None else _forecasts(tried)
    if grid := stored_grid(read_json(folder / SWEPT), folder / SWEPT):
        return grid_drawings(grid) | forecasts
    if (folder / SWEPT).is_file():
        return sweep_drawings(folder) | forecasts
    if comparison is None:
        if summary is None and tried is None:
            raise BatchError(NOTHING.format(folder))
        return forecasts if summary is None else _charts(summary) | forecasts
    batches = {name: one for name in worlds_in(comparison) if (one := read_summary(folder / name)) is not None}
    explanation = read_explanation(folder, worlds_in(comparison))
    grid = stored_grid(explanation, folder / CONSEQUENCES_DATA)
    found = forecasts | (comparison_figures(comparison, explanation) if explanation["others"] else {})
    found |= grid_drawings(grid) if grid else {}
    for name, one in batches.items():
        for figure, drawn in _charts(one).items():
            found[f"{name.replace('/', '-')}-{figure}"] = drawn
    return found | {
        f"{name}-{stem}": one for name in _sweeps_below(folder) for stem, one in sweep_drawings(folder / name).items()
    }


def _tables(summary: dict[str, Any]) -> list[Block]:
    return blocks(summary) + front_tables(summary)


def _charts(summary: dict[str, Any]) -> dict[str, str]:
    return membership_charts(summary) | yearly_charts(summary) | front_maps(summary)


def _reproduction(
    folder: Path,
    cards: Mapping[str, Mapping[str, Any]],
    sweeps: Sequence[str],
    more: Sequence[str],
    comparison: Mapping[str, Any] | None = None,
) -> str:
    """Render the reproduction section.

    Args:
        folder: The result folder.
        cards: The run metadata of its batches by subfolder.
        sweeps: The subfolders that hold a sweep, with "" for the folder itself.
        more: Further commands.
        comparison: The comparison of the batches, if there is one.
    """
    stored = {name: stored_batch(folder, card, below=name) for name, card in cards.items()}
    commands = []
    if comparison is not None:
        asked, worlds = {name: one[0] for name, one in stored.items()}, {name: one[1] for name, one in stored.items()}
        commands = comparison_commands(folder, comparison, asked, worlds)
    metadata = [*cards.values()]
    for name in sweeps:
        command = stored_sweep_command(folder, name)
        commands.append(command or without_folders((read_json(folder / name / SWEPT) or {})["command"]))
        metadata += filter(None, [read_json(folder / name / SWEEP_CARD)])
    return reproduction([*commands, *more], metadata)
