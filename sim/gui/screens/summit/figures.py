"""The labelled numbers on a tile: what an answer does to the ruling and to a member's vote."""

from collections.abc import Iterable

from sim.game.view.calendar import Answer
from sim.gui.i18n import translate
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.summit.board import Board
from sim.gui.view_state import View
from sim.vocab.number_format import percent


def parameter(view: View, name: str) -> float:
    """Return one of the game's parameters."""
    return view.game.setting.parameters[name].item(0)


def ruling_figure(board: Board, answer: Answer, label: str = "") -> tuple[str, str]:
    """Return the chance of the ruling before and after an answer, with its label."""
    return text.format_shift(board.readings.ruling or 0.0, answer.after.ruling), label or translate("the ruling")


def reply_label(board: Board) -> str:
    """Return the label of a chance that includes the rival's move, or "" if it will make none."""
    return translate("after the rival's move") if board.courted() else ""


def ruling_figures(board: Board, answer: Answer) -> list[tuple[str, str]]:
    """Return what an answer itself does to the chance of the ruling, and what the rival's move then leaves of it."""
    own = answer.before_reply or answer.after
    figures = [ruling_figure(board, answer._replace(after=own))]
    if own != answer.after:
        figures.append((percent(answer.after.ruling), reply_label(board)))
    return figures


def yes_figures(view: View, board: Board, answer: Answer, state: str) -> list[tuple[str, str]]:
    """Return what an answer itself does to a member's chance of a yes; nothing if it has no vote."""
    outlook, after = board.readings.outlook, (answer.before_reply or answer.after).odds.get(state)
    if outlook is None or after is None or state not in outlook.odds:
        return []
    return [(text.format_shift(outlook.odds[state].yes, after.yes), yes_label(view, state))]


def reply_figures(view: View, answer: Answer, states: Iterable[str]) -> list[tuple[str, str]]:
    """Return what the rival's move after an answer does to some members' chances of a yes, and to the ruling."""
    between, after = answer.before_reply or answer.after, answer.after
    voters = (state for state in states if state in between.odds and state in after.odds)
    figures = [(text.format_shift(between.odds[state].yes, after.odds[state].yes), yes_label(view, state)) for state in voters]
    return [*figures, (text.format_shift(between.ruling, after.ruling), translate("the ruling"))]


def yes_label(view: View, state: str) -> str:
    """Return the label of a member's chance of a yes."""
    return translate("{state} votes yes", state=view.state_name(state))
