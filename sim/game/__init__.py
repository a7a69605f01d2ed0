"""The headless game: human and AI players, rewinding, forecasts, saves and scoring."""

from typing import TYPE_CHECKING

from sim._public import export_lazily

if TYPE_CHECKING:  # for editors and type checkers
    from sim.game.core.failure import SimulationError
    from sim.game.review.card_contradictions import contradictions
    from sim.game.session import A_FAULT, AN_ANSWER, AN_EVENT, AT_THE_DAY, THE_END, AdvanceResult, Game, Order, next_month
    from sim.game.storage.autosaves import autosave
    from sim.game.storage.saves import ENDING, Replayed, SaveError, SaveInfo, info, listing, load, replay, save
    from sim.game.turns.baselines import RandomPlayer, autopilot, judgement, planner
    from sim.game.turns.kinds.listing import KINDS
    from sim.game.turns.questions import ExpiredQuestion, IllegalMove, Move, Question
    from sim.game.turns.search import Search
    from sim.game.turns.table import Table

__getattr__, __dir__, __all__ = export_lazily(__name__)
