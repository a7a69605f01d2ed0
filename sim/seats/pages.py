"""Spread a question's moves over a fixed number of slots, so that none is out of reach however many there are."""

from collections.abc import Collection, Iterator, Mapping
from functools import partial

from sim.game.turns.questions import CARD, HAND, Description, Move, Question

MORE = "more"
"""The id and category of the action that turns the page. It changes nothing in the game."""
TURN_PAGE = Move(MORE, MORE, lambda: None, partial(Description, "show the next page of moves", {}))
FEWEST_SLOTS = 3
Page = tuple[Move, ...]


def check_slots(slots: int) -> None:
    """Raise ValueError for too few slots."""
    if slots < FEWEST_SLOTS:
        raise ValueError(f"slots must be at least {FEWEST_SLOTS} (to pass, to move and to turn the page), not {slots}")


def describe_page(question: Question, moves: Mapping[int, Move]) -> str:
    """Return a question as text, with the moves of one page under their slots."""
    listed = (f"{slot}. {move.id}: {move.text}" for slot, move in moves.items())
    return "\n".join([question.describe_seat().text, question.matter.text, *listed])


def pages_of(question: Question, room: int, has_initiatives: bool) -> Iterator[Page]:
    """Yield a question's answers, its further moves, and its initiatives, in pages of at most `room` moves.

    The later ones are costly to list, which happens only when their page is reached. If the answers fill at most half a page,
    they keep their slots on every page.
    """
    answers = question.answers[1:]
    yield from (answers[start : start + room] for start in range(0, len(answers), room))
    fixed = answers if 2 * len(answers) <= room else ()
    room -= len(fixed)
    for group in ("moves", "initiatives") if has_initiatives else ("moves",):
        others = [move for move in getattr(question, group) if move not in question.answers]
        yield from ((*fixed, *others[start : start + room]) for start in range(0, len(others), room))


def slots_of(question: Question, slots: int, has_initiatives: bool, turns: int, without: Collection[str]) -> dict[int, Move]:
    """Return the moves by slot after the page has been turned `turns` times, except those with the ids `without`.

    On every page, slot 0 passes and the last slot turns the page. The first page follows the last, and cannot be turned again,
    so that every game ends.
    """
    pages = pages_of(question, slots - 2, has_initiatives)
    first = next(pages)
    page = next((one for number, one in enumerate(pages, 1) if number == turns), None) if turns else first
    found = {slot: move for slot, move in enumerate((question.answers[0], *(page or first))) if move.id not in without}
    may_be_more = has_initiatives or question.kind not in (HAND, CARD) or len(question.answers) > slots - 1
    return {**found, slots - 1: TURN_PAGE} if page is not None and may_be_more else found
