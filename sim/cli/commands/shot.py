"""`article4 shot`: render any screen as an image or as text, without a window."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT, USAGE
from sim.cli.options import ScenarioArgument, SeedOption, compile_first, parse_size, preload_rules
from sim.cli.output import print_notice, show


def command(
    scenario: ScenarioArgument,
    seed: SeedOption = 1,
    day: Annotated[
        str | None, typer.Option("--day", metavar="DATE", help="Date to show, YYYY-MM-DD; by default the first day.")
    ] = None,
    seat: Annotated[
        str | None, typer.Option("--as", metavar="STATE", help="The state to play as; by default, the observer's view.")
    ] = None,
    panel: Annotated[str, typer.Option("--panel", help="Panel, dialog or screen; 'help' lists them.")] = "",
    size: Annotated[str, typer.Option("--size", help="Size in pixels, WIDTHxHEIGHT.")] = "1920x1080",
    scale: Annotated[float, typer.Option("--scale", min=0.5, max=3.0, help="Interface scale.")] = 1.0,
    palette: Annotated[str, typer.Option("--palette", help="Palette, such as red-green.")] = "standard",
    language: Annotated[str, typer.Option("--language", help="Language of the screen, such as ru.")] = "en",
    save: Annotated[Path | None, typer.Option("--from", help="A saved game of this scenario, whose orders are applied.")] = None,
    out: Annotated[Path | None, typer.Option("--out", help="PNG file to write.")] = None,
    text: Annotated[bool, typer.Option("--text", help="Print the screen's text instead.")] = False,
) -> int:
    """Render a game screen on a given date, from a saved game or from a new game without orders."""
    preload_rules()
    from sim.gui.app import NoDisplayError
    from sim.gui.screenshot import CARDS, PLACES, ScreenshotRequest, question_day, render_screen

    if panel == "help":
        print_notice("panels: " + ", ".join(PLACES))
        print_notice(
            "in a scenario with cards, starting from a bookmark: "
            + ", ".join(CARDS)
            + "; card:NAME shows one of them, opening shows the bookmarks"
        )
        return DONE
    try:
        wide, high = parse_size(size)
    except ValueError as error:
        print_notice(f"error: {error}")
        return USAGE
    if out is None and not text:
        print_notice("error: specify an image file (--out FILE.png) or text output (--text)")
        return USAGE
    compile_first(quiet=False)
    try:
        app = render_screen(ScreenshotRequest(scenario, seed, day, seat, panel, (wide, high), scale, palette, save, language))
    except (NoDisplayError, ValueError) as error:
        print_notice(f"error: {error}")
        return FAULT
    if day is not None and (shown := question_day(app)) is not None and shown.isoformat() != day:
        print_notice(f"note: no question is open on {day}; this is the next one, on {shown}")
    if text:
        show(app.ui.dump())
    if out is not None:
        from sim.gui.screenshot import write

        write(app, out)
    app.close()
    return DONE
