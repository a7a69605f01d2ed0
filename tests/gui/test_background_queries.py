"""Slow queries are computed once per position, off the drawing thread, and the last value stands meanwhile."""

import os
import sys
import threading
import time

import pytest

from sim.game.session import Game
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import Subject
from sim.gui.background import NICENESS, BackgroundQueries, drawing_frame, rank_below_drawing


class Probe(Subject):
    @slow_query
    def day_and_thread(self):
        day = self.game.day
        return lambda: (day, threading.current_thread())

    @slow_query
    def failure(self):
        return lambda: 1 / 0


@pytest.fixture
def background():
    queries = BackgroundQueries()
    yield queries
    queries.close()


def test_the_previous_value_stands_until_the_new_one_arrives(background):
    game = Game.start("tutorial", 1, {"VAL": "person"})
    query, first = Probe(game, "VAL").day_and_thread(), game.day
    assert background.latest(query) is None
    background.wait()
    day, thread = background.latest(query)
    assert day == first and thread is not threading.current_thread() and query.result() == (day, thread)
    assert background.arrivals == 1 and not background.is_busy
    game.advance()
    assert background.latest(query)[0] == first
    assert background.latest(Probe(game, "BRE").day_and_thread()) is None, "no seat is shown another's value"
    background.wait()
    assert background.latest(query)[0] == game.day > first


def test_the_error_of_a_job_reaches_the_drawing_thread(background):
    background.latest(Probe(Game.start("tutorial", 1), None).failure())
    with pytest.raises(ZeroDivisionError):
        background.wait()


def test_a_query_starts_after_the_frame_that_asks_for_it(background, monkeypatch):
    monkeypatch.setattr("sim.gui.background.LONGEST_PAUSE", 60.0)
    query = Probe(Game.start("tutorial", 1), None).day_and_thread()
    with drawing_frame():
        background.latest(query)
        time.sleep(0.02)
        assert not query.job().is_done
    background.wait()
    assert query.job().is_done


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has a niceness for each thread")
def test_queries_and_forecasts_rank_below_drawing(background):
    game, usual = Game.start("tutorial", 1), os.nice(0)
    pools = background._pool, game.foresight.forecaster.pool
    threads = [pool.submit(threading.get_native_id).result() for pool in pools]
    rank_below_drawing()
    assert [os.getpriority(os.PRIO_PROCESS, thread) for thread in threads] == [min(19, usual + NICENESS)] * 2
    assert os.nice(0) == usual
    game.foresight.forecaster.close()
