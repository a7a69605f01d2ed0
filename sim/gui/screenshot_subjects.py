"""Validate the subject that follows the colon in `article4 shot --panel NAME:SUBJECT`."""

from collections.abc import Sequence

from sim.charter.articles import ARTICLES
from sim.gui.game_reader import GameQueries

NUMBERED = {"council": "motion", "vote": "ruling", "crisis": "crisis", "force": "force", "decision": "open decision"}
"""The panels whose subject is a serial number, with what it identifies."""
MOST_LISTED = 10
"""The number of serial numbers that an error message offers. A long game has hundreds."""


def check_subject(view: GameQueries, panel: str, subject: str) -> None:
    """Check that a panel can show its subject.

    Args:
        view: The game on the requested day.
        panel: The name of the panel or dialog.
        subject: The text after the colon. An empty one selects the panel's default and is always valid.

    Raises:
        ValueError: If the subject does not exist. The message lists valid ones.
    """
    if not subject:
        return
    names = view.game.names
    if panel in ("state", "handover"):
        _check_name(subject, "states", names.states)
    elif panel in ("organisation", "amend"):
        _check_name(subject, "organisations", names.organisations)
        # The organisation panel would show the one in focus instead. For that one, it says when it will be founded.
        if subject != view.focus and not view.snapshot.organisation("present", subject):
            raise ValueError(f"{subject} does not exist on {view.game.today}: choose another date with --day")
    elif panel == "handbook" and subject != "calendar":
        _check_name(subject, "articles", [article.label for article in ARTICLES])
    elif panel in NUMBERED:
        _check_serial(view, panel, subject)


def _check_name(subject: str, plural: str, known: Sequence[str]) -> None:
    if subject not in known:
        raise ValueError(f"there is no {subject!r} among the {plural}: {', '.join(known)}")


def _check_serial(view: GameQueries, panel: str, subject: str) -> None:
    if not subject.removeprefix("-").isdecimal():
        raise ValueError(f"the panel {panel} takes a serial number, as in {panel}:1, not {subject!r}")
    known = sorted(_serials(view, panel))
    if int(subject) in known:
        return
    if known:
        remedy = f"the latest serial numbers are {', '.join(map(str, known[-MOST_LISTED:]))}"
    elif panel == "decision" and view.seat is None:
        remedy = "no state is played: name one with --as"
    else:
        remedy = "there is none to show: choose another date with --day"
    raise ValueError(f"there is no {NUMBERED[panel]} {subject} on {view.game.today}; {remedy}")


def _serials(view: GameQueries, panel: str) -> set[int]:
    """Return the serial numbers that a panel accepts. Past crises and forces count, because their panels say that they ended."""
    if panel == "decision":
        return {decision.serial for decision in view.waiting()}
    if panel in ("council", "vote"):
        decided = {ruling.serial for ruling in view.game.rulings}
        return decided.union(view.motions()) if panel == "council" else decided
    first_event = "crisis opened" if panel == "crisis" else "force mobilised"
    return {event.subject for event in view.game.events if event.kind == first_event}
