"""The council panel: the motion, the voting rule, each member's intended vote and reasons, the offers and the stakes."""

import math
from functools import partial

from sim.game.view.council import POSTPONED_BY, interval
from sim.game.view.motions import MotionReading
from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_citation, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import button, choice_chip, explain
from sim.gui.office_holders import secretary_text
from sim.gui.screens.common.icons import dollars, men
from sim.gui.screens.common.panel import body, head, headline
from sim.gui.screens.voting.council_balance import ballot_text, draw_tally
from sim.gui.screens.voting.council_members import SURE, draw_column_titles, draw_member, row_height, vote_words
from sim.gui.screens.voting.council_offers import draw_bids
from sim.gui.screens.voting.diplomacy_panel import diplomacy_panel
from sim.gui.screens.voting.own_vote import draw_own_vote, own_ballot
from sim.gui.screens.voting.stakes_panel import stakes_part
from sim.gui.screens.voting.vote_count import describe_blocking
from sim.gui.view_state import View
from sim.orders.order import Order
from sim.report.claims import Claim
from sim.report.law import RuleInForce
from sim.report.names import sentence_case
from sim.vocab.calendar import DAYS_IN_MONTH, DAYS_IN_YEAR
from sim.vocab.number_format import percent
from sim.world.law import FIRST_DECLARED

FOOT = 108.0
"""Height of the footer, which holds the chance, the player's vote and the buttons."""
CHIPS = 28.0
"""Height of the tab chips shown when the panel has no stakes panel next to it."""
TILE = 50.0
MEMBER_PIECES = 6
"""The frames over which the members first appear, because each portrait takes milliseconds to draw."""
RULE_WORDS = {
    "consensus": "one nay blocks", "unanimity": "all must vote aye",
    "simple_majority": "more than half", "qualified_majority": "a large majority",
    "weighted_majority": "votes are weighted", "leader": "the leading power decides",
}  # fmt: skip


RULE_TITLES = {
    "consensus": "Consensus", "unanimity": "Unanimity", "simple_majority": "Majority", "qualified_majority": "Large majority",
    "weighted_majority": "Weighted votes", "leader": "One decides",
}  # fmt: skip
"""Headings for the voting rules."""
LONGEST_WAIT = 31
"""The most days that calling a vote may skip. A later vote is put to the player on its day."""
MERIT_WORDS = {"attack": "scale of the fighting", "meddling": "signs of foreign backing"}


def council_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the panel of the motion that is shown."""
    pending = view.motions()
    if view.shown is None and pending:
        view.shown = pending[0]  # the panel was opened before there was a motion
    serial = view.shown if isinstance(view.shown, int) else None
    if serial not in pending:
        old = next((ruling for ruling in reversed(view.game.rulings) if ruling.serial == serial), None)
        if old is not None:
            view.panel, view.shown = "vote", serial
            return
        diplomacy_panel(ui, view, box)
        return
    motion = view.motion(serial)
    index = pending.index(serial)
    ui.fill(box.inset(3), ui.colours.panel)  # opaque, so that map labels do not show through
    count = translate("motion {n} of {of}", n=index + 1, of=len(pending))
    y = head(ui, view, box, "gavel", council_name(view, motion.organisation), count)
    draw_links(ui, view, pending, index, Box(box.right - 190, box.y + 6, 0, 24))
    y = draw_motion_summary(ui, view, motion, Box(box.x + 16, y, box.w - 32, 200))
    foot, pieces = box.bottom - FOOT, ui.unfold(f"council.{serial}", MEMBER_PIECES + 2)
    if pieces < 2:
        return
    y = draw_bids(ui, view, motion, Box(box.x + 16, y, box.w - 32, 0))
    part = "members"
    if not view.beside:
        part, y = draw_tabs(ui, Box(box.x + 16, y, box.w - 32, CHIPS), 3 if view.game.cabinet is None else 2)
    if part == "members":
        y = draw_column_titles(ui, Box(box.x + 16, y, box.w - 32, 24), secretary_text(view.game, motion.organisation))
    with body(ui, f"council.{serial}" if part == "members" else f"council.{serial}.{part}", box, y, foot - 4) as flow:
        if part == "members":
            high = row_height(ui, view, motion, foot - 4 - y, flow.w)
            count = math.ceil(len(motion.voters) * (pieces - 1) / MEMBER_PIECES)
            for voter in motion.voters[:count]:
                draw_member(ui, view, motion, voter, flow, high)
            flow.y += high * len(motion.voters[count:])
        else:
            stakes_part(ui, view, motion, flow, part, max(foot - 4, flow.y + 240))
    if pieces < MEMBER_PIECES + 2:
        return
    ui.line(box.x + 16, foot, box.right - 16, foot)
    draw_chance(ui, view, motion, Box(box.x + 16, foot + 6, box.w - 32, 48))
    draw_buttons(ui, view, motion, Box(box.x + 16, box.bottom - 48, box.w - 32, 38))


def council_name(view: View, organisation: str) -> str:
    """Name a council by its organisation's short name of the day, not by the id."""
    names = view.game.names
    return translate("{name} council", name=names.called(names.organisation(organisation), view.game.day).removeprefix("the "))


def draw_tabs(ui: Ui, box: Box, count: int) -> tuple[str, float]:
    """Draw the first `count` tabs (members, stakes, factors). Return the selected tab and the y coordinate below."""
    known = ui.memory.get("council.part")
    chosen = known if known in ("follows", "moves") else "members"
    ui.line(box.x, box.y, box.right, box.y)
    x = box.x
    choices = (("members", translate("Members")), ("follows", translate("What is at stake")), ("moves", translate("Key factors")))
    for id, words in choices[:count]:
        pressed, wide = choice_chip(ui, f"council.part.{id}", x, box.y + 4, words, id == chosen)
        x += wide + 6
        if pressed:
            chosen = ui.memory["council.part"] = id
    return chosen, box.y + box.h


def draw_links(ui: Ui, view: View, pending: list[int], index: int, end: Box) -> None:
    """Draw the links to the diplomacy panel and to the next motion, to the left of `end`."""
    link = Box(end.x - 124, end.y, 124, end.h)
    if len(pending) > 1:
        words, keys = translate("Next motion"), ui.take("ctrl+right", "ctrl+left")
        if button(ui, "council.next", link, words, "chevron-right", size=13, quiet=True) or keys:
            view.shown = pending[(index + 1) % len(pending)]
        link = link._replace(x=link.x - link.w)
    if view.seat is not None and button(ui, "council.diplomacy", link, translate("Diplomacy"), "handshake", size=13, quiet=True):
        view.open("diplomacy")


def draw_motion_summary(ui: Ui, view: View, motion: MotionReading, box: Box) -> float:
    """Draw the motion's header: proposer, location, size, duration, cost and voting rule. Return the y coordinate below."""
    c, y = ui.colours, box.y
    y += headline(ui, Box(box.x, y, box.w, 30), sentence_case(motion.words), (24, 20, 17)) + 1
    bearing, used = view.seen.council.goal_bearing(motion.serial), 0.0
    if bearing:
        words = translate("Serves a goal of yours") if bearing > 0.0 else translate("Harms a goal of yours")
        used = ui.text(box.right, y, words, 14, c.good if bearing > 0.0 else c.bad, "bold", "right") + 12
    ui.text(box.x, y, who_and_when(view, motion), 14, c.second, most=box.w - used)
    y += 25
    tiles = tiles_of(view, motion)
    *places, last = Box(box.x, y, box.w, TILE).columns(len(tiles) + 1, 8)
    for place, (icon, title, words) in zip(places, tiles, strict=True):
        ui.box(place, c.bar, 6, c.line)
        draw_tile(ui, place, icon, title, words)
    draw_rule_tile(ui, view, motion, last)
    y += TILE + 8
    if motion.claim is not None:
        y += draw_claim(ui, motion, motion.claim, Box(box.x, y, box.w, 0))
    if motion.refusal is not None:
        ui.text(box.x, y, translate("Out of order: {why}", why=motion.refusal.text), 14, c.danger, "bold", most=box.w)
        y += 24
    return y


def draw_claim(ui: Ui, motion: MotionReading, claim: Claim, box: Box) -> float:
    """Draw the facts behind a ruling and what follows from each result. Return the height used."""
    follows = translate(
        "If upheld, a vote on troops follows ({troops}), and an aye now commits a member to them. If not, lesser help.",
        troops=translate_term(motion.instrument),
    )
    return ui.paragraph(box, f"{sentence_case(translate_term(claim.facts))}. {follows}", 13, ui.colours.second) + 6


def who_and_when(view: View, motion: MotionReading) -> str:
    """Who asks, where it is to happen, and when it is voted on."""
    days = motion.deadline.toordinal() - view.game.day
    when = translate_plural("vote in {n} day, on {day}", "vote in {n} days, on {day}", days, day=short_day(motion.deadline))
    parts = [translate("vote today") if days <= 0 else when]
    theatre = view.game.theatre(motion.crisis) if motion.crisis else None
    if theatre is not None:
        parts.insert(0, ", ".join(place.name for place in theatre.places[:3]))
    if motion.proposer == view.seat and view.seat is not None:
        parts.insert(0, translate("your motion"))
    elif motion.proposer:
        parts.insert(0, translate("{state} asks", state=view.state_name(motion.proposer)))
    if motion.sought not in (motion.instrument, "none"):
        parts.append(translate("asked for: {what}", what=translate_term(motion.sought)))
    return " · ".join(parts)


def tiles_of(view: View, motion: MotionReading) -> list[tuple[str, str, str]]:
    """Return (icon, figure, caption) tiles for the troops, duration and cost that a motion asks for, or a ruling's own."""
    if (claim := motion.claim) is not None:
        merits = translate("Facts support it" if claim.is_supported else "Facts fall short")
        chance = view.latest(view.seen.council.troops_chance(motion.serial))
        troops = translate("Troops: {chance}", chance="…" if chance is None else percent(chance))
        return [("scale", merits, translate(MERIT_WORDS[claim.case])), ("users", troops, translate("if upheld"))]
    if motion.clause is not None and motion.clause >= FIRST_DECLARED:  # it may well be about troops or money
        subject = view.game.names.text("clauses", motion.clause - FIRST_DECLARED)
        return [("scroll-text", sentence_case(translate_term(motion.matter)), subject)]
    task, found = view.seen.council.task(motion.serial), []
    if task.troops:
        members = translate_plural("from {n} member", "from {n} members", len(task.sent))
        found.append(("users", translate("{n} men", n=men(round(task.troops, -1))), members))
        cut = translate("renewable") if motion.burden >= 0.995 else translate("cut to {share}", share=percent(motion.burden))
        found.append(("hourglass", span_words(task.days), cut))
    if task.money:
        largest = task.sent[0] if task.sent else None
        payer = translate("supporters pay")
        if largest is not None:
            payer = translate("{state} sends {share}", state=view.state_name(largest[0]), share=percent(largest[1] / task.troops))
        found.append(("coins", dollars(task.money), payer))
    what = motion.matter if motion.instrument == "none" else motion.instrument
    price = translate("members pay for it" if what == "aid" else "no troops, no money")  # a routine exercise or programme
    return found or [("scroll-text", sentence_case(translate_term(what)), price)]


def span_words(days: float) -> str:
    """Format a mandate's duration in the largest suitable unit."""
    if days >= 730:
        return translate_plural("{n} year", "{n} years", round(days / DAYS_IN_YEAR))
    if days >= 45:
        return translate_plural("{n} month", "{n} months", round(days / DAYS_IN_MONTH))
    return translate_plural("{n} day", "{n} days", round(days))


def draw_tile(ui: Ui, box: Box, icon: str, title: str, words: str) -> None:
    """Draw a tile with an icon, a figure and a caption."""
    c = ui.colours
    x = box.x + 12
    if box.w >= 130:
        ui.icon(icon, x, box.y + 16, 18, c.gold)
        x += 30
    ui.text(x, box.y + 4, title, 16, c.text, "bold", most=box.right - x - 6)
    ui.text(x, box.y + 26, words, 13, c.second, most=box.right - x - 6)


def rule_words(rule: RuleInForce) -> str:
    """Return what decides a vote, in a few words."""
    if rule.text.startswith("consent of all"):
        return translate("one nay blocks a foreign base")
    if rule.tolerated:
        return translate_plural("{n} nay blocks", "{n} nays block", rule.tolerated + 1)
    return translate(RULE_WORDS[rule.rule])


def draw_rule_tile(ui: Ui, view: View, motion: MotionReading, box: Box) -> None:
    """Draw the voting rule as a gold tile that links to its article."""
    c, rule = ui.colours, motion.rule
    whole = translate_term(rule.text)
    hit = ui.hit("council.rule", box, text=f"{translate_term(rule.rule)}: {whole}", state=rule.article)
    ui.box(box, mix_colours(c.panel, c.gold, 0.16 if hit.hovered else 0.07), 6, mix_colours(c.panel, c.gold, 0.7))
    words = rule_words(rule)
    draw_tile(ui, box, "scale", translate(RULE_TITLES[rule.rule]), words)
    ui.focus_ring("council.rule", box, 6)
    explain(
        ui,
        "council.rule",
        box,
        lambda: Tip(
            translate_citation(rule.article),
            translate_term(rule.rule),
            note=f"{words}\n{whole}\n" + translate("Click to read the article."),
        ),
    )
    if hit.clicked:
        view.open("handbook", rule.article)


def draw_chance(ui: Ui, view: View, motion: MotionReading, box: Box) -> None:
    """Draw the chance of passing, its interval, the change from today's orders, and the player's vote."""
    c = ui.colours
    box = box._replace(w=box.w - draw_own_vote(ui, view, motion, box))
    label = ui.text(box.x, box.y, translate("It passes" if motion.claim is None else "It is upheld"), 13, c.second, "medium")
    if view.awaited(motion.serial):
        ui.text(box.x, box.y + 20, translate("The members are being sounded out …"), 14, c.third, most=box.w)
        return
    first = view.first_chances.setdefault((view.seat, view.game.branch.number, view.game.day, motion.serial), motion.chance)
    x, y = box.x, box.y + 15
    if percent(first) != percent(motion.chance):
        x += ui.text(x, y + 3, percent(first), 21, c.second, "bold") + 8
        ui.icon("arrow-right", x, y + 10, 14, c.gold)
        x += 22
    x += ui.text(x, y, percent(motion.chance), 25, c.gold if x > box.x else c.text, "bold") + 16
    left = max(x, box.x + label + 12)
    left += draw_tally(ui, view, motion, Box(left, box.y + 2, box.right - left, 18)) + 12
    blocker = blocker_text(view, motion)
    ui.text(x, box.y + 23, blocker, ui.fitting(blocker, 14, box.right - x), c.second, most=box.right - x)
    movers = view.latest(view.seen.council.movers(motion.serial)) if view.game.cabinet is None else None
    if movers is None:  # a card game does not show the interval
        said = translate("passes {chance}", chance=percent(motion.chance))
    else:
        low, high = interval(motion.chance, movers)
        spread = translate("likely {low} to {high} %", low=f"{100 * low:.0f}", high=f"{100 * high:.0f}")
        if ui.text_width(spread, 13) <= box.right - left:
            ui.text(left, box.y + 2, spread, 13, c.third)
        said = translate(
            "passes {chance}, 90 % interval {low} to {high}", chance=percent(motion.chance), low=percent(low), high=percent(high)
        )
    ui.hit("council.forecast", box, text=said)
    explain(ui, "council.forecast", box, lambda: chance_tip(view, motion))


def blocker_text(view: View, motion: MotionReading) -> str:
    """Return a sentence on who blocks the motion, who still could, or what it needs to pass."""
    has_to_be_paid = motion.instrument == "material_aid" and any(
        one.chosen is None and one.barred is None for one in motion.voters
    )
    paid = translate("It passes only if its supporters can pay for it.") if has_to_be_paid else ""
    if motion.rule.tolerated:
        return dissent_text(view, motion)
    if not motion.rule.is_blocked_by_any_no:
        return paid or ballot_text(view, motion) or sentence_case(translate(RULE_WORDS[motion.rule.rule]))
    blocked = next((one for one in motion.voters if one.barred is None and one.chosen == "no"), None)
    if blocked is not None and blocked.state == view.seat:
        return translate("Your nay blocks it.")
    if blocked is not None:
        return translate("{state} has voted nay, and one nay blocks it.", state=view.state_name(blocked.state))
    against = [one for one in motion.voters if one.barred is None and one.state != view.seat and one.no > SURE]
    nays = [view.state_name(one.state) for one in sorted(against, key=lambda one: -one.no) if one.no >= 0.5]
    if nays:
        return translate("One nay blocks it. Likely from: {states}.", states=", ".join(nays))
    if paid:
        return paid
    if not against:
        can, cast = motion.has_vote(view.seat), own_ballot(view, motion)
        return (
            translate("Nobody else is likely to block it. You could.")
            if can and cast is None
            else translate("Nobody is likely to block it.")
        )
    worst = max(against, key=lambda one: one.no)
    return translate("One nay blocks it. The main risk is {state}.", state=view.state_name(worst.state))


def dissent_text(view: View, motion: MotionReading) -> str:
    """Return `blocker_text` for a consensus that survives some noes."""
    voters = [one for one in motion.voters if one.barred is None]
    cast = [one.state for one in voters if one.chosen == "no"]
    if len(cast) > motion.rule.tolerated or set(cast) & set(motion.rule.vetoes):
        return translate("Blocked by: {states}.", states=", ".join(map(view.state_name, cast)))
    likely = [one.state for one in voters if one.chosen is None and one.state != view.seat and one.no >= 0.5]
    nays = translate("Likely nays: {states}.", states=", ".join(map(view.state_name, cast + likely))) if cast or likely else ""
    return f"{describe_blocking(view, motion.rule)} {nays}".strip()


def chance_tip(view: View, motion: MotionReading) -> Tip:
    """Return a tooltip that explains the chance with each member's likely or cast vote."""
    rows = []
    for voter in [one for one in motion.voters if one.barred is None][:10]:
        likely = translate("{yes} aye", yes=percent(voter.yes))
        cast = translate("cast: {vote}", vote=vote_words(voter))
        rows.append(TipRow(view.state_name(voter.state), likely if voter.chosen is None else cast))
    note = translate(
        "From 2,000 simulated votes under the current rule, independent of the game's own random numbers. The interval shows "
        "the chance if each motive is misjudged by half."
    )
    return Tip(translate("Chance of passing"), percent(motion.chance), rows, f"{blocker_text(view, motion)}\n{note}")


def is_far_off(view: View, motion: MotionReading) -> bool:
    """Return whether a vote is too distant to skip to, as that on an amendment usually is."""
    return motion.deadline.toordinal() - view.game.day > LONGEST_WAIT


def call_words(view: View, motion: MotionReading) -> str:
    """Return the label of the button that advances to the vote."""
    if is_far_off(view, motion):
        return translate("Vote on {day}", day=short_day(motion.deadline))
    if view.has_fight():
        return translate("Give orders, then count the votes")
    return translate("Call the vote") if view.seat is None or motion.has_vote(view.seat) else translate("Watch the vote")


def draw_buttons(ui: Ui, view: View, motion: MotionReading, box: Box) -> None:
    """Draw the Amend, Postpone and Call the vote buttons."""
    wide = (box.w - 16) * 0.29
    own = motion.proposer == view.seat and view.seat is not None
    why, x = "" if own else translate("only the proposer can amend its motion"), box.x
    if motion.claim is None:  # a ruling asks for nothing that could be cut
        if button(ui, "council.amend", Box(x, box.y, wide, 38), translate("Amend"), "file-pen-line", reason=why):
            view.dialog = ("cut", motion.serial)
        x += wide + 8
    later = Order(view.seat or "", "amend", "postpone", motion.serial, POSTPONED_BY, organisation=motion.organisation)
    late = view.refusal(later) if view.seat is not None else translate("you do not govern a state")
    note = translate_plural(
        "By {n} day. It costs influence and gives you time to win votes.",
        "By {n} days. It costs influence and gives you time to win votes.",
        round(POSTPONED_BY),
    )
    tip = partial(Tip, translate("Postpone the vote"), note=note)
    if button(ui, "council.later", Box(x, box.y, wide, 38), translate("Postpone"), "clock", reason=late, tell=tip):
        view.give(later)
    x += wide + 8
    ready = translate("the game is over") if view.game.is_over else ""
    if not ready and is_far_off(view, motion):
        ready = translate("play on: the vote comes back on its day")
    note = translate("Time advances to {day}, and the votes are counted.", day=short_day(motion.deadline))
    tip = partial(Tip, translate("Proceed to the vote"), note=note)
    spot, label = Box(x, box.y, box.right - x, 38), call_words(view, motion)
    if button(ui, "council.call", spot, label, "gavel", primary=True, default=True, action="call_vote", reason=ready, tell=tip):
        view.call_vote(motion.serial)
