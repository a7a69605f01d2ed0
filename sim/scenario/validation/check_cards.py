"""Check that each card has at most one trigger, and the keys that go with it."""

from sim.rules.vocab.cards import ASKED
from sim.scenario.models.cards import CardEntry
from sim.scenario.models.triggers import RateEntry
from sim.scenario.validation.context import ValidationContext


def check_card_triggers(review: ValidationContext) -> None:
    """Report triggers that exclude each other, and a delay or cooldown that has nothing to count from."""
    for name, card in review.scenario.cards.items():
        path = "cards", name
        if card.is_triggered:
            _check_one_trigger(review, name, card)
        if card.delay and card.on is None and not isinstance(card.after, str):
            message = "a delay counts from `on` or from an event under `after`, and this card has neither"
            review.error("conflicting-key", (*path, "delay"), message, "remove it")
        if card.cooldown and not card.is_triggered and (card.is_by_itself or name.startswith(ASKED)):
            review.warn("conflicting-key", (*path, "cooldown"), "it has no effect on a card that comes this way", "remove it")
        elif card.cooldown and card.once:
            review.warn(
                "conflicting-key", (*path, "cooldown"), "the card comes only once", "write `once: false` to let it repeat"
            )


def _check_one_trigger(review: ValidationContext, name: str, card: CardEntry) -> None:
    given = {
        "at": card.comes, "after_fight": card.after_fight or None, "after": card.after, "on": card.on, "hazard": card.hazard,
        "when": card.trigger,
    }  # fmt: skip
    *others, last = (key for key, value in given.items() if value is not None)
    remedy = "write its condition under `if`" if last == "when" else "remove it"
    if name.startswith(ASKED):
        message = f"`{last}` is a trigger, but a card named {ASKED}… comes with its decision"
    elif others == ["hazard"] and isinstance(card.hazard, RateEntry) and card.hazard.condition is not None:
        message, remedy = "the condition of a hazard is written once", "move this one to the hazard's `if`"
    elif others and others != ["hazard"]:
        message = f"`{last}` is a second trigger beside `{others[0]}`"
    else:
        return
    review.error("conflicting-key", ("cards", name, last), message, remedy, at_key=True)
