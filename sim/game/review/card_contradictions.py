"""Find where the cards and events of a played game said something that was not true in its world.

The game is replayed from its first day, and each card and result is compared with the world at the moment it was shown.
"""

from collections.abc import Iterator
from datetime import date

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.declining import declines_appeal
from sim.game.cards.generic_cards import CHOICE
from sim.game.review.event_contradictions import Contradiction, EventAudit, FactChecker
from sim.game.session import Game
from sim.rules.orders.card_actions import KIND, Act
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import ASKED, LEFT, WHOM
from sim.scenario.bytecode.compile_cards import PRESUMES
from sim.scenario.passages import card_passages
from sim.scenario.presumptions import ARRIVAL, unsupported_claims

ALLY_ROLES = ("ally", "close_ally", "ally_in_crisis")
MARCH = 30
"""Days before or after a result within which troops that it announces must arrive."""
BRING_TROOPS = frozenset(("enlist", "form_unit", "move_unit", "guests", "send_troops", "war", "crisis"))


def contradictions(game: Game) -> list[Contradiction]:
    """Return the contradictions on a game's current branch, oldest first. The game is left at the branch's tip."""
    course, checker, found = game.branch, FactChecker(game.beginning.start), []
    events = EventAudit(checker, (row for row in course.events if game.first_day <= row["day"] < course.tip.day))
    acted = {date.fromisoformat(entry["day"]).toordinal() for entry in course.entries if entry["kind"] == KIND}
    game.rewind(game.first_day)
    for day in sorted({*acted, *events.days}):
        while game.day < day and not game.is_over:
            game.pass_time(day, answers=False)
        for place, entry in enumerate(course.orders_on(game.day)):
            if entry["kind"] == KIND and entry["card"] in game.cabinets[entry["state"]].cards:
                game.give_again(place)
                act = Act.of(entry)
                cabinet = game.cabinets[act.state]
                wrong = dict.fromkeys((*problems(cabinet, act), *_of_wording(checker, cabinet, act)))
                found += [Contradiction(game.today, act.state, act.card, one) for one in wrong]
        events.visit(day, game.space.world)
    game.switch(course.number)
    return sorted(found + events.found, key=lambda one: one.day)


def _of_wording(checker: FactChecker, cabinet: Cabinet, act: Act) -> Iterator[str]:
    """Yield the facts that the texts shown by an act presume by their wording, and that do not hold."""
    card = cabinet.cards[act.card]
    if not checker.wordings or not (act.card in cabinet.own or act.card.startswith(CHOICE)):
        return  # generic cards are not written in a scenario's terms
    moment = {"dealt": ("dealt", ""), LEFT: ("left",)}.get(act.part, (act.part, act.answer))
    passages = list(card_passages(card.worded(act.answer) if act.part == "dealt" else card))
    for one in checker.wordings.presumptions(passages, is_asked=True):
        if one.passage.moment == moment and not checker.holds(f"fact({one.fact})", cabinet.game.space.world, act.state):
            yield one.problem


def problems(cabinet: Cabinet, act: Act) -> Iterator[str]:
    """Yield what is wrong with an act that is about to be applied."""
    if act.part == "dealt":
        yield from _of_card(cabinet, act)
    elif act.part == "taken":
        yield from _of_refusal(cabinet, act)
    elif act.part in ("works", "fails", LEFT):
        yield from _of_result(cabinet, act)


def _exists(cabinet: Cabinet, state: str) -> bool:
    return bool(cabinet.game.space.world.states["present"][cabinet.game.names.state(state)])


def _of_card(cabinet: Cabinet, act: Act) -> Iterator[str]:
    card, world = cabinet.cards[act.card], cabinet.game.space.world
    if not cabinet.script.holds(act.card, act.whom):
        yield f"it assumes `{card.guard}`, which does not hold"
    if not cabinet.script.holds(act.card, act.whom, PRESUMES):
        yield f"it presumes `{card.presumes}`, which does not hold"
    speaker = cabinet.script.state(card.speaker.of or cabinet.state, act.whom)
    for state in sorted({act.whom, speaker} - {"", WHOM}):
        if not _exists(cabinet, state):
            yield f"it names {state}, which does not exist"
    texts = [card.worded(act.answer).title.get("en", ""), card.worded(act.answer).text.get("en", "")]
    if not act.whom and any("{whom}" in text for text in texts):
        yield "it speaks of {whom}, but is about no state"
    if act.whom and (card.whom in ALLY_ROLES or any("your ally {whom}" in text.lower() for text in texts)):
        seats = world.seats["status"][int(world.now["focus"][0])]
        if not all(seats[place] in kinds.IN for place in (cabinet.state_index, cabinet.game.names.state(act.whom))):
            yield f"it calls {act.whom} an ally, but the two are not both members"
    if (card.calm or card.minor) and cabinet.past.fight == "on" and not act.card.startswith(ASKED):
        yield "it is a peacetime card, and there is a war at home"


def _of_refusal(cabinet: Cabinet, act: Act) -> Iterator[str]:
    game = cabinet.game
    if not declines_appeal(cabinet.cards[act.card], act.answer):
        return
    rows = game.space.world.crises
    crises = rows["serial"][(rows["stage"] == kinds.CRISIS_OPEN) & (rows["target"] == cabinet.state_index)].tolist()
    orders = [entry for entry in game.branch.entries if entry["kind"] == "appeal" and entry["state"] == act.state]
    declined = {entry["subject"] for entry in orders if entry["option"] == "none"}
    wanted = {entry["subject"] for entry in orders if entry["option"] != "none"}
    for row in game.branch.events[game.seen_events :]:
        if (
            row["kind"] == kinds.E_APPEAL
            and row["who"] == cabinet.state_index
            and row["subject"] in (declined - wanted) & {*crises}
        ):
            yield f"the player declined to appeal, but an appeal was made on {date.fromordinal(int(row['day']))}"


def _of_result(cabinet: Cabinet, act: Act) -> Iterator[str]:
    card, game = cabinet.cards[act.card], cabinet.game
    way = "works" if act.part == LEFT else act.part
    outcome = getattr(card.answers[act.answer], way) if act.answer else card.leave
    if act.whom and not _exists(cabinet, act.whom):
        yield f"its result is about {act.whom}, which does not exist"
    elif act.answer and not cabinet.script.is_possible(act.card, act.whom, act.answer, way):
        yield f"the facts that the result of `{act.answer}` assumes do not hold"
    path = ("leave", "says") if act.part == LEFT else ("answers", act.answer, way, "says")
    claims = [claim.message for claim in unsupported_claims(card) if claim.path == path]
    yield from claims
    text = (card.leave if act.part == LEFT else outcome).says.get("en", "")
    if not claims and ARRIVAL.search(text) and not any(effect.key() in BRING_TROOPS for effect in outcome.do):
        arrivals = [int(row["day"]) for row in game.branch.events if row["kind"] == kinds.E_ARRIVED]
        if game.day + MARCH <= game.branch.tip.day and not any(abs(day - game.day) <= MARCH for day in arrivals):
            yield f'it says "{text}", but no troops arrive'
