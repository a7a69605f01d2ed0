"""Short replies to what the player has done, such as a refusal or a finished save."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from sim.game.session import Game
from sim.gui.game_reader import GameQueries

if TYPE_CHECKING:
    from sim.gui.app import App


@dataclass
class Message:
    """A temporary notification."""

    text: str
    kind: str
    since: float


class NotificationState(GameQueries):
    """Extends `GameQueries` with the notifications that the player has been shown."""

    def __init__(self, app: "App", game: Game) -> None:
        super().__init__(app, game)
        self.messages: list[Message] = []

    def tell(self, text: str, kind: str = "info") -> None:
        """Show a temporary notification."""
        self.messages.append(Message(text, kind, self.app.now))
        self.messages = self.messages[-4:]
