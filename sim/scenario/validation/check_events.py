"""Check events and hazards: dates, event chains and impossible crises."""

from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.schema import EventEntry
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.check_lands import check_period
from sim.scenario.validation.context import ValidationContext

NAMES_SHOWN = 6


def check_dates(review: ValidationContext) -> None:
    """Check that dated events lie within the span, and that no state or organisation appears after it."""
    span = review.scenario.span
    events = review.scenario.events
    outside = [
        name
        for name, event in events.items()
        if event.at and (event.at < span.first or (event.at > span.last and not event.beyond_span))
    ]
    if outside:
        name, *others = outside
        message = f"{events[name].at} is outside the span, {span.first} to {span.last}"
        if others:
            more = f" and {len(others) - NAMES_SHOWN} more events" if len(others) > NAMES_SHOWN else ""
            message += f" (the same applies to {', '.join(others[:NAMES_SHOWN])}{more})"
        review.error("outside-span", ("events", name, "at"), message, "move the event, or widen `span`")
    for section in ("states", "organisations"):
        for name, entry in getattr(review.scenario, section).items():
            if entry.appears is not None and entry.appears > span.last:
                message = f"{entry.appears} is after the span, which ends on {span.last}"
                review.warn("beyond-span", (section, name, "appears"), message)


def check_triggers(review: ValidationContext) -> None:
    """Check that keys which depend on another key are accompanied by it."""
    for name, event in review.scenario.events.items():
        path: KeyPath = ("events", name)
        if event.delay and event.after is None and event.on is None:
            message = "a delay counts from `after` or `on`, and this event has neither"
            review.error("conflicting-key", (*path, "delay"), message)
        if event.cooldown and event.once:
            review.warn("conflicting-key", (*path, "cooldown"), "the event happens only once; write once: false to let it repeat")
        if not event.once and event.at is not None:
            review.warn("conflicting-key", (*path, "once"), "a dated event happens only once and cannot repeat")
        if event.occurs == "decided" and event.decider is None:
            review.error("no-decider", (*path, "occurs"), "a decided event needs a state under `decider`")
        if event.decider is not None and event.occurs != "decided":
            review.warn("conflicting-key", (*path, "decider"), "`decider` has no effect unless the event has occurs: decided")


def check_chains(review: ValidationContext) -> None:
    """Check that no event follows itself, directly or indirectly."""
    events = review.scenario.events
    told: set[str] = set()
    for name in events:
        chain = [name]
        while (after := events[chain[-1]].after) is not None and after in events and after not in chain:
            chain.append(after)
        if after == name and name not in told:
            told.update(chain)
            words = "itself" if len(chain) == 1 else f"itself, by way of {', '.join(chain[1:])}"
            review.error("endless-chain", ("events", name, "after"), f"{name} comes after {words}, so it can never happen")


def check_crises(review: ValidationContext) -> None:
    """Check that a crisis has two different sides that exist when it begins, and that it ends after it begins."""
    for name, event in review.scenario.events.items():
        if event.crisis is not None:
            _check_crisis(review, ("events", name, "crisis"), event, event.crisis)


def _check_crisis(review: ValidationContext, path: KeyPath, event: EventEntry, crisis: CrisisEffect) -> None:
    attacker, key = attacker_of(review.scenario, crisis), "by" if crisis.aggressor is None else "aggressor"
    if attacker == crisis.target:
        review.error("self-aggression", (*path, key), f"{crisis.target} cannot be both the aggressor and the target")
    if crisis.until is not None and event.at is not None and crisis.until <= event.at:
        review.error("backward-period", (*path, "until"), f"{crisis.until} is not after the start, {event.at}")
    if (
        crisis.kind in ("aggression", "border_clash")
        and attacker is None
        and (crisis.by is None or crisis.by in review.scenario.actors)
    ):
        review.warn("no-aggressor", path, f"a crisis of kind {crisis.kind} needs an aggressor", at_key=True)
    for side, name in (("target", crisis.target), (key, attacker)):
        state = review.scenario.states.get(name or "")
        if state is not None and state.appears is not None and event.at is not None and event.at < state.appears:
            message = f"{name} does not exist until {state.appears}"
            review.error("early-crisis", (*path, side), message, f"date the event {state.appears} or later")


def check_hazards(review: ValidationContext) -> None:
    """Check that a hazard's sides are consistent with `by_dispute`, and that its rate lies in its range."""
    for name, hazard in review.scenario.hazards.items():
        path: KeyPath = ("hazards", name)
        check_period(review, path, hazard.since, hazard.until)
        if hazard.by_dispute and (hazard.state is not None or hazard.aggressor is not None):
            message = "a hazard by dispute takes both sides from the dispute: remove state and aggressor"
            review.error("conflicting-key", (*path, "by_dispute"), message)
        if hazard.state is not None and hazard.state == hazard.aggressor:
            review.error("self-aggression", (*path, "aggressor"), f"{hazard.state} cannot be both the aggressor and the target")
        if hazard.by_dispute and not review.scenario.disputes:
            review.warn("no-disputes", (*path, "by_dispute"), "the scenario declares no disputes")
        if hazard.range is not None and not hazard.range[0] <= hazard.rate <= hazard.range[1]:
            low, high = hazard.range
            review.error("out-of-range", (*path, "rate"), f"{hazard.rate:g} is outside its range {low:g} to {high:g}")
