"""What the program saves by itself takes nobody's place: every moment that was ever autosaved can still be gone back to."""

from concurrent.futures import ThreadPoolExecutor
from datetime import date
from pathlib import Path

import pytest

from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.autosaves import RING, autosave
from sim.game.storage.capture import capture
from sim.rules.orders.order import Order

pytestmark = pytest.mark.extended

SIX = str(Path(__file__).resolve().parents[2] / "worlds" / "six.yaml")


def begun() -> Game:
    """A game as the start screen offers it: the same world, state and seed each time."""
    return Game.start(SIX, 1, {"CEL": "person"})


def spend(game: Game, money: float) -> None:
    """An order that makes this game another one."""
    assert game.give(Order("CEL", "budget", "do", value=money)) is None


def live(game: Game, folder: Path, months: int, lived: list[tuple[int, str]]) -> None:
    """Let months pass, with an autosave in each, and note each morning that was saved."""
    for _ in range(months):
        game.advance(game.day + 30, answers=False)
        lived.append((game.day, game.digest()))
        autosave(game, folder)


def reached(path: Path, day: int) -> set[str]:
    """The mornings of a day to which one can go back from a save, on any of its branches."""
    game, found = saves.load(path), set()
    for course in range(len(game.branches)):
        game.switch(course)
        if game.first_day <= day <= game.branch.tip.day:
            game.rewind(day)
            found.add(game.digest())
    return found


def test_of_several_games_no_autosaved_moment_is_lost(tmp_path):
    lived: list[tuple[int, str]] = []
    first, second = begun(), begun()
    live(first, tmp_path, 3, lived)
    live(second, tmp_path, 2, lived)  # so far the same game: nothing is lost where it takes the other's place
    spend(first, 0.1)
    spend(second, 0.2)
    live(first, tmp_path, RING + 2, lived)
    live(second, tmp_path, RING + 2, lived)
    third = saves.load(saves.listing(tmp_path)[0].path)
    third.rewind(third.first_day + 100)
    spend(third, 0.3)
    live(third, tmp_path, RING + 2, lived)
    there = [one.path for one in saves.listing(tmp_path)]
    assert len(there) <= RING + 2, "of a game that was left the latest stays"
    for day, digest in lived:
        assert any(digest in reached(path, day) for path in there), date.fromordinal(day)


def test_of_one_game_the_latest_few_are_kept_by_count_not_by_clock(tmp_path, monkeypatch):
    game = begun()
    for _ in range(7):
        game.advance(game.day + 30, answers=False)
        autosave(game, tmp_path, ring=3)
    kept = saves.listing(tmp_path)
    assert [one.number for one in kept] == [7, 6, 5]
    assert all(one.fault is None and one.people == ("CEL",) for one in kept)


@pytest.mark.parametrize("change", [{"seed": 2}, {"governors": {"BOR": "person"}}, {"crises": "drawn"}])
def test_another_beginning_is_another_game(tmp_path, change):
    usual = {"seed": 1, "governors": {"CEL": "person"}, "crises": "scripted"}
    for setup in (usual, usual | change):
        autosave(Game.start(SIX, **setup), tmp_path, ring=1)
    assert len(saves.listing(tmp_path)) == 2


def test_games_that_are_saved_at_the_same_time_get_a_file_each(tmp_path):
    games = [capture(Game.start(SIX, seed, {"CEL": "person"})) for seed in range(6)]
    with ThreadPoolExecutor(len(games)) as pool:
        paths = [*pool.map(autosave, games, [tmp_path] * len(games))]
    assert [saves.load(path).setup.seed for path in paths] == [*range(6)]


def test_a_game_of_another_length_is_another_game(tmp_path):
    short, long = (Game.start("tutorial", 1, {"VAL": "person"}, bookmark="first-quarter", length=n) for n in ("hour", "campaign"))
    assert autosave(short, tmp_path, ring=1) != autosave(long, tmp_path, ring=1)
