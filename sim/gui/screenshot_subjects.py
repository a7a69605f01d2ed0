"""Open a place on the map at the subject that follows the colon in `article4 shot --panel NAME:SUBJECT`."""

from collections.abc import Sequence

from sim.game.turns.memory import turn_of
from sim.gui.game_reader import GameQueries
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.inspectors.history import TOPICS
from sim.gui.screens.inspectors.registry import PANELS
from sim.narration.crises import has_stands
from sim.rules.charter.articles import ARTICLES

DIALOGS = ("menu", "settings", "save", "load", "amend", "rules")
NUMBERED = {"council": "motion", "vote": "ruling", "crisis": "crisis", "decision": "open decision"}
"""The panels whose subject is a serial number, with what it identifies."""
MOST_LISTED = 10
"""The number of serial numbers that an error message offers. A long game has hundreds."""


def open_place(screen: GameScreen, name: str, about: str) -> None:
    """Open a panel, a dialog or a scene. Raises ValueError if `about` names a subject that does not exist."""
    view = screen.view
    about = view.game.names.state_id(about) if name in ("state", "handover") else about
    check_subject(view, name, about)
    subject = _usual_subject(view, name) if not about or name == "count" else int(about) if name in NUMBERED else about
    if name in PANELS:
        view.open(name, subject)
    elif name in DIALOGS:
        view.dialog = (name, subject)
    elif name == "handover":
        view.handing = str(subject)
    elif subject is None:
        return
    elif name == "crisis":
        view.open(name, subject)
    elif name == "decision":
        view.present(next(turn_of(one) for one in view.waiting() if one.serial == subject))
    elif name == "council" and subject in view.motions():
        view.show_motion(int(subject))
    elif name in ("council", "vote", "count"):
        view.open("vote", subject)


def _usual_subject(view: GameQueries, panel: str) -> int | str | None:
    """Return what a panel shows if no subject is named, or None if there is nothing."""
    world, open_rows = view.snapshot.world, view.snapshot.open_rows
    states = [view.seat or view.game.names.states[0]]
    candidates: dict[str, Sequence[int | str]] = {
        "state": states,
        "handover": states,
        "amend": [view.focus],
        "council": sorted(view.motions(), key=lambda serial: view.motion(serial).organisation != view.focus),
        "crisis": [int(row["serial"]) for row in sorted(world.crises[open_rows("crises")], key=lambda row: -row["intensity"])],
        "vote": [ruling.serial for ruling in view.game.rulings[-1:]],
        "count": [int(one.ruling.serial) for one in view.game.branch.rulings[: view.game.seen_rulings][::-1] if has_stands(one)],
        "decision": [decision.serial for decision in view.waiting()],
    }
    return next(iter(candidates.get(panel, ())), None)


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
    elif panel == "history":
        _check_name(subject, "topics", [*TOPICS])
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
    """Return the serial numbers that a panel accepts. A past crisis counts, because its scene shows the outcome."""
    if panel == "decision":
        return {decision.serial for decision in view.waiting()}
    if panel in ("council", "vote"):
        decided = {ruling.serial for ruling in view.game.rulings}
        return decided.union(view.motions()) if panel == "council" else decided
    return {event.subject for event in view.game.events if event.kind == "crisis opened"}
