"""Detect settings that have no effect: zero amounts, parameters at their default, and unusable charter clauses."""

from sim.rules.world.parameters import PARAMETERS
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, LIKELY
from sim.scenario.models.common import Coded
from sim.scenario.models.effects import choice_in
from sim.scenario.models.effects.operands import share_in
from sim.scenario.reader.document import KeyPath


def effects_of_nothing(view: LintContext) -> None:
    """Report zero shifts, zero hazard rates, amendments that change nothing and parameters at their default."""
    for path, mapping in view.of_events:
        if path and path[-1] in ("shift", "intensify") and 0.0 in (mapping.get("by"), share_in(mapping.get("by"))):
            view.tell("shift-of-nothing", (*path, "by"), "an amount of 0 changes nothing", confidence=CERTAIN)
    for name, hazard in view.scenario.hazards.items():
        if hazard.rate == 0.0 and (hazard.range is None or hazard.range[1] == 0.0):
            view.tell("rate-of-nothing", ("hazards", name, "rate"), "at a rate of 0 it never occurs", confidence=CERTAIN)
    _default_parameters(view)
    _idle_amendments(view)
    _idle_choices(view)


def _idle_choices(view: LintContext) -> None:
    """Report a choice whose options have no effects, unless a condition reads what was chosen."""
    for name, event in view.scenario.events.items():
        if (choice := choice_in(event.do)) is not None and not any(option.do for option in choice.options.values()):
            if not any(f"chosen({name})" in text.replace(" ", "") for _, text in view.gathered.with_brackets):
                hint = f"give an option effects under `do`, or test `chosen({name})` in a condition"
                view.tell("shift-of-nothing", ("events", name, "do"), "no option does anything", hint, confidence=CERTAIN)


def _default_parameters(view: LintContext) -> None:
    """Report parameters that are set to their default."""
    defaults = {parameter.name: parameter.default for parameter in PARAMETERS}
    for name, value in view.scenario.parameters.items():
        if not isinstance(value, Coded) and name in defaults and value == defaults[name]:
            view.tell("default-given", ("parameters", name), f"the value is already {value:g}", confidence=CERTAIN)


def _idle_amendments(view: LintContext) -> None:
    """Report amendments that repeat the initial charter, unless another event changes the same clause."""
    amendments = [
        (path, mapping)
        for path, mapping in view.of_events
        if path and path[-1] in ("amend", "propose_amendment") and isinstance(mapping.get("set"), dict)
    ]
    touched = [(mapping.get("organisation"), key) for _, mapping in amendments for key in mapping["set"]]
    for path, mapping in amendments:
        organisation = view.scenario.organisations.get(str(mapping.get("organisation")))
        for key, value in mapping["set"].items():
            first = getattr(organisation.charter, key, None) if organisation else None
            once = touched.count((mapping.get("organisation"), key)) == 1
            if organisation and once and type(first) is type(value) and first == value:
                message = f"the charter says {key}: {_words(value)} from the first day"
                view.tell("amends-nothing", (*path, "set", key), message)


def _words(value: object) -> str:
    """Format a value as in YAML."""
    if isinstance(value, list):
        return f"[{', '.join(map(str, value))}]"
    return str(value).lower() if isinstance(value, bool) else str(value)


def clauses_without_use(view: LintContext) -> None:
    """Report charter clauses that have no effect because something that they need is missing."""
    for name, organisation in view.scenario.organisations.items():
        charter = organisation.charter
        given = charter.model_fields_set
        path: KeyPath = ("organisations", name, "charter")
        if not view.examines("organisations", name):
            continue
        if "force" in charter.ladder and not _force_is_signed(view, name):
            message = "no member has signed for the rapid reaction force, so no member is asked to contribute to it"
            hint = "write signed_force: true for a member, or add an event with `sign_force`"
            view.tell("clause-without-use", (*path, "ladder", charter.ladder.index("force")), message, hint)
        if "leader_pays" in given and organisation.leading is None:
            view.tell("clause-without-use", (*path, "leader_pays"), "there is no leading state to bear this share")
        for matter, vote in charter.votes.items():
            if vote.veto and vote.rule in ("consensus", "silence", "unanimity"):
                message = f"under {vote.rule} every member can block already, so a veto adds nothing"
                view.tell("clause-without-use", (*path, "votes", matter, "veto"), message, confidence=LIKELY)


def _force_is_signed(view: LintContext, organisation: str) -> bool:
    """Return whether an initial membership or an event commits any member to the rapid reaction force."""
    seats = view.scenario.organisations[organisation].members.values()
    return any(seat.signed_force or seat.case_by_case for seat in seats) or any(
        path[-1] == "sign_force" or (path[-1] == "force" and (mapping.get("signed_by") or mapping.get("case_by_case")))
        for path, mapping in view.of_all_events
        if mapping.get("organisation") == organisation
    )
