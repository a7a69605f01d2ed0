"""Text and icons for battles: locations, tasks, orders and commanders' comments."""

from sim.gui.i18n import translate, translate_plural
from sim.gui.number_format import format_number

PLACE_ICONS = {
    "capital": "landmark", "city": "building-2", "town": "building", "villages": "house", "airport": "plane-landing",
    "port": "anchor", "crossing": "route", "corridor": "route", "pass": "mountain", "valley": "mountain", "dam": "zap",
    "bridge": "route", "road": "truck", "depot": "package", "pipeline": "fuel", "television": "radio-tower",
    "government_quarter": "landmark", "water_intake": "droplets", "barracks": "tent",
}  # fmt: skip
PLACE_MEANINGS = {
    "capital": "the seat of government", "city": "a large population", "town": "a town and its people",
    "villages": "villages and fields", "airport": "the runway", "port": "the harbour", "crossing": "the border crossing",
    "corridor": "the only road", "pass": "high ground, easily held", "valley": "steep, easily held", "dam": "power and water",
    "bridge": "the only bridge", "road": "the main road", "depot": "arms and fuel", "pipeline": "winter heating",
    "television": "broadcasting", "government_quarter": "the ministries", "water_intake": "water for the fields",
    "barracks": "the armoury",
}  # fmt: skip
"""What each kind of place is good for."""

STATUS_LOOKS = (("x", "danger"), ("swords", "gold"), ("check", "good"))
"""The icon and colour of each location status, from the player's side."""
STATUS_WORDS = ("lost", "contested", "held")
THEIR_WORDS = ("theirs", "contested", "ours")
"""Status labels from the challenger's point of view."""

TASK_WORDS = {
    "rest": "rests", "guard": "guards", "patrol": "patrols", "separate": "separates the sides", "assault": "attacks",
    "evacuate": "evacuates people", "relief": "helps people", "train": "trains others",
}  # fmt: skip
TASK_TITLES = {
    "guard": "Guard", "patrol": "Patrol", "assault": "Attack", "evacuate": "Evacuate", "relief": "Relief",
    "separate": "Separate", "train": "Train",
}  # fmt: skip
"""Task titles in the order of their number keys. A task has the same key for every unit."""
TASK_ICONS = {
    "rest": "moon", "guard": "shield", "patrol": "route", "separate": "split", "assault": "swords", "evacuate": "door-open",
    "relief": "heart-pulse", "train": "graduation-cap",
}  # fmt: skip

ORDERS = ("assign", "move", "task", "reinforce", "home", "talks", "plan")
"""The orders, by their keys from 1. Only the defender of a front has the last."""
ORDER_ICONS = ("users", "route", "clipboard-list", "plus", "undo-2", "message-square", "swords")
ORDER_TITLES = {
    "assign": "Assign", "move": "Move", "task": "Set a task", "reinforce": "Reinforce", "home": "Bring home",
    "talks": "Offer talks", "plan": "Plan",
}  # fmt: skip
ORDER_MEANINGS = {
    "assign": "a brigade for 1 influence", "move": "to another place", "task": "guard, patrol, attack",
    "reinforce": "call up reserves",
    "home": "while you still can", "talks": "no attacks meanwhile", "plan": "fight forward or fall back",
}  # fmt: skip
PLAN_TITLES = {"fight_forward": "Fight forward", "fall_back": "Fall back"}
PLAN_ICONS = {"fight_forward": "shield", "fall_back": "undo-2"}


def format_troops(men: float) -> str:
    """Format a troop count, rounded as in a field report."""
    step = 1000 if men >= 20_000 else 100 if men >= 1000 else 10
    return f"{format_number(max(step, round(men / step) * step))}" if men > 0 else "0"


def turn_words(days: int) -> str:
    """The time of a turn, as a heading."""
    return translate("Tonight") if days == 1 else translate("This week") if days == 7 else translate("The next four weeks")


def begin_words(days: int) -> str:
    """Return the label of the button that starts a turn."""
    return (
        translate("Start the night") if days == 1 else translate("Start the week") if days == 7 else translate("Start the month")
    )


def morning_words(place: str, days: int) -> str:
    """Return the heading for a location's status after the turn."""
    return translate("{place} by morning", place=place) if days == 1 else translate("{place} after that", place=place)


def commander_words(ready: float, lost: float, arrives: int, is_threatened: bool) -> str:
    """Return a commander's one-line comment on the unit's condition."""
    if arrives > 0:
        return translate_plural("“We are there in a day.”", "“We are there in {n} days.”", arrives)
    if lost >= 0.1:
        return translate("“One man in ten is missing this morning.”")
    if ready < 0.5:
        return translate("“We can hold. We cannot attack without sleep.”")
    if is_threatened:
        return translate("“We can see their fires from here.”")
    if ready >= 0.85:
        return translate("“Rested and fed. Say where.”")
    return translate("“Another night, and we could attack.”")


def status_label(status: int, is_challenger: bool) -> str:
    """Return the label of a location's status for the player (0 lost, 2 held)."""
    return translate((THEIR_WORDS if is_challenger else STATUS_WORDS)[status])
