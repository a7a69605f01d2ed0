"""Find where the cards of a played game said something that was not true in its world.

The game is replayed from its first day, and each card and result is compared with the world at the moment it was shown.
"""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.declining import declines_appeal
from sim.game.session import Game
from sim.orders.card_actions import KIND, Act
from sim.scenario.models.card_claims import ARRIVAL, unsupported_claims
from sim.vocab import kinds
from sim.vocab.cards import ASKED, LEFT, WHOM

ALLY_ROLES = ("ally", "close_ally", "ally_in_crisis")
MARCH = 30
"""Days before or after a result within which troops that it announces must arrive."""
BRING_TROOPS = frozenset(("enlist", "form_unit", "move_unit", "guests", "war", "crisis"))


class Contradiction(NamedTuple):
    """Something untrue that a government was told on a card."""

    day: date
    state: str
    card: str
    problem: str

    def __str__(self) -> str:
        return f"{self.day} {self.state} {self.card}: {self.problem}"


def contradictions(game: Game) -> list[Contradiction]:
    """Return the contradictions on a game's current branch, oldest first. The game is left at the branch's tip."""
    course, found = game.branch, []
    days = sorted({date.fromisoformat(entry["day"]) for entry in course.entries if entry["kind"] == KIND})
    game.rewind(game.first_day)
    for day in days:
        while game.today < day:
            game.pass_time(day, answers=False)
        for place, entry in enumerate(course.orders_on(game.day)):
            if entry["kind"] == KIND and entry["card"] in game.cabinets[entry["state"]].cards:
                game.give_again(place)
                act = Act.of(entry)
                found += [Contradiction(day, act.state, act.card, one) for one in problems(game.cabinets[act.state], act)]
    game.switch(course.number)
    return found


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
        yield f"it assumes `{card.when}`, which does not hold"
    if not cabinet.past.has(card.past, cabinet.ledger.answers):
        yield "it assumes a past that this game does not have"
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
