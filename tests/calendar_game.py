"""A game of the small calendar in `rules/calendars/five.yaml`, with the readings that its tests need."""

from pathlib import Path

from sim.game.turns.table import Table
from sim.game.view.calendar import Calendar
from sim.rules.vocab import calendars

FIVE = str(Path(__file__).parent / "rules" / "calendars" / "five.yaml")
FIVE_WITH_CARDS = str(Path(FIVE).with_name("five_with_cards.yaml"))
ALLIES = ("ARD", "BOR", "DUN", "EST")
PLEDGE, RED_LINE, RIVAL = 2.8, 1.5, 0.8
WITH_RIVAL = f"parameters.calendar_rival={RIVAL}"
PHONE_ENTRY = "phone: {title: A price, text: Pay., paid: Paid., favour: Gladly., bill: {independence: 10}}"
WITH_NIGHT = ("calendar.last_night=Tomorrow.", f"calendar.allies={{ARD: {{sways: DUN, {PHONE_ENTRY}}}, BOR: {{{PHONE_ENTRY}}}}}")


def leans(**logits: float) -> str:
    """Return the override that gives allies their first stances. At 10 and -10 their votes are all but certain."""
    return "calendar.allies={" + ", ".join(f"{ally}: {{lean: {lean}}}" for ally, lean in logits.items()) + "}"


FRIENDS = leans(ARD=10, BOR=10, DUN=10, EST=10)
ENEMIES = leans(ARD=-10, BOR=-10, DUN=-10, EST=-10)


class Play:
    """Celia's game, from its first visit."""

    def __init__(self, *overrides: str, seed: int = 1) -> None:
        self.table = Table.start(FIVE, "CEL", "eve", seed=seed, ask=["decision"], overrides=overrides)
        self.game = self.table.game
        self.view = Calendar(self.game, "CEL")

    def reach(self, kind: str) -> "Play":
        """Pass until the calendar asks a decision of this kind."""
        while self.table.question is not None:
            decision = self.view.decision()
            if decision is not None and decision.kind == kind:
                return self
            self.table.play("pass")
        raise AssertionError(f"the game ended without a {kind}")

    def answer(self, *moves: str) -> "Play":
        """Play each move at the next decision of its kind."""
        for move in moves:
            self.reach(move.partition(":")[0]).table.play(move)
        return self

    def finish(self) -> "Play":
        """Pass to the end."""
        self.table.play_out(lambda _: "pass")
        return self

    def stances(self) -> dict[str, float]:
        """Return the stances on Celia that are not 0."""
        names, pairs = self.game.names, self.game.space.world.pairs
        stances = {ally: float(pairs["stance"][names.state(ally), names.state("CEL")]) for ally in ALLIES}
        return {ally: round(stance, 9) for ally, stance in stances.items() if abs(stance) > 1e-9}

    def statuses(self) -> dict[str, str]:
        """Return the status of every ask."""
        statuses = self.game.space.world.asks["status"].tolist()
        return {ask: calendars.ASK_STATUSES[status] for ask, status in zip(self.view.entry.asks, statuses, strict=True)}

    def flag(self, name: str) -> bool:
        """Return a flag of the scenario."""
        return bool(self.game.space.world.variables["value"][self.game.names.variable(name)])

    def moves(self) -> list[str]:
        """Return the ids of the answers to the open decision."""
        return [*self.view.orders()]

    def told(self) -> list[str]:
        """Return the text of every event so far."""
        return [event.text for event in self.game.events]
