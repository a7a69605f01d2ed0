"""`article4 article`: write the encyclopedia article of a saved game or of a run."""

from dataclasses import replace
from pathlib import Path
from typing import Annotated

import typer

from sim.cli.commands.run import check_language
from sim.cli.common import DONE, FAULT
from sim.cli.options import Crises, SetOption, beginning, compile_first
from sim.cli.output import print_notice, show_line
from sim.utils.input_files import OutputIsInputError


def command(
    source: Annotated[str, typer.Argument(metavar="SAVE|SCENARIO", help="A saved game, or a scenario's id, folder or file.")],
    seed: Annotated[int | None, typer.Option(min=0, max=2**64 - 1, help="Random seed of a scenario's run; default 1.")] = None,
    overrides: SetOption = None,
    language: Annotated[str, typer.Option(callback=check_language, help="The language of the article, such as ru.")] = "en",
    out: Annotated[Path | None, typer.Option(help="The page to write; default NAME.html in the current folder.")] = None,
    about: Annotated[
        str | None, typer.Option(metavar="ID", help="The organisation to describe; default the map's union, or the one in focus.")
    ] = None,
) -> int:
    """Write the history of a saved game, or of one run of a scenario, as an encyclopedia article.

    The article is one HTML page that works offline in any browser.
    """
    from sim.game.article.timeline import TimelineError, timeline_of_game, timeline_of_run
    from sim.game.storage import saves
    from sim.gui.article_file import write_article

    is_save = source.lower().endswith(saves.ENDING) or saves.info(Path(source)).fault is None
    if is_save and (seed is not None or overrides):
        raise typer.BadParameter("a saved game has its own seed and scenario; omit --seed and --set")
    try:
        if is_save:
            compile_first(quiet=False)
            timeline, name = timeline_of_game(saves.load(source)), Path(source).stem
        else:
            start = beginning(source, overrides, Crises.scripted, None)
            compile_first(quiet=False, whole=False)
            timeline = timeline_of_run(start, 1 if seed is None else seed)
            name = f"{start.scenario.id}-{timeline.seed}"
    except (saves.SaveError, TimelineError) as error:
        print_notice(f"error: {error}")
        return FAULT
    if about is not None and about not in timeline.names.organisations:
        known = ", ".join(timeline.names.organisations)
        raise typer.BadParameter(f"the scenario has no organisation {about!r}; it has {known}", param_hint="'--about'")
    out = out or Path(f"{name}.html")
    try:
        write_article(replace(timeline, about=about), out, language)
    except OutputIsInputError:
        raise
    except OSError as error:
        print_notice(f"error: the article cannot be written to {out}: {error.strerror or error}; name another file with --out")
        return FAULT
    show_line(f"wrote {out}")
    return DONE
