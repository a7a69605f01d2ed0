"""`article4 replay`: replay a saved game from its orders and print its digest, or watch it in a window."""

from pathlib import Path
from typing import Annotated, Any

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.options import JsonOption, compile_first
from sim.cli.output import TableOutput, print_notice, show, write_json


def command(
    save: Annotated[Path, typer.Argument(help="A saved game.")],
    watch: Annotated[bool, typer.Option("--watch", help="Show it in the window from its first day.")] = False,
    decisions: Annotated[
        bool, typer.Option("--decisions", help="Print each decision, the seconds since the previous one, and its effects.")
    ] = False,
    as_json: JsonOption = False,
) -> int:
    """Replay a saved game from its scenario, seed and orders, and verify that it reaches the saved state."""
    from sim.game.storage.save_file import SaveError
    from sim.game.storage.saves import replay

    if decisions:
        return print_decisions(save, as_json)
    compile_first(quiet=False)
    try:
        lived = replay(save)
    except SaveError as error:
        print_notice(f"error: {error}")
        return FAULT
    told = {"save": str(save), "day": str(lived.game.today), "orders": lived.orders, "digest": lived.digest}
    told["differing_days"] = differing = lived.differing_days
    if as_json:
        write_json(told)
    else:
        show(f"{save}: {lived.orders} orders up to {lived.game.today}, digest {lived.digest[:16]}")
        if lived.game.failure is not None:
            show(lived.game.failure.text)
        if differing:
            show(f"{differing} days were played under other rules and come out differently now; they are shown as saved.")
    if watch:
        from sim.gui.app import App, NoDisplayError

        try:
            app = App()
        except NoDisplayError as error:
            print_notice(f"error: {error}")
            return FAULT
        from sim.gui.screens.flow.error_screens import ErrorScreen
        from sim.gui.screens.flow.playing import open_replay

        open_replay(app, lived.game)
        app.run(ErrorScreen)
        return FAULT if app.errors else DONE
    return DONE


def print_decisions(save: Path, as_json: bool) -> int:
    """Print the decisions in a saved game. The game is not replayed, so it may come from another model version."""
    from sim.game.review.decision_log import decisions_in
    from sim.game.storage.save_file import SaveError

    try:
        found = decisions_in(save)
    except SaveError as error:
        print_notice(f"error: {error}")
        return FAULT
    rows: list[dict[str, Any]] = []
    for one in found:
        moved = [f"{level} {by:+.0f}" for level, by in zip(("threat", "home", "trust"), one.moves, strict=True) if round(by)]
        aims = f"{one.before:.0f} to {one.after:.0f} %" if one.before or one.after else ""
        rows.append(
            {
                "day": one.day.isoformat(), "state": one.state, "seconds": round(one.seconds, 1), "decision": one.what,
                "answer": one.answer, "aims": aims, "changed": ", ".join(moved),
            }
        )  # fmt: skip
    if as_json:
        write_json(rows, 2)
        return DONE
    TableOutput().table(
        ("day", "after", "decision", "answer", "goals", "outcome"),
        [(row["day"], f"{row['seconds']:.0f} s", row["decision"], row["answer"], row["aims"], row["changed"]) for row in rows],
        right=(1,),
    )  # fmt: skip
    waits = [one.seconds for one in found[1:] if one.seconds > 0.0]
    if waits:
        usual, longest = sum(waits) / len(waits), max(waits)
        show(f"{len(found)} decisions, one per {usual:.0f} seconds of play, never more than {longest:.0f} apart.")
    return DONE
