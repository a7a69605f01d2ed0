"""`article4 report`: write results as an HTML page and as tables for a paper."""

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE
from sim.cli.output import print_notice


def command(
    folder: Annotated[Path, typer.Argument(metavar="FOLDER", help="Output folder of article4 batch, compare or sweep.")],
    out: Annotated[Path | None, typer.Option(help="The page to write; default report.html in the results folder.")] = None,
    tables: Annotated[Path | None, typer.Option(help="Also write every table into this folder, as CSV and as LaTeX.")] = None,
    figures: Annotated[Path | None, typer.Option(help="Also write every chart into this folder, as SVG, PDF and PNG.")] = None,
    rows: Annotated[Path | None, typer.Option(help="Also write every row of the results as CSV, for R or a spreadsheet.")] = None,
    language: Annotated[
        str, typer.Option(help="Language of a comparison's two histories, such as ru. Tables stay English.")
    ] = "en",
) -> int:
    """Write an HTML report: headline results, charts, tables and the command that reproduces them.

    The page works offline in any browser and is suitable for printing.
    """
    from sim.experiments.drivers.reports import write_report
    from sim.utils.language.translation import require_language

    try:
        require_language(language)
    except ValueError as error:
        raise typer.BadParameter(str(error), param_hint="--language") from None
    write_report(folder, out, print_notice, tables=tables, figures=figures, rows=rows, language=language)
    return DONE
