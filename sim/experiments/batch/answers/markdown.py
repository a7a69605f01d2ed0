"""An answer as Markdown, for the head of `summary.md` and `comparison.md`."""

from collections.abc import Iterable, Iterator

from sim.experiments.batch.answers.parts import Answer
from sim.experiments.batch.answers.words import roughly
from sim.experiments.formatting.numbers import percentage
from sim.utils.escaping import for_markdown


def with_answers(document: str, answers: Iterable[Answer]) -> str:
    """Return a Markdown document with some answers below its title."""
    title, _, rest = document.partition("\n\n")
    return "\n\n".join([title, *(block for answer in answers for block in _blocks(answer) if block), rest])


def _blocks(answer: Answer) -> Iterator[str]:
    yield _list(map(str, answer.own_questions))
    yield f"**{for_markdown(answer.sentence)}**"
    yield _paragraph(*answer.warnings)
    yield _paragraph(f"{answer.question}.", answer.changed, answer.figures_text, *answer.facts)
    yield _list(f"{one.step}: {one.caption} ({one.number})" for one in answer.figures if one.step)
    yield _list(
        _joined("; ", f"{one.name}: {_joined(', ', *one.ballots) or 'no vote'}", one.reason)
        + (f"; sends about {roughly(one.troops)} in {percentage(one.sends)} %" if one.sends else "")
        for one in answer.members
    )
    yield _list(f"{one.title}: {_joined(', ', *one.outcomes)}; {one.dead}" for one in answer.ends)
    for front in answer.fronts:
        yield _paragraph(f"{front.title}." * bool(answer.crises), front.sentence, front.spread)
        yield _list(
            f"{one.name}: {'occupied from the start' if one.place['starts_lost'] else f'falls in {percentage(one.falls)} %'}"
            + f", retaken in {percentage(one.retaken)} %" * bool(one.retaken)
            for one in front.towns
        )
    yield _list(
        _joined(" ", _joined(", ", one.title, one.year, one.happens) + ".", one.appeal, one.vote, "What comes: ")
        + _joined("; ", _joined(", ", *one.help), one.end, one.recorded)
        for one in answer.crises
    )
    yield _list(
        f"{'about ' * (not one.is_dated)}{one.day[:4]}: {one.sentence} {one.cause}"
        for one in sorted(answer.history[1:], key=lambda one: one.day)
    )
    yield _list(
        f"{one.title}: from {one.before.level} to {one.after.level}, {one.difference}. {one.cause}" for one in answer.changes
    )
    yield _paragraph(answer.questions, *(f"{one.text} ({one.frequency})." for one in answer.reactions), *answer.limits)
    yield _list(answer.measures)
    yield _paragraph(answer.ending, *answer.closing, answer.chance)


def _joined(separator: str, *parts: object) -> str:
    return separator.join(str(part) for part in parts if part)


def _paragraph(*texts: str) -> str:
    return for_markdown(_joined(" ", *texts))


def _list(items: Iterable[str]) -> str:
    return "\n".join(f"- {for_markdown(item.strip())}" for item in items)
