"""Who must be won: each member's veto or swing, wants and deals, and the tally of the votes that a motion needs."""

from sim.game.view.council import Voter
from sim.game.view.motions import MotionReading, VoterPower
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.screens.common.icons import choice_colour
from sim.gui.screens.voting.offer_rows import PAYMENT_ICONS
from sim.gui.view_state import View
from sim.report.names import sentence_case
from sim.vocab.number_format import percent

LIKELY, THREAT = 0.75, 0.1
"""A yes counts as likely from the first probability, and a veto as a threat from the second."""
WANT_WORDS = {
    "money": "money", "debt_relief": "debt relief", "gas": "gas", "arms": "arms", "shorter_mandate": "a short mandate",
    "support": "a favour", "clause": "a reform", "office": "the top post", "troops": "troops", "base_open": "a base",
    "base_closed": "a base closed",
}  # fmt: skip
"""Short labels for what a state wants."""


def powers(view: View, motion: MotionReading) -> dict[str, VoterPower]:
    """Return each voter's hold on a motion, those with a veto first. Empty until it is first computed."""
    return {power.state: power for power in view.latest(view.seen.council.balance(motion.serial)) or ()}


def draw_tags(ui: Ui, view: View, motion: MotionReading, voter: Voter, box: Box) -> None:
    """Draw a member's tags (you, veto, pivotal, deal) from the left of a box, and its wants from the right."""
    c, x, power = ui.colours, box.x, powers(view, motion).get(voter.state)
    if voter.state == view.seat:
        x += ui.text(x, box.y, translate("you"), 13, c.gold, "medium") + 8
    if power is None:
        return
    tags = []
    if power.has_veto:
        is_threat = voter.chosen == "no" or (voter.chosen is None and voter.no >= THREAT and voter.state != view.seat)
        tags.append((translate("veto"), c.bad if is_threat else c.third))
    elif power.is_pivotal:
        tags.append((translate("pivotal"), c.gold))
    if view.seen.council.binding_deals(motion.serial, voter.state):
        tags.append((translate("deal"), c.violet))
    for words, colour in tags:
        wide = ui.text_width(words, 13, "medium") + 12
        if x + wide <= box.right:
            ui.box((x, box.y, wide, box.h), mix_colours(c.panel, colour, 0.16), 4)
            ui.text(x + 6, box.y, words, 13, colour, "medium")
            x += wide + 4
    wanted = [] if voter.state == view.seat else [(want.kind, translate(WANT_WORDS[want.kind])) for want in power.wants]
    for index in reversed(range(len(wanted))):  # the weaker want is the first to shrink to its icon
        if sum(24 + ui.text_width(words, 13) for _, words in wanted) > box.right - x:
            wanted[index] = (wanted[index][0], "")
    right = box.right
    for kind, words in reversed(wanted):
        right -= (ui.text(right, box.y, words, 13, c.second, align="right") + 3 if words else 0.0) + 14
        if right >= x:
            ui.icon(PAYMENT_ICONS[kind], right, box.y + 2, 14, c.gold)
        right -= 7


def describe_power(view: View, motion: MotionReading, state: str) -> list[str]:
    """Return sentences on a member's hold on a motion, its wants and its deals."""
    power, lines = powers(view, motion).get(state), []
    if power is not None and power.has_veto:
        lines.append(translate("Its nay alone defeats the motion."))
    elif power is not None and power.is_pivotal:
        lines.append(translate("The chance that its vote decides is {chance}.", chance=percent(power.swing)))
    if power is not None and state != view.seat:
        lines.append(translate("It wants: {wants}.", wants="; ".join(want.text for want in power.wants)))
    return lines + [sentence_case(deal.text) + "." for deal in view.seen.council.binding_deals(motion.serial, state)]


def draw_tally(ui: Ui, view: View, motion: MotionReading, box: Box) -> float:
    """Draw a mark for each vote and return the width used.

    Votes with a veto form a chain, of which every link must hold. A gold line follows the last vote that a ballot needs.
    """
    c, voters = ui.colours, {voter.state: voter for voter in motion.voters}
    held = [power for power in powers(view, motion).values() if power.state in voters]
    step, y = min(19.0, box.w / max(1, len(held))), box.y + box.h / 2
    needed, radius = sum(power.is_needed for power in held), min(6.0, 0.4 * step)
    if links := sum(power.has_veto for power in held):
        ui.line(box.x + step / 2, y, box.x + step * (links - 0.5), y, c.second, 2.0)
    for index, power in enumerate(held):
        voter, x = voters[power.state], box.x + step * (index + 0.5)
        choice = voter.chosen or voter.intends
        ui.circle(x, y, radius, choice_colour(ui, choice))
        if choice == "no":
            ui.icon("x", x, y, 1.6 * radius, c.dark, centre=True)
        elif not is_likely(voter):
            ui.circle(x, y, 0.65 * radius, c.panel)
    if links < needed:
        ui.line(box.x + step * needed, box.y - 1, box.x + step * needed, box.bottom + 1, c.gold, 2.0)
    return step * len(held)


def is_likely(voter: Voter) -> bool:
    """Return whether a member has voted yes or is likely to."""
    return voter.chosen == "yes" if voter.chosen is not None else voter.yes >= LIKELY


def ballot_text(view: View, motion: MotionReading) -> str:
    """Say how many ayes carry a ballot whatever the others do, and who is still to be won. Empty if that is unknown."""
    held = powers(view, motion)
    needed = [voter for voter in motion.voters if voter.state in held and held[voter.state].is_needed]
    if not needed:
        return ""
    count = translate_plural("{n} aye of {all} carries it.", "{n} ayes of {all} carry it.", len(needed), all=len(held))
    missing = [view.state_name(voter.state) for voter in needed if not is_likely(voter) and voter.state != view.seat]
    return f"{count} {translate('To win: {states}.', states=', '.join(missing))}" if missing else count
