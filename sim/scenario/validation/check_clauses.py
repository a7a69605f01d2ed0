"""Check a scenario's own clauses and risks to office."""

from sim.scenario.errors import did_you_mean, quote
from sim.scenario.models.clauses import OTHERS, ClauseEntry
from sim.scenario.models.effects import choice_in
from sim.scenario.models.event_search import suggest_event
from sim.scenario.validation.context import ValidationContext


def check_clauses(review: ValidationContext) -> None:
    """Check that each clause has its variable, that a member can table it, and that its interests are those of states."""
    scenario = review.scenario
    for name, clause in scenario.clauses.items():
        if name not in scenario.variables:
            hint = f"write its first level under `variables`, as in `{name}: 0`"
            review.error("unknown-variable", ("clauses", name), "no variable of this id holds its level", hint, at_key=True)
        elif scenario.variables[name] not in range(len(clause.levels)):
            levels = ", ".join(f"{number} for {key}" for number, key in enumerate(clause.levels))
            message = f"{scenario.variables[name]:g} is no level of this clause, so the nearest one applies"
            review.warn("bad-value", ("variables", name), message, f"write {levels}")
        _check_sponsors(review, name, clause)
        for key, level in clause.levels.items():
            for state in level.interests:
                if state != OTHERS and state not in scenario.states:
                    path = ("clauses", name, "levels", key, "interests", state)
                    hint = did_you_mean(state, (*scenario.states, OTHERS)) or f"name a member, or `{OTHERS}`"
                    review.error("unknown-state", path, f"there is no state {quote(state)}", hint, at_key=True)


def _check_sponsors(review: ValidationContext, name: str, clause: ClauseEntry) -> None:
    organisation = review.scenario.organisations.get(clause.organisation)
    if organisation is None or not set(clause.tabled_by or ()) <= set(review.scenario.states):
        return  # reported as an unknown reference
    if not any(level.votable for level in clause.levels.values()):
        message = "no member can table this clause, because no level is votable"
        review.error("bad-value", ("clauses", name, "levels"), message, "remove `votable: false` from a level", at_key=True)
    elif clause.tabled_by is not None and not any(state in organisation.members for state in clause.tabled_by):
        message = f"no member can table this clause, because it names none of the `members` of {clause.organisation}"
        hint = f"name one of {', '.join(organisation.members) or 'them'}, or remove `tabled_by` to allow every member"
        review.error("bad-value", ("clauses", name, "tabled_by"), message, hint)


def check_office_risks(review: ValidationContext) -> None:
    """Check that the event of each risk has a hazard, and the options that the risk names."""
    for name, risk in review.scenario.office_risks.items():
        if risk.event is None:
            continue
        if (event := review.scenario.events.get(risk.event)) is None:
            hint = suggest_event(risk.event, review.scenario.events) or "declare it under `events`"
            review.error("unknown-event", ("office_risks", name, "event"), f"there is no event {quote(risk.event)}", hint)
            continue
        if event.hazard is None:
            message = f"{risk.event} has no `hazard`, so it has no chance to read"
            review.error("bad-value", ("office_risks", name, "event"), message, "give the risk a `chance` instead")
        choice = choice_in(event.do)
        known = [*choice.options] if choice else []
        for place, option in enumerate(risk.options):
            if option not in known:
                hint = did_you_mean(option, known) or (f"one of {', '.join(known)}" if known else "remove `options`")
                path = ("office_risks", name, "options", place)
                review.error("unknown-name", path, f"{risk.event} has no option {quote(option)}", hint)
