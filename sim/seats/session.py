"""A game as a text player sees it: one view per seat, with news, switches for numbers and names, and counts of illegal moves."""

import json
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any, Literal, NamedTuple

from sim.game.core.failure import Failure
from sim.game.turns.bargain_wording import describe_visits
from sim.game.turns.baselines import best_offers
from sim.game.turns.finance_moves import explain_refused_move
from sim.game.turns.questions import FORECASTS, PASS, VOTE, Description, IllegalMove, Move, Question
from sim.game.turns.saved_schedule import read_note
from sim.game.turns.situation import situation
from sim.game.turns.table import Table
from sim.game.view.calendar import Calendar
from sim.game.view.council import Council
from sim.game.view.finances import Finances
from sim.game.view.law import Law
from sim.scenario.errors import quote
from sim.seats import briefing, explanation
from sim.seats.law import describe_law
from sim.seats.masking import Mask, require_maskable
from sim.seats.news import cursor_now, news
from sim.seats.records import LONGEST_MESSAGE, MOST_MESSAGES, NOTE, Counts, Message, SeatRecord, SessionRecord
from sim.utils.language.translation import translate, translate_message

Names = Literal["real", "masked"]
STRIKES = 2
"""The illegal moves in a row after which a seat passes."""
MEMBERS_LISTED = 6
"""The most computer states whose offers a view lists unasked. A council of 30 has some 400 offers."""
OFFERS_LISTED = 3
"""The most offers that a view lists unasked to a seat that follows a calendar."""


class SeatError(ValueError):
    """A request that cannot be met. Nothing has changed, and the message is fit for the player to read."""


class View(NamedTuple):
    """What one seat is shown, as text and as JSON data. With masked names, every field is masked.

    Attributes:
        moves: The ids of the moves in the text; empty unless it shows a question.
    """

    seat: str
    text: str
    facts: dict[str, Any]
    moves: tuple[str, ...] = ()


class Played(NamedTuple):
    """The result of `SeatSession.play`.

    Attributes:
        is_legal: Whether the move was made.
        text: Why it was not, with the legal moves; "" if it was.
        legal: The ids of the moves that are still open after an illegal one.
        has_passed: Whether this illegal move was the second in a row, so that the seat has passed.
    """

    is_legal: bool
    text: str = ""
    legal: tuple[str, ...] = ()
    has_passed: bool = False


class SeatSession:
    """Shows a table's questions to text players and takes their moves.

    Methods take a `seat` as the player knows it, so masked if names are. It defaults to the seat whose turn it is. They raise
    `SeatError` for an unknown one.

    Attributes:
        mask: The replacements of names, or None.
    """

    def __init__(self, table: Table, numbers: bool = True, names: Names = "real", language: str | None = None) -> None:
        """Attach to a table. A loaded game continues its messages, counts and news.

        Args:
            numbers: Whether to show printed effects and chances. Meters and prices are always shown.
            names: "masked" replaces the names of states, places and people, and the years. It needs English.
            language: Switch the table to this language, such as "ru". A new table's is English.

        Raises:
            ValueError: `names` or `language` is unknown, they do not go together, or the game has no player.
            SaveError: The record of an earlier session is damaged.
        """
        if names not in ("real", "masked"):
            raise ValueError(f'names must be "real" or "masked", not {names!r}')
        self.table, self.game, self.numbers = table, table.game, numbers
        if not self.game.seats.people:
            raise ValueError("this game has only spectators, so there is no seat to play")
        if names == "masked":
            require_maskable(language or self.language)
        table.set_language(language or self.language)
        self.mask = Mask(self.game) if names == "masked" else None
        self.record = read_note(self.game, NOTE, SessionRecord) or SessionRecord()
        for seat in self.game.seats.people:
            if seat not in self.record.seats or self.record.seats[seat].read.events > self.game.seen_events:
                self.record.seats[seat] = SeatRecord(read=cursor_now(self.game, seat, len(self.record.messages)))

    @property
    def language(self) -> str:
        """The language of all texts. Keys, ids and numbers are the same in every language."""
        return self.game.names.language

    @property
    def seats(self) -> tuple[str, ...]:
        """All seats of the game, including those that are out."""
        return tuple(map(self._id, self.game.seats.people))

    @property
    def turn(self) -> str | None:
        """The seat that is asked, or None when the game is over."""
        question = self.table.advance()
        return None if question is None else self._id(question.seat)

    @property
    def is_over(self) -> bool:
        """Whether no question is left, also after a failure of the simulation."""
        return self.table.advance() is None

    @property
    def failure(self) -> Failure | None:
        """The error that has stopped the simulation, or None. Views then report it in place of a result."""
        self.table.advance()
        return self.game.failure

    def counts(self, seat: str | None = None) -> Counts:
        """Return a seat's legal and illegal moves, its forced passes and the characters that it was given."""
        return self.record.seats[self._seat(seat)].counts

    def score(self, seat: str | None = None) -> float:
        """Return a seat's score so far, from 0 to 100. Raises SimulationError if the simulation has failed."""
        return self.table.score(self._seat(seat))

    def briefing(self, seat: str | None = None) -> View:
        """Return the story of the start and the rules of play."""
        who = self._seat(seat)
        return self._deliver(who, Description(briefing.briefing(self.game, who, self.numbers), {}))

    def view(self, seat: str | None = None, initiatives: bool = False) -> View:
        """Return a seat's news, messages, situation and question, or its result once its game is over.

        The news covers the time since the view before its last move, so looking twice shows the same.

        Args:
            initiatives: List every legal move: also those that are open at any time, such as tabling a motion or giving aid,
                and in a large council the offers to all members.
        """
        who, game, question = self._seat(seat), self.game, self.table.advance()
        record = self.record.seats[who]
        items = news(game, who, record.read, self.numbers)
        lines = [translate("News:", self.language), *(f"- {item['day']} {item['text']}" for item in items)] if items else []
        facts: dict[str, Any] = {"day": game.today.isoformat(), "news": items}
        moves: tuple[Move, ...] = ()
        if question is None or game.is_out(who):
            parts = [briefing.outcome(game, who)]
        elif question.seat != who:
            waiting = translate("It is the turn of {seat}.", self.language, seat=question.seat)
            parts = [self._switched(situation(game, who)), Description(waiting, {})]
        else:
            listed, others = (question.moves, question.initiatives) if initiatives else (short_list(self.table, question), ())
            moves = (*listed, *others)
            parts = [
                self._switched(question.describe_seat()),
                self._switched(question.matter),
                self._listing(question, listed, others),
            ]
            if self.numbers and question.stakes:
                parts.insert(-1, Description(question.stakes, {}))
        for part in parts:
            lines.append(part.text)
            facts |= part.facts
        unread = self.record.messages[record.read.messages :]
        messages = [one for one in unread if one.sender != who and one.to in (who, None)]
        record.shown = cursor_now(game, who, len(self.record.messages))
        return self._deliver(who, Description("\n".join(lines), facts), moves, messages)

    def play(self, move: str, seat: str | None = None) -> Played:
        """Play a move by its id. An illegal one changes nothing and is counted; after the second in a row the seat passes.

        Raises:
            SeatError: The game is over or has failed, or it is another seat's turn.
        """
        who, question = self._seat(seat), self.table.advance()
        if question is None:
            if (failure := self.failure) is not None:
                raise SeatError(self._text(translate_message(failure.text, self.language)))
            raise SeatError(translate("the game is over, so no move can be played", self.language))
        if question.seat != who:
            raise SeatError(
                translate("it is the turn of {turn}, not of {seat}", self.language, turn=self.turn, seat=self._id(who))
            )
        record, id = self.record.seats[who], move.strip() if self.mask is None else self.mask.unmask(move.strip())
        if id is None or question.move(id) is None:
            return self._reject(question, move, id)
        try:
            self._make(record, id)
        except IllegalMove as refused:  # the move was listed, so this is not the player's mistake
            return self._not_played(who, move, self._text(refused.reason), refused.legal)
        record.counts.moves += 1
        return Played(True)

    def law(self, organisation: str | None = None, seat: str | None = None) -> View:
        """Return a charter as it stands today, by default that of the scenario's main organisation.

        Raises:
            SeatError: There is no such organisation today.
        """
        who = self._seat(seat)
        law = Law(self.game, who)
        known = {self._id(id): id for id in law.organisations()}
        wanted = organisation or self._id(self.game.names.organisations[self.game.snapshot.focus])
        if wanted not in known:
            values = {"id": quote(wanted), "known": ", ".join(known) or translate("none", self.language)}
            raise SeatError(translate("there is no organisation {id} today; there are: {known}", self.language, **values))
        return self._deliver(who, describe_law(law, known[wanted]))

    def explain(self, motion: int | None = None, seat: str | None = None) -> View:
        """Explain a pending or decided motion with each member's motives; by default the one put to the vote, else the latest.

        Raises:
            SeatError: There is no such motion.
        """
        who, question, known = self._seat(seat), self.table.advance(), explanation.known_motions(self.game)
        if not known:
            raise SeatError(translate("there has been no motion in this game yet", self.language))
        if motion is None:
            is_voting = question is not None and (question.seat, question.kind) == (who, VOTE)
            motion = int(question.turn.subject) if question is not None and is_voting else known[-1]
        if motion not in known:
            latest = ", ".join(map(str, known[-10:]))
            raise SeatError(translate("there is no motion {n}; the latest are {latest}", self.language, n=motion, latest=latest))
        return self._deliver(who, explanation.explain(self.game, who, motion, self.numbers))

    def say(self, text: str, to: str | None = None, seat: str | None = None) -> View:
        """Pass free text to another seat, or to all. It is kept in the save, is not masked, and never affects the model.

        Raises:
            SeatError: The text is empty or too long, `to` is not another player, or the game has too many messages.
        """
        who, language, length = self._seat(seat), self.language, len(text.strip())
        to = to and self._id_for(to)
        others = {self._id(one): one for one in self.game.seats.people if one != who}
        if to is not None and to not in others:
            players = translate(
                "the other players are {seats}" if others else "there is no other player", language, seats=", ".join(others)
            )
            refusal = translate("{to} cannot read messages: {players}.", language, to=quote(to), players=players)
            raise SeatError(f"{refusal} {translate('Computer states respond only to moves, such as offers', language)}")
        if not 0 < length <= LONGEST_MESSAGE:
            raise SeatError(
                translate("a message has 1 to {most:,} characters, not {n:,}", language, most=LONGEST_MESSAGE, n=length)
            )
        if len(self.record.messages) >= MOST_MESSAGES:
            raise SeatError(translate("this game has {n:,} messages, which is the limit", language, n=MOST_MESSAGES))
        text = text.strip().encode(errors="replace").decode()  # JSON can carry half a surrogate pair, which no file can hold
        self.record.messages.append(Message(day=self.game.today, sender=who, to=others.get(to or ""), text=text))
        readers = [others[to]] if to is not None else [*others.values()]
        receipt = translate("Sent to {seats}.", language, seats=", ".join(readers))
        unread = translate("Recorded in the save. There is no other player to read it.", language)
        return self._deliver(who, Description(receipt if readers else unread, {"to": readers}))

    def save(self, path: str | Path, title: str = "", number: int | None = None) -> Path:
        """Write an ordinary save that also holds the messages and counts. The arguments and errors are those of `Table.save`."""
        self.game.notes[NOTE] = self.record.model_dump(mode="json")
        return self.table.save(path, title, number)

    def _seat(self, seat: str | None) -> str:
        """Return the real id of a seat."""
        people, question = self.game.seats.people, self.table.advance()
        if seat is None:
            return people[0] if question is None else question.seat
        if (seat := self._id_for(seat)) not in self.seats:
            seats = ", ".join(self.seats)
            raise SeatError(translate("there is no seat {id}; the seats are {seats}", self.language, id=quote(seat), seats=seats))
        return people[self.seats.index(seat)]

    def _id_for(self, word: str) -> str:
        """Return the id for a seat's name, or else the word. A masked game takes no names: a right guess would unmask it."""
        try:
            return self.game.names.state_id(word) if self.mask is None else word
        except ValueError as error:
            raise SeatError(str(error)) from None

    def _id(self, id: str) -> str:
        return id if self.mask is None else self.mask.move_id(id)

    def _text(self, text: str) -> str:
        return text if self.mask is None else self.mask.text(text)

    def _switched(self, described: Description) -> Description:
        """Apply the switch `numbers`."""
        return described if self.numbers else Description(described.plain, without_forecasts(described.facts))

    def _listing(self, question: Question, listed: Sequence[Move], initiatives: Sequence[Move]) -> Description:
        """Describe some of a question's moves and initiatives."""
        lines, entries, language = [], [], self.language
        for title, moves in ((translate("Moves:", language), listed), (translate("Initiatives:", language), initiatives)):
            lines += [title] if moves else []
            for move in moves:
                text, facts, _ = self._switched(move.description)
                lines.append(f"- {move.id}: {text}")
                hidden = ("acceptance",) if facts.get("to_player") else ()  # it would be the answer of that player's ministers
                shown = {key: value for key, value in facts.items() if key not in hidden}
                entries.append({"id": move.id, "category": move.category, "text": text, **shown})
        if initiatives or question.kind == VOTE:
            lines += [translate_message(line, language) for line in describe_visits(Council(self.game, question.seat))]
        unlisted = len(question.moves) - len(listed)
        if unlisted and Calendar(self.game, question.seat).exists:
            lines.append(translate("Further ways to bargain, listed with the initiatives: {n}.", language, n=unlisted))
        elif unlisted:
            lines.append(
                translate(
                    "{n} more moves lobby or make offers to members that are likelier to vote yes. They are legal too.",
                    language,
                    n=unlisted,
                )
            )
        return Description("\n".join(lines), {"kind": question.kind, "moves": entries, "unlisted": unlisted})

    def _deliver(self, seat: str, shown: Description, moves: Iterable[Move] = (), messages: Iterable[Message] = ()) -> View:
        """Mask a description, put the messages in front of it, and count its characters."""
        if self.mask is not None:
            require_maskable(self.language)  # the table's may have been changed since
        facts = dict(shown.facts if self.mask is None else self.mask.data(shown.facts))
        said = [{"day": self._text(f"{one.day}"), "from": self._id(one.sender), "text": one.text} for one in messages]
        # Quoting keeps a message on one line, so that another player cannot imitate the game's own text.
        heads = (translate("Message from {seat} ({day}):", self.language, seat=one["from"], day=one["day"]) for one in said)
        lines = [f"{head} {json.dumps(one['text'], ensure_ascii=False)}" for head, one in zip(heads, said, strict=True)]
        text = "\n".join([*lines, self._text(shown.text)])
        self.record.seats[seat].counts.characters += len(text)
        return View(self._id(seat), text, facts | ({"messages": said} if said else {}), tuple(self._id(one.id) for one in moves))

    def _make(self, record: SeatRecord, id: str) -> None:
        """Play a legal move, after which the seat's news begins where its last view ended."""
        self.table.play(id)
        record.read, record.illegal_in_a_row = record.shown or record.read, 0

    def _reject(self, question: Question, move: str, id: str | None) -> Played:
        """Count an illegal move, and pass if it is the second in a row. `id` is the move with its real names, if it has any."""
        record = self.record.seats[question.seat]
        record.counts.illegal += 1
        record.illegal_in_a_row += 1
        refusal, language = explain_refused_move(Finances(self.game, question.seat), id), self.language
        why = self._text(translate_message(refusal, language)) if refusal else translate("it is not a legal move", language)
        if record.illegal_in_a_row < STRIKES:
            reason = translate("{why}. Nothing has changed, but another illegal move will count as a pass", language, why=why)
            return self._not_played(question.seat, move, reason, [one.id for one in short_list(self.table, question)])
        self._make(record, PASS)
        record.counts.forced_passes += 1
        reason = translate("{why}. That was the second in a row, so you have passed", language, why=why)
        return self._not_played(question.seat, move, reason, ())._replace(has_passed=True)

    def _not_played(self, seat: str, move: str, reason: str, legal: Iterable[str]) -> Played:
        ids = tuple(map(self._id, legal))
        text = translate("{move} was not played: {reason}.", self.language, move=quote(move), reason=reason)
        text += f" {translate('Legal moves: {moves}', self.language, moves=', '.join(ids))}" if ids else ""
        self.record.seats[seat].counts.characters += len(text)
        return Played(False, text, ids)


def short_list(table: Table, question: Question) -> tuple[Move, ...]:
    """Return a question's moves, with lobbying and offers only for other players and the members least likely to vote yes.

    A seat that follows a calendar wins votes by its pledges. It is shown only the best offers, and only for its own motions.
    """
    if question.kind != VOTE:
        return question.moves
    if Calendar(table.game, question.seat).exists:
        is_own = question.numbers["motion"]["proposer"] == question.seat
        return (*question.answers, *(best_offers(table, "yes")[:OFFERS_LISTED] if is_own else ()))
    leanings = question.numbers["motion"]["yes"]
    computers = sorted((state for state in leanings if state not in table.seats), key=leanings.get)
    skipped = computers[MEMBERS_LISTED:]
    return tuple(
        move
        for move in question.moves
        if move.order is None or move.order.kind not in ("offer", "lobby") or move.order.whom not in skipped
    )


def without_forecasts(data: Any) -> Any:
    """Return facts without their printed effects and chances (`FORECASTS`)."""
    if isinstance(data, Mapping):
        return {key: without_forecasts(value) for key, value in data.items() if key not in FORECASTS}
    return [without_forecasts(value) for value in data] if isinstance(data, list) else data
