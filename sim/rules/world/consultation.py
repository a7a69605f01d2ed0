"""Record the decisions of consulted states as questions, and look up answers that were given in advance.

A decision function brackets its work with `begin_question` and `end_question`, and passes its terms through `noted`. All of these
do nothing unless the state is consulted, which it is only in a look-ahead copy (`sim.rules.world.tables.questions`).
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import deals
from sim.rules.world.row_types import WorldRows


@rule
def is_consulted(world: WorldRows, state: int, kind: int) -> bool:
    """Return True if a state's decisions of this kind are recorded."""
    return (world.consulted[state].kinds >> kind) & 1 == 1


@rarely_called
@rule
def begin_question(world: WorldRows, kind: int, state: int, subject: int, whom: int, organisation: int, legal: int) -> int:
    """Count a question of a consulted state and start recording it. Return its row, or -1 if it has none in this pass."""
    inquiry = world.inquiry[0]
    row = inquiry.count - inquiry.skipped
    inquiry.count += 1
    if row < 0 or row >= world.questions.shape[0]:
        return -1
    inquiry.current = row + 1
    question = world.questions[row]
    question.kind, question.state, question.subject, question.whom = kind, state, subject, whom
    question.organisation, question.legal, question.serial, question.value = organisation, legal, 0, 0.0
    for option in range(world.chances.shape[1]):
        world.chances[row, option].probability = 0.0
    for term in range(world.motives.shape[1]):
        world.motives[row, term].weight = 0.0
    return row


@rule
def begin_decision(world: WorldRows, question: int) -> int:
    """Call `begin_question` for a row of `decisions` if its state is consulted and could answer it this morning."""
    decision, today = world.decisions[question], world.now[0].day
    if not is_consulted(world, decision.state, decision.kind) or decision.deadline != today or decision.opened == today:
        return -1
    row = begin_question(
        world, decision.kind, decision.state, decision.subject, whom=decision.whom, organisation=decision.organisation,
        legal=decision.legal,
    )  # fmt: skip
    if row >= 0:
        world.questions[row].serial, world.questions[row].value = decision.serial, decision.value
    return row


@rule
def end_question(world: WorldRows) -> None:
    """Stop recording motives and chances."""
    world.inquiry[0].current = 0


@rule
def noted(world: WorldRows, term: int, weight: float) -> float:
    """Return `weight`, and record it as a motive (`questions.MOTIVES`) of the current question, if there is one."""
    if world.inquiry[0].current > 0:
        world.motives[world.inquiry[0].current - 1, term].weight = weight
    return weight


@rule
def note_chance(world: WorldRows, option: int, probability: float) -> None:
    """Record the built-in probability of an option of the current question, if there is one."""
    if world.inquiry[0].current > 0:
        world.chances[world.inquiry[0].current - 1, option].probability = probability


@rule
def note_deal(world: WorldRows, row: int, deal: int) -> None:
    """Copy a deal to the question in `row`, which may be -1."""
    if row >= 0:
        world.question_deals[row] = world.deals[deal]
        world.question_promises[row, deals.GIVE] = world.promises[deal, deals.GIVE]
        world.question_promises[row, deals.GET] = world.promises[deal, deals.GET]


@rule
def advance_answer(world: WorldRows, kind: int, state: int, subject: int, whom: int) -> int:
    """Return the option that a state chose this morning for an occasion, or -1. Today's answers are the first rows."""
    for row in range(world.advance_answers.shape[0]):
        answer = world.advance_answers[row]
        if answer.day != world.now[0].day:
            return -1
        if answer.kind == kind and answer.state == state and answer.subject == subject and answer.whom == whom:
            return answer.option
    return -1
