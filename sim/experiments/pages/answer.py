"""An answer in pictures. Every bar and pie has its numbers as text, so that colour is never the only cue."""

import base64
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from html import escape
from typing import Any

from sim.experiments.batch.answers.parts import Answer, Change, Crisis, Front, Member, Share, Side, Town
from sim.experiments.batch.answers.words import roughly
from sim.experiments.formatting.numbers import percentage
from sim.experiments.pages.document import paragraph, text
from sim.experiments.pages.front_map import draw_front, town_name
from sim.experiments.pages.histories import two_histories
from sim.narration.names import sentence_case
from sim.utils.asset_paths import asset
from sim.utils.countries.flags import TWO_LETTERS
from sim.utils.language.messages import translatable
from sim.utils.language.translation import ENGLISH, translate

MOST_VOTERS = 7
"""The states that get a column of votes."""
QUESTIONS = translatable(("The questions that move", "Question", "Before and after", "Difference"), context="answer")
RASTER = re.compile(r"data:image/(png|jpeg|webp);base64,[A-Za-z0-9+/=]+")
LETTER = 0.021
"""The share of a bar that a letter of its label needs."""


class Flags:
    """The flags of one page. Each is embedded once, as a picture in which no script can run."""

    def __init__(self, summaries: Iterable[Mapping[str, Any]] = ()) -> None:
        self._own = {state: flag for summary in summaries for state, flag in summary["flags"].items()}
        self._used: dict[str, int] = {}

    def of(self, state: str) -> str:
        """Return the element with a state's flag, or "" if it has none."""
        if state not in self._own and state not in TWO_LETTERS:
            return ""
        return f'<i class="flag f{self._used.setdefault(state, len(self._used))}"></i>'

    def style(self) -> str:
        """Return the style rules of the flags that were used."""
        return "".join(f".f{number}{{background-image:url({self._address(state)})}}" for state, number in self._used.items())

    def _address(self, state: str) -> str:
        source = self._own.get(state) or asset("flags", f"{TWO_LETTERS[state]}.svg").read_text(encoding="utf-8")
        if "xmlns=" not in source:  # the window draws such a flag, but a browser does not
            source = re.sub("(?<=<svg)", ' xmlns="http://www.w3.org/2000/svg"', source, count=1)
        return source if RASTER.fullmatch(source) else f"data:image/svg+xml;base64,{base64.b64encode(source.encode()).decode()}"


def banner(answer: Answer, level: str = "h1") -> str:
    """Return the question, what was changed, the author's own questions, and the answer in one sentence."""
    sentence = f"<{level}>{text(answer.sentence)}</{level}>"
    opening = paragraph("question", answer.question) + paragraph("", answer.changed) + paragraph("lead", answer.opening)
    return opening + sentence + paragraph("", answer.chance)


def pictures(answer: Answer, flags: Flags) -> str:
    """Return all of an answer that follows its banner."""
    cards = "".join(
        f"<li>{f'<small>{number} · {one.step}</small>' * bool(one.step)}"
        f"<strong>{text(one.number)}</strong> {text(one.caption)}</li>"
        for number, one in enumerate(answer.figures, start=1)
    )
    ends = [[f"<strong>{text(one.title)}</strong>", _bar(one.outcomes), text(one.dead)] for one in answer.ends]
    note = "Runs with and without troops may also differ in other ways." if len(ends) > 1 else ""
    parts = [
        *(f'<p class="caution" lang="en"><strong>Warning:</strong> {text(one)}</p>' for one in answer.warnings),
        f'<ul class="cards">{cards}</ul>' * bool(cards),
        paragraph("lead", *answer.facts),
        *(_front(one, is_titled=bool(answer.crises)) for one in answer.fronts),
        _members(answer.members, flags),
        _section("How it ends", note, "ends", ["Runs", "Outcome", "Deaths"], ends),
        _crises(answer.crises, flags),
        two_histories(answer.history, flags.of, answer.language),
        _questions_and_reactions(answer, flags),
        paragraph("caution", *answer.limits),
        *(paragraph("closing", one) for one in (*answer.measures, answer.ending, *answer.closing)),
    ]
    return "".join(parts) if answer.language == ENGLISH else f'<div lang="{escape(answer.language)}">{"".join(parts)}</div>'


def _questions_and_reactions(answer: Answer, flags: Flags) -> str:
    """Return the questions that move beside the reactions and the traced causes."""
    language = answer.language
    title, *head = (translate(one, language) for one in QUESTIONS)
    questions = _section(title, "", "changes", head, [_change(one, flags, language) for one in answer.changes])
    questions = f"<div>{questions}{paragraph('closing', answer.questions)}</div>" * bool(questions or answer.questions)
    items = [(one.state, one.text, sentence_case(one.frequency)) for one in answer.reactions]
    causes = [(one.state, one.title, one.cause) for one in answer.history if one.cause and language == ENGLISH]
    listed = "".join(
        f"<li>{flags.of(state)}<strong>{text(what)}</strong><small>{text(why)}</small></li>"
        for state, what, why in items + causes
    )
    heading = translate("Who reacts, and why" if items else "Why it differs", language, context="answer")
    reactions = f'<section><h2>{heading}</h2><ul class="reactions">{listed}</ul></section>' * bool(listed)
    return f'<div class="beside">{questions}{reactions}</div>' * bool(questions or reactions)


def _section(title: str, note: str, css_class: str, head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Return a titled table of markup, or "" without rows. On a phone its rows become cards."""
    if not rows:
        return ""
    cells = "".join(f'<th scope="col">{cell}</th>' for cell in head)
    body = "".join(f'<tr><th scope="row">{first}</th>{"".join(f"<td>{one}</td>" for one in rest)}</tr>' for first, *rest in rows)
    table = f'<table class="picture {css_class}"><thead><tr>{cells}</tr></thead><tbody>{body}</tbody></table>'
    return f"<section><h2>{title}</h2>{paragraph('note', note)}{table}</section>"


def _bar(shares: Sequence[Share]) -> str:
    """Return a bar with its labels inside, or below it where they do not fit."""
    fits = [len(str(one)) * LETTER <= one.value for one in shares]
    parts = "".join(
        f'<span class="{one.tone}" style="width:{100 * one.value:.1f}%" title="{text(one)}">{text(one) * is_inside}</span>'
        for one, is_inside in zip(shares, fits, strict=True)
    )
    rest = [f'<span><i class="key {one.tone}"></i>{text(one)}</span>' for one, fit in zip(shares, fits, strict=True) if not fit]
    return f'<div class="bar">{parts}</div>' + f'<small class="keys">{" ".join(rest)}</small>' * bool(rest)


def _front(front: Front, is_titled: bool) -> str:
    """Return the map of a front, beside the same figures as a table."""
    paths = front.map["paths"]
    no_map = "This state has no borders on the map." if front.map["km_a_unit"] else "For a map, give each place its own “at”."
    has_landing = any(town.place["is_landing"] for town in front.towns)
    notes = (
        "The red part of a circle shows how often the place falls, even if the peace returns it.",
        "Arrows are the axes of attack.",
        "A blue ring marks where allies land." if has_landing else "Allies land at the invader's objective.",
        "Places that would hide each other are drawn apart." * front.map["is_spread"],
        "The attack comes from the red land." * bool(paths.get("enemy")),
        "Borders show who holds the land. Map data: Natural Earth." if paths else no_map,
    )
    head = "".join(f'<th scope="col">{name}</th>' for name in ("Place", "Falls", "Falls and is retaken"))
    table = f"<table><thead><tr>{head}</tr></thead><tbody>{''.join(map(_town, front.towns))}</tbody></table>"
    return (
        f'<section><h2>How far the invader gets{text(f": {front.title}") * is_titled}</h2><div class="front">{draw_front(front)}'
        f"<div>{paragraph('', front.sentence, front.spread)}{table}{paragraph('note', *notes)}</div></div></section>"
    )


def _town(town: Town) -> str:
    roles = ", ".join(role for key, role in (("is_capital", "capital"), ("is_landing", "allies land here")) if town.place[key])
    bar = f'<i class="amount" style="width:{4 * town.falls:.2f}rem"></i>' * bool(town.falls)
    falls = "occupied from the start" if town.place["starts_lost"] else f"{bar}{percentage(town.falls)}&#160;%"
    name = f'<th scope="row">{text(town_name(town))} <small>{roles}</small></th>'
    return f"<tr>{name}<td>{falls}</td><td>{percentage(town.retaken)}&#160;%</td></tr>"


def _members(members: Sequence[Member], flags: Flags) -> str:
    most = max((one.troops for one in members), default=0)

    def sent(member: Member) -> str:
        if not member.sends:
            return "<small>Sends none</small>"
        bar = f'<i class="amount" style="width:{5 * member.troops / max(most, 1):.2f}rem"></i>'
        return f"{bar}{roughly(member.troops)} <small>sent in {percentage(member.sends)}&#160;% of cases</small>"

    rows = [
        [f"{flags.of(one.state)}<strong>{text(one.name)}</strong>", _bar(one.ballots) if one.ballots else "No vote"]
        + [text(sentence_case(one.reason)), sent(one)]
        for one in members
    ]
    return _section(
        "Who agrees, why, and who comes",
        "",
        "members",
        ["Member", "Its vote, when it casts one", "Its usual reason", "Troops"],
        rows,
    )


def _crises(crises: Sequence[Crisis], flags: Flags) -> str:
    seats = Counter(member.state for crisis in crises for member in crisis.members[:MOST_VOTERS] if member.ballots)
    names = {member.state: member.name for crisis in crises for member in crisis.members}
    voters = [state for state, _ in seats.most_common(MOST_VOTERS)]
    head = "".join(f"<span>{flags.of(state)}<em>{text(names[state])}</em></span>" for state in voters)
    rows = [
        [
            _titled(
                flags.of(one.target), one.title, ", ".join(filter(None, (one.year, one.happens))), f"{one.appeal} {one.vote}"
            ),
            f'<div class="votes">{"".join(_pie(one, state, names[state]) for state in voters)}</div>',
            f"{_bar(one.help)}<small>{text(sentence_case(one.recorded))}</small>",
            text(sentence_case(one.end or "no fighting")),
        ]
        for one in sorted(crises, key=lambda one: one.day)
    ]
    note = "Pies show the votes that a state casts: green for yes, grey for abstentions, red for no. A blank means few or none."
    columns = ["Crisis", f'<div class="votes">{head or "Votes"}</div>', "What comes", "How it ends"]
    return _section("Who asks, who agrees, and what comes", note * bool(voters), "crises", columns, rows)


def _titled(flag: str, title: str, remark: str, below: str) -> str:
    return f'{flag}<strong>{text(title)}</strong> <span class="note">{text(remark)}</span> <small>{text(below)}</small>'


def _pie(crisis: Crisis, state: str, name: str) -> str:
    ballots = next((one.ballots for one in crisis.members if one.state == state), ())
    if not ballots:
        return f'<span data-name="{escape(name)}">asks</span>' if state == crisis.target and crisis.vote else "<span></span>"
    stops, passed = [], 0.0
    for one in ballots:
        passed += one.value
        stops.append(f"var(--{one.tone}) 0 {100 * passed:.1f}%")
    label, usual = text(f"{name}: {', '.join(map(str, ballots))}"), max(ballots, key=lambda one: one.value)
    style = f"background:conic-gradient({','.join(stops)})"
    pie = f'<i class="pie" role="img" aria-label="{label}" title="{label}" style="{style}"></i>'
    return f'<span data-name="{escape(name)}">{pie}{usual.label}<br>{percentage(usual.value)}&#160;%</span>'


def _change(change: Change, flags: Flags, language: str) -> list[str]:
    def side(name: str, one: Side, tone: str) -> str:
        bar = (
            ""
            if one.share is None
            else f'<div class="bar"><span class="{tone}" style="width:{100 * one.share:.1f}%"></span></div>'
        )
        bar = _bar(one.context) if one.context else bar
        return f'<div class="side"><small>{name}</small> <strong>{text(one.level)}</strong><div>{bar}</div></div>'

    size, bracket, interval = change.difference.partition("(")
    return [
        _titled(flags.of(change.state), change.title, "", change.cause),
        side(translate("before", language, context="answer"), change.before, "words")
        + side(translate("after", language, context="answer"), change.after, "aid"),
        f"<strong>{text(size)}</strong><small>{bracket}{text(interval)}</small>",
    ]


def membership(summary: Mapping[str, Any]) -> str:
    """Return a row of years for each state that is ever a member, or "" if the runs reach fewer than two ends of a year."""
    entries = sorted(summary["membership"], key=lambda one: -sum(year["value"] for year in one["years"]))
    if not entries or len(years := [one["year"] for one in entries[0]["years"]]) < 2:
        return ""
    rows = []
    for entry in entries:
        told = [f"{one['year']}: {percentage(one['value'])} %" for one in entry["years"]]
        cells = "".join(
            f'<i style="--share:{one["value"]:.2f}" title="{text(title)}"></i>'
            for one, title in zip(entry["years"], told, strict=True)
        )
        name, last = summary["names"]["states"][entry["state"]], percentage(entry["years"][-1]["value"])
        rows.append(
            f'<span>{text(name)}</span><div role="img" aria-label="{text(", ".join(told))}">{cells}</div>'
            f"<span>{last}&#160;%</span>"
        )
    step = -(-len(years) // 5)
    axis = "".join(f"<small>{text(year) * (index % step == 0)}</small>" for index, year in enumerate(years))
    note = paragraph(
        "note", f"A stronger colour means a member, even a frozen one, in more runs. The figure is for the end of {years[-1]}."
    )
    return (
        f'<section><h2>Who is a member</h2>{note}<div class="years">{"".join(rows)}<span></span><div>{axis}</div></div></section>'
    )
