"""Games in `contested.yaml`, in which the Pact's habit decides whether it upholds the claim."""

from pathlib import Path

from sim.game.session import Game
from sim.game.turns.table import Table

WORLD = str(Path(__file__).with_name("contested.yaml"))
WILLING, DIVIDED, UNWILLING = (f"organisations.PACT.habits.help={logits}" for logits in (10, -4.5, -10))


def table_of(seat, habit=WILLING):
    return Table(Game.start(WORLD, 1, {seat: "person"}, overrides=[habit], bookmark="winter"))


def usual_move(question):
    """Invoke collective defence where that is offered, and otherwise pass."""
    return next((move.id for move in question.answers if move.option == "collective_defence"), "pass")


def play_to(table, is_reached):
    """Play until a question satisfies `is_reached(game, question)`, and return the table."""
    while not is_reached(table.game, table.question):
        table.play(usual_move(table.question))
    return table


def is_appeal(game, question):
    return question.facts.get("decision") == "appeal" if question.kind == "decision" else False


def is_ruling(game, question):
    return question.kind == "vote" and game.motion(question.turn.subject).claim is not None


def is_standoff(game, question):
    return question.kind == "plan" and game.theatre(question.turn.subject).standoff is not None


def is_reaction(game, question):
    return question.kind == "decision" and "reaction" in question.facts
