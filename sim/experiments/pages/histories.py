"""The two histories of a comparison as a picture. It is a list, so it reflows on a phone and reads in order of date."""

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from html import escape

from sim.experiments.batch.answers.parts import Moment
from sim.experiments.batch.answers.words import short_title
from sim.experiments.pages.document import paragraph, text
from sim.utils.language.messages import translatable
from sim.utils.language.translation import ENGLISH, translate

SIGNS = {
    "change": "&#9670;", "gone": "&times;", "rarer": "&minus;", "new": "+", "likelier": "+", "sooner": "&lsaquo;",
    "later": "&rsaquo;", "stays": "=",
}  # fmt: skip
TRACKS = translatable(("Without it", "This world"), context="answer")
MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
LONGEST_TITLE = 64
FlagOf = Callable[[str], str]


def two_histories(moments: Sequence[Moment], flag_of: FlagOf, language: str) -> str:
    """Return the section with a column for each moment, and one more for the recorded day of a moved one; "" without any."""
    if not moments:
        return ""
    columns = sorted(
        [(one.day, one.kind != "change", False, one) for one in moments] + [*_origins(moments)], key=lambda one: one[:3]
    )
    years = [day[:4] for day, *_ in columns]
    places = {(one.name, is_origin): place for place, (_, _, is_origin, one) in enumerate(columns)}
    items, arrows = [], 0
    for place, (day, _, is_origin, one) in enumerate(columns):
        when = _when(day, is_origin or one.is_dated, years.count(day[:4]) > 1, language)
        if is_origin:
            items.append(
                f'<li class="origin {one.kind}" aria-hidden="true">{_above(one.title, flag_of(one.state), when, "")}</li>'
            )
            continue
        arrow = _arrow(one, places[one.name, True] - place, arrows) if one.shift else ""
        arrows += bool(arrow)
        items.append(_column(one, flag_of(one.state), when, arrow))
    title = translate("Two histories", language, context="answer")
    note = translate("The gravest events, in order of date. Each figure is a share of the runs.", language, context="answer")
    upper, lower = (translate(name, language) for name in TRACKS)
    return (
        f'<section><h2>{title}</h2>{paragraph("note", note)}<div class="histories"><div class="tracks" aria-hidden="true">'
        f"<b>{upper}</b><b>{lower}</b></div><ol>{''.join(items)}</ol></div></section>"
    )


def _origins(moments: Sequence[Moment]) -> Iterator[tuple[str, bool, bool, Moment]]:
    return ((one.was_day, True, True, one) for one in moments if one.shift)


def _when(day: str, is_dated: bool, needs_month: bool, language: str) -> str:
    """Return a year, with the month if another column has that year, or marked as a median."""
    if not is_dated:
        return translate("about {year}", language, context="answer", year=day[:4])
    if not needs_month:
        return day[:4]
    when = date.fromisoformat(day)
    return f"{MONTHS[when.month - 1]} {when.year}" if language == ENGLISH else f"{when.month:02}.{when.year}"


def _above(title: str, flag: str, when: str, level: str) -> str:
    share = "<br>" * bool(when) + text(level) if level and level != "100 %" else ""
    return f'<div class="above"><span>{_title(title)}</span><small>{flag}{text(when)}{share}</small><i class="dot"></i></div>'


def _title(title: str) -> str:
    """Return a title that fits a column: its first clause if that is enough, and else its beginning."""
    first = title.partition("; ")[0]
    first = first.partition(" (")[0] if len(first) > LONGEST_TITLE else first
    return text(short_title(first, LONGEST_TITLE))


def _arrow(moment: Moment, columns: int, earlier_arrows: int) -> str:
    style = f"--span:{abs(columns)};--level:{earlier_arrows}"
    return f'<div class="move {"right" if columns > 0 else "left"}" style="{style}"><span>{text(moment.shift)}</span></div>'


def _column(moment: Moment, flag: str, when: str, arrow: str) -> str:
    above = '<div class="above"></div>'
    if moment.was_title:
        above = _above(moment.was_title, flag, moment.was_day[:4], "")
    elif moment.kind in ("gone", "rarer", "likelier", "stays"):
        above = _above(moment.title, flag, when * moment.is_dated, moment.before)  # a median is only this world's
    is_linked = moment.was_title or moment.kind in ("gone", "rarer", "likelier", "stays")
    was = f'<small class="was">{text(moment.shift or f"{moment.before} → {moment.after}" * bool(moment.before))}</small>'
    return (
        f'<li class="{moment.kind}" title="{escape(moment.sentence)}">'
        f'<span class="spoken">{text(when)}: {text(moment.sentence)}</span>'
        f'<div aria-hidden="true">{above}<div class="link{" drawn" * bool(is_linked)}">{arrow}</div>'
        f'<div class="below"><i class="sign">{SIGNS[moment.kind]}</i><b class="pill">{text(moment.label)}</b>'
        f"<small>{flag}{text(when)}</small><span>{_title(moment.title)}</span>{was}</div></div></li>"
    )
