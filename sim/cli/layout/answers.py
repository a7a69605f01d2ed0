"""Lay out an answer on one screen. What does not fit gives way, the least grave first; the page has all of it."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from rich.cells import set_cell_size

from sim.cli.layout.wrapping import wrap
from sim.experiments.batch.answers.parts import Answer, Change, Crisis, Member, Moment, OwnQuestion, Reaction, Share
from sim.experiments.batch.answers.words import counted, roughly, short_title
from sim.experiments.formatting.numbers import percentage
from sim.utils.escaping import columns, terminal_line

WIDTH, HEIGHT = 80, 24
BAR, LONGEST_NAME = 10, 22
INDENT = " " * len("2010  ")
FEWEST_ROWS = 3
"""The crises, members or changes that are shown before all of an author's measures are."""
MOST_WARNINGS, MOST_CAUSES, PROSE = 2, 2, 4
VERDICT, SHARES = len("~2010 likelier "), len(" before  after")
AS_ASCII = str.maketrans("█░“”", '#.""')


class Line(NamedTuple):
    """A line of the screen, already escaped."""

    text: str = ""
    is_bold: bool = False


def answer_lines(answer: Answer, width: int = WIDTH, height: int = HEIGHT) -> list[Line]:
    """Return the fullest layout of an answer that fits in `height` lines of `WIDTH`. A narrower screen gets the same content."""
    own = [one for one in answer.own_questions if not answer.sentence.startswith((f"{one.title} in ", f"{one.title}: "))]
    titles = {one.title for one in own}
    answer = answer._replace(own_questions=own, changes=[one for one in answer.changes if one.title not in titles])
    most = min(len(own), HEIGHT)
    layouts = [(one, (*cut, causes, most)) for one, cut in _sizes(answer) for causes in range(MOST_CAUSES, 0, -1)]
    shortest, least = layouts[-1]
    layouts += [(shortest, (*least[:4], asked)) for asked in range(most - 1, 0, -1)]  # the author's questions give way last
    shown, cut = next((one for one in layouts if len(_Layout(one[0], WIDTH).lines(*one[1])) <= height), layouts[-1])
    return _Layout(shown, min(width, WIDTH)).lines(*cut)


def _sizes(answer: Answer) -> list[tuple[Answer, tuple[int, int, bool]]]:
    """Return ever shorter forms of an answer, each with its rows, its measures and whether it has gaps."""
    rows, measures = (
        max(len(answer.crises), len(answer.members), len(answer.changes), len(_events(answer)), 3 * len(answer.reactions) - 2, 1),
        len(answer.measures),
    )
    fewest = max(min(rows, FEWEST_ROWS), sum(one.is_own for one in answer.crises))
    gaps = (True, False) if answer.members or answer.history else (True,)  # such a row takes only the line that a gap does
    cuts = [(most, measures, has_gaps) for most in range(rows, fewest - 1, -1) for has_gaps in gaps]
    cuts += [(fewest, most, False) for most in range(measures, min(measures, 1) - 1, -1)]
    cuts += [(most, min(measures, 1), False) for most in range(fewest - 1, -1, -1)]
    brief = answer._replace(ending="")  # it gives way before the few gravest events do
    sizes = [(answer, cut) for cut in cuts if cut[0] > fewest or cut[0] == rows] + [(brief, cut) for cut in cuts]
    if answer.members:  # who votes and comes matters more than the world's questions and the last of many facts
        terse = _with_short_prose(answer._replace(questions=""))
        sizes = [(one, cut) for cut in cuts for one in (answer, terse)] + [(terse._replace(ending=""), cuts[-1])]
    elif answer.own_questions:  # the inherited questions give way to them, and the few gravest events do not
        terse = _with_short_prose(brief._replace(questions=""))
        sizes = [(one, cut) for one, cut in sizes if cut[0] >= fewest] + [(terse, cut) for cut in cuts]
    return sizes


def _with_short_prose(answer: Answer) -> Answer:
    """Return an answer without the facts that do not fit in `PROSE` lines."""
    while answer.facts and len(wrap(_prose(answer), WIDTH)) > PROSE:
        answer = answer._replace(facts=answer.facts[:-1])
    return answer


def _with_short_title(question: OwnQuestion) -> OwnQuestion:
    return question._replace(title=short_title(question.title, 2 * WIDTH))


def _prose(answer: Answer) -> str:
    return " ".join(filter(None, (answer.advance, answer.figures_text, *answer.facts)))


def _events(answer: Answer) -> list[Moment]:
    """Return the events that differ. The change has its own line, and the questions say what stays."""
    return [one for one in answer.history if one.kind != "change" and (one.kind != "stays" or not answer.questions)]


def _bar(share: float) -> str:
    cells = round(BAR * share)
    return "█" * cells + "░" * (BAR - cells)


def _largest(shares: Sequence[Share], most: int) -> list[Share]:
    """Return the largest of some shares, in their order."""
    kept = sorted(shares, key=lambda one: -one.value)[:most]
    return [one for one in shares if one in kept]


class _Layout:
    def __init__(self, answer: Answer, width: int) -> None:
        self.answer, self.width = answer, width

    def lines(self, rows: int, measures: int, has_gaps: bool, causes: int, asked: int) -> list[Line]:
        """Return the screen with so many rows, measures, causes of events and questions of the author."""
        answer, gap = self.answer, [Line()] * has_gaps
        steps = [f"{one.step:<8}{_bar(one.share)} {one.number:>6}  {one.caption}" for one in answer.figures if one.step]
        body = [*self._members(rows), *self._ends()]
        body += [line for one in sorted(answer.crises[:rows], key=lambda one: one.day) for line in self._crisis(one)]
        events = _events(answer)
        changes = [one for one in answer.changes if {*one.same_events}.isdisjoint(event.name for event in events[:rows])]
        changes = [one for one in changes if not answer.history or f"{one.title} in " not in answer.sentence]
        reactions = [one for one in answer.reactions if one.text not in answer.sentence]
        shown = changes[: max(rows, FEWEST_ROWS)]
        body += [*self._histories(events[:rows], causes), *(line for one in shown for line in self._change(one))]
        body += [
            line for one in reactions[: (rows + 2) // 3] if one.is_usual or rows > FEWEST_ROWS for line in self._reaction(one)
        ]
        more = {"more change": len(events[rows:]) + len(changes) - len(shown), "more measure": len(answer.measures[measures:])}
        more["more added event"] = sum(one.is_own for one in answer.crises[rows:])
        more["more question"] = len(answer.own_questions[asked:])
        more["more warning"] = len(answer.warnings[MOST_WARNINGS:])
        rest = " and ".join(counted(count, noun) for noun, count in more.items() if count)
        return [
            *self._text(answer.question, 2),
            Line(),
            *self._text(answer.changed, 2),
            *self._text(" ".join(str(_with_short_title(one)) for one in answer.own_questions[:asked])),
            *(line._replace(is_bold=True) for line in self._text(answer.sentence, 3)),
            *(line for text in answer.warnings[:MOST_WARNINGS] for line in self._text(f"Warning: {text}", 3, hanging=2)),
            *self._text(" ".join(answer.limits), 3),
            *(line for step in steps for line in self._text(step, 2, hanging=27)),
            *self._text(_prose(answer), PROSE + 2 * bool(answer.advance)),
            *([*gap, *body] if body else []),
            *gap,
            *self._text(answer.questions, 4),
            *(line for text in answer.measures[:measures] for line in self._text(text, 2, hanging=2)),
            *self._text(
                " ".join([*([f"The page has {rest}."] if rest else []), *filter(None, [answer.ending]), *answer.closing]), 5
            ),
            *self._text(answer.chance),
        ]

    def _text(self, text: str, most: int = HEIGHT, indent: str = "", hanging: int = 0) -> list[Line]:
        """Wrap a paragraph, and cut it to what `most` lines of a full screen hold."""
        lines = wrap(indent + terminal_line(text), self.width, len(indent) + hanging) if text else []
        most = -(-most * WIDTH // self.width)
        if lines[most:]:
            lines[most - 1 :] = [short_title(f"{lines[most - 1]} {lines[most].strip()}", self.width)]
        return [*map(Line, lines)]

    def _crisis(self, crisis: Crisis) -> Iterator[Line]:
        title = terminal_line(f"{crisis.year:<6}{crisis.title}".lstrip() + f" ({crisis.happens})" * bool(crisis.happens))
        room = self.width - len(crisis.recorded) - 2
        is_beside = bool(crisis.recorded) and columns(title) <= room
        yield from [Line(f"{set_cell_size(title, room)}  {crisis.recorded}")] if is_beside else self._text(title, 2, hanging=6)
        story = [crisis.appeal, crisis.vote, f"({crisis.recorded.capitalize()}.)" * bool(crisis.recorded and not is_beside)]
        yield from self._text(" ".join(filter(None, story)), 3, INDENT)
        help = [one for one in crisis.help if one.value >= 0.1] or crisis.help
        help = [help[0], *_largest(help[1:], 1)]
        text = f"{_bar(help[0].value * (help[0].tone != 'nothing'))} {', '.join(map(str, help))}" + (
            f"; {crisis.end}" if crisis.end else ""
        )
        yield from self._text(text, 2, INDENT, BAR + 1)

    def _members(self, most: int) -> Iterator[Line]:
        shown, others = self.answer.members[:most], self.answer.members[most:]
        if not shown:
            return
        rows = [("", "yes", "abstain", "no", "sends troops", "its usual reason"), *map(_member_cells, shown)]
        kept = [column for column in zip(*rows, strict=True) if any(column[1:])]
        widths = [max(map(columns, column)) for column in kept]
        indent = sum(widths[:-1]) + 2 * len(widths[1:])
        for row in zip(*kept, strict=True):
            lines = self._text("  ".join(map(set_cell_size, row, widths)).rstrip(), 2, hanging=indent)
            # `wrap` indents by at most half of the screen, which would put the rest of a reason under the numbers.
            rest = (" " * min(indent, self.width - columns(line.text.lstrip())) + line.text.lstrip() for line in lines[1:])
            yield from (lines[0], *map(Line, rest))
        yield from self._text(f"The page lists {counted(len(others), 'more member')}." if others else "")

    def _ends(self) -> Iterator[Line]:
        for end in self.answer.ends:
            text = f"{end.title}: {', '.join(map(str, _largest(end.outcomes, 2)))};"
            lines = self._text(f"{text} {end.dead}", 2, hanging=2)
            is_toll_split = end.dead not in lines[-1].text
            yield from [*self._text(text, 2, hanging=2), *self._text(end.dead, 1, "  ")] if is_toll_split else lines

    def _histories(self, events: Sequence[Moment], causes: int) -> Iterator[Line]:
        """Yield some events in order of date, each with what becomes of it and its shares of runs.

        They are given gravest first, and there is room for so many different `causes`.
        """
        room, by_cause = self.width - SHARES, {one.cause: one for one in reversed(events) if one.cause}
        explained = [one for one in events if one in by_cause.values()][:causes]
        if events:
            yield Line(set_cell_size("Year  (~ marks a median)", room) + " before  after")
        for one in sorted(events, key=lambda one: one.day):
            title = f"{one.title}: {one.shift} in {one.after} of runs" if one.shift else one.title
            lines = wrap(f"{'~' * (not one.is_dated) + one.day[:4]:<6}{one.kind:<9}{terminal_line(title)}", room, VERDICT)
            yield Line(f"{set_cell_size(lines[0], room)}{one.before:>7}{one.after * (not one.shift):>7}".rstrip())
            yield from (Line(short_title(" ".join([lines[1], *map(str.strip, lines[2:])]), self.width)) for _ in lines[1:2])
            yield from self._text(one.cause * (one in explained), 2, " " * VERDICT)

    def _reaction(self, reaction: Reaction) -> list[Line]:
        return self._text(f"{reaction.text} ({reaction.frequency}).", 2, hanging=2)

    def _change(self, change: Change) -> Iterator[Line]:
        yield from self._text(
            f"{change.title}: from {change.before.level} to {change.after.level}, {change.difference}", 3, hanging=6
        )
        yield from self._text(change.cause, 2, INDENT)


def _member_cells(member: Member) -> tuple[str, ...]:
    sends = f"{roughly(member.troops)} in {percentage(member.sends)} %" if member.sends else ""
    shares = {one.label: f"{percentage(one.value)} %" for one in member.ballots}
    yes, abstains, no = (shares.get(ballot, "0 %" if shares else "") for ballot in ("yes", "abstains", "no"))
    return short_title(terminal_line(member.name), LONGEST_NAME), yes, abstains, no, sends, terminal_line(member.reason)
