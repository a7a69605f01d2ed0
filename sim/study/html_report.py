"""Render results as one self-contained, printable HTML page, with no scripts or external resources."""

import json
from collections.abc import Iterable, Mapping, Sequence
from html import escape
from pathlib import Path
from typing import Any

from sim.batch.compare import COMPARISON_DATA, STORIES_DATA
from sim.batch.council.findings import crises_block, findings_block, has_findings
from sim.batch.council.own_findings import own_crisis_block
from sim.batch.errors import BatchError
from sim.batch.intervals import share
from sim.batch.layout import SCENARIO_COPY
from sim.batch.metadata_reader import has_current_rules, read_json, read_run_metadata, read_summary, rules_label
from sim.batch.render import blocks, classes_of, comparison_blocks, dated_appeals, headline
from sim.hindcast.page import KEPT as HINDCAST
from sim.hindcast.page import panels_of
from sim.presentation.charts import Point, time_series_chart
from sim.presentation.numbers import percentage
from sim.presentation.reliability_plot import drawing
from sim.presentation.tables import Block
from sim.study.commands import AGAIN, command_of, comparison_commands, stored_batch, stored_sweep_command, worlds_in
from sim.study.comparison.explanation import read_explanation
from sim.study.comparison.findings import scenario_title
from sim.study.comparison.page import comparison_figures, comparison_sections, comparison_title
from sim.study.headline import crisis_label, sentences, target_label
from sim.study.sweep import CARD as SWEEP_CARD
from sim.study.sweep import SWEPT
from sim.study.sweep_page import sweep_drawings, sweep_sections
from sim.vocab.number_format import percent

INDICES = ("credibility", "cohesion", "interoperability")
LEAST_SHARE = 0.005
"""A state whose membership probability never exceeds this gets no chart."""

FEW_RUNS = 30
"""A share among fewer runs than this is shown with its interval."""

STYLE = Path(__file__).with_suffix(".css")
NOTHING = "{} holds no finished batch, comparison or sweep; article4 batch, compare and sweep write one"


def page(folder: Path) -> str:
    """Return the HTML report of a batch, a sweep, or a comparison with its batches and sweeps.

    A hindcast stored in the folder (`article4 hindcast --report`) is shown below them, or alone.

    Raises:
        BatchError: The folder holds none of these.
    """
    comparison, swept, tried = read_json(folder / COMPARISON_DATA), read_json(folder / SWEPT), read_json(folder / HINDCAST)
    forecasts, asked = ([], []) if tried is None else (_hindcast(tried), [tried["command"]])
    if swept is not None:
        return _whole(swept["title"], [*sweep_sections(folder, _table), *forecasts, _reproduction(folder, {}, [""], asked)])
    if comparison is None:
        summary, card = read_summary(folder), read_run_metadata(folder)
        if summary is None or card is None:
            if tried is None:
                raise BatchError(NOTHING.format(folder))
            return _whole("The simulation against the historical record", [*forecasts, _how(asked, [])])
        return _whole(summary["scenario"]["title"], [*_batch(summary), *forecasts, _reproduction(folder, {"": card}, [], asked)])
    names = worlds_in(comparison)
    batches = {name: found for name in names if (found := read_summary(folder / name)) is not None}
    sweeps = _sweeps_below(folder)
    cards = {name: found for name in names if (found := read_run_metadata(folder / name)) is not None}
    explanation = read_explanation(folder, names)
    parts = comparison_sections(comparison, explanation, read_json(folder / STORIES_DATA) or {}, _table)
    parts += [part for name in sweeps for part in sweep_sections(folder / name, _table)]
    parts += [_folded_batch(scenario_title(explanation, name), summary) for name, summary in batches.items()]
    parts += forecasts
    return _whole(comparison_title(comparison, explanation), [*parts, _reproduction(folder, cards, sweeps, asked, comparison)])


def notebook_html(folder: Path) -> str:
    """Return a batch's main findings, or an older one's appeals, as HTML for a notebook. Raises BatchError as `page` does."""
    summary = read_summary(folder)
    if summary is None:
        raise BatchError(NOTHING.format(folder))
    told = " ".join(escape(sentence) for sentence in sentences(summary))
    return f"<p><b>{escape(headline(summary))}</b></p><p>{told}</p>{_findings(summary) or _answers(summary)}"


def _hindcast(tried: dict[str, Any]) -> list[str]:
    """Render the hindcast section: scores against the baseline models, and calibration."""
    first, *rest = (Block(*(block[name] for name in Block._fields)) for block in tried["blocks"])
    drawn = "".join(_forecasts(tried).values())
    note = (
        "Dots on the diagonal are well calibrated: events forecast at 40 % occurred four times in ten. Lines are 95 % intervals."
    )
    return [
        f'<section><h2>Forecast accuracy</h2><p class="note">{escape(tried["headline"])}</p>{_table(first)}'
        f'<figure><div class="wide">{drawn}</div><figcaption>{note}</figcaption></figure><details><summary>All '
        f"tables of the forecasts</summary>{''.join(map(_table, rest))}</details></section>"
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
        return [("", block) for block in (stored if summary is None else blocks(summary))]
    names = worlds_in(comparison)
    found = [(f"{name}-", block) for name in names if (one := read_summary(folder / name)) for block in blocks(one)]
    found += [(f"{name}-", block) for name in _sweeps_below(folder) for _, block in tables_of(folder / name)]
    return [*(("", block) for block in comparison_blocks(comparison)), *found]


def _whole(title: str, parts: Iterable[str]) -> str:
    """Wrap sections in a complete HTML document."""
    style = STYLE.read_text(encoding="utf-8")
    return (
        '<!doctype html>\n<html lang="en"><head><meta charset="utf-8">'
        '<meta name="viewport" content="width=device-width, initial-scale=1">'
        f"<title>{escape(title)}</title><style>{style}</style></head><body><main>\n<h1>{escape(title)}</h1>\n"
        + "\n".join(parts)
        + "\n</main></body></html>\n"
    )


def _folded_batch(title: str, summary: dict[str, Any]) -> str:
    """Render one batch of a comparison, folded away so that the differences come first."""
    content = f"<details><summary>Membership, crises and tables</summary>{''.join(_batch(summary))}</details>"
    return f"<section><h2>{escape(title)}: the scenario on its own</h2>{content}</section>"


def _batch(summary: dict[str, Any]) -> list[str]:
    """Render the sections of one batch."""
    words = " ".join(escape(sentence) for sentence in sentences(summary))
    findings = _findings(summary)
    parts = [f'<p class="under">{escape(headline(summary))}</p>{findings}<p class="{"note" if findings else "lead"}">{words}</p>']
    note = "Share of runs in which a state is a member at the end of a year, with its 95 % interval."
    parts += [_drawings("Who is a member", note, _membership(summary)), _answers(summary)]
    parts += [_drawings("The organisation over the years", "Means on the last day of a year, from 0 to 1.", _years(summary))]
    tables = "".join(_table(block) for block in blocks(summary))
    return [*parts, f"<section><details><summary>All tables</summary>{tables}</details></section>"]


def _findings(summary: dict[str, Any]) -> str:
    """Render the main findings and the main crises, or "" if the summary has none."""
    findings, crises = findings_block(summary), crises_block(summary)
    if not findings.rows:
        return ""
    topics = "".join(f"<h3>{escape(topic)}</h3><p>{escape(text).replace(' %', '&nbsp;%')}</p>" for topic, text in findings.rows)
    topics = (_table(own) if (own := own_crisis_block(summary)).rows else "") + topics
    return f'<section>{topics}<p class="note">{findings.note}</p>{_table(crises) if crises.rows else ""}</section>'


def _membership(summary: dict[str, Any]) -> dict[str, str]:
    """Return a membership chart for each state above `LEAST_SHARE`."""
    drawn = {}
    for entry in summary["membership"]:
        points = [Point(year["year"], *_numbers(year)) for year in entry["years"]]
        if points and max(point.value for point in points) > LEAST_SHARE:
            name = summary["names"]["states"][entry["state"]]
            drawn[f"member-{entry['state']}"] = time_series_chart(name, points, 1.0, percent(points[-1].value))
    return drawn


def _years(summary: dict[str, Any]) -> dict[str, str]:
    """Return the yearly charts of the organisation in focus."""
    drawn = {}
    for name in INDICES:
        points = [Point(year["year"], *_numbers(year)) for year in summary["years"][name]]
        if points:
            drawn[name] = time_series_chart(name, points, 1.0, f"{points[-1].value:.2f}")
    return drawn


def drawings_of(folder: Path) -> dict[str, str]:
    """Return every chart of a folder's results by file stem. Raises BatchError as `page` does."""
    comparison, summary, tried = read_json(folder / COMPARISON_DATA), read_summary(folder), read_json(folder / HINDCAST)
    forecasts = {} if tried is None else _forecasts(tried)
    if (folder / SWEPT).is_file():
        return sweep_drawings(folder) | forecasts
    if comparison is None:
        if summary is None and tried is None:
            raise BatchError(NOTHING.format(folder))
        return forecasts if summary is None else _membership(summary) | _years(summary) | forecasts
    batches = {name: one for name in worlds_in(comparison) if (one := read_summary(folder / name)) is not None}
    found = forecasts | comparison_figures(comparison, read_explanation(folder, worlds_in(comparison)))
    for name, one in batches.items():
        for figure, drawn in (_membership(one) | _years(one)).items():
            found[f"{name.replace('/', '-')}-{figure}"] = drawn
    return found | {
        f"{name}-{stem}": one for name in _sweeps_below(folder) for stem, one in sweep_drawings(folder / name).items()
    }


def _drawings(title: str, note: str, drawn: Mapping[str, str]) -> str:
    """Render a section of charts side by side."""
    if not drawn:
        return ""
    return f'<section><h2>{title}</h2><p class="note">{note}</p><div class="courses">{"".join(drawn.values())}</div></section>'


def _answers(summary: dict[str, Any]) -> str:
    """Render the appeals table, shaded by the lower bound of each share, so that a rare crisis does not look certain."""
    rows, classes = [], classes_of(summary["appeals"])
    for day, entry in dated_appeals(summary):
        asked = entry["asked"]["runs"]
        cells = []
        for _, words in classes:
            hits = sum(entry["granted"].get(word, {"runs": 0})["runs"] for word in words)
            cells.append(_share_cell(hits, asked))
        who = (day, crisis_label(summary, entry), target_label(summary, entry), entry["organisation"])
        told = "".join(f"<td>{escape(str(cell))}</td>" for cell in who)
        rows.append(f'<tr>{told}<td class="n">{percentage(entry["asked"]["value"])} % ({asked:,})</td>{"".join(cells)}</tr>')
    if not rows:
        return ""
    dated = "usual date" if has_findings(summary) else "first raised in any run"
    names = (dated, "crisis", "about", "council", "in runs", *(name for name, _ in classes))
    head = "".join(f'<th scope="col">{name}</th>' for name in names)
    note = (
        "Share of runs in which the crisis came before a council, raised by the state concerned or offered by a "
        "member; then, among those runs, the strongest measure granted. Brackets give the number of runs and "
        f"the 95 % intervals of crises with fewer than {FEW_RUNS}. The shading follows the lower end of the interval."
    )
    return (
        '<section><h2>Crises brought before a council, and their outcomes</h2><div class="wide" tabindex="0" '
        f'role="region" aria-label="Appeals and answers"><table><caption>{note}</caption><thead><tr>{head}'
        f"</tr></thead><tbody>{''.join(rows)}</tbody></table></div></section>"
    )


def _share_cell(hits: int, runs: int) -> str:
    """Render a share of some runs as a shaded cell."""
    if not hits:
        return '<td class="cell" style="--share:0"></td>'
    estimate = share(hits, runs)
    interval = f"<small>[{percentage(estimate.low)}, {percentage(estimate.high)}]</small>" if runs < FEW_RUNS else ""
    return f'<td class="cell" style="--share:{estimate.low:.2f}">{percentage(estimate.value)}&nbsp;%{interval}</td>'


def _table(block: Block) -> str:
    """Render a block as an HTML table."""
    kinds = ['class="n"' if block.is_number(place) else "" for place in range(len(block.head))]
    head = "".join(f'<th scope="col" {kind}>{escape(cell)}</th>' for kind, cell in zip(kinds, block.head, strict=True))
    rows = "".join(
        f"<tr>{''.join(f'<td {kind}>{escape(cell)}</td>' for kind, cell in zip(kinds, row, strict=True))}</tr>"
        for row in block.rows
    )
    caption = f"<caption><strong>{escape(block.title)}.</strong> {escape(block.note)}</caption>"
    label = escape(block.title, quote=True)
    return (
        f'<div class="wide" tabindex="0" role="region" aria-label="{label}"><table>{caption}<thead><tr>{head}</tr></thead>'
        f"<tbody>{rows}</tbody></table></div>"
    )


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
        cards: The run metadata of its batches by subfolder, with "" for the folder itself.
        sweeps: The subfolders that hold a sweep, likewise.
        more: Further commands.
        comparison: The comparison of the batches, if there is one.
    """
    stored = {name: stored_batch(folder / name, card) for name, card in cards.items()}
    if comparison is None:
        commands = [command_of(card, AGAIN, world) for card, world in stored.values()]
    else:
        asked, worlds = {name: one[0] for name, one in stored.items()}, {name: one[1] for name, one in stored.items()}
        commands = comparison_commands(folder, comparison, asked, worlds)
    metadata = [*cards.values()]
    for name in sweeps:
        command = stored_sweep_command(folder / name, f"{AGAIN}/{name}".rstrip("/"))
        commands.append(command or (read_json(folder / name / SWEPT) or {})["command"])
        metadata += filter(None, [read_json(folder / name / SWEEP_CARD)])
    shown = [{key: value for key, value in card.items() if key not in ("files", "values")} for card in metadata]
    return _how([*commands, *more], shown)


def _how(commands: Sequence[str], cards: Sequence[Mapping[str, Any]]) -> str:
    """Render the commands and run metadata that reproduce the results."""
    told = escape("\n".join(commands))
    kept = escape(json.dumps(cards, indent=2, ensure_ascii=False))
    details = f"<details><summary>Run metadata</summary><pre>{kept}</pre></details>" if cards else ""
    other = ", ".join(dict.fromkeys(rules_label(card) for card in cards if not has_current_rules(card)))
    warning = f"These results were simulated under other rules ({other}). Only that version gives the same numbers."
    note = f'<p class="note">{escape(warning)}</p>' if other else ""
    if any(f"{SCENARIO_COPY}/" in command for command in commands):
        note += '<p class="note">The paths start in the folder in which <code>article4 report</code> was run.</p>'
    return f"<section><h2>How to reproduce these results</h2>{note}<pre>{told}</pre>{details}</section>"


def _numbers(estimate: Mapping[str, Any]) -> tuple[float, float, float]:
    """Return (value, low, high), using the value for a missing bound."""
    value = estimate["value"] or 0.0
    low, high = (value if estimate[side] is None else estimate[side] for side in ("low", "high"))
    return value, low, high
