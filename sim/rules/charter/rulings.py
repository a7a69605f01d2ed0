"""The log of rulings: what was requested, what the law or the council decided, and under which article."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.world.chronicle import fail
from sim.rules.world.pools import clear_vote


@rule
def write_ruling(world, organisation, matter, crisis, target, sought, instrument, serial, asked_on):
    """Append a ruling and return its index. If the ring buffer is full, record an error and return -1.

    `crisis` is a crisis index or -1. The new row has no verdict, reason or votes, and is not marked as the last on its matter.
    """
    now = world.now[0]
    size = world.rulings.shape[0]
    if now.rulings_written - now.rulings_drained >= size:
        fail(world, kinds.RULINGS_OVERRUN)
        return -1
    row = now.rulings_written % size
    now.rulings_written += 1
    ruling = world.rulings[row]
    ruling.serial = serial
    ruling.day = now.day
    ruling.organisation = organisation
    ruling.matter = matter
    ruling.event = -1
    ruling.crisis_kind = kinds.NO_CRISIS
    ruling.target = target
    ruling.aggressor = -1
    ruling.sought = sought
    ruling.instrument = instrument
    ruling.crisis = 0
    ruling.asked_on = asked_on
    ruling.subject = -1
    ruling.value = 0.0
    ruling.business = 0
    ruling.claim, ruling.riders, ruling.holdout = 0, 0, 0
    give_answer(world, row, verdict=kinds.NO_VERDICT, reason=kinds.NO_REASON, article=0, attempt=0, last=0)
    count(world, row, yes=0, no=0, abstain=0, absent=0, barred=0)
    if crisis >= 0:
        record = world.crises[crisis]
        ruling.event = record.event
        ruling.crisis_kind = record.kind
        ruling.aggressor = record.aggressor
        ruling.crisis = record.serial
    for state in range(world.states.shape[0]):
        clear_vote(world.ruling_votes[row, state])
    return row


@rule
def give_answer(world, row, verdict, reason, article, attempt, last):
    """Record a ruling's verdict, reason and article, and whether it is the last on its matter."""
    ruling = world.rulings[row]
    ruling.verdict = verdict
    ruling.reason = reason
    ruling.article = article
    ruling.attempt = attempt
    ruling.last = last


@rule
def count(world, row, yes, no, abstain, absent, barred):
    """Record a ruling's vote counts."""
    ruling = world.rulings[row]
    ruling.yes = yes
    ruling.no = no
    ruling.abstain = abstain
    ruling.absent = absent
    ruling.barred = barred


@rule
def log_votes(world, row, motion):
    """Copy the votes of a motion, with their reasons, into the log."""
    for state in range(world.states.shape[0]):
        world.ruling_votes[row, state] = world.votes[motion, state]
