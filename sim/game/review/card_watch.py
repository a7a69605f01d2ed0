"""Observe why a card does not come, on the days on which it could."""

from dataclasses import dataclass, field

from sim.game.cards import dealing
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.subjects import possible_subjects
from sim.rules.vocab.cards import asked_kind
from sim.scenario.bytecode.compile_cards import PRESUMES, TRIGGER
from sim.scenario.models.card_logic.card_conditions import split_condition
from sim.scenario.models.cards import CardEntry

REASONS = {
    "calendar": ("the calendar's crisis had always begun", "date it before the crisis"),
    "war": ("it is a peacetime or minor card, and there was always a war at home", "remove `peacetime` or `minor`"),
    "decision": (
        "an answer's `order` needs a decision that was never open on the first of a month",
        "give the card a trigger, such as `on` or `after`",
    ),
    "subject": ("no state could be its `whom` or its speaker", "name another state or role"),
    "trigger": ("its trigger's condition no longer held on the next day", "trigger it with `after` or `on`"),
    "guard": ("the parts of its `if` never held together", "loosen the condition"),
    "presumes": ("what it `presumes` never held", "loosen the condition"),
    "answers": ("none of its answers was possible", "review their `if`, and the crises and states that their effects name"),
    "chance": ("its conditions held at times, but chance or other cards kept it out", "raise its `rate`, or give it a trigger"),
}
"""The obstacles in the order in which the game tests them, each with its description and remedy."""


@dataclass
class CardWatch:
    """What has kept one card from coming, over several games.

    Attributes:
        obstacles: The keys of `REASONS` that were met.
        unmet: The parts of its guard that have never held, each as a card with only that part.
    """

    name: str
    card: CardEntry
    obstacles: set[str] = field(default_factory=set)
    unmet: dict[str, CardEntry] = field(init=False)

    def __post_init__(self) -> None:
        """Split the guard."""
        self.unmet = {one: self.card.model_copy(update={"when": one}) for one in split_condition(self.card.guard)}

    def observe(self, cabinet: Cabinet) -> None:
        """Note today's obstacles, if this is a day on which the card could come. The game is not changed."""
        if not self._is_due(cabinet):
            return
        if hindrance := cabinet.find_hindrance(self.name):
            self.obstacles.add(hindrance)
        else:
            self.obstacles |= {self._find_obstacle(cabinet, whom) for whom in possible_subjects(cabinet, self.name)} or {
                "subject"
            }

    def _is_due(self, cabinet: Cabinet) -> bool:
        if self.card.is_by_itself:
            return self.name in dealing.list_due(cabinet)
        kind = asked_kind(self.name)
        is_asked = any(one.kind == kind for one in cabinet.waiting()) if kind else cabinet.is_open
        return is_asked and dealing.in_time(self.card, cabinet.game.today)

    def _find_obstacle(self, cabinet: Cabinet, whom: str) -> str:
        script = cabinet.script
        self.unmet = {part: card for part, card in self.unmet.items() if not script.holds(self.name, whom, card=card)}
        for obstacle, key in (("subject", ("facts",)), ("trigger", TRIGGER), ("guard", ()), ("presumes", PRESUMES)):
            if not script.holds(self.name, whom, key):
                return obstacle
        return "chance" if cabinet.is_answerable(self.name, whom) else "answers"

    def explain(self) -> tuple[str, str]:
        """Return the reason and the remedy, by the occasion on which the card came nearest."""
        obstacle = next((key for key in reversed(REASONS) if key in self.obstacles), None)
        if obstacle is None:
            return self._explain_no_occasion()
        if asked_kind(self.name) and obstacle in ("decision", "chance"):
            return "its decision never had these options, or another card presented it", "review the `order` of its answers"
        if obstacle != "guard" or not self.unmet:
            return REASONS[obstacle]
        part = " ".join(next(iter(self.unmet)).split())
        if self.card.is_by_itself or asked_kind(self.name):
            return f"`{part}` never held on its day", REASONS[obstacle][1]
        remedy = "loosen the condition; if it holds only briefly, add a trigger such as `after: EVENT`"
        return f"`{part}` never held on the first of a month, when cards are dealt", remedy

    def _explain_no_occasion(self) -> tuple[str, str]:
        card = self.card
        period = " within its dates" if card.since or card.until else ""
        if card.follows is not None:
            return f"the answer to {card.follows.card} that it follows never came about", "check that this answer can be given"
        if card.after is not None:
            return f"the event {card.after} never happened in time", "`article4 explain` shows what the event waits for"
        if card.on is not None:
            return f"the hook {card.on.what} never matched{period}", "review its filters"
        if card.hazard is not None:
            return f"its hazard never came up{period}", "raise the rate, or loosen its condition"
        if card.trigger is not None:
            return f"`{card.trigger}` never held at a weekly check{period}", "loosen it; for a matter of days use `after` or `on`"
        if card.after_fight:
            return "no fight ended with allied troops in place", "check that the charter allows troops in the scenario's crises"
        if kind := asked_kind(self.name):
            return f"the government never faced a decision of the kind `{kind}`{period}", "add an event that leads to one"
        return "no game had a day for it within its dates", "date it earlier, or widen its dates"
