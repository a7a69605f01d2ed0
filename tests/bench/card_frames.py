"""The worst frames at the card table at 1920x1080, for `bench_frames.py --cards`; the columns are those of `council_frames.py`.

deal      a month ends and the next cards are dealt
open      a card is opened, which starts the forecasts of its answers
answer    an answer is selected
back      the card is put back
give      an answer is confirmed, which changes the other cards and the chances of the goals
"""

from collections import defaultdict

from bench.council_frames import Window

from sim.game.session import Game, next_month

MONTHS = 3


def print_table() -> None:
    """Print the largest CPU and clock milliseconds of each action over the first months of Bloody January."""
    window = Window(lambda: Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january"))
    view, table, frames = window.view, window.app.top.table, defaultdict(list)
    for _ in range(MONTHS):
        for card in [one for one in table.hand() if one.settled is None][:2]:
            table.event.open(card)
            frames["open"].append(window.time_frames())
            table.event.chosen = len(card.offers) - 1
            frames["answer"].append(window.time_frames())
            table.event.card = ""
            frames["back"].append(window.time_frames())
        for card in [one for one in table.hand() if one.settled is None][:1]:
            table.event.open(card)
            window.time_frames()
            frames["give"].append(window.time_click("event.give"))
        table.start_month()
        view.paused, month = True, next_month(view.game.day)
        view.game.pass_time(month - 1, answers=False)
        window.time_frames()
        while not table.is_open:
            view.dialog, view.count, view.panel, view.asked_card, view.paused, view.speed = None, None, "", "", False, 5
            frames["deal"].append(window.time_frames())
        view.dialog = None
    window.app.close()
    print("action   CPU  clock")
    for action, worst in frames.items():
        print(f"{action:6s} {max(cpu for cpu, _ in worst):5.0f} {max(clock for _, clock in worst):6.0f}")
