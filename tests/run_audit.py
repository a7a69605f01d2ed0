"""Audit the texts of a run without players."""

from sim.game.review.event_contradictions import EventAudit
from sim.rules.engine.run import Run


def run_contradictions(checker, seed):
    """Return the contradictions in the run of a seed without players, oldest first."""
    audit, replay = EventAudit(checker, Run(checker.start, seed).finish()[0]), Run(checker.start, seed)
    for day in audit.days:
        for _ in replay.live(day):
            pass
        audit.visit(day, replay.space.world)
    return audit.found
