"""Decide which events are reported as notifications."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from sim.game.core.event_details import is_swallowed
from sim.game.session import Game
from sim.gui.game_reader import GameQueries
from sim.gui.headlines import headlines
from sim.gui.i18n import translate
from sim.gui.notification_rules import kinds_with_policy
from sim.report.events import COUNTED, ChronicleEvent
from sim.vocab import kinds
from sim.vocab.events import EVENTS

if TYPE_CHECKING:
    from sim.gui.app import App

BY_PERSON = kinds.DECIDERS[kinds.BY_PERSON]
TAKEN_UP = EVENTS[kinds.E_PROPOSAL_OPENED].name
INADMISSIBLE = EVENTS[kinds.E_INADMISSIBLE].name
MINISTERS_WORDS = {
    "yes": "Your ministers voted aye.", "no": "Your ministers voted nay.", "abstain": "Your ministers abstained.",
}  # fmt: skip
"""Messages for votes that ministers cast without asking the player."""


@dataclass
class Message:
    """A temporary notification."""

    text: str
    kind: str
    since: float


def mediation_words(whom: str, has_worked: bool) -> str:
    """Return the message for the result of a mediation."""
    if has_worked:
        return translate("{state} accepted your mediation: the fighting cools, and it owes you a favour.", state=whom)
    return translate("{state} listened but kept fighting. Your attempt will be remembered.", state=whom)


class NotificationState(GameQueries):
    """Extends `GameQueries` with the notifications that the player has been shown."""

    def __init__(self, app: "App", game: Game) -> None:
        super().__init__(app, game)
        self.messages: list[Message] = []

    def tell(self, text: str, kind: str = "info") -> None:
        """Show a temporary notification."""
        self.messages.append(Message(text, kind, self.app.now))
        self.messages = self.messages[-4:]

    def stops(self) -> tuple[str, ...]:
        """Return the event kinds that pause the game. A card game has none, as it pauses only for decisions."""
        return () if self.game.cabinet is not None else kinds_with_policy(self.app.settings.policies, "pause")

    def vote_message(self, event: ChronicleEvent) -> str:
        """Return a message on how ministers voted on a finished motion, or an empty string if the player voted."""
        if event.kind not in COUNTED or self.game.cabinet is None:
            return ""
        votes = (vote for ruling in self.game.rulings if ruling.serial == event.subject for vote in ruling.votes)
        mine = next((vote for vote in votes if vote.state == self.seat), None)
        if mine is None or mine.chosen_by == BY_PERSON or mine.choice not in MINISTERS_WORDS:
            return ""
        ruling = next(one for one in self.game.rulings if one.serial == event.subject)
        against = next((vote.state for vote in ruling.votes if vote.choice == "no" and vote.state != self.seat), None)
        blocked = translate("{state} said no.", state=self.state_name(against)) if against and not ruling.passed else ""
        return " ".join(filter(None, (blocked, translate(MINISTERS_WORDS[mine.choice]))))

    def note(self, events: list[ChronicleEvent], stopped: bool) -> None:
        """Show notifications for events set to notify and those that paused the game, limited to the last three."""
        for event in events:
            if event.kind == "mediated" and event.who == self.seat:
                self.tell(mediation_words(self.state_name(event.whom), event.detail == 1))
        policies = self.app.settings.policies
        noted = kinds_with_policy(policies, "note") + (self.stops() if stopped else ())
        if self.game.cabinet is not None:  # a card game does not pause when a war starts, so notify instead
            noted += tuple(kind for kind in kinds_with_policy(policies, "pause") if kind != TAKEN_UP)
        rungs = [one for one in events if one.kind == INADMISSIBLE]  # of successive rejections, show only the last
        told = [one for one in self.headlines(events) if one.kind in noted and one not in rungs[:-1]]
        for event in told[-3:]:
            self.tell(". ".join(filter(None, (event.text, self.vote_message(event)))), event.lane)

    def headlines(self, events: list[ChronicleEvent]) -> list[ChronicleEvent]:
        """Return the events of whole days that are news to the player, each told once."""
        told = headlines(events, self.game.scenario, self.game.names, self.seat)
        return [one for one in told if not self.is_nobodys(one)]

    def is_nobodys(self, event: ChronicleEvent) -> bool:
        """Return whether an event is not news: a fight absorbed by a larger one of the same states, or an outsider's appeal."""
        if event.kind == INADMISSIBLE:
            return event.who not in (self.seat, *self.snapshot.members())
        return is_swallowed(event)
