"""The requests that JSON lines and MCP share: start, look, play, law, explain, say and save."""

import threading
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Annotated, Any, NamedTuple

from pydantic import BaseModel, ConfigDict, Field, ValidationError

from sim.game.core.bookmarks import FIRST_DAY, HOUR, bookmarks_of
from sim.game.core.failure import Failure
from sim.game.core.setup import start_of
from sim.game.storage.save_file import SaveError
from sim.game.storage.saves import ENDING
from sim.game.turns.table import Table
from sim.scenario.errors import quote
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.seats.save_folder import GameFiles
from sim.seats.session import Names, SeatError, SeatSession, View
from sim.utils.language.translation import ENGLISH, translate

VERSION = 2
"""The version of the protocol. Adding a request or a field does not change it."""
AUTOSAVE_SECONDS = 10.0
"""The least time between two automatic saves, which bounds what a killed process can lose."""

Seat = Annotated[str | None, Field(description="The seat that acts. Only needed with several; by default the one that is asked.")]


class Request(BaseModel):
    """The arguments of a request. The docstring of each subclass describes it to a language model."""

    model_config = ConfigDict(strict=True, extra="forbid")


class Start(Request):
    """Begin the game, and get the briefing and the first question. Call it once, without arguments unless it asks for them."""

    seats: list[str] | None = Field(None, description='The ids of the states to govern, such as ["KAZ"].')
    bookmark: str | None = Field(None, description="The id of the date at which to begin.")
    seed: int | None = Field(None, ge=0, description="The random seed.")
    restart: bool = Field(False, description="Give up the game in progress, which stays saved, and begin another.")


class Look(Request):
    """Show the news, your situation, the open question and its moves again. It changes nothing."""

    initiatives: bool = Field(
        False,
        description="List every legal move: also those that are open at any time (proposing a motion, aid, pressure, mediation, "
        "membership), and in a large council the offers to all members. Play them like any other.",
    )
    briefing: bool = Field(False, description="Also repeat the briefing and the rules of play.")
    seat: Seat = None


class Play(Request):
    """Make one move, and get the news and the next question. An illegal move changes nothing, but two in a row are a pass."""

    move: str = Field(description="The id of a listed move, such as `vote:yes` or `pass`.")
    seat: Seat = None


class Law(Request):
    """Read an organisation's charter as it stands today: its members, how it votes and what it may do."""

    organisation: str | None = Field(None, description="Its id; by default the scenario's main alliance.")
    seat: Seat = None


class Explain(Request):
    """Explain a pending or decided motion: how each member leans or voted, its motives, and what it wants in a deal."""

    motion: int | None = Field(None, description="Its number; by default the one that you are asked about, or else the latest.")
    seat: Seat = None


class Say(Request):
    """Send free text to other players. It binds nobody, and computer states do not read it: use offers for those."""

    text: str = Field(description="The message.")
    to: str | None = Field(None, description="The id of another seat; by default all of them.")
    seat: Seat = None


class Save(Request):
    """Keep a copy of the game at this question. The game is also saved automatically."""

    title: str = Field("", max_length=80, description="The name under which the copy is listed. It is not a file name.")


REQUESTS: dict[str, type[Request]] = {kind.__name__.lower(): kind for kind in (Start, Look, Play, Law, Explain, Say, Save)}


@dataclass(frozen=True)
class Options:
    """What the user has chosen. A client chooses only the seats, bookmark and seed, and only those that are left open here.

    Attributes:
        world: A scenario, or a save to resume.
        saves: The only folder in which files are written.
        ask: The kinds of question to put; by default those of `Table`, or of the save.
        language: The language of the game's texts. Descriptions of requests, and errors in their form, stay in English.
    """

    world: str
    saves: Path
    seats: tuple[str, ...] = ()
    bookmark: str | None = None
    seed: int | None = None
    length: str = HOUR
    ask: tuple[str, ...] | None = None
    numbers: bool = True
    names: Names = "real"
    language: str = ENGLISH

    @property
    def is_save(self) -> bool:
        """Whether `world` names a saved game."""
        return self.world.endswith(ENDING)

    def session(self) -> SeatSession:
        """Start or load the game. Raises ScenarioError or ValueError as `Table.start` and `Table.load` do."""
        if self.is_save:
            table = Table.load(self.world, self.ask)
        else:
            seed = 1 if self.seed is None else self.seed
            table = Table.start(self.world, self.seats, self.bookmark or FIRST_DAY, seed, self.ask or None, length=self.length)
        return SeatSession(table, self.numbers, self.names, self.language)


class Reply(NamedTuple):
    """The answer to a request: text for a language model, and further fields for a program."""

    text: str
    fields: Mapping[str, Any]
    error: str = ""
    """The kind of error, or "": `bad_request`, `refused`, `illegal_move`, `not_saved` or `simulation_failed`."""


class SeatServer:
    """Answers requests for one game at a time, and keeps it saved. It may be called from several threads."""

    def __init__(self, options: Options, notify: Callable[[str], None]) -> None:
        """Wait for `start`. `notify` reports saves and failures to the user, outside the protocol."""
        self.options, self._notify = options, notify
        self.session: SeatSession | None = None
        self.files: GameFiles | None = None
        self._lock, self._is_closed, self._saved_at = threading.Lock(), False, 0.0
        self._was_saved_on_close: bool | None = None

    def notify(self, message: str) -> None:
        """Report something to the user. A terminal that has been closed stops neither play nor saving."""
        with suppress(OSError):
            self._notify(message)

    def handle(self, name: str, arguments: Mapping[str, Any]) -> Reply:
        """Answer a request. Whatever a client can get wrong gives a reply with an `error`, and the game goes on."""
        if name not in REQUESTS:
            return Reply(f"there is no request {quote(name)}; the requests are {', '.join(REQUESTS)}", {}, "bad_request")
        try:
            request = REQUESTS[name].model_validate(arguments)
        except ValidationError as error:
            first, known = error.errors(include_url=False, include_input=False)[0], ", ".join(REQUESTS[name].model_fields)
            where = ".".join(map(str, first["loc"]))
            return Reply(f"{name}: {quote(where)}: {first['msg'].lower()}; its arguments are {known}", {}, "bad_request")
        with self._lock:
            try:
                if self._is_closed:
                    raise SeatError(translate("the server is shutting down", self.options.language))
                return self._start(request) if isinstance(request, Start) else self._answer(request)
            except SeatError as error:
                return Reply(str(error), {}, "refused")
            except SaveError as error:
                return Reply(str(error), {}, "not_saved")

    @property
    def failure(self) -> Failure | None:
        """The error that has stopped the simulation of the current game, or None."""
        return None if self.session is None else self.session.game.failure

    def close(self) -> bool:
        """Wait for the request in progress, save the game and refuse further requests. Return False if saving failed."""
        self._is_closed = True
        with self._lock:
            if self._was_saved_on_close is None:  # a hang-up closes twice: by its signal, and by the end of input
                self._was_saved_on_close = self._autosave()
                if self.files is not None and self._was_saved_on_close:
                    self.notify(f"The game is saved as {self.files.main}")
            return self._was_saved_on_close

    def _start(self, request: Start) -> Reply:
        if self.session is not None and not self.session.is_over and not request.restart:
            raise SeatError(
                translate(
                    "a game is in progress: `look` shows its question, and `start` with `restart` gives it up",
                    self.options.language,
                )
            )
        options = self._chosen(request)
        try:
            session = options.session()
        except ValueError as error:
            raise SeatError(str(error)) from None
        if self.session is not None and self.files is not None:
            self.files.save(self.session)
        self.files = GameFiles.claim(options.saves, session)
        self.session, self._saved_at = session, time.monotonic()
        self.notify(f"The game is kept in {self.files.main}")
        reply = self._reply(session, session.view(), session.briefing().text)
        return reply._replace(fields={**reply.fields, "protocol": VERSION, "seats": session.seats})

    def _chosen(self, request: Start) -> Options:
        """Return the user's options, completed by the client's. Raises SeatError if they conflict or name no seat."""
        options = self.options
        given: dict[str, Any] = {"seats": tuple(request.seats or ()) or None, "bookmark": request.bookmark, "seed": request.seed}
        if request.seats and options.seats and options.names != "masked" and given["seats"] != options.seats:
            state_id = start_of(options.world, (), "scripted", False).names.state_id
            if [*map(state_id, request.seats)] == [*map(state_id, options.seats)]:
                given["seats"] = options.seats
        for name, value in given.items():
            is_hidden = options.names == "masked" and name != "seed"  # accepting a right guess would reveal it
            is_fixed = getattr(options, name) not in (None, (), value)
            if value is not None and (options.is_save or is_hidden or is_fixed):
                raise SeatError(translate("the user has fixed `{name}` for this game: leave it out", options.language, name=name))
        options = replace(options, **{name: value for name, value in given.items() if value is not None})
        if not options.seats and not options.is_save:
            raise SeatError(
                f"{translate('`start` needs `seats`, and may name a `bookmark`.', options.language)}\n{starts_of(options)}"
            )
        return options

    def _answer(self, request: Request) -> Reply:
        session, files = self.session, self.files
        if session is None or files is None:
            raise SeatError(translate("no game is open: call `start` first", self.options.language))
        match request:
            case Play():
                return self._play(session, request)
            case Look():
                before = session.briefing(request.seat).text if request.briefing else ""
                return self._reply(session, session.view(request.seat, request.initiatives), before)
            case Law():
                return self._reply(session, session.law(request.organisation, request.seat))
            case Explain():
                return self._reply(session, session.explain(request.motion, request.seat))
            case Say():
                said = session.say(request.text, request.to, request.seat)
                self._save_if_due(session)
                return self._reply(session, said)
        assert isinstance(request, Save)
        path = files.save_copy(session, request.title)
        return Reply(translate("Saved as {file}.", session.language, file=path.name), {"path": str(path)})

    def _play(self, session: SeatSession, request: Play) -> Reply:
        """Play a move. With a `seat`, the reply is that seat's view, so that no player is shown the next one's question."""
        if session.failure is not None:
            return self._reply(session, session.view(request.seat))
        seat = request.seat or session.turn
        played = session.play(request.move, request.seat)
        if played.is_legal or played.has_passed:
            reply = self._reply(session, session.view(request.seat), played.text)
            self._save_if_due(session)
        else:
            reply = self._reply(session, View(str(seat), played.text, {}, played.legal))
        if played.is_legal or reply.error:
            return reply
        return Reply(reply.text, {**reply.fields, "passed": played.has_passed}, "illegal_move")

    def _reply(self, session: SeatSession, view: View, before: str = "") -> Reply:
        fields = {"seat": view.seat, "turn": session.turn, "over": session.is_over, "moves": view.moves, "facts": view.facts}
        text = f"{before}\n\n{view.text}" if before else view.text
        error = "simulation_failed" if "failure" in view.facts else ""
        return Reply(text, {**fields, "counts": session.counts(view.seat).model_dump()}, error)

    def _save_if_due(self, session: SeatSession) -> None:
        if session.is_over or time.monotonic() - self._saved_at >= AUTOSAVE_SECONDS:
            self._autosave()

    def _autosave(self) -> bool:
        """Save the game if there is one. A failure is reported to the user and does not stop play."""
        self._saved_at = time.monotonic()
        try:
            if self.session is not None and self.files is not None:
                self.files.save(self.session)
        except SaveError as error:
            self.notify(f"error: {error}")
            return False
        return True


def bookmarks_in(world: str) -> dict[str, BookmarkEntry]:
    """Return a scenario's bookmarks by id. Raises ScenarioError if it is invalid."""
    return bookmarks_of(start_of(world, (), "scripted", False).scenario)


def starts_of(options: Options) -> str:
    """List a scenario's bookmarks with their dates and suggested seats. Raises ScenarioError if it is invalid."""
    scenario = start_of(options.world, (), "scripted", False).scenario
    marks = {id: mark for id, mark in bookmarks_of(scenario).items() if options.bookmark in (None, id)}
    language = options.language
    lines = [translate("Bookmarks, with the seats that have a story there:", language)]
    lines += [f"- {id} ({mark.day}): {', '.join(mark.seats) or translate('any state', language)}" for id, mark in marks.items()]
    return "\n".join([*lines, f"{translate('States:', language)} {', '.join(scenario.states)}."])
