"""Simulate a copy of a world until a user's agent has something to decide or to hear of.

Attacks and offers are decided in the middle of a day, where Python cannot intervene. The copy therefore runs first and records
each decision with the built-in probabilities and motives. The real world then advances to that morning, the agents answer by
ordinary orders, and the real day is simulated. So the order log alone still determines a run.
"""

from sim.rules.compiler import entry, rule
from sim.rules.engine.day import OF_NOBODY, next_due_day, simulate_until
from sim.rules.judgement.attachment import tie
from sim.rules.judgement.membership import may_apply, rate_of_move
from sim.rules.vocab import kinds, questions
from sim.rules.vocab.arithmetic import hazard_probability
from sim.rules.vocab.calendar import is_new_year
from sim.rules.world.consultation import begin_question, end_question, is_consulted, note_chance
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def note_membership(world: WorldRows, setting: SettingRows, organisation: int, state: int, legal: int) -> int:
    """Record a question on membership, with each move's chance within a year at today's rates. Return its row, or -1."""
    row = begin_question(world, kinds.CHANGE_MEMBERSHIP, state, state, whom=-1, organisation=organisation, legal=legal)
    for move in range(kinds.APPLY, kinds.BOYCOTT + 1):
        note_chance(world, move, hazard_probability(rate_of_move(world, setting, organisation, state, move), 1.0))
    tie(world, setting, organisation, state)
    end_question(world)
    return row


@rule
def note_intended_moves(world: WorldRows, setting: SettingRows) -> None:
    """Record the membership moves that the built-in judgement has planned for today and that can still be called off."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        is_planned = decision.chosen_by == kinds.BY_JUDGEMENT and (decision.legal >> kinds.STAY) & 1 == 1
        if decision.serial > 0 and decision.kind == kinds.CHANGE_MEMBERSHIP and is_planned:
            if decision.deadline == world.now[0].day and is_consulted(world, decision.state, decision.kind):
                row = note_membership(world, setting, decision.organisation, decision.state, decision.legal)
                if row >= 0:
                    world.questions[row].serial = decision.serial


@rule
def note_yearly_reviews(world: WorldRows, setting: SettingRows) -> None:
    """Record a question for each member of the organisation in focus, and each state that might apply. Python lists its moves."""
    focus = world.now[0].focus
    for state in range(world.states.shape[0]):
        if world.states[state].present == 1 and is_consulted(world, state, kinds.CHANGE_MEMBERSHIP):
            if is_member(world, focus, state) or may_apply(world, setting, focus, state):
                note_membership(world, setting, focus, state, 0)


@rule
def take_news(world: WorldRows) -> int:
    """Drain the ring buffers and return the kinds of news in them, as the bits of `sim.rules.vocab.questions`."""
    now = world.now[0]
    news = questions.RULINGS if now.rulings_written > now.rulings_drained else 0
    for event in range(now.chronicle_drained, now.chronicle_written):
        kind = world.chronicle[event % world.chronicle.shape[0]].kind
        if kind == kinds.E_CRISIS_OPENED:
            news |= questions.CRISES
        elif kind == kinds.E_DEAL or kind == kinds.E_DEAL_REFUSED:
            news |= questions.DEALS
    now.chronicle_drained, now.rulings_drained = now.chronicle_written, now.rulings_written
    return news


@entry
def look_ahead(world: WorldRows, setting: SettingRows, day: int, watched: int, skipped: int) -> int:
    """Simulate up to, but not including, `day`, or to the end of the first day with a question or watched news.

    Args:
        watched: The kinds of news to stop after, as the bits of `sim.rules.vocab.questions`.
        skipped: How many of a day's questions to leave out of `world.questions`.

    Returns:
        The number of questions of the last simulated day, including those that found no row.
    """
    now, inquiry = world.now[0], world.inquiry[0]
    inquiry.count, inquiry.skipped = 0, skipped
    take_news(world)
    while now.day < day and now.fault == kinds.NO_FAULT:
        now.day = min(day, next_due_day(world))
        if now.day < day:
            note_intended_moves(world, setting)
            if is_new_year(now.day):
                note_yearly_reviews(world, setting)
            simulate_until(world, setting, now.day + 1, OF_NOBODY)  # type: ignore[bad-argument-type]
            if take_news(world) & watched != 0 or inquiry.count > 0:
                break
    return inquiry.count
