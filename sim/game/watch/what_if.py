"""A crisis under another voting rule, and how usual its course, or that of the scenario's source, is among other draws."""

from collections import deque
from collections.abc import Iterator

import numpy as np

from sim.game.forecasting.hidden_information import fork_rng_key
from sim.game.watch.history import History, RuleChange, logs_of
from sim.narration.crises import CrisisRecord, find_again, has_stands
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.evaluate import Expression

CONTINUATIONS, HISTORIES = 300, 200
STRETCH = 45
"""Days that a continuation runs at a time, and after its crisis has ended, for late answers and arrivals."""
LONGEST = 10 * 365
"""Days after which a continuation's fight counts as still running."""


def under_rule(history: History, episode: CrisisRecord, is_ballot: bool) -> tuple[History, CrisisRecord | None]:
    """Return the history in which a crisis is decided by majority or by consensus, and that crisis there if it breaks out.

    The rule changes on the morning of the vote that was shown, or of a refusal before it, so that both histories reach the
    same question.
    """
    shown = None if episode.answer == "no appeal" else episode.first_refusal or episode.roll_call
    day = episode.undecided_on if shown is None else int(shown.ruling.day)
    other = history.changed(RuleChange(day, history.names.organisations[episode.council], is_ballot))
    if (after := find_again(episode, other.events, other.rulings)) is None:
        return other, None
    if shown is not None:
        question = shown.ruling.claim, shown.ruling.instrument
        held = (one for one in after.rulings if one.ruling.day >= day and has_stands(one))
        after = after._replace(
            replayed=next((one for one in held if (one.ruling.claim, one.ruling.instrument) == question), None)
        )
    return other, other.with_senders(after)


def continuations(history: History, episode: CrisisRecord, count: int = CONTINUATIONS) -> Iterator[CrisisRecord]:
    """Yield a crisis as it goes with other random numbers from its outbreak on, once for each sample in which it breaks out."""
    run, past = history.morning_of(episode.undecided_on)
    morning, last_day = run.space.fork(), min(history.last_day + 1, episode.day + LONGEST)
    events, _ = logs_of(past)
    outbreak = past[-1]._replace(events=events[events["day"] >= episode.day], rulings=[])
    for sample in range(count):
        run.move_to(morning.fork())
        run.space.world.now["seed"] = np.uint64(fork_rng_key(history.setup.seed, 0, episode.day, f"continuation {sample}"))
        parts, is_over = [outbreak], False
        while run.day < last_day and not is_over and run.fault is None:
            is_over = any(_ends(part.events, episode) for part in parts[-2:])
            parts += run.live(min(last_day, run.day + STRETCH))
        if (found := find_again(episode, *logs_of(parts))) is not None:
            yield found


def _ends(events: np.ndarray, episode: CrisisRecord) -> bool:
    return bool(((events["kind"] == kinds.E_CRISIS_ENDED) & (events["subject"] == episode.serial)).any())


def follows_source(history: History) -> bool | None:
    """Return whether a history has the course that its scenario gives for its source; None if it gives none."""
    if (course := _course_of(history)) is None:
        return None
    return course[0].holds(history.morning_of(course[1])[0].space.world)


def others_follow_source(history: History, count: int = HISTORIES) -> Iterator[bool]:
    """Yield `follows_source` for the unchanged scenario with each seed from 1. Without a course, yield nothing."""
    if (course := _course_of(history)) is None:
        return
    for seed in range(1, count + 1):
        run = Run(history.start, seed)
        deque(run.live(course[1]), maxlen=0)
        yield course[0].holds(run.space.world)


def _course_of(history: History) -> tuple[Expression, int] | None:
    """Return the condition of the source's course, and the day on whose morning it is read."""
    start, entry = history.start, history.scenario.watch
    if entry is None or entry.course is None:
        return None
    day = history.last_day + 1 if entry.at is None else min(history.last_day + 1, entry.at.toordinal())
    return Expression(start.scenario, start.names, entry.course).using(start.setting), day
