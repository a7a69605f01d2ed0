"""`article4 show schema`: the JSON Schema of scenario files and records, for editors."""

import enum
from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE
from sim.cli.output import line_of, print_notice, write_text
from sim.utils.own_files import write_output


class FileKind(enum.StrEnum):
    """The kinds of file that have a schema."""

    scenario = "scenario"
    record = "record"
    alliances = "alliances"


def command(
    out: Annotated[Path | None, typer.Option("--out", help="Write it to this file instead of the screen.")] = None,
    of: Annotated[
        FileKind, typer.Option("--of", help="The kind of file: a scenario, or a record for `hindcast --record` or `--alliances`.")
    ] = FileKind.scenario,
) -> int:
    """Print the JSON Schema of scenario files, which gives editors key completion and validation.

    Refer to it in a file's first line: `# yaml-language-server: $schema=scenario.schema.json`
    """
    from sim.authoring.json_schema import schema_text

    if of is FileKind.scenario:
        text = schema_text()
    else:
        from sim.scenario.record.record_schema import AllianceRecord, DecisionRecord

        text = line_of((DecisionRecord if of is FileKind.record else AllianceRecord).model_json_schema(), indent=1)
    if out is None:
        write_text(text)
    else:
        write_output(out, text.encode(), "schema")
        print_notice(f"{out}: {len(text):,} characters")
    return DONE
