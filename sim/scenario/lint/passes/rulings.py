"""Detect contestable cases on which no council can rule, and hooks that wait for a ruling that cannot come."""

from collections.abc import Iterator
from contextlib import suppress

from sim.rules.vocab import law
from sim.scenario.lint.context import LintContext
from sim.scenario.models.charters import Charter, versions_of
from sim.scenario.models.effects.organisations import Amend, ProposeAmendment
from sim.scenario.reader.document import KeyPath

TROOPS = {"peacekeepers", "force", "defence"}
RULING_HOOKS = ("claim_upheld", "claim_rejected")


def rulings_without_effect(view: LintContext) -> None:
    """Report contestable cases that a ruling would not widen under any version of the charter, and hooks on no ruling."""
    is_concerned = any(path[-1] in (Amend.key, ProposeAmendment.key, "on") for path, _ in view.of_events)
    if not (is_concerned or view.examines("organisations")):
        return
    ruling = set()
    for name, organisation in view.scenario.organisations.items():
        changes = list(_amendments(view, name))
        for path, charter in ((("organisations", name, "charter"), organisation.charter), *changes):
            for index, case in enumerate(charter.contestable):
                ruling.add(name)
                if all(_why_idle(version, case) for version in versions_of(organisation.charter, [one for _, one in changes])):
                    hint = f"remove it, or let `in_case_of` allow more troops for `{law.GRAVER[case]}` than for `{case}`"
                    reason = _why_idle(organisation.charter, case)
                    view.tell("clause-without-use", (*path, "contestable", index), reason, hint)
    for name, event in view.events.items():
        if event.on is not None and event.on.what in RULING_HOOKS:
            council = event.on.organisation
            if not ruling or (council is not None and council not in ruling):
                lack = f"{council} has no" if council else "no charter has a"
                message = f"it waits for {event.on.what}, but {lack} contestable case"
                hint = "add a case to the charter's `contestable`, such as `border`"
                view.tell("event-cannot-fire", ("events", name, "on"), message, hint, at_key=True)


def _why_idle(charter: Charter, case: str) -> str:
    """Return why a ruling on a case could make no troops lawful, or "" if it could."""
    graver = law.GRAVER[case]
    if graver == "meddling" and charter.evidence <= 0:
        return f"with `evidence: 0` every case of {case} counts as meddling already, so there is nothing to rule on"
    troops = TROOPS.intersection(charter.measures_in(graver), charter.ladder)
    if not troops:
        return f"the charter allows no troops in case of {graver} either, so a ruling on {case} would change nothing"
    if troops <= set(charter.measures_in(case)) and set(charter.needs_in(case)) <= set(charter.needs_in(graver)):
        return f"the charter already allows the same troops for {case} as for {graver}, so there is nothing to rule on"
    return ""


def _amendments(view: LintContext, organisation: str) -> Iterator[tuple[KeyPath, Charter]]:
    """Yield each amendment of a charter that an event can make, with the path of its clauses."""
    for path, mapping in view.of_all_events:
        if path[-1] in (Amend.key, ProposeAmendment.key) and mapping.get("organisation") == organisation:
            with suppress(ValueError):  # a template's parameters are not filled in here
                yield (*path, "set"), Charter.model_validate(mapping.get("set"))
