"""The names of leaders and secretaries general, in the language of the screens."""

from sim.game.session import Game
from sim.gui.i18n import chosen
from sim.narration.invented_names import spell


def leader_text(game: Game, state: str) -> str:
    """Return the name of a state's present leader, or "" if the leader has none."""
    return spell(game.cached(("leader's name", state), lambda: game.leader_name(state)), chosen["language"])


def secretary_text(game: Game, organisation: str) -> str:
    """Return the name of an organisation's secretary general, or "" if it has no name or its treaty is not yet in force."""
    if game.snapshot.organisation("in_force", organisation) > game.day:
        return ""
    name = game.cached(("secretary's name", organisation), lambda: game.secretary_name(organisation))
    return spell(name, chosen["language"])
