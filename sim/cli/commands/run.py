"""`article4 run`: run one simulation and print its chronicle."""

from collections.abc import Collection, Iterable, Iterator
from datetime import date
from itertools import chain
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.new_lines import LEGEND, marked, parent_of
from sim.cli.options import (
    AgentsOption,
    Crises,
    CrisesOption,
    FromOption,
    JsonOption,
    ScenarioArgument,
    SeedOption,
    SetOption,
    UncertainOption,
    beginning,
    first_day,
    with_own_agents,
)
from sim.cli.output import print_notice, show_line, write_json
from sim.experiments.drivers.options import day_within, recorded_until
from sim.utils.language.translation import languages, names_in, translate

if TYPE_CHECKING:
    from sim.narration.chronicle import Line
    from sim.rules.engine.run import Drained, Run
    from sim.scenario.build import Start
    from sim.scenario.models.name_index import Names

STEP = 365
"""Days simulated between two printouts."""


def check_language(language: str) -> str:
    """Return the code of a language, if it has a catalogue."""
    if language not in languages():
        raise typer.BadParameter(f"{language!r} has no catalogue; choose one of {', '.join(languages())}")
    return language


def command(
    scenario: ScenarioArgument,
    seed: SeedOption = 1,
    since: FromOption = None,
    as_recorded: Annotated[
        bool,
        typer.Option(
            "--as-recorded", help="Print the scenario's recorded course, to its end or until --from; a run goes on from there."
        ),
    ] = False,
    until: Annotated[
        str | None, typer.Option(metavar="DATE", help="Last day to simulate, YYYY-MM-DD; by default the end of the scenario.")
    ] = None,
    overrides: SetOption = None,
    crises: CrisesOption = Crises.scripted,
    uncertain: UncertainOption = None,
    as_json: JsonOption = False,
    everything: Annotated[
        bool, typer.Option("--all", help="Print every step: the routine that is otherwise folded, votes, sessions and lobbying.")
    ] = False,
    language: Annotated[
        str, typer.Option(callback=check_language, help="The language of the chronicle: en, ru, or another that has a catalogue.")
    ] = "en",
    quiet: Annotated[bool, typer.Option("--quiet", help="Print the digest alone, and errors.")] = False,
    agents: AgentsOption = None,
) -> int:
    """Run one simulation and print its chronicle. Identical runs end with the same digest."""
    start = beginning(scenario, overrides, crises, uncertain)
    if since is not None:
        recorded_until(since, as_recorded)
    last = start.scenario.span.last.toordinal() if until is None else day_within(until, "--until", start)
    later, past = recorded_part(start, scenario, since, last) if as_recorded else (start, None)
    run = first_day(with_own_agents(later, agents), seed, quiet)
    if as_recorded and since is None and until is None:
        last = run.day - 1
    parts: Iterable[Drained] = parts_until(run, last + 1)
    if past is None or (as_json and since is not None):  # programs rely on getting the events from that date only
        start = later
    else:
        parts = chain([past], parts)
        if not quiet:
            print_notice(describe_replay(run.day, last, seed))
    carried: Collection[Line] | None = None
    if quiet:
        for _ in parts:
            pass
    elif as_json or everything:
        show_steps(parts, start, seed, as_json, everything, "en" if as_json else language)
    else:
        parent = None if as_recorded else parent_of(scenario, start, overrides, crises, uncertain, agents)
        if parent is not None:
            carried = carried_over(parent, seed, last, language)
        for line in chronicle_lines(parts, start, seed, last, language):
            show_line(marked(line, carried))
    if run.fault is not None:
        from sim.scenario.run_faults import remedy_for_fault

        print_notice(f"error: the run failed: {run.fault}; {remedy_for_fault(run.fault)}")
        return FAULT
    digest = run.space.digest()
    ending = ending_of(start, run) if last == start.scenario.span.last.toordinal() else None
    if ending is not None and not (as_json or quiet):
        show_ending(start, ending, language)
    if carried is not None:
        print_notice(translate(LEGEND, language))
    if as_json:
        write_json({"seed": seed, "digest": digest, **({"ending": ending} if ending else {})})
    elif quiet:
        show_line(digest[:16])
    else:
        print_notice(f"seed {seed}, digest {digest[:16]}")
    return DONE


def recorded_part(start: "Start", scenario: str, since: str | None, last: int) -> tuple["Start", "Drained"]:
    """Return the state after following the record until the date `since` or its end, and the events up to the day `last`."""
    import numpy as np

    from sim.experiments.drivers.batches import replay_record
    from sim.rules.engine.day import AT_THE_DAY
    from sim.rules.engine.run import Drained

    later, past = replay_record(start, scenario, since)
    if since is None and last + 1 < past.day:  # the digest is that of the last day
        later, past = replay_record(start, scenario, str(date.fromordinal(last + 1)))
    rows = np.array([row for row in past.events if row["day"] <= last], dtype=start.space.world.chronicle.dtype)
    return later, Drained(rows, past.rulings, AT_THE_DAY)


def describe_replay(first_free: int, last: int, seed: int) -> str:
    """Return the notice that tells which days follow the record, given the first day that does not and the last of all."""
    text = f"as recorded until {date.fromordinal(min(first_free - 1, last))}"
    text += f", then a run with seed {seed}" if first_free <= last else ""
    return f"{text}; the model supplies ballots, numbers and whatever else the record omits"


def ending_of(start: "Start", run: "Run") -> str | None:
    """Return the id of a finished run's named ending, or None."""
    from sim.scenario.evaluate import read_out

    return read_out(start, run.space.world).ending if start.scenario.endings else None


def show_ending(start: "Start", name: str, language: str) -> None:
    """Print a named ending as the last line of the chronicle."""
    title, text = (start.names.words(sort, name, language) for sort in ("endings", "ending_texts"))
    ending = translate("Ending: {title}", language, title=f"{title}. {text}" if text else title)
    show_line(f"{start.scenario.span.last}  {ending}")


def translated_names(start: "Start", language: str) -> "Names":
    """Return the scenario's names in a language."""
    return start.names if language == start.names.language else start.names.in_language(language, names_in(language))


def carried_over(parent: "Start", seed: int, last_day: int, language: str) -> "set[Line]":
    """Return the lines of the parent's run with the same seed. Chance is keyed by the event, so only the change differs."""
    from sim.rules.engine.run import Run

    return set(chronicle_lines(parts_until(Run(parent, seed), last_day + 1), parent, seed, last_day, language))


def chronicle_lines(parts: "Iterable[Drained]", start: "Start", seed: int, last_day: int, language: str) -> "Iterator[Line]":
    """Yield the readable chronicle, with related events on one line and each year's routine on another."""
    from sim.narration.short_chronicle import ShortChronicler

    chronicler = ShortChronicler(start, translated_names(start, language), language, seed, last_day)
    for part in parts:
        yield from chronicler.tell(part.events, part.rulings)
    yield from chronicler.rest()


def show_steps(parts: "Iterable[Drained]", start: "Start", seed: int, as_json: bool, everything: bool, language: str) -> None:
    """Print each step as a line or as JSON, omitting events without an id, which only end other events."""
    from sim.narration.motions import motion_descriptions
    from sim.narration.narrator import Narrator
    from sim.narration.sentences import as_values
    from sim.rules.vocab.events import E_HAPPENED, EVENTS

    names = translated_names(start, language)
    narrator = Narrator(start.scenario, names, seed, start.space.world)
    for part in parts:
        names = names.with_renames(part.events)
        motions = motion_descriptions(part.rulings, names)
        for event in part.events:
            text = narrator.follow(event, names)
            if event.kind == E_HAPPENED and event.subject >= len(start.names.events):
                continue
            if everything or not EVENTS[event.kind].is_quiet:
                values = as_values(event, names, motions) | ({"text": text} if text else {})
                write_json(values) if as_json else show_line(f"{values['date']}  {values['text']}")


def parts_until(run: "Run", end: int) -> "Iterator[Drained]":
    """Yield a run's events one year at a time, so that they can be printed as the run proceeds."""
    while run.day < end and run.fault is None:
        yield from run.live(min(end, run.day + STEP))
