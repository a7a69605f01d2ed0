"""The order of play: whose turn it is today, and how far time may pass before the next one."""

from collections.abc import Collection, Iterable, Iterator

from sim.game.battles.battle import next_turn
from sim.game.battles.calls import is_call
from sim.game.briefs.wars import has_choice
from sim.game.cards import dealing
from sim.game.core.bookmarks import HOUR
from sim.game.core.position import next_month
from sim.game.core.standing_orders import is_commanded, own_commands
from sim.game.diplomacy.available_orders import answer_order
from sim.game.session import AN_ANSWER, AT_THE_DAY, Game
from sim.game.turns.fights import Fights
from sim.game.turns.positions import answer_by_position
from sim.game.turns.questions import CARD, DECISION, FIGHT, HAND, KINDS, PLAN, TERMS, VOTE, WAR_KINDS, Turn
from sim.game.turns.relief import has_relief_to_choose
from sim.game.turns.votes import is_grave, is_routine_offer, is_worth_asking
from sim.game.turns.war_decisions import WarDecisions
from sim.game.turns.wars import awaits_contingents, awaits_vote, due_question, renew_offer
from sim.game.view.appeals import is_position
from sim.game.view.calendar import DECISIONS, Calendar
from sim.game.view.wars import Wars
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.layout import World
from sim.scenario.models.bookmarks import ADDED_CRISIS


class Schedule:
    """Decides who is asked what in a game. It remembers only which turns are closed, so it can be attached to any position."""

    def __init__(self, game: Game, ask: Collection[str] = KINDS) -> None:
        """Attach to a game. Kinds of turn that are not in `ask` are left to ministers and commanders.

        Raises:
            ValueError: A kind is not one of `KINDS` or `WAR_KINDS`.
        """
        if unknown := sorted(set(ask) - {*KINDS, *WAR_KINDS, PLAN}):
            raise ValueError(f"there is no kind of question {unknown[0]!r}; the kinds are {', '.join((*KINDS, *WAR_KINDS))}")
        self.game, self.ask = game, frozenset(ask)
        self.fights, self.wars = Fights(game), WarDecisions(game)
        self.closed: set[tuple[int, int, Turn]] = set()
        """The turns that need no more input, as (branch, day, turn)."""
        self.closings = 0
        """Counts the calls of `close`, for caches."""
        self.worth: dict[tuple[int, int, Turn], bool] = {}
        """Whether a vote is put to its player. It is decided once a day, so that lobbying cannot take the question away."""
        self.early: Turn | None = None
        """A card, a decision, a vote or a plan that its player wants to answer before it is due. It is put first."""
        calendar = game.scenario.calendar
        self.routine_until = 0 if calendar is not None and calendar.brigade is not None else NEVER
        """The last day on which routine is put. After it, a player takes one position on every appeal, ministers keep the
        routine votes and refuse offers for them, and a war asks only where an answer would gain something. A calendar of appeals
        never puts routine."""

    @property
    def seats(self) -> tuple[str, ...]:
        """The players who are still in office."""
        return tuple(seat for seat in self.game.seats.people if self.game.in_office(seat))

    @property
    def _is_lean(self) -> bool:
        return self.game.day > self.routine_until

    def _key(self, turn: Turn) -> tuple[int, int, Turn]:
        return self.game.branch.number, self.game.day, turn

    def close(self, turn: Turn, day: int | None = None) -> None:
        """Note that a turn needs no more input on `day`, by default today."""
        self.closed.add((self.game.branch.number, day or self.game.day, turn))
        self.closings += 1
        self.early = None if turn == self.early else self.early
        if turn.kind in WAR_KINDS:
            self.fights.asked.add(self._key(turn))
        if turn.kind == PLAN:
            self.wars.note_review(turn)
        if turn.kind == DECISION:  # it may be the answer to an offer, which the other player wants to know before voting
            for seat in self.seats:
                self.closed -= {
                    self._key(turn_of(one)) for one in self.game.waiting(seat) if one.kind == VOTE and seat != turn.seat
                }

    def is_closed(self, turn: Turn) -> bool:
        """Return whether a turn has been closed today."""
        return self._key(turn) in self.closed

    def next(self) -> Turn | None:
        """Return the first turn that waits today, or None. A fight's turn may still not need its player (`Fights`)."""
        return next(self.waiting(), None)

    def waiting(self) -> Iterator[Turn]:
        """Yield today's open turns: cards, then decisions, then votes, then wars, each in the order of the seats."""
        game = self.game
        if game.is_past or game.is_over:
            return
        seats = self.seats
        early, plans = self.early, self._plans(seats)
        if early is not None and (early.kind == CARD or self.decision_of(early) is not None):
            yield early
        yield from (turn for turn in plans if turn == early and self.wars.takes_orders(turn))
        if PLAN in self.ask and is_story_over(game):
            return
        yield from self._cards(seats)
        due = [one for seat in seats for one in game.waiting(seat) if one.deadline.toordinal() <= game.day]
        yield from self._decisions(sorted(due, key=lambda one: one.kind == VOTE))
        yield from self._war_questions(seats)
        yield from self.due_fights()
        yield from filter(self.wars.is_due, plans)

    def _plans(self, seats: tuple[str, ...]) -> list[Turn]:
        return [turn._replace(kind=PLAN) for turn in self.fights.of_players(seats)] if PLAN in self.ask else []

    def _cards(self, seats: tuple[str, ...]) -> Iterator[Turn]:
        cabinets = [self.game.cabinets[seat] for seat in seats if seat in self.game.cabinets]
        if HAND in self.ask:
            yield from (Turn(cabinet.state, HAND) for cabinet in cabinets if cabinet.is_open)
        for cabinet in cabinets if CARD in self.ask else ():
            log = cabinet.card_log
            unanswered = [name for name in log.hand if name not in log.settled and cabinet.cards[name].is_by_itself]
            for name in filter(None, (*unanswered, "" if self._main_war else dealing.called(cabinet))):
                if not self.is_closed(turn := Turn(cabinet.state, CARD, name)):
                    yield turn

    def _decisions(self, due: list[OpenDecision]) -> Iterator[Turn]:
        for decision in due:
            turn, cabinet = turn_of(decision), self.game.cabinets.get(str(decision.state))
            if turn.kind not in self.ask or self.is_closed(turn) or self._is_beside_main_war(decision):
                continue
            if is_call(self.game, decision) and (PLAN in self.ask or decision.kind == "price"):
                continue  # the window asks it as a question of the war, and a program's ministers answer a price
            if self.asks_relief(decision):
                yield turn
                continue
            if is_position(self.game, decision):
                yield turn
            if self._is_beside_calendar(decision):
                continue
            if self._is_lean and answer_by_position(self.game, decision) is not None:
                continue
            if self._is_lean and decision.kind in (VOTE, "deal"):
                if self._is_grave(decision):
                    yield turn
            elif cabinet is None or (self._is_put(turn) if turn.kind == VOTE else decision.kind not in cabinet.asked_on_cards()):
                yield turn

    @property
    def _main_war(self) -> int:
        """The serial of the only crisis that the window asks about in a what-if's shortest game, or 0."""
        is_story = PLAN in self.ask and (self.game.setup.bookmark, self.game.setup.length) == (ADDED_CRISIS, HOUR)
        return int(self.game.space.world.main_fight["crisis"].max(initial=0)) if is_story else 0

    def _is_beside_main_war(self, decision: OpenDecision) -> bool:
        return self._main_war > 0 and crisis_of(self.game, decision) not in (0, self._main_war)

    def asks_relief(self, decision: OpenDecision) -> bool:
        """Return whether a decision is put as the window's question on what to send to the main war."""
        is_open = {PLAN, DECISION} <= self.ask and not self.is_closed(turn_of(decision))
        return is_open and has_relief_to_choose(self.game, decision)

    def _is_grave(self, decision: OpenDecision) -> bool:
        """Return whether a vote, or an offer, is more than routine. An offer is if the vote that it would buy is."""
        seat, deal = str(decision.state), self.game.deal(decision.subject) if decision.kind != VOTE else None
        if self._is_beside_main_war(decision):
            return False
        if deal is not None and deal.get not in ("yes", "no"):
            return True
        if deal is not None and is_routine_offer(self.game, seat, decision.subject):
            return False
        if deal is not None and not any(self._is_open_vote(one, deal.subject) for one in self.game.waiting(seat)):
            return False
        key = self._key(Turn(seat, VOTE, decision.subject if deal is None else deal.subject))
        if key not in self.worth:
            self.worth[key] = not self._is_in_last_crisis(seat) and is_grave(self.game, seat, int(key[2].subject))
        return self.worth[key]

    def _is_open_vote(self, decision: OpenDecision, motion: int) -> bool:
        return (decision.kind, decision.subject) == (VOTE, motion) and answer_by_position(self.game, decision) is None

    def _is_beside_calendar(self, decision: OpenDecision) -> bool:
        """Return whether a decision is not one of a calendar's steps, while its seat prepares for the crisis."""
        calendar = Calendar(self.game, str(decision.state))
        return decision.kind not in (*DECISIONS, "own_help") and calendar.exists and calendar.stage == "open"

    def _is_put(self, vote: Turn) -> bool:
        key = self._key(vote)
        if key not in self.worth:
            self.worth[key] = not self._is_in_last_crisis(vote.seat) and is_worth_asking(self.game, vote.seat, int(vote.subject))
        return self.worth[key]

    def _is_in_last_crisis(self, seat: str) -> bool:
        """Return whether the crisis that ends a seat's calendar has begun. The time to bargain is then over."""
        calendar = Calendar(self.game, seat)
        return calendar.exists and calendar.stage == "crisis"

    def is_with_staff(self, seat: str, crisis: int) -> bool:
        """Return whether a seat is asked `WAR_KINDS` about a fight, instead of its turns."""
        if self.ask.isdisjoint(WAR_KINDS):
            return False
        return FIGHT not in self.ask or not is_commanded(self.game, crisis, seat)

    def _fights_with_staff(self, seats: tuple[str, ...]) -> Iterator[Turn]:
        return (turn for turn in self.fights.of_players(seats) if self.is_with_staff(turn.seat, int(turn.subject)))

    def _war_questions(self, seats: tuple[str, ...]) -> Iterator[Turn]:
        branch, today = self.game.branch.number, self.game.day
        for fight in self._fights_with_staff(seats):
            if self._is_delegated(fight):
                continue
            about = [fight._replace(kind=kind) for kind in WAR_KINDS]
            passed = [day for number, day, one in self.fights.asked if number == branch and day <= today and one in about]
            turn = due_question(self.game, fight, passed)
            if turn is not None and turn.kind == TERMS and self._is_lean and awaits_contingents(self.game, int(turn.subject)):
                continue
            if turn is not None and turn.kind in self.ask and self._has_choice(turn):
                yield turn
            elif turn is not None:
                self.close(turn)  # so that the other kind follows

    def _is_delegated(self, fight: Turn) -> bool:
        """Return whether a fight asks nothing today, because a what-if's story comes first."""
        game, serial = self.game, int(fight.subject)
        is_story = game.setup.bookmark == ADDED_CRISIS and game.is_in_story
        if not is_story or own_commands(game, serial, fight.seat):
            return False
        crises = game.space.world.crises
        is_other = not (crises["opened"][crises["serial"] == serial] == game.first_day).any()
        return is_other or game.day <= game.first_day + 1 or awaits_vote(game, serial)

    def _has_choice(self, turn: Turn) -> bool:
        key = self._key(turn)
        if self._is_lean and key not in self.worth:
            self.worth[key] = has_choice(Wars(self.game, turn.seat), turn.kind, int(turn.subject))
        return self.worth.get(key, True)

    def due_fights(self) -> Iterator[Turn]:
        """Yield the open turns of fights that are due today."""
        for turn in self.fights.of_players(self.seats) if FIGHT in self.ask else ():
            is_due = next_turn(self.game, int(turn.subject)) <= self.game.day and not self.is_closed(turn)
            if is_due and not self.is_with_staff(turn.seat, int(turn.subject)):
                yield turn

    def decision_of(self, turn: Turn) -> OpenDecision | None:
        """Return the open decision behind a decision or a vote, or None once it is answered."""
        return next((one for one in self.game.waiting(turn.seat) if turn_of(one) == turn), None)

    def card_of(self, turn: Turn) -> str:
        """Put the card that presents a turn into its seat's hand, and return its id; "" if the turn has no card."""
        cabinet = self.game.cabinets.get(turn.seat)
        if cabinet is not None and turn.kind == CARD:
            cabinet.put(str(turn.subject))
            return str(turn.subject)
        decision = self.decision_of(turn) if turn.kind == DECISION else None
        if cabinet is None or decision is None or decision == Wars(self.game, turn.seat).appeal() or self.asks_relief(decision):
            return ""
        if self._is_lean and decision != next(one for one in self.game.waiting(turn.seat) if one.kind == decision.kind):
            return ""  # the card would answer the earlier decision, which was left to ministers
        return cabinet.ask(decision)

    def pass_time(self, until: int, stop_for: Iterable[str] = ()) -> str:
        """Leave today's open turns to ministers, and advance to `until` or to the next day on which a turn waits.

        Returns:
            Why the clock stopped (`Game.advance`).
        """
        while True:
            why = self._stretch(until, stop_for)
            if why not in (AT_THE_DAY, AN_ANSWER) or self.next() is not None:
                return why
            if self.game.day >= until:
                return AT_THE_DAY

    def _stretch(self, until: int, stop_for: Iterable[str]) -> str:
        """Advance to `until`, or to the first day on which a turn may wait."""
        game, seats = self.game, self.seats
        cabinets = [game.cabinets[seat] for seat in seats if seat in game.cabinets]
        if game.cabinets and HAND in self.ask:
            until = min(until, next_month(game.day))
        if CARD in self.ask:
            until = min([until, *(dealing.next_call(cabinet) for cabinet in cabinets)])
        game.halted_on = game.day
        for decision in (one for seat in seats for one in game.waiting(seat)) if self._is_lean and not game.is_past else ():
            if self.asks_relief(decision) and decision.deadline > game.today:
                continue
            if (order := answer_by_position(game, decision)) is not None:
                game.give(order)
            elif decision.kind == "deal" and decision.deadline <= game.today and not self._is_grave(decision):
                game.give(answer_order(decision, "no"))  # or ministers might give the player's word unseen
        for fight in self._fights_with_staff(seats) if TERMS in self.ask and not game.is_past else ():
            renew_offer(game, fight)
        if seats and not self.ask.isdisjoint((FIGHT, *WAR_KINDS)):
            until = min(until, max(game.day + 1, self.fights.next_day(seats)))
        for turn in filter(self.wars.is_played, self._plans(seats)):
            until = min(until, max(game.day + 1, self.wars.next_day(turn)))

        def watch(world: World) -> object:
            is_triggered = CARD in self.ask and any(cabinet.triggered for cabinet in cabinets)
            return read_military_state(world), is_triggered and game.day

        return game.pass_time(until, stop_for, answers=not self.ask.isdisjoint((VOTE, DECISION)), watch=watch)


def crisis_of(game: Game, decision: OpenDecision) -> int:
    """Return the serial of the crisis that a decision is about, directly or through a motion, a force or an offer; or 0."""
    world, subject = game.space.world, game.deal(decision.subject).subject if decision.kind == "deal" else decision.subject
    if decision.kind in (VOTE, "contribute", "deal") and subject > 0:
        return max(int(rows["crisis"][rows["serial"] == subject].max(initial=0)) for rows in (world.proposals, world.deployments))
    is_consent = decision.kind == "consent" and decision.organisation is not None  # otherwise it is about a base
    return subject if is_consent or decision.kind in ("appeal", "escalate", "own_help", "price") else 0


def is_story_over(game: Game) -> bool:
    """Return whether a what-if's fight has ended in a game that lasts only until its goals are judged."""
    if (game.setup.bookmark, game.setup.length) != (ADDED_CRISIS, HOUR):
        return False
    return any(crisis > 0 and theatre_of(game.space, crisis) < 0 for crisis in game.space.world.main_fight["crisis"].tolist())


def read_military_state(world: World) -> tuple[bytes, ...]:
    """Return a key that changes when a fight or a card may become due: crises, fights, and where troops are."""
    columns = (
        world.crises["stage"],
        world.theatres["crisis"],
        world.formations["men"] > 0.0,
        world.states["troops_abroad"] > 0.0,
        world.deployments["serial"],
    )
    return tuple(column.tobytes() for column in columns)


def turn_of(decision: OpenDecision) -> Turn:
    """Return the turn that presents an open decision."""
    if decision.kind == VOTE:
        return Turn(str(decision.state), VOTE, decision.subject)
    return Turn(str(decision.state), DECISION, decision.serial)
