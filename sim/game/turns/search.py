"""A player that looks ahead: it tries moves in blind copies of the game and compares the scores that they lead to."""

from dataclasses import dataclass

import numpy as np

from sim.game.forecasting.goal_chances import GoalOdds
from sim.game.forecasting.hidden_information import MaskedWorld, fork_rng_key
from sim.game.forecasting.rollouts import Rollouts
from sim.game.turns.bargains import made_today, proposals
from sim.game.turns.baselines import best_offers, judgement, open_question, printed_worth
from sim.game.turns.questions import HAND, PLAN, VOTE, Move, Question
from sim.game.turns.table import Table
from sim.rules.world.buffer import StateBuffer

CLEARLY, LEAST_GAIN = 1.0, 0.5
"""The standard errors and the points of score by which a move must beat the default. Smaller differences are noise."""
SEASON = 3
"""Months between the occasions on which it considers an amendment."""


class SeatOdds(GoalOdds):
    """Goal odds in which a government that falls forfeits the goals that were still open."""

    def __init__(self, rollouts: Rollouts, table: Table, seat: str, branches: int, years: float) -> None:
        """Prepare rollouts for a seat's goals."""
        super().__init__(rollouts, table.game.goals(seat), branches, years)
        self.began = table.game.day

    def _note(self, space: StateBuffer, branch: int) -> None:
        super()._note(space, branch)
        fallen, rows = int(space.world.governments["lost_on"][self.place]), space.world.goals[self.place]
        for column, goal in enumerate(self.goals):
            if goal.is_open and self.began <= fallen and not 0 < int(rows["decided"][goal.slot]) <= fallen:
                self.values[branch, column] = 0.0


@dataclass
class Search:
    """Plays the move with the best expected score, if it is clearly better than that of `judgement`. Fights are left alone.

    Attributes:
        rollouts: Futures per move, in which ministers decide and nothing is scripted. All moves meet the same ones.
        copies: Blind copies in which a move is tried. They differ in whether an offer is accepted or an answer succeeds.
        years: How far it looks ahead.
        bargains: Whether it makes offers and demands, accepts offers and tables amendments.
        sign: 1 to maximise the score, -1 to minimise it.
    """

    rollouts: int = 16
    copies: int = 2
    years: float = 2.0
    bargains: bool = True
    sign: float = 1.0

    def __call__(self, table: Table) -> Move:
        """Choose a move. Raises ValueError if the game is over."""
        question = open_question(table)
        default = self.default(table, question)
        moves = [*dict.fromkeys((default, *self.candidates(table, question, default)))]
        if len(moves) == 1 or not any(goal.is_open for goal in table.game.goals(question.seat)):
            return default
        days = max(move.facts.get("days", 0) for move in moves)
        scores = np.array([self.scores(table, move, days) for move in moves])
        gains = self.sign * (scores - scores[0])
        means, errors = gains.mean(axis=1), gains.std(axis=1) / np.sqrt(gains.shape[1])
        clear = np.where((means >= CLEARLY * errors) & (means >= LEAST_GAIN), means, 0.0)
        return moves[int(clear.argmax())]

    def default(self, table: Table, question: Question) -> Move:
        """Return the move to play where looking ahead shows no difference."""
        if not self.bargains and self._is_offer(table, question):
            return next((move for move in question.answers if move.option == "no"), question.answers[0])
        if self.sign > 0:
            return judgement(table, self.bargains)
        if question.kind == VOTE:
            opposite = "vote:no" if judgement(table, bargains=False).id == "vote:yes" else "vote:yes"
            return next((move for move in question.answers if move.id == opposite), question.answers[0])
        if question.kind == PLAN:
            return question.answers[0]
        return min(question.answers, key=lambda move: printed_worth(table.game, question.seat, move))

    @staticmethod
    def _is_offer(table: Table, question: Question) -> bool:
        decision = table.schedule.decision_of(question.turn)
        return decision is not None and decision.kind == "deal"

    def candidates(self, table: Table, question: Question, default: Move) -> list[Move]:
        """Return the moves to compare with the default. Cards are taken one at a time, and amendments once a season."""
        if question.kind == PLAN or (not self.bargains and self._is_offer(table, question)):
            return []
        if question.kind == VOTE:
            found = [move for move in question.answers if move.id in ("vote:yes", "vote:no")]
            if self.bargains:
                found += [move for side in ("yes", "no") for move in best_offers(table, side)[:1]]
                is_first = not made_today(table.game, question.seat, int(question.turn.subject))
                found += [move for move in question.moves if is_first and move.id.startswith("demand:")][:1]
            return found
        card = default.facts.get("card")
        found = [move for move in question.answers if card is None or move.facts.get("card", card) == card]
        if question.kind == HAND and self.bargains and question.day.month % SEASON == 1:
            found += [move for move in proposals(table.game, question.seat) if move.category == "clause"]
        return found

    def scores(self, table: Table, move: Move, days: int) -> np.ndarray:
        """Return the seat's score in each future after a move, once `days` have passed for a card's result to arrive."""
        seat, each, found = open_question(table).seat, max(1, self.rollouts // self.copies), []
        for sample in range(self.copies):
            trial = table.clone(blind=True, sample=sample)
            game, key = trial.game, fork_rng_key(trial.game.setup.seed, 0, table.game.day, "search")
            # A move that the blind copy refuses changes nothing there, which makes it equal to passing.
            if move.order is not None:
                game.give(move.order)
            elif (same := next((one for one in open_question(trial).answers if one.id == move.id), None)) is not None:
                same.make()
            game.pass_time(game.day + days + 1, answers=False)
            if game.is_over:
                found.append(np.full(each, game.score(seat)))
            else:
                rollouts = Rollouts(MaskedWorld(game.space, game.setting), game.names, key)
                found.append(SeatOdds(rollouts, trial, seat, each, self.years).run().scores())
        return np.concatenate(found)
