"""Find the motions that a scripted event puts to councils. A ruling records only the event of its crisis, not this one."""

from collections.abc import Iterator

import numpy as np

from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.scenario.models.effects import choice_in
from sim.scenario.models.effects.base import EffectBody
from sim.scenario.models.effects.choices import Choice
from sim.scenario.models.effects.clauses import ProposeClause
from sim.scenario.models.effects.diplomacy import Recognition
from sim.scenario.models.effects.organisations import Propose, ProposeAmendment
from sim.scenario.start import Start


def effects_of(start: Start, event: str) -> Iterator[EffectBody]:
    """Yield all effects of an event, including those of its options."""
    for effect in start.scenario.events[event].do:
        body = effect.body()
        yield body
        if isinstance(body, Choice):
            yield from (then.body() for option in body.options.values() for then in option.do)


def applied_effects(start: Start, told: np.ndarray) -> Iterator[tuple[int, str, EffectBody]]:
    """Yield (day, event id, effect) for the events and chosen options in chronicle rows. An effect's `if` is not evaluated."""
    is_written = told["subject"] < len(start.names.events)  # the compiler appends events of its own
    for row in told[is_written & np.isin(told["kind"], (kinds.E_HAPPENED, kinds.E_CHOSEN))]:
        name = start.names.events[row["subject"]]
        effects = start.scenario.events[name].do
        if row["kind"] == kinds.E_CHOSEN:
            choice = choice_in(effects)
            effects = [*choice.options.values()][row["detail"]].do if choice and row["detail"] >= 0 else []
        yield from ((int(row["day"]), name, effect.body()) for effect in effects)


def put_by(start: Start, event: str) -> set[tuple[int, int]]:
    """Return the (organisation, matter) indices of every motion that an event may put."""
    found = set()
    for body in effects_of(start, event):
        if isinstance(body, Propose):
            found.add((start.names.organisation(body.organisation), body.voted_on[0]))
        elif isinstance(body, ProposeAmendment):
            found.add((start.names.organisation(body.organisation), kinds.AMENDMENT))
        elif isinstance(body, ProposeClause):
            found.add((start.names.organisation(start.scenario.clauses[body.clause].organisation), kinds.AMENDMENT))
        elif isinstance(body, Recognition):
            found.add((start.names.organisation(body.organisation), kinds.RECOGNITION))
    return found


def days_of(start: Start, event: str, told: np.ndarray) -> set[int]:
    """Return the days on which an event occurred or a government chose one of its options. `told` holds the chronicle rows."""
    of_it = (told["subject"] == start.names.event(event)) & np.isin(told["kind"], (kinds.E_HAPPENED, kinds.E_CHOSEN))
    return set(told["day"][of_it].tolist())


def rulings_on(start: Start, event: str, told: np.ndarray, rulings: list[Ruling]) -> list[Ruling]:
    """Return the rulings on an event's motions, matched by the day of tabling, the organisation and the matter."""
    motions, days = put_by(start, event), days_of(start, event, told)
    return [
        one
        for one in rulings
        if int(one.ruling.asked_on) in days and (int(one.ruling.organisation), int(one.ruling.matter)) in motions
    ]
