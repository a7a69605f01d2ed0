"""`article4 show rules`: print an organisation's law, the CSTO's articles or the model parameters."""

from datetime import date
from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.output import print_notice, show, show_prose, write_json


def command(
    world: Annotated[
        str | None, typer.Argument(metavar="SCENARIO", help="A scenario, or an article of the CSTO such as 'Treaty 4'.")
    ] = None,
    organisation: Annotated[str | None, typer.Argument(help="Organisation to show; by default the scenario's main one.")] = None,
    on: Annotated[
        str | None, typer.Option("--on", metavar="DATE", help="Show the law as amended by dated events up to this date.")
    ] = None,
    numbers: Annotated[
        bool, typer.Option("--numbers", help="List the parameters and constants instead; as JSON, the parameters.")
    ] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON.")] = False,
) -> int:
    """Print an organisation's law, generated from its charter. Without a scenario, print the CSTO's articles clause by clause."""
    if numbers:
        show_numbers(as_json)
        return DONE
    from sim.rules.charter.articles import ARTICLES, other_articles, text_of

    chosen = [entry for entry in ARTICLES if world is None or world.lower() in (entry.label.lower(), entry.title.lower())]
    if not chosen:
        return show_law(str(world), organisation, on, as_json)
    if as_json:
        write_json([{"label": e.label, "title": e.title, "text": text_of(e)} for e in chosen])
        return DONE
    for entry in chosen:
        show(f"{entry.label}: {entry.title}\n")
        show_prose(text_of(entry).strip() + "\n")
    if world is None:
        show(other_articles())
    return DONE


def show_law(world: str, organisation: str | None, on: str | None, as_json: bool) -> int:
    """Print the law of one organisation in a scenario."""
    from sim.narration.law import describe_charter_on
    from sim.scenario.build import build
    from sim.scenario.load import load_as_written

    loaded = load_as_written(world)
    whose = organisation or loaded.scenario.focus
    if whose not in loaded.scenario.organisations:
        print_notice(f"error: there is no organisation {whose}; there are: {', '.join(loaded.scenario.organisations)}")
        return FAULT
    try:
        day = date.fromisoformat(on) if on else loaded.scenario.first_day
    except ValueError:
        print_notice(f"error: --on takes a date such as 2011-01-01, not {on}")
        return FAULT
    charter = describe_charter_on(build(loaded), whose, day)
    if as_json:
        law, habits = [sentence for section in charter for sentence in section], loaded.scenario.organisations[whose].habits
        write_json({"organisation": whose, "on": day.isoformat(), "law": law, "habits": habits.model_dump()})
        return DONE
    show(f"{loaded.scenario.organisations[whose].name['en']}, {day.isoformat()}")
    for line in charter.format_sections(loaded.names.language):
        show(line)
    return DONE


def show_numbers(as_json: bool) -> None:
    """Print the parameters, which a scenario may set, and the constants. JSON stays a list of parameters, for programs."""
    from sim.experiments.description.rule_constants import rule_constants
    from sim.rules.world.parameters import PARAMETERS

    if as_json:
        write_json([parameter._asdict() for parameter in PARAMETERS])
        return
    for p in PARAMETERS:
        show(f"{p.name} = {p.default:g} {p.unit} ({p.low:g} to {p.high:g}): {p.meaning} [{p.source}]")
    show("\nConstants of the rules, which only an edit of the source changes:\n")
    for constant in rule_constants():
        show(f"{constant.assignments()}: {constant.reason} [sim/{constant.module.replace('.', '/')}.py]")
