"""A table at which time can also stop on a day without a question."""

from sim.game.turns.questions import Question
from sim.game.turns.table import Table


class PausingTable(Table):
    """Lets a player without monthly cards stop to give orders."""

    def advance_until(self, day: int) -> Question | None:
        """Like `advance` in the present, but return None on reaching `day` with nothing to ask."""
        while self._question is None and not self.game.is_over:
            if (turn := self.schedule.next()) is not None:
                self._question = self._put(turn)
            elif self.game.day < day:
                self.schedule.pass_time(day)
            else:
                return None
        return self.advance()
