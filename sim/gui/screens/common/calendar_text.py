"""Names and explanations of a calendar's outcomes, steps and bills."""

from sim.game.view.calendar import Calendar, Step
from sim.game.view.calendar_records import ENOUGH
from sim.gui.date_format import short_day
from sim.gui.i18n import translate
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.screens.common.calendar_readings import Readings
from sim.gui.screens.common.icons import signed
from sim.vocab.number_format import percent

UNKNOWN = "…"
"""Stands for a forecast that has not arrived."""
OUTCOME_WORDS = {"security": "Security", "office": "Office", "independence": "Independence"}
OUTCOME_MEANINGS = {
    "security": "How little land and life the crisis costs. Allied troops raise it.",
    "office": "Your standing at home. Kept pledges, failed motions and a defeat lower it.",
    "independence": "How little you have signed away. Kept pledges lower it.",
}
OUTCOME_HUES = {"security": "good", "office": "gold", "independence": "blue"}
STEP_WORDS = {"visit": "Visit", "summit": "Summit", "phone": "The last night", "crisis": "The crisis"}


def format_outcome(readings: Readings, name: str) -> str:
    """Format an expected outcome."""
    return f"{getattr(readings.expected, name):.0f}" if readings.expected is not None else UNKNOWN


def format_ruling(readings: Readings) -> str:
    """Format the chance of the ruling, or the council's answer once it has given one."""
    if readings.is_upheld is not None:
        return translate("yes") if readings.is_upheld else translate("no")
    return percent(readings.ruling) if readings.ruling is not None else UNKNOWN


def next_step(calendar: Calendar) -> Step | None:
    """Return the first step that is not past, or None once the crisis has begun."""
    return next((step for step in calendar.steps() if not step.is_past), None)


def describe_next_step(calendar: Calendar) -> str:
    """Name the next step with its day, or say that the crisis has begun."""
    step = next_step(calendar)
    return f"{translate(STEP_WORDS[step.kind])}: {short_day(step.day)}" if step else translate("The crisis has begun")


def pledged(calendar: Calendar, name: str) -> float:
    """Return the points of office or independence that keeping all owed pledges can cost. Each thing is delivered only once."""
    bills: dict[str, float] = {}
    called = call[0] if (call := calendar.call()) is not None else None
    for ask in calendar.asks():
        if ask.status == "owed" and (ask.occasions or ask == called):
            thing = ask.entry.thing or ask.id
            bills[thing] = max(bills.get(thing, 0.0), getattr(ask.bill, name))
    return sum(bills.values())


def outcome_tip(calendar: Calendar, readings: Readings, name: str) -> Tip:
    """Explain an expected outcome."""
    rows, stakes, today = [], readings.stakes, getattr(calendar.outcomes(), name)
    if name == "security" and stakes is not None and readings.outlook is not None:
        rows.append(TipRow(translate("if you stand alone"), f"{stakes.alone.security:.0f}"))
        rows.append(TipRow(translate("with allied troops"), f"{stakes.helped.security:.0f}"))
        rows.append(TipRow(translate("chance of allied troops"), percent(readings.outlook.troops)))
    elif name != "security":
        rows.append(TipRow(translate("today"), f"{today:.0f}"))
        if name == "office" and stakes is not None:
            rows.append(TipRow(translate("cost of the crisis if you stand alone"), signed(-stakes.alone.office_lost, 0)))
        elif name == "office" and readings.expected is not None:
            rows.append(
                TipRow(translate("expected cost of the crisis"), signed(round(readings.expected.office) - round(today), 0))
            )
        if calendar.stage == "open" and (owed := pledged(calendar, name)):
            rows.append(TipRow(translate("pledged, and not yet paid"), f"{owed:.0f}"))
    score = translate("Your score is the mean of the three outcomes after the crisis. Each is won from {n}.", n=f"{ENOUGH:g}")
    return Tip(
        translate(OUTCOME_WORDS[name]), format_outcome(readings, name), rows, f"{translate(OUTCOME_MEANINGS[name])} {score}"
    )


def describe_ruling(calendar: Calendar, readings: Readings) -> str:
    """Say what `format_ruling` gives."""
    ruling = calendar.say(calendar.entry.crisis.ruling)
    if calendar.stage == "open":
        return translate("If the crisis came today, the council would {ruling}", ruling=ruling)
    if readings.is_upheld is None:
        return translate("The chance that the council will {ruling}", ruling=ruling)
    return translate("The council was asked to {ruling}", ruling=ruling)
