"""A calendar's decisions and their answers, as a text seat reads them."""

from sim.game.turns.questions import Description
from sim.game.view.calendar import Calendar


def describe_answer(seen: Calendar, id: str) -> Description:
    """Describe an answer to a visit, a call or a summit."""
    answer = next(one for one in seen.answers() if one.id == id)
    entries = seen.entry.motions if answer.order.kind == "summit" else seen.entry.asks
    text = seen.say(entries[answer.subject].title) if answer.subject else answer.order.option
    return Description(text, {"chance": round(answer.passes, 3), "troops": round(answer.after.troops, 3)})
