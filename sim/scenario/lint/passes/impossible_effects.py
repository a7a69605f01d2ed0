"""Detect effects that their own event's conditions make ineffective, such as `leave` for a state that must be a non-member."""

from collections.abc import Callable
from typing import Any

from pydantic import BaseModel

from sim.scenario.bytecode.bounds import expression_bounds
from sim.scenario.bytecode.satisfiability import is_possible
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.event_conditions import FiringConstraints, quoted
from sim.scenario.lint.finding import LIKELY
from sim.scenario.lint.reachability import Reachability
from sim.scenario.models.effects import EffectBody, crises, organisations, seats, troops
from sim.scenario.models.effects.quantities import QUANTITIES, Set, Shift
from sim.scenario.reader.document import KeyPath

_OUTSIDE, _INSIDE = "not member({state}, {organisation})", "member({state}, {organisation})"
NEEDS: dict[str, str] = {
    "join": _OUTSIDE,
    "invite": _OUTSIDE,
    "lapse": _OUTSIDE,
    "observer": f"{_OUTSIDE} and status({{state}}, {{organisation}}) != 'observer'",
    "partner": f"{_OUTSIDE} and status({{state}}, {{organisation}}) != 'partner'",
    "leave": _INSIDE,
    "suspend": _INSIDE,
    "sign_force": _INSIDE,
    "freeze": f"{_INSIDE} and status({{state}}, {{organisation}}) != 'frozen'",
    "return": " or ".join(f"status({{state}}, {{organisation}}) == '{one}'" for one in ("frozen", "suspended", "leaving")),
    "create": "not present({organisation})",
    "in_force": "not in_force({organisation})",
    "appear": "not present({state})",
    "ceasefire": "at_war({between[0]}, {between[1]})",
    "end_crisis": "crisis_open({of})",
    "open_end": "crisis_open({of})",
    "intensify": "crisis_open({of})",
    "enlist": "crisis_open({of})",
    "mandate": "crisis_open({crisis})",
    "ask_mandate": "crisis_open({crisis})",
    "offer_peacekeepers": "crisis_open({crisis})",
    "disband_unit": "formed({unit})",
}
"""The precondition for each effect to change anything, as a condition template over the effect's keys."""
NOT_ONLY_A_VALUE = ("democracy", "active_military", "troops_at_home", "party_army", "next_election")
"""Quantities whose change can matter later, although it leaves today's value as it is."""
HINTS = {
    "leave": "`lapse` ends the status of an observer, a partner, an applicant or a signatory",
    "lapse": "`leave` ends a membership",
}


def _of_an_office(effect: Any) -> str:
    """Return the precondition that the state does not already hold the office."""
    return f"not {'chairs' if effect.office == 'chair' else 'heads'}({effect.to}, {effect.organisation})"


def _of_a_base(effect: Any) -> str:
    """Return the precondition that a base is closed before opening, or open before closing."""
    return f"{'not ' if effect.state == 'open' else ''}base_open({effect.base})"


def _of_a_unit(effect: Any) -> str | None:
    """Return the precondition that a unit is not formed yet, or None if the effect also changes its size or location."""
    return None if effect.personnel or effect.at else f"not formed({effect.unit})"


def _of_land(effect: Any) -> str | None:
    """Return the precondition that the recipient lacks the land, or None without a recipient, which cannot be expressed."""
    to, question = (effect.to, "owns") if effect.key == "cede" else (effect.by, "holds")
    return None if to is None else f"not {question}({to}, {effect.piece})"


def _of_a_quantity(effect: Any) -> str | None:
    """Return the precondition that a quantity differs from its new value, or is not at the bound it is shifted towards."""
    (name,) = effect.quantities()
    subject = getattr(effect, name)
    reading = f"{name}({subject if isinstance(subject, str) else ', '.join(subject)})"
    if isinstance(effect.to if isinstance(effect, Set) else effect.by, str) or effect.lasting or name in NOT_ONLY_A_VALUE:
        return None
    if isinstance(effect, Set) and isinstance(effect.to, bool):
        return f"{'not ' if effect.to else ''}{reading}"
    if isinstance(effect, Set):
        return f"{reading} != {_plain(float(effect.to))}"
    end = QUANTITIES[name][1].high if effect.by > 0 else QUANTITIES[name][1].low
    return None if effect.by == 0 else f"{reading} != {_plain(end)}"


def _plain(number: float) -> str:
    """Format a number for use in a condition."""
    return f"{number:.17g}".replace("+", "")


NEEDED_BY: dict[str, Callable[[Any], str | None]] = {
    "office": _of_an_office,
    "base": _of_a_base,
    "send_troops": lambda effect: f"crisis_open({effect.of})" if effect.of else None,
    "form_unit": _of_a_unit,
    "cede": _of_land,
    "occupy": _of_land,
    Set.key: _of_a_quantity,
    Shift.key: _of_a_quantity,
}
"""Precondition builders for effects that need more than a template. They return None if the effect always applies."""


def needed_by(effect: EffectBody) -> str | None:
    """Return the condition without which an effect changes nothing, or None if there is no expressible one."""
    if effect.key in NEEDED_BY:
        return NEEDED_BY[effect.key](effect)
    need = NEEDS.get(effect.key)
    return need.format(**{key: getattr(effect, key) for key in type(effect).model_fields}) if need else None


def effects_ruled_out(view: LintContext) -> None:
    """Report effects that change nothing whenever their event's conditions hold."""
    reach = Reachability.of(view)
    for name, event in view.events.items():
        if name in reach.dead or not event.do:
            continue
        before = [] if event.crisis is None else [(crises.__name__, {name, *_names_in(event.crisis)})]
        for index, effect in enumerate(event.do):
            body = effect.body()
            sort, names = type(body).__module__, _names_in(body)
            need = needed_by(body)
            if effect.guard is not None:
                _tell_of_guard(view, reach, ("events", name, "do", index, "if"), effect.guard, is_first=not before)
            elif need is not None and not any(alike(sort, other) and names & named for other, named in before):
                _tell(view, reach.occasions[name], index, effect.key(), need)
            before.append((sort, names | ({name} if effect.key() in ("crisis", "war") else set())))


def alike(sort: str, other: str) -> bool:
    """Return whether an effect from one module may establish the precondition of an effect from the other on the same id."""
    return sort == other or {sort, other} in ({seats.__name__, organisations.__name__}, {crises.__name__, troops.__name__})


def _tell_of_guard(view: LintContext, reach: Reachability, path: KeyPath, guard: str, is_first: bool) -> None:
    """Report an `if` that is never true. The event's own conditions count only until an effect may have changed them."""
    rows = view.rows(guard)
    is_never = bool(rows) and (expression_bounds(rows, reach.known).is_never or not is_possible([[*rows]], reach.known))
    core = reach.occasions[str(path[1])].at_fault(rows) if is_first and rows and not is_never else None
    if is_never or core is not None:
        message = f"this is never true{f' where {quoted(core)} holds' if core else ''}, so the effect is always skipped"
        view.tell("effect-ruled-out", path, message, "change the condition, or remove the effect", confidence=LIKELY)


def _tell(view: LintContext, occasion: FiringConstraints, place: int, key: str, need: str) -> None:
    """Report an effect if its precondition contradicts its event's conditions."""
    path = ("events", occasion.name, "do", place, key)
    core = occasion.at_fault(view.rows(need))
    if core is None:
        return
    reason = f"where {quoted(core)} holds" if core else "by the time the event happens"
    message = f"this changes nothing {reason}: it needs `{need}`"
    view.tell("effect-ruled-out", path, message, HINTS.get(key), confidence=LIKELY, at_key=True)


def _names_in(model: BaseModel) -> set[str]:
    """Return every string among an effect's values."""
    values = [*vars(model).values()]
    for value in filter(None, values):  # nested values are appended during iteration
        if isinstance(value, list | tuple):
            values += value
        elif isinstance(value, dict | BaseModel):
            values += (value if isinstance(value, dict) else vars(value)).values()
    return {value for value in values if isinstance(value, str)}
