"""The files of a served game. Their names are numbers, so nothing that a client sends reaches a path."""

from itertools import count
from pathlib import Path
from typing import NamedTuple

from sim.game.storage.save_file import SaveError
from sim.game.storage.saves import ENDING
from sim.seats.session import SeatSession
from sim.utils.escaping import for_terminal, single_line


class GameFiles(NamedTuple):
    """Where one game is kept: `game-007.article4`, and copies such as `game-007-move-0012.article4`."""

    folder: Path
    number: int

    @classmethod
    def claim(cls, folder: Path, session: SeatSession) -> "GameFiles":
        """Save a new game under the first free number. No existing file is replaced, even if processes share the folder.

        Raises:
            SaveError: The folder cannot be written to.
        """
        try:
            folder.mkdir(parents=True, exist_ok=True)
            taken = {path.name.removesuffix(ENDING).partition("-move-")[0] for path in folder.glob(f"game-*{ENDING}")}
            files = next(one for one in (cls(folder, n) for n in count(1)) if one.main.stem not in taken and one._create())
        except OSError as error:
            raise SaveError(f"no game can be saved in {folder}: {error.strerror or error}; choose another with --saves") from None
        try:
            files.save(session)
        except SaveError:
            files.main.unlink(missing_ok=True)
            raise
        return files

    @property
    def main(self) -> Path:
        """The file that follows the game."""
        return self.folder / f"game-{self.number:03}{ENDING}"

    def _create(self) -> bool:
        try:
            self.main.touch(exist_ok=False)
        except FileExistsError:
            return False
        return True

    def save(self, session: SeatSession) -> Path:
        """Bring the main file up to date. Raises SaveError."""
        return session.save(self.main, number=self.number)

    def save_copy(self, session: SeatSession, title: str) -> Path:
        """Write a copy that later play leaves alone, named after the number of moves so far. Raises SaveError."""
        moves = sum(counts.moves + counts.forced_passes for counts in map(session.counts, session.seats))
        path = self.main.with_stem(f"{self.main.stem}-move-{moves:04}")
        return session.save(path, for_terminal(single_line(title)), self.number)
