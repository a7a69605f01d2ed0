"""Explain how each state that an event invited to an organisation answered."""

from collections.abc import Iterator
from datetime import date

import numpy as np

from sim.authoring.checks.event_responses import membership_inputs
from sim.narration.motions_of_events import effects_of
from sim.narration.sentences import line as chronicle_line
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.scenario.models.effects import unconditional
from sim.scenario.models.effects.seats import Invite
from sim.scenario.start import Start

ANSWERS = (kinds.E_INVITATION_ACCEPTED, kinds.E_INVITATION_DECLINED, kinds.E_INVITATION_BARRED)


def invitation_answers(start: Start, name: str, seed: int, events: np.ndarray) -> Iterator[str]:
    """Yield lines on the answers to an event's invitations, each time that it happened.

    Args:
        start: The built scenario.
        name: The id of the event.
        seed: The seed of the run.
        events: The run's whole chronicle.
    """
    names = start.names
    invitations = [body for body in effects_of(start, name) if isinstance(body, Invite)]
    is_issued = np.isin(events["kind"], (kinds.E_HAPPENED, kinds.E_CHOSEN)) & (events["subject"] == names.event(name))
    direct = [effect.body() for effect in unconditional(start.scenario.events[name].do)]
    answers, run = events[np.isin(events["kind"], ANSWERS)], Run(start, seed)
    for issued in events[is_issued] if invitations else ():
        day = int(issued["day"])
        for _ in run.live(min(day + 1, run.last_day)):
            pass
        for invitation in invitations:
            if (invitation in direct) != (issued["kind"] == kinds.E_HAPPENED):
                continue
            organisation, state = names.organisation(invitation.organisation), names.state(invitation.state)
            is_answer = (answers["day"] == day + 1) & (answers["who"] == state) & (answers["organisation"] == organisation)
            if is_answer.any():
                yield from _describe(start, run, answers[is_answer][0])
            elif invitation in direct:
                reason = _why_unanswered(run, organisation, state)
                yield f"{date.fromordinal(day)}  {invitation.state} gives no answer to {invitation.organisation}: {reason}"


def _describe(start: Start, run: Run, answer: np.record) -> Iterator[str]:
    """Yield an answer, with its probability and the inputs on the morning of the decision."""
    state, organisation = int(answer["who"]), int(answer["organisation"])
    yield chronicle_line(answer, start.names)
    if start.space.world.states[state]["neutral"] == 1:
        yield f"  {start.names.states[state]} is neutral and declines every invitation"
        return
    yield f"  the probability that {start.names.states[state]} accepts was {percent(float(answer['value']))}, based on"
    yield f"  {membership_inputs(run.space.world, start.names, organisation, state)}"


def _why_unanswered(run: Run, organisation: int, state: int) -> str:
    """Return why an invitation needed no answer."""
    world = run.space.world
    if world.states[state]["present"] == 0 or world.organisations[organisation]["present"] == 0:
        return "one of the two does not exist"
    status = int(world.seats["status"][organisation, state])
    if status in (*kinds.IN, kinds.SIGNATORY):
        return f"its status is already {kinds.SEAT_STATUSES[status]}"
    return "the run ends first"
