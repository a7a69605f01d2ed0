"""`article4 translate`: write or update the catalogue in which a scenario is translated into a language."""

from typing import Annotated

import typer

from sim.cli.common import DONE
from sim.cli.output import show


def command(
    language: Annotated[str, typer.Argument(help="A two-letter code of ISO 639-1, such as ru or de.")],
    scenarios: Annotated[list[str] | None, typer.Argument(help="Scenario ids, folders or files.")] = None,
    move: Annotated[bool, typer.Option("--move", help="Move inline translations from the YAML into the catalogue.")] = False,
    inherited: Annotated[bool, typer.Option("--inherited", help="Also list the texts of the scenario's parents.")] = False,
    built_in: Annotated[bool, typer.Option("--built-in", help="Update the catalogues of the generic cards and goals.")] = False,
) -> int:
    """Write or update a scenario's PO catalogue for a language. Existing translations and YAML comments are kept."""
    from sim.authoring.catalogue_update import update_built_in_catalogue, update_scenario_catalogue

    if not scenarios and not built_in:
        raise typer.BadParameter("give a language and a scenario, as in `article4 translate de my-world`")
    for scenario in scenarios or ():
        show(update_scenario_catalogue(scenario, language, move, inherited).describe())
    if built_in:
        from sim.game.cards.generic_cards import CARD_TEXTS
        from sim.scenario.models.goals import GOAL_TEXTS

        for source in (CARD_TEXTS, GOAL_TEXTS):
            show(update_built_in_catalogue(source, language, move).describe())
    return DONE
