"""The worst frames of a calendar at 1920x1080, for `bench_frames.py --calendar`; the columns are those of `council_frames.py`.

time      time runs to the next decision, which then appears
select    an answer is selected
give      it is confirmed, and what followed is shown
"""

from collections import defaultdict

from bench.council_frames import Window

from sim.game.session import Game


def print_table() -> None:
    """Print the largest CPU and clock milliseconds of each action, from Armenia's first visit to its last night."""
    window = Window(lambda: Game.start("armenia-2020", 1, {"ARM": "person"}, bookmark="ceasefire"))
    view, summit, frames = window.view, window.app.top.summit, defaultdict(list)
    while view.seen.calendar.stage == "open":
        board = summit.board
        if summit.report is None and board is not None and board.kind and (moves := summit.moves(board)):
            summit.select(view.seen.calendar.advice() if board.card is None else moves[0])
            frames["select"].append(window.time_frames())
            frames["give"].append(window.time_click("summit.confirm"))
        elif summit.report is not None or not (view.running or summit.holds_clock):
            summit.go_on()
        frames["time"].append(window.time_frames())
    window.app.close()
    print("action   CPU  clock")
    for action, worst in frames.items():
        print(f"{action:6s} {max(cpu for cpu, _ in worst):5.0f} {max(clock for _, clock in worst):6.0f}")
