"""Rebuild a game from a save's header alone, by giving its orders again under the installed rules.

Version 0.1.0 loaded saves this way and offered these functions in its `saves` module. `saves.load` no longer uses them.
"""

from typing import Any

from sim import __version__
from sim.game.core.branch import GameBranch, Keyframe
from sim.game.core.setup import GameStart, Setup
from sim.game.session import Game
from sim.game.storage.save_file import SaveError
from sim.game.storage.save_header import Branch, Header, header_from, is_newer
from sim.rules.compiler.sources import rules_digest
from sim.scenario.errors import ScenarioError, quote
from sim.scenario.reader.discovery import shipped


def remedy(header: Header, otherwise: str = "the file was edited: load an earlier save") -> str:
    """Return why a save's orders may not replay here and what to do, or `otherwise` if version and rules are the same."""
    version = quote(header.version)
    if is_newer(header.version):
        return f"it was saved by version {version}, which is newer than this one ({__version__}): load it with that version"
    if header.version != __version__ or header.rules != rules_digest():
        return f"it was saved under other rules, by version {version}: open it with `sim.game.storage.saves.load`"
    return otherwise


def beginning_of(header: Header, text: bytes, name: str) -> GameStart:
    """Return the first day of a saved game, from the scenario `text` or else the shipped scenario that the header names.

    Raises:
        SaveError: If the scenario is missing, invalid, or not the one that was played. `name` is the file in the message.
    """
    if not text and header.scenario not in shipped():
        raise SaveError(f"{name} needs the scenario {quote(header.scenario)}, which is neither shipped nor in the file")
    setup = Setup(
        header.scenario, header.seed, header.governors, header.crises, header.uncertain, tuple(header.overrides), text,
        header.bookmark, header.length, tuple(header.known),
    )  # fmt: skip
    try:
        beginning = GameStart(setup)
    except ScenarioError as error:
        raise SaveError(f"the scenario of {name} does not load; {remedy(header)}\n{error}") from None
    except ValueError as error:
        raise SaveError(f"{name} cannot be replayed: {error}") from None
    if beginning.digest != header.scenario_digest:
        why = remedy(header, "put back the files that it was played with")
        raise SaveError(f"{name} was played in another version of the scenario {quote(header.scenario)}; {why}")
    return beginning


def laid(first: GameBranch, number: int, branch: Branch | dict[str, Any]) -> GameBranch:
    """Return a branch that has its orders and the first day of `first`. `Game.switch` simulates the rest."""
    branch = Branch.model_validate(branch)
    course = GameBranch(number, branch.name, branch.parent, branch.forked_on)
    frame = first.keyframes[0]
    course.events, course.rulings = first.events[: frame.events], first.rulings[: frame.rulings]
    course.samples, course.keyframes = first.samples[: frame.samples], [frame]
    moments = branch.moments if len(branch.moments) == len(branch.orders) else [0.0] * len(branch.orders)
    for entry, day, seconds in zip(branch.orders, branch.order_days(), moments, strict=True):
        course.note(entry, day, seconds)
    course.tip = Keyframe(branch.tip, b"", 0, 0, 0)
    return course


def lay_branches(game: Game, header: dict[str, Any], name: str) -> None:
    """Give a new game the branches of a header, replay them, and go to the tip of the present one.

    Raises:
        SaveError: If the header is invalid. `name` is the file in the message.
        ValueError: If an order is refused.
    """
    checked, first = header_from(header, name), game.branch
    game.branches = [laid(first, number, branch) for number, branch in enumerate(checked.branches)]
    for number in (*range(len(game.branches)), checked.branch):
        game.switch(number)
