"""What a summit's motions and the rival's plot do, in the words of both the window and a text seat."""

from sim.game.view.calendar import Calendar
from sim.game.view.calendar_cards import Shifts, describe_shifts
from sim.scenario.models.calendars import SummitMotionEntry
from sim.utils.language.translation import translate


def describe_motion(seen: Calendar, motion: SummitMotionEntry) -> str:
    """Describe what a motion does to the veto, the allies, the rival and the last night. Its bill is left out."""
    language, members = seen.game.names.language, [state for state, is_member in seen.members().items() if is_member]
    shifts = {state: motion.stance + motion.interests.get(state, 0.0) for state in members}
    parts = [translate("Stops the plot", language)] if motion.plot is not None else []
    if motion.dissent == 1:
        parts.append(translate("A veto takes two", language))
    elif motion.dissent:
        parts.append(translate("A veto takes three", language))
    if motion.interests:
        parts.append(describe_shifts(Shifts({}, shifts), seen.game.names))
    elif motion.stance:
        parts.append(translate("All allies warm" if motion.stance > 0 else "All allies resent it", language))
    if motion.weakens_rival:
        parts.append(translate("The rival's moves become {n}\u00a0% weaker", language, n=round(100 * motion.weakens_rival)))
    if motion.strengthens_phone:
        more = round(100 * motion.strengthens_phone)
        parts.append(translate("Calls in the last night win {n}\u00a0% more", language, n=more))
    return " · ".join(filter(None, parts))
