"""The page of a batch: its answer, runs to watch, and its folded charts and tables."""

from collections.abc import Mapping, Sequence
from html import escape
from pathlib import Path
from typing import Any

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.parts import Answer
from sim.experiments.batch.commands import AGAIN, command_of, compare_command, on_page, stored_batch, watch_command
from sim.experiments.batch.layout import SCENARIO_COPY
from sim.experiments.batch.render import blocks, headline, table_of_crises
from sim.experiments.formatting.charts import Point, time_series_chart
from sim.experiments.pages.answer import Flags, banner, membership, pictures
from sim.experiments.pages.document import document, folded, font_style, paragraph, paths_note, reproduction, table, text
from sim.rules.vocab.number_format import percent
from sim.scenario.origin_note import MARK
from sim.scenario.reader.discovery import MAIN_FILE

INDICES = ("credibility", "cohesion", "interoperability")
LEAST_SHARE = 0.005
"""A state whose membership probability never exceeds this gets no chart."""

METHOD = (
    "Shares within a crisis are of the times that it happens. Votes are the last on the commonest request, or on the ruling that "
    "it needs. A member's reason is the motive that most often sets it apart from the other side. Troops, days, deaths and "
    "advances are medians. A sentence without an adverb holds in at least nine cases of ten, and one with “usually” in more "
    "than half."
)


def batch_page(
    folder: Path,
    summary: dict[str, Any],
    answer: Answer,
    card: Mapping[str, Any],
    source: str = "",
    more: Sequence[str] = (),
    commands: Sequence[str] = (),
) -> str:
    """Return the page of a finished batch.

    Args:
        folder: Its folder.
        summary: Its summary.
        answer: The answer that leads the page. If it is not the summary's own, that one follows.
        card: Its run metadata.
        source: The scenario as the user named it, if that is known to be the one that was simulated.
        more: Further sections.
        commands: The commands behind those.
    """
    own, flags = batch_answer(summary), Flags([summary])
    asked, world = stored_batch(folder, card, source)
    watched = on_page(folder, SCENARIO_COPY, MAIN_FILE) if card["overrides"] else world
    shown = [one for one in answer.examples if one.is_grave or watched == card["scenario"]["id"] or _names_own_crises(folder)]
    runs = [(one.text, line) for one in shown if (line := watch_command(card, watched, one.seed))]
    causes = compare_command(answer.parent, world, asked, source) if answer.parent else ""
    comparison = [("To see what the change causes", causes)] * bool(causes)
    members, steps = "" if answer.members or answer.ends else membership(summary), next_steps(comparison + runs)
    is_story = answer != own
    parts = [
        pictures(answer, flags),
        *([folded("Causes, runs to watch and members", steps + members)] if is_story else [members, steps]),
    ]
    parts += [folded("The scenario on its own", banner(own, "h2") + pictures(own, flags))] * is_story
    parts += [*more, *batch_details(summary), reproduction([command_of(asked, AGAIN, world), *commands], [card])]
    return document(summary["scenario"]["title"], parts, banner(answer), flags.style() + font_style(), answer.language)


def _names_own_crises(folder: Path) -> bool:
    """Return whether a batch's scenario copy tells `watch` which crises are the author's. It skips other minor ones."""
    copy = folder / SCENARIO_COPY / MAIN_FILE
    return copy.is_file() and MARK in copy.read_bytes()


def next_steps(commands: Sequence[tuple[str, str]]) -> str:
    """Return a section of commands, each below what it shows; "" if there are none."""
    items = "".join(f"<dt>{text(shows)}</dt><dd><code>{escape(command)}</code></dd>" for shows, command in commands)
    return f"<section><h2>See for yourself</h2><dl>{items}</dl>{paths_note(items)}</section>" if items else ""


def batch_details(summary: dict[str, Any]) -> list[str]:
    """Return the folded sections of a batch."""
    note = "Share of runs in which a state is a member at the end of a year, with its 95 % interval."
    years = _drawings("Membership", note, membership_charts(summary))
    years += _drawings("The organisation over the years", "Means on the last day of a year, from 0 to 1.", yearly_charts(summary))
    crises = table_of_crises(summary)
    tables = paragraph("under", f"{headline(summary)}.", METHOD) + "".join(table(one) for one in blocks(summary) if one != crises)
    parts = {"All crises": table(crises) if crises.rows else "", "Year by year": years, "All tables, with intervals": tables}
    return [folded(*part) for part in parts.items()]


def membership_charts(summary: dict[str, Any]) -> dict[str, str]:
    """Return a membership chart for each state above `LEAST_SHARE`."""
    drawn = {}
    for entry in summary["membership"]:
        points = [Point(year["year"], *_numbers(year)) for year in entry["years"]]
        if points and max(point.value for point in points) > LEAST_SHARE:
            name = summary["names"]["states"][entry["state"]]
            drawn[f"member-{entry['state']}"] = time_series_chart(name, points, 1.0, percent(points[-1].value))
    return drawn


def yearly_charts(summary: dict[str, Any]) -> dict[str, str]:
    """Return the yearly charts of the organisation in focus."""
    drawn = {}
    for name in INDICES:
        points = [Point(year["year"], *_numbers(year)) for year in summary["years"][name]]
        if points:
            drawn[name] = time_series_chart(name, points, 1.0, f"{points[-1].value:.2f}")
    return drawn


def _drawings(title: str, note: str, drawn: Mapping[str, str]) -> str:
    """Render a section of charts side by side."""
    if not drawn:
        return ""
    return f'<section><h2>{title}</h2><p class="note">{note}</p><div class="courses">{"".join(drawn.values())}</div></section>'


def _numbers(estimate: Mapping[str, Any]) -> tuple[float, float, float]:
    """Return (value, low, high), using the value for a missing bound."""
    value = estimate["value"] or 0.0
    low, high = (value if estimate[side] is None else estimate[side] for side in ("low", "high"))
    return value, low, high
