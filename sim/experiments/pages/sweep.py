"""The sections and charts of a sweep's HTML report."""

import math
from collections.abc import Mapping, Sequence
from datetime import date
from html import escape
from pathlib import Path
from typing import Any

from sim.experiments.batch.agent_records import agent_options
from sim.experiments.batch.metadata_reader import read_json
from sim.experiments.formatting.numbers import humanise
from sim.experiments.formatting.sensitivity_plots import EffectRow, effect_plot, response_plot
from sim.experiments.formatting.tables import Block
from sim.experiments.pages.document import table
from sim.experiments.sweep.designs import ONE_AT_A_TIME
from sim.experiments.sweep.results import ALWAYS
from sim.experiments.sweep.runner import CARD, OPTIONS, SWEPT
from sim.experiments.sweep.sensitivity import MEANINGS
from sim.rules.world.parameters import PARAMETERS

Data = Mapping[str, Any]
MOST_ROWS = 12
"""Rows per plot, unless more parameters than this are clear."""
DESIGNS = {
    "lhs": "a Latin hypercube", "grid": "a grid", "morris": "a Morris design", "sobol": "a Sobol design", "file": "a table",
}  # fmt: skip


def sweep_sections(folder: Path) -> list[str]:
    """Render the finished sweep in a folder: what was varied, whether a difference between scenarios holds, and the influences.

    Sweeps of format 1 stored only their tables.
    """
    swept = read_json(folder / SWEPT) or {}
    blocks = [Block(*(block[name] for name in Block._fields)) for block in swept["blocks"]]
    tables = [block for block in blocks if not block.title.startswith("Does")]
    card, options = read_json(folder / CARD), read_json(folder / OPTIONS)
    between = [_difference(block, options) for block in blocks if block not in tables]
    if card is None or options is None or "moved" not in swept:
        caution = "This sweep did not correct for testing many parameters, so it may name some that have no effect."
        return [*between, *(_section(block.title, _paragraph("note", caution) + table(block)) for block in tables)]
    cautions = "".join(_paragraph("note", f"Caution: {text}") for text in swept["cautions"])
    varied = f"<details><summary>The parameters and their ranges</summary>{table(_ranges(card))}</details>"
    sections = [
        _section("What the sweep varied", _paragraph("lead", _design_sentence(card, options)) + varied + cautions),
        *between,
    ]
    for world, block in zip(dict.fromkeys(one["world"] for one in swept["moved"]), tables, strict=True):
        outcomes = [one for one in swept["moved"] if one["world"] == world]
        outcomes.sort(key=lambda one: one["outcome"] in ALWAYS)  # the scenario's own measures first
        clear = "".join(_figure(one, swept, card, options) for one in outcomes if one["clear"])
        unclear = "".join(_figure(one, swept, card, options) for one in outcomes if one["varying_seeds"] and not one["clear"])
        if clear and unclear:
            unclear = f"<details><summary>Outcomes without a clear influence</summary>{unclear}</details>"
        parts = [
            _paragraph("lead", _main_finding(outcomes, options)),
            _paragraph("note", _legend(card)) if clear or unclear else "",
        ]
        listed = f"<details><summary>All outcomes as a table</summary>{table(block)}</details>"
        sections.append(_section(block.title, "".join([*parts, clear, unclear, listed])))
    return sections


def sweep_drawings(folder: Path) -> dict[str, str]:
    """Return the charts of the finished sweep in a folder, by file stem."""
    swept, card, options = (read_json(folder / name) for name in (SWEPT, CARD, OPTIONS))
    if swept is None or card is None or options is None:
        return {}
    drawings = {}
    for outcome in swept.get("moved", ()):
        if outcome["varying_seeds"]:
            stem = f"{outcome['world']}-{outcome['outcome']}"
            drawings[f"{stem}-influences"] = _effects(outcome, card, options)
            drawings |= {f"{stem}-by-{factor}": chart for factor, chart in _curves(outcome, swept, options).items()}
    return {stem.replace("/", "-").replace("\\", "-"): chart for stem, chart in drawings.items()}


def _difference(block: Block, options: Data | None) -> str:
    """Render the differences between scenarios, with the outcomes' titles."""
    titles = options or {"titles": {}}
    rows = [(world, _title({"outcome": outcome}, titles), *rest) for world, outcome, *rest in block.rows]
    shown = block._replace(title="Differences over all points", head=("scenario", *block.head[1:]), rows=rows)
    return _section(block.title, table(shown))


def _section(title: str, markup: str) -> str:
    return f"<section><h2>{escape(title)}</h2>{markup}</section>"


def _paragraph(css_class: str, text: str) -> str:
    return f'<p class="{css_class}">{escape(text)}</p>'


def _title(outcome: Data, options: Data) -> str:
    title = options["titles"].get(outcome["outcome"]) or humanise(outcome["outcome"])
    return title[:1].upper() + title[1:]


def _design_sentence(card: Data, options: Data) -> str:
    names = [factor["name"] for factor in card["factors"]]
    subject = f"{len(names):,} parameters" if len(names) > 3 else " and ".join(names)
    first, runs = card["first_seed"], card["runs_a_point"]
    seeds = f"the same {runs:,} seeds ({first} to {first + runs - 1})" if runs > 1 else f"the seed {first}"
    until = "" if card["until"] is None else f", until {date.fromordinal(card['until'])}"
    settings = [*options["overrides"], *([f"crises {options['crises']}"] if options["crises"] != "scripted" else [])]
    settings += [f"agents {option}" for option in agent_options(card)]
    sentence = f"The sweep varies {subject} over {card['points']:,} points of {DESIGNS[card['design']]}."
    sentence += f" Every point is simulated with {seeds}{until}."
    return sentence + (f" Other settings: {', '.join(settings)}." if settings else "")


def _ranges(card: Data) -> Block:
    meanings = {parameter.name: parameter.meaning for parameter in PARAMETERS}
    rows = []
    for factor, values in zip(card["factors"], zip(*card["values"], strict=True), strict=True):
        low, high = (min(values), max(values)) if card["design"] == "file" else (factor["low"], factor["high"])
        rows.append((factor["name"], f"{low:g}", f"{high:g}", meanings.get(factor["name"], "")))
    return Block("Parameters", "All others keep the scenario's values.", ("parameter", "from", "to", "meaning"), rows, (0, 3))


def _main_finding(outcomes: Sequence[Data], options: Data) -> str:
    clear = [one for one in outcomes if one["clear"]]
    constant = sum(not one["varying_seeds"] for one in outcomes)
    sentences = [f"{_title(one, options)}: depends on {_listed(one['clear'])}." for one in clear[:3]]
    if not clear and constant < len(outcomes):
        sentences.append("No parameter has an influence that stands out from noise.")
    if constant == len(outcomes):
        sentences.append("In these seeds, no outcome changes at any point.")
    elif constant:
        sentences.append(f"{constant} of {len(outcomes)} outcomes {'is' if constant == 1 else 'are'} the same at every point.")
    return " ".join(sentences)


def _listed(names: Sequence[str]) -> str:
    """Name up to three parameters and count the others. Their order is often within the intervals, so none is singled out."""
    *first, last = [*names[:3], f"{len(names) - 3} more"] if len(names) > 3 else names
    return f"{', '.join(first)} and {last}" if first else last


def _legend(card: Data) -> str:
    if card["design"] in ONE_AT_A_TIME:
        rule = "Filled: the interval excludes 0. A parameter without effect gets exactly 0, because it repeats the same runs."
    else:
        rule = (
            "The shaded band is the noise floor: in 95 % of sweeps, dummy parameters that change nothing all stay inside it, "
            "for all outcomes together. Only filled dots, outside it, count as influences."
        )
    curves = "The small charts show the outcome's mean along a parameter, and the middle half of the points."
    return f"Dots show the {MEANINGS[card['design']]}, with 95 % intervals. {rule} {curves}"


def _figure(outcome: Data, swept: Data, card: Data, options: Data) -> str:
    hidden = len(outcome["influences"]) - len(_shown(outcome))
    caption = f"90 % of the points give {outcome['low']:.3g} to {outcome['high']:.3g}. "
    caption += f"The outcome changes in {outcome['varying_seeds']:,} of {card['runs_a_point']:,} seeds."
    caption += f" Only the strongest of {len(outcome['influences']):,} parameters are drawn." if hidden else ""
    curves = "".join(_curves(outcome, swept, options).values())
    title = escape(_title(outcome, options))
    return (
        f'<h3>{title}</h3><figure><div class="wide" tabindex="0" role="region" aria-label="{title}">'
        f'{_effects(outcome, card, options)}</div><div class="courses">{curves}</div>'
        f"<figcaption>{escape(caption)}</figcaption></figure>"
    )


def _shown(outcome: Data) -> list[Data]:
    return [one for rank, one in enumerate(outcome["influences"]) if rank < MOST_ROWS or one["factor"] in outcome["clear"]]


def _effects(outcome: Data, card: Data, options: Data) -> str:
    rows = []
    for one in _shown(outcome):
        value, low, high = (one["effect"][key] for key in ("value", "low", "high"))
        bounds = -math.inf if low is None else low, math.inf if high is None else high
        rows.append(EffectRow(one["factor"], value, *bounds, one["factor"] in outcome["clear"]))
    axis = (-1.0, 1.0)
    if card["design"] in ONE_AT_A_TIME:
        reach = max(row.high if math.isfinite(row.high) else row.value for row in rows)
        step = 10.0 ** math.floor(math.log10(reach or 1.0))
        axis = (0.0, 1.0 if card["design"] == "sobol" and reach <= 1.0 else step * math.ceil((reach or 1.0) / step))
    return effect_plot(f"Influences on: {_title(outcome, options)}", rows, axis, outcome["noise_floor"])


def _curves(outcome: Data, swept: Data, options: Data) -> dict[str, str]:
    """Return an outcome's response charts by factor. They share their vertical scale."""
    curves = [one for one in swept["curves"] if (one["world"], one["outcome"]) == (outcome["world"], outcome["outcome"])]
    heights = [height for curve in curves for step in curve["steps"] for height in step[1:]]
    title = _title(outcome, options)
    return {one["factor"]: response_plot(title, one["factor"], one["steps"], (min(heights), max(heights))) for one in curves}
