"""The frame of a page, and the elements that all pages share."""

import base64
import json
from collections.abc import Iterable, Mapping, Sequence
from html import escape
from pathlib import Path
from typing import Any

from sim.experiments.batch.agent_records import stored_agents
from sim.experiments.batch.layout import SCENARIO_COPY
from sim.experiments.batch.metadata_reader import has_current_rules, rules_label
from sim.experiments.formatting.tables import Block
from sim.utils.asset_paths import asset
from sim.utils.language.translation import ENGLISH

STYLE = Path(__file__).with_name("report.css")


def document(title: str, parts: Iterable[str], header: str = "", style: str = "", language: str = ENGLISH) -> str:
    """Return a whole page. `parts` and `header` are markup, and without a header the title stands there.

    `language` is that of the header. The parts are in English, unless they say otherwise.
    """
    spoken = f' lang="{escape(language)}"' * (language != ENGLISH)
    return (
        '<!doctype html>\n<html lang="en"><head><meta charset="utf-8">'
        '<meta name="viewport" content="width=device-width, initial-scale=1">'
        f"<title>{escape(title)}</title><style>{STYLE.read_text(encoding='utf-8')}{style}</style></head><body>\n"
        f"<header{spoken}><div>{header or f'<h1>{escape(title)}</h1>'}</div></header>\n<main>\n"
        + "\n".join(parts)
        + "\n</main></body></html>\n"
    )


def text(content: object) -> str:
    """Escape a text, and keep each percentage on one line."""
    return escape(str(content)).replace(" %", "&#160;%")


def paragraph(css_class: str, *texts: str) -> str:
    """Return a paragraph of some sentences, or "" if all are empty."""
    return f'<p class="{css_class}">{text(" ".join(filter(None, texts)))}</p>' if any(texts) else ""


def font_style() -> str:
    """Return the style rules that embed the window's typeface, for which the labels of the bars are measured."""
    files = {
        weight: asset("fonts", f"IBMPlexSansCondensed-{name}.woff") for weight, name in ((400, "Regular"), (600, "SemiBold"))
    }
    sources = {weight: base64.b64encode(file.read_bytes()).decode() for weight, file in files.items()}
    return "".join(
        f"@font-face{{font-family:Plex;font-weight:{one};src:url(data:font/woff;base64,{sources[one]})}}" for one in files
    )


def folded(title: str, markup: str) -> str:
    """Return a section that shows only its title until it is opened, or "" if it is empty."""
    return f'<details class="fold"><summary>{escape(title)}</summary>{markup}</details>' if markup else ""


def table(block: Block) -> str:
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


def reproduction(commands: Sequence[str], cards: Sequence[Mapping[str, Any]]) -> str:
    """Render the commands and run metadata that reproduce the results."""
    told = escape("\n".join(commands))
    shown = [{key: value for key, value in card.items() if key not in ("files", "values")} for card in cards]
    for card in (card for card in shown if "agents" in card):  # earlier releases recorded whatever an agent had read
        card["agents"] = [{key: record[key] for key in ("states", "name", "sha256")} for record in stored_agents(card)]
    kept = escape(json.dumps(shown, indent=2, ensure_ascii=False))
    details = f"<details><summary>Run metadata</summary><pre>{kept}</pre></details>" if cards else ""
    other = ", ".join(dict.fromkeys(rules_label(card) for card in cards if not has_current_rules(card)))
    warning = f"These results were simulated under other rules ({other}). Only that version gives the same numbers."
    note = f'<p class="note">{escape(warning)}</p>' if other else ""
    return folded("How to reproduce these results", f"{note}{paths_note(told)}<pre>{told}</pre>{details}")


def paths_note(commands: str) -> str:
    """Return a paragraph that says where to run some commands, or "" if they name no file of the results."""
    return paragraph("note", "The paths begin with the folder of these results." * (f"{SCENARIO_COPY}/" in commands))
