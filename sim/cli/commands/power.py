"""`article4 show power`: how much each member's vote counts in a council."""

from datetime import date
from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.options import AsRecordedOption, Crises, FromOption, ScenarioArgument, SetOption, beginning, pinned
from sim.cli.output import TableOutput, print_notice, write_json


def command(
    world: ScenarioArgument,
    organisation: Annotated[
        str | None, typer.Argument(help="Organisation to analyse; by default the scenario's main one.")
    ] = None,
    since: FromOption = None,
    as_recorded: AsRecordedOption = False,
    overrides: SetOption = None,
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON.")] = False,
) -> int:
    """Compute each member's voting power under its council's rules, on the first day or on the --from date.

    If nobody votes on the first day, the first 1 January with the treaty in force is used.
    Reports the Shapley-Shubik and Banzhaf indices; each sums to 100 % over the members.
    """
    from sim.cli.batch_screen import print_blocks
    from sim.experiments.description.power import councils, is_at_work
    from sim.experiments.drivers.batches import yearly_states
    from sim.experiments.formatting.numbers import humanise
    from sim.experiments.formatting.tables import Block
    from sim.scenario.record.late_start import record_beside

    start = pinned(beginning(world, overrides, Crises.scripted, None), world, since, as_recorded)
    whose = organisation or start.scenario.focus
    if whose not in start.names.organisations:
        said = f"there is no {whose}; there are {', '.join(start.names.organisations)}"
        raise typer.BadParameter(said, param_hint="'ORGANISATION'")
    found = councils(start, whose)
    if not found and since is None:
        first = start.scenario.first_day
        start = next((later for later in yearly_states(start, world) if is_at_work(later, whose)), start)
        if found := councils(start, whose):
            course = "as recorded; `--from DATE --as-recorded` selects another day" if record_beside(world) else "in one run"
            print_notice(f"nobody votes in {whose} on {first}, so this is its first 1 January in force, {course}")
    day = date.fromordinal(int(start.space.world.now["day"][0]))
    if as_json:
        rows = [{"matters": one.matters, "members": [member._asdict() for member in one.members]} for one in found]
        write_json([row | {"on": str(day)} for row in rows], indent=2)
        return DONE
    if not found:
        print_notice(f"nobody votes in {whose} on {day}{'' if since else ', and no later year begins with its treaty in force'}")
        return FAULT
    head = ("member", "Shapley-Shubik", "Banzhaf", "blocks alone")
    blocks = [
        Block(
            f"Votes on {', '.join(map(humanise, one.matters))}",
            "",
            head,
            [(m.state, f"{100 * m.shapley:.1f} %", f"{100 * m.banzhaf:.1f} %", "yes" if m.blocks else "no") for m in one.members],
            (0, 3),
        )
        for one in found
    ]
    print_blocks(TableOutput(), f"Voting power in {whose} on {day}", blocks, "")
    return DONE
