"""List what a scenario and its parents set: memberships, clauses, bases and land. A later change can undo an earlier one."""

from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from typing import Any, NamedTuple

from pydantic import BaseModel

from sim.scenario.lint.context import LintContext
from sim.scenario.models.charter_clauses import clauses_of
from sim.scenario.models.charters import Charter
from sim.scenario.models.effects import EffectBody
from sim.scenario.models.effects.diplomacy import Base
from sim.scenario.models.effects.organisations import Amend
from sim.scenario.models.effects.world import Cede, Occupy
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import MEMBERS

SEATS = {"join": True, "sign": True, "return": True, "leave": False, "suspend": False}
"""The effects on a membership, and whether each makes the state a member."""
RULES_ON_HELP = ("council.use_of_force.rule", "council.aid.rule", "council.statement.rule")
"""The clauses that count for `votes.default`. A special rule on another matter, such as bases, does not undo it."""


class Subject(NamedTuple):
    """What is changed: a `seat` or a `clause` of an organisation, a `base`, or the `owner` or `control` of a piece."""

    kind: str
    name: str
    organisation: str = ""

    def __str__(self) -> str:
        if self.kind == "seat":
            return f"the status of {self.name} in {self.organisation}"
        if self.kind == "clause":
            return f"the clause {self.name.removeprefix('council.')} of {self.organisation}"
        return f"the base {self.name}" if self.kind == "base" else f"the {self.kind} of {self.name}"


class Change(NamedTuple):
    """A value that a file sets at `path`. `day` is `date.min` for a starting value and `date.max` for an undated event."""

    subject: Subject
    value: Any
    day: date
    path: KeyPath

    @property
    def event(self) -> str | None:
        """The id of the event that makes the change, if one does."""
        return str(self.path[1]) if self.path[0] == "events" else None


def own_changes(view: LintContext) -> list[Change]:
    """Return the last change of each subject that a scenario writes on top of its parents; none if it extends nothing."""
    if view.own is None or "extends" not in view.own.data:
        return []
    changes = [*_starting_values(view, view.own.data), *scripted_changes(view, is_own=True)]
    return [*{change.subject: change for change in sorted(changes, key=lambda change: change.day)}.values()]


def scripted_changes(view: LintContext, is_own: bool) -> Iterator[Change]:
    """Yield the changes that the scenario's own events make, or else the inherited ones. Options of a choice are not counted."""
    files = {document.place(()).file for document, _ in view.own.origins.values()} if view.own else set()
    for name, event in view.scenario.events.items():
        for index, effect in enumerate(event.do):
            body, path = effect.body(), ("events", name, "do", index)
            if body.key in SEATS or isinstance(body, Amend | Base | Cede | Occupy):
                document, inside = view.written.inside(path)
                if (document.place(inside).file in files) == is_own:
                    yield from (Change(*one, event.at or date.max, path) for one in values_set_by(view, body))


def values_set_by(view: LintContext, body: EffectBody) -> list[tuple[Subject, object]]:
    """Return the subjects that an effect sets, each with its value."""
    if isinstance(body, Amend):
        return _clauses(view, body.organisation, body.set)
    if isinstance(body, Base):
        return [(Subject("base", body.base), body.state == "open")]
    if isinstance(body, Cede):
        return [(Subject("owner", body.piece), body.to)]
    if isinstance(body, Occupy):
        return [(Subject("control", body.piece), body.by)]
    keys = dict(body) if body.key in SEATS else {"states": ()}
    states = keys["states"] if "states" in keys else [keys["state"]]
    return [(Subject("seat", state, keys["organisation"]), SEATS[body.key]) for state in states]


def _starting_values(view: LintContext, own: dict[str, Any]) -> Iterator[Change]:
    """Yield the memberships and clauses that a scenario gives, or removes, for its first day."""
    for index, text in enumerate(own.get("remove") or ()):
        match str(text).split("."):
            case ["organisations", organisation, "members", state] if state in view.scenario.states:
                yield Change(Subject("seat", state, organisation), False, date.min, ("remove", index))
    for name, written in (own.get("organisations") or {}).items():
        path, entry = ("organisations", name), view.scenario.organisations[name]
        for state, seat in (written.get("members") or {}).items():
            if state in entry.members and (not seat or "status" in seat) and entry.members[state].status in MEMBERS:
                yield Change(Subject("seat", state, name), True, date.min, (*path, "members", state))
        for key, value in (written.get("charter") or {}).items():
            for part in ({word: one} for word, one in value.items()) if key in ("votes", "in_case_of") else (value,):
                where = (*path, "charter", key, *(part if part is not value else ()))
                # What no amendment can set, such as the articles, no amendment can undo either.
                with suppress(ValueError):
                    clauses = _clauses(view, name, _as_written(entry.charter, {key: part}))
                    counted = (one for one in clauses if where[-1] != "default" or one[0].name in RULES_ON_HELP)
                    yield from (Change(*one, date.min, where) for one in counted)


def _clauses(view: LintContext, organisation: str, change: Charter) -> list[tuple[Subject, object]]:
    clauses = clauses_of(change, view.names, view.scenario.organisations[organisation].charter)
    return [(Subject("clause", name, organisation), float(value)) for name, value in clauses.items()]


def _as_written(merged: Any, written: Any) -> Any:
    """Return the part of a validated value that has the keys of `written`."""
    if not isinstance(written, dict):
        return merged
    if isinstance(merged, BaseModel):
        return merged.model_construct(**{key: _as_written(getattr(merged, key), one) for key, one in written.items()})
    return {key: _as_written(merged[key], one) for key, one in written.items()} if isinstance(merged, dict) else merged
