"""`article4 explain`: show a run's decisions with each vote, its motives, the article and what would flip it."""

from collections.abc import Sequence
from itertools import groupby
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.options import (
    AgentsOption,
    Crises,
    CrisesOption,
    JsonOption,
    QuietOption,
    ScenarioArgument,
    SeedOption,
    SetOption,
    UncertainOption,
    beginning,
    first_day,
    with_own_agents,
)
from sim.cli.output import TableOutput, print_notice, show_wrapped, write_json
from sim.utils.escaping import single_line

if TYPE_CHECKING:
    from sim.narration.crisis_trace import CrisisTrace, Reaction
    from sim.rules.engine.run import Ruling
    from sim.scenario.build import Start
    from sim.scenario.models.name_index import Names

MOTIVES = 4
"""How many of the strongest terms of a vote are shown."""


def command(
    scenario: ScenarioArgument,
    decision: Annotated[
        str | None,
        typer.Argument(help="An event id, a state, a date, or the #number of a ruling. Lists all rulings if omitted."),
    ] = None,
    conditions: Annotated[
        bool, typer.Option("--conditions", help="Show only when each condition of the event held, and how close it came.")
    ] = False,
    seed: SeedOption = 1,
    overrides: SetOption = None,
    crises: CrisesOption = Crises.scripted,
    uncertain: UncertainOption = None,
    as_json: JsonOption = False,
    quiet: QuietOption = False,
    agents: AgentsOption = None,
) -> int:
    """Summarise a crisis with each member's reason and the article, and list the rulings on it.

    The number of a ruling shows each member's motives in logits, and what would flip its vote.

    For an event that did not happen, show what cancelled it, or which of its conditions was false, and when.

    With living history, an event id or a date also shows the chance of an attack or a fall, and the attacker's motives.
    A state shows its risks with their causes, when and why it left its recorded course, and why it left an alliance
    or was kept out of one.
    A ruling on what a crisis is comes with its facts, and an answer to a request for troops with the attacker's reaction.
    A patron that weighs helping on its own comes with its chance and its reason.
    """
    if conditions and not decision:
        raise typer.BadParameter("name an event after the scenario", param_hint="'--conditions'")
    start = with_own_agents(beginning(scenario, overrides, crises, uncertain), agents)
    if conditions and decision:
        from sim.cli.event_conditions import show_conditions

        return show_conditions(start, decision, seed, as_json, quiet)
    if decision and decision not in start.scenario.events:
        try:
            decision = start.names.state_id(decision)
        except ValueError as error:
            raise typer.BadParameter(str(error)) from None
    from sim.authoring.checks.exits import FinishedRun
    from sim.authoring.checks.invitations import invitation_answers
    from sim.experiments.batch.failed_runs import require_sound
    from sim.narration.course_notes import course_notes, notes_about
    from sim.narration.crisis_story import summarise_crises
    from sim.narration.crisis_trace import CrisisTrace, days_of_crises
    from sim.narration.motions_of_events import rulings_on
    from sim.narration.positions.own_help import own_help_decisions
    from sim.narration.risks import describe_risk, weighed_risks

    run = first_day(start, seed, quiet)
    # The user's agents may not repeat their choices, so their only run is traced whole.
    trace = None if decision is None or start.agents is None else CrisisTrace(run, start.names)
    told, rulings = run.finish() if trace is None else (trace.events, trace.rulings)
    require_sound(run.space)
    put = rulings_on(start, decision, told, rulings) if decision in start.scenario.events else []
    moved = {int(ruling.ruling.serial) for ruling in put}
    chosen = [
        ruling
        for ruling in rulings
        if decision is None or is_about(ruling, decision, start.names) or int(ruling.ruling.serial) in moved
    ]
    risks = [risk for risk in weighed_risks(told, start.setting, start.names) if decision and risk.is_about(decision)]
    names = start.names.with_renames(told)
    notes = notes_about(decision, course_notes(told, names), start.scenario) if decision else []
    notes += FinishedRun(start, seed, told, rulings).exit_notes(decision) if decision else []
    is_numbered = decision is not None and decision.removeprefix("#").isdigit() and decision not in start.scenario.events
    if decision and chosen and not as_json and (story := summarise_crises(start, seed, chosen, told, rulings, not is_numbered)):
        show_wrapped("\n".join(map(single_line, story)) + "\n")
    helps = [one for one in own_help_decisions(told, names) if decision and one.is_about(decision)]
    findings = [*((note, note.describe()) for note in (*notes, *helps)), *((risk, describe_risk(risk, names)) for risk in risks)]
    for finding, lines in sorted(findings, key=lambda one: one[0].day):
        if not as_json:
            show_wrapped("\n".join(lines))
        elif not chosen:  # a program that asked for rulings gets only rulings
            write_json(finding.as_values())
    if not findings and not chosen and decision in start.scenario.states and decision not in start.scenario.events:
        print_notice(
            f"in seed {seed}, {decision} kept its course, left no organisation, and no attack or upheaval of its own was weighed"
        )
        return DONE
    invited = list(invitation_answers(start, decision, seed, told)) if decision in start.scenario.events else []
    if not chosen:
        has_responses = decision in start.scenario.events and not as_json and any(risk.happened for risk in risks)
        is_explained = risks or ((notes or helps) and decision not in start.scenario.events)
        return DONE if is_explained and not has_responses else explain_without_ruling(start, decision, seed, as_json, invited)
    if decision is not None and trace is None:
        trace = CrisisTrace(first_day(start, seed, quiet), start.names, days_of_crises(chosen, told))
    if invited and not as_json:
        show_wrapped("\n".join(invited) + "\n")
    write_rulings(chosen, names, trace) if as_json else show_rulings(chosen, names, trace, is_numbered)
    return DONE


def reaction_to(ruling: "Ruling", trace: "CrisisTrace") -> "Reaction | None":
    """Return the attacker's reaction if this decision was the last on its crisis before it."""
    for reaction in trace.reactions:
        of_crisis = [one.ruling for one in trace.rulings if one.ruling.crisis == reaction.crisis]
        before = [row.serial for row in of_crisis if row.day < reaction.day.toordinal()]
        if before[-1:] == [ruling.ruling.serial]:
            return reaction
    return None


def write_rulings(chosen: "list[Ruling]", renamed: "Names", trace: "CrisisTrace | None") -> None:
    """Write each decision as JSON. With a trace, a ruling has its `merits`, and a final answer the attacker's `reaction`."""
    from sim.narration.rulings import article_of, as_values

    for ruling in chosen:
        names = renamed.on(ruling.ruling.day)
        values = as_values(ruling, names, article_of(ruling, names))
        if trace is not None:
            claim, reaction = trace.claims.get(int(ruling.ruling.serial)), reaction_to(ruling, trace)
            values |= {"merits": claim and claim.as_values(), "reaction": reaction and reaction.as_values()}
        write_json(values)


def show_rulings(chosen: "list[Ruling]", renamed: "Names", trace: "CrisisTrace | None", with_votes: bool) -> None:
    """Print each decision's headline and, with a trace, its details. Troops that one ground rules out share a line."""
    from sim.narration.rulings import article_of, describe_claim, headline, leanings, reasons
    from sim.rules.vocab import kinds

    def ground(one: "Ruling") -> tuple[int, ...]:
        row = one.ruling
        is_barred = row.reason > 0 and row.crisis > 0 and row.instrument in kinds.TROOPS
        return (row.day, row.organisation, row.crisis, row.reason, row.article) if is_barred else (row.serial,)

    for _, group in groupby(chosen, ground):
        *others, ruling = group
        names, serial = renamed.on(ruling.ruling.day), int(ruling.ruling.serial)
        number = f"#{int(others[0].ruling.serial)}-{serial}" if others else f"#{serial}"
        motion = f"troops for {names.text('states', int(ruling.ruling.target))}" if others else ""
        show_wrapped(single_line(f"{number}  {headline(ruling, names, article_of(ruling, names), motion)}"))
        if trace is None:
            continue
        for line in describe_claim(ruling, trace.claims[serial]) if serial in trace.claims else ():
            show_wrapped(single_line(line))
        for effect in trace.effects.get(serial, ()):
            show_wrapped(f"   {single_line(effect)}")
        if with_votes:
            show_votes(ruling, names)
        if (reaction := reaction_to(ruling, trace)) is not None:
            show_wrapped("\n".join(reaction.describe()))
    voted = (one for one in chosen if reasons(one, renamed) or leanings(one, renamed))
    if trace is not None and not with_votes and (first := next(voted, None)) is not None:
        show_wrapped(f"\nFor each member's motives, explain a ruling by its number, such as {int(first.ruling.serial)}.")


def explain_without_ruling(start: "Start", decision: str | None, seed: int, as_json: bool, invited: Sequence[str] = ()) -> int:
    """Show how governments responded to an event without a council ruling, or report that there is nothing to explain."""
    from sim.authoring.checks.event_responses import answers, last_occurrence
    from sim.cli.event_conditions import show_conditions
    from sim.scenario.models.event_search import suggest_event

    if decision is None:
        print_notice(f"no council ruled on anything in seed {seed}")
        return DONE
    event = decision in start.scenario.events
    if event and not as_json and last_occurrence(start, seed, start.names.event(decision)) is None:
        return show_conditions(start, decision, seed, as_json, quiet=True)
    lines = [*answers(start, decision, seed), *invited] if event else []
    if lines:
        lines = [f"no council of seed {seed} ruled on {decision}", *lines]
        values = {"event": decision, "seed": seed, "told": lines}
        write_json(values) if as_json else show_wrapped("\n".join(lines))
        return DONE
    hint = suggest_event(decision, start.scenario.events) if not event and decision[:1].isalpha() else None
    what = f"; {hint}" if hint else "; omit it to list all rulings of the run"
    print_notice(f"error: no ruling of seed {seed} is about {decision!r}{what}")
    return FAULT


def is_about(ruling: "Ruling", decision: str, names: "Names") -> bool:
    """True when a ruling has this serial, this date or this event."""
    from sim.narration.names import date_text

    row = ruling.ruling
    event = names.events[int(row.event)] if row.event >= 0 else None
    return decision in (f"#{int(row.serial)}", str(int(row.serial)), date_text(row.day), event)


def show_votes(ruling: "Ruling", names: "Names") -> None:
    """Print each vote with its reason, the probability of a yes, the strongest motives and what would flip it."""
    from sim.narration.crisis_story import WIDTH
    from sim.narration.rulings import in_plain_words, leanings, reasons

    page, votes = TableOutput(WIDTH), reasons(ruling, names) or leanings(ruling, names)
    if not votes:
        page.line("   ruled inadmissible, or granted as of right, without a vote")
    for vote in map(in_plain_words, votes):
        own = names.words("motives", vote.state)
        shown = [term for rank, term in enumerate(vote.terms) if rank < MOTIVES or term[0] == own]
        choice = "sounded out" if vote.choice == "none" else vote.choice
        heading = f"  {names.text('states', names.state(vote.state))}: {choice}, P(yes) {vote.probability:.2f}"
        page.line(f"{heading}; {vote.reason}" if vote.reason else heading, hanging=6)
        page.line(f"      logits: {', '.join(f'{name} {value:+.2f}' for name, value in shown if value)}", hanging=2)
        page.line(f"      {vote.flip}", hanging=2)
