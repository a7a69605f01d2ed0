"""What an agent under test is given: its seat's view of one question, and blind copies of the game."""

from typing import Any

from sim.game.turns.table import Table
from sim.seats.session import SeatError, SeatSession, View


class Observation:
    """One question, valid until the agent returns its move. In a masked game, all texts, facts and ids are masked.

    Attributes:
        text: The news, the seat's situation, the matter and the moves. After a move that was not played, it begins with why.
        facts: The same content as JSON data. `facts["moves"]` has the price and the printed effects of each move.
        moves: The ids of the listed moves. The first is "pass".
        refusal: Why the previous move was not played, or "".
    """

    def __init__(self, session: SeatSession, refusal: str = "") -> None:
        """Read the open question. Its characters count as read, as do those of every text that the methods return."""
        self._session, view = session, session.view()
        self.text: str = f"{refusal}\n{view.text}" if refusal else view.text
        self.facts: dict[str, Any] = view.facts
        self.moves: tuple[str, ...] = view.moves
        self.refusal: str = refusal

    def briefing(self) -> str:
        """Return the story of the start and the rules of play."""
        return self._session.briefing().text

    def with_initiatives(self) -> View:
        """Return the question together with the moves that are open at any time, such as tabling a motion."""
        return self._session.view(initiatives=True)

    def law(self, organisation: str | None = None) -> View:
        """Return a charter as it stands today, by default the alliance's. Raises SeatError for an unknown organisation."""
        return self._session.law(organisation)

    def explain(self, motion: int | None = None) -> View:
        """Return the members' motives on a motion, by default the latest. Raises SeatError if there is no such motion."""
        return self._session.explain(motion)

    def blind_copy(self, sample: int = 0) -> Table:
        """Return a copy of the game with other random numbers and no scripted future, for looking ahead.

        Args:
            sample: Selects the random numbers. Copies with the same value share them.

        Raises:
            SeatError: The game is masked. A copy would show the real names.
        """
        if self._session.mask is not None:
            raise SeatError("a masked game has no blind copies, because they show the real names; run without --masked")
        return self._session.table.clone(blind=True, sample=sample)
