"""What has changed between two decisions without the player's doing, and why."""

from collections.abc import Iterator, Mapping
from datetime import date
from typing import NamedTuple

from sim.game.view.calendar import Outlook
from sim.gui.i18n import translate
from sim.gui.screens.common.calendar_text import format_shift
from sim.gui.screens.summit.board import Board
from sim.gui.view_state import View

NOTABLE_DRIFT = 0.04
"""The change of a chance from which it is mentioned."""
NAMED = 2
"""The most pledges whose titles fit in the footer beside other news."""
COOLING_WORDS = {
    "patrons_pull": "The leading power pulls less", "anticipation": "The leading power pulls less",
    "overstretch": "Has a war of its own", "reciprocity": "Was refused help itself", "opinion": "Opinion at home has turned",
    "ties_to_aggressor": "Has drawn closer to your enemy", "solidarity": "Your relations have worsened",
    "night": "Has cold feet tonight", "other": "The news has cooled it", "hold": "Your hold on it has weakened",
}  # fmt: skip
WARMING_WORDS = {
    "patrons_pull": "Follows the leading power", "anticipation": "Follows the leading power",
    "overstretch": "Has troops to spare again", "shared_threat": "Feels threatened too", "opinion": "Opinion at home has turned",
    "ties_to_aggressor": "Has fallen out with your enemy", "solidarity": "Your relations have improved",
    "night": "Has taken heart tonight", "other": "The news has warmed it", "hold": "Your hold on it has grown",
}  # fmt: skip


class LastSeen(NamedTuple):
    """The day of the last answer, and the outlook and the security after it."""

    day: date
    outlook: Outlook
    security: float


def main_cause(before: Mapping[str, float], now: Mapping[str, float], night: float, is_warmer: bool, leads: bool = False) -> str:
    """Name the motive that has moved most in the direction of a member's odds.

    Args:
        night: Its change of mind in the last night, in logits.
        leads: Whether the player is the leading power.
    """
    shifts = {name: now[name] - before[name] for name in now} | {"night": night}
    shifts["promises"] -= night  # a change of mind moves the stance, which is part of this motive
    name = (max if is_warmer else min)(shifts, key=shifts.__getitem__)
    name = "hold" if leads and name in ("patrons_pull", "anticipation") else name
    words = WARMING_WORDS if is_warmer else COOLING_WORDS
    return translate(words.get(name, words["other"]))


def drift_notes(board: Board, last: LastSeen) -> dict[str, tuple[str, str]]:
    """Return a note, with the name of its colour, for each member whose chance of a yes has moved."""
    before, now, notes = last.outlook, board.readings.outlook, {}
    if now is None or last.day == board.calendar.game.today:
        return notes
    leads = not any(ally.is_leading for ally in board.allies.values())
    for state in before.odds.keys() & now.odds.keys():
        old, new = before.odds[state].yes, now.odds[state].yes
        if abs(new - old) >= NOTABLE_DRIFT:
            cause = main_cause(before.motives[state], now.motives[state], board.allies[state].change_of_mind, new > old, leads)
            if new > old and board.allies[state].relation == "betrayed" and cause == translate(WARMING_WORDS["night"]):
                cause = translate("Is less angry tonight")
            shift = format_shift(old, new).replace(" ", "\u00a0")
            notes[state] = f"{cause}: {shift}", "good" if new > old else "bad"
    return notes


def list_news(view: View, board: Board, last: LastSeen) -> Iterator[str]:
    """Yield a sentence on each of: the ruling's drift, security lost in a fight, boycotts, and pledges that were not called."""
    calendar, before, now = board.calendar, last.outlook, board.readings.outlook
    if now is None or last.day == calendar.game.today:
        return
    if abs(now.ruling - before.ruling) >= NOTABLE_DRIFT:
        shift = format_shift(before.ruling, now.ruling)
        if board.is_night:
            yield translate("Chance has had its say tonight. The ruling: {shift}.", shift=shift)
        else:
            yield translate("The ruling since your last move: {shift}.", shift=shift)
    if (lost := round(last.security - calendar.outcomes().security)) > 0:
        yield translate("A clash has cost you {n} security.", n=lost)
    for state, ally in board.allies.items():
        if ally.is_boycotting and state in before.odds:
            yield translate("{state} begins a boycott.", state=view.state_name(state))
        elif state in now.odds and state not in before.odds:
            yield translate("{state} takes its seat.", state=view.state_name(state))
    titles = [calendar.say(ask.entry.title) for ask in calendar.uncalled_since(last.day) if ask not in (board.call or ())]
    if len(titles) > NAMED:
        yield translate("Pledges not called this time: {n}.", n=len(titles))
    elif titles:
        yield translate("Not called this time: {asks}.", asks=" · ".join(titles))
