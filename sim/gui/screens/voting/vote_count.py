"""The vote count dialog: ballots are revealed one by one, followed by the result, its article and its consequences."""

from sim.gui.i18n import translate, translate_citation, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.lists import scroll
from sim.gui.kit.modal import dialog
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import button, explain
from sim.gui.screens.common.icons import choice_colour, motive_label, pill, signed
from sim.gui.view_state import View
from sim.report.law import RuleInForce
from sim.report.names import sentence_case
from sim.report.positions.motives import icon_of
from sim.report.ruling_view import RulingView
from sim.report.rulings import VoteReason
from sim.scenario.models.name_index import ITS_OWN_RULES
from sim.vocab import kinds
from sim.vocab.number_format import percent

BALLOT_SECONDS = 0.4
ROW = 34.0
BALLOT = 164.0
"""Width of a vote with the icons of its motives."""
UNSAID = "circle-help"
"""The icon for an undisclosed motive."""
EXPECTED = 0.6
"""A no vote is a surprise if the chance of a yes was at least this."""
VERDICT_WORDS = {
    "adopted": "Adopted", "adopted_limited": "Adopted by willing members", "objection": "Blocked by an objection",
    "no_quorum": "No quorum", "not_enough_yes": "Too few votes", "vetoed": "Vetoed",
    "nobody_pays": "Agreed, but nobody pays", "withdrawn": "Not put to the vote", "none": "Out of order",
}  # fmt: skip

DECIDER_WORDS = {"judgement": "by its motives", "person": "by its player", "policy": "by its goals", "script": "by the scenario"}


def draw_count(ui: Ui, view: View) -> None:
    """Draw the count. Enter reveals all ballots; once they are shown, Enter or Esc closes the dialog."""
    ruling = view.count
    if ruling is None:
        return
    votes = sorted(ruling.votes, key=lambda vote: view.game.names.state(vote.state))
    still = ui.theme.reduced_motion
    laid = len(votes) if still else min(len(votes), int((view.app.now - view.count_since) / BALLOT_SECONDS))
    over = laid >= len(votes)
    known = ui.memory.get("count.laid", 0)
    if isinstance(known, int) and laid > known and not over:
        ui.sounds.append("ballot")
    ui.memory["count.laid"] = laid
    high = min(ui.screen.h - 40, 250 + ROW * ((len(votes) + 1) // 2))
    with dialog(ui, "count", title_of(ruling), 820, high, "gavel", closable=over) as opened:
        inner = opened.inner
        tally(ui, ruling, votes[:laid], Box(inner.x, inner.y, inner.w, 60), over)
        area = Box(inner.x, inner.y + 74, inner.w, inner.h - 74 - 96)
        rows = (len(votes) + 1) // 2
        with scroll(ui, "count.ballots", area, rows * ROW) as top:
            for place, vote in enumerate(votes):
                column, row = divmod(place, rows)
                box = Box(area.x + column * (area.w / 2 + 4), top + row * ROW, area.w / 2 - 14, ROW)
                ballot(ui, view, vote, box, place < laid)
        foot = Box(inner.x, inner.bottom - 84, inner.w, 84)
        if over:
            if known != laid:
                ui.sounds.append("passed" if ruling.passed else "failed")
            verdict(ui, view, ruling, foot)
            if button(
                ui,
                "count.on",
                Box(foot.right - 150, foot.bottom - 40, 150, 38),
                translate("Continue"),
                "arrow-right",
                primary=True,
                default=True,
            ):
                opened.closed = True
        elif button(
            ui,
            "count.all",
            Box(foot.right - 190, foot.bottom - 40, 190, 38),
            translate("Show all ballots"),
            "fast-forward",
            default=True,
        ):
            view.count_since = -1e9
    if opened.closed:
        view.count = None
        if (view.panel, view.shown) == ("council", ruling.serial):
            view.close()  # the motion is gone, so return to the previous panel
        if view.game.cabinet is not None and not view.panel:
            view.paused = False  # the game was paused only for the vote
        if view.game.cabinet is None:  # in a card game the count is enough
            view.open("vote", ruling.serial)


def title_of(ruling: RulingView) -> str:
    """Return the title of the motion."""
    return sentence_case(ruling.motion)


def describe_blocking(view: View, rule: RuleInForce) -> str:
    """Return a sentence on the nays that defeat a motion under consensus or unanimity; "" under another rule."""
    if not rule.tolerated:
        return translate("One nay blocks it.") if rule.is_blocked_by_any_no else ""
    needed = translate_plural("It takes {n} nay to block it.", "It takes {n} nays to block it.", rule.tolerated + 1)
    holders = ", ".join(view.state_name(state) for state in rule.vetoes)
    return f"{needed} {translate('Veto: {states}.', states=holders)}" if holders else needed


def tally(ui: Ui, ruling: RulingView, votes: list[VoteReason], box: Box, over: bool) -> None:
    """Draw the votes revealed so far as blocks and totals."""
    c = ui.colours
    x = box.x
    for choice, words in (
        ("yes", translate("aye")),
        ("abstain", translate("abstain")),
        ("no", translate("nay")),
        ("absent", translate("absent")),
    ):
        count = sum(vote.choice == choice for vote in votes)
        ui.text(x, box.y - 4, str(count), 30, choice_colour(ui, choice), "bold")
        ui.text(x + 12 + ui.text_width(str(count), 30, "bold"), box.y + 12, words, 14, c.second)
        x += 150
    wide = (box.w - 4) / max(1, len(ruling.votes))
    for place in range(len(ruling.votes)):
        part = (box.x + place * wide, box.y + 44, wide - 3, 12)
        laid = sorted(votes, key=lambda vote: ("yes", "abstain", "absent", "barred", "no").index(vote.choice))
        colour = choice_colour(ui, laid[place].choice) if place < len(laid) else c.raised
        ui.box(part, colour, 3)


def ballot(ui: Ui, view: View, vote: VoteReason, box: Box, laid: bool) -> None:
    """Draw one member's ballot, hidden or revealed."""
    c = ui.colours
    ui.flag(view.flag(vote.state), box.x, box.y + 8, 13)
    name, room = view.state_name(vote.state), box.w - 26 - BALLOT
    ui.text(
        box.x + 26, box.y + 4, name, ui.fitting(name, 15, room, "medium", 12), c.text if laid else c.third, "medium", most=room
    )
    left = box.right - BALLOT + 4
    if not laid:
        ui.box((left, box.y + 4, 92, 22), c.raised, 11, c.line)
        return
    pill(ui, left, box.y + 4, vote.choice, known=True)
    id = f"count.vote.{vote.state}"
    ui.hit(id, box, text=view.state_name(vote.state), state=vote.choice)
    icons = [icon_of(name) for name in weighed(vote)]
    for place, icon in enumerate([UNSAID, *icons][:3] if undisclosed_motive(vote) else icons[:3]):
        ui.icon(icon, left + 102 + place * 20, box.y + 8, 14, c.second)
    ui.focus_ring(id, box)
    explain(ui, id, box, lambda: vote_tip(view, vote))


def weighed(vote: VoteReason) -> list[str]:
    """Return the motives that support the vote cast, strongest first. For an abstention, both sides count."""
    way = {"yes": 1.0, "no": -1.0}.get(vote.choice, 0.0)
    return [name for name, value in vote.terms if name != "habit" and abs(value) > 0.05 and value * way >= 0.0]


def undisclosed_motive(vote: VoteReason) -> float:
    """Return the minimum undisclosed motive, in logits, that explains a vote against the sum of known motives; else 0."""
    against = (vote.choice == "no" and vote.utility > 0.0) or (vote.choice == "yes" and vote.utility < 0.0)
    return -vote.utility if against and vote.chosen_by == "judgement" else 0.0


def was_there(vote: VoteReason) -> bool:
    """Return whether a member voted. The chance of a yes is shown only for those that did."""
    return vote.choice not in ("absent", "barred")


def vote_tip(view: View, vote: VoteReason) -> Tip:
    """A vote as the sum of its motives."""
    rows = [
        TipRow(motive_label(name), signed(value, 2), None, icon_of(name)) for name, value in vote.terms if abs(value) >= 0.005
    ]
    by, choice = translate(DECIDER_WORDS.get(vote.chosen_by, "by nobody")), translate_term(vote.choice)
    yes, rest = percent(vote.probability), undisclosed_motive(vote)
    if rest:
        rows.append(TipRow(translate("unknown motives"), translate("{by} or more", by=signed(rest, 2)), None, UNSAID))
        note = translate("Its known motives gave a {yes} chance of an aye. Unknown motives outweighed them.", yes=yes)
        return Tip(view.state_name(vote.state), choice, rows, note, view.flag(vote.state))
    if was_there(vote):
        note = translate("Chance of an aye {yes}; {flip}. Decided {by}.", yes=yes, flip=translate_term(vote.flip), by=by)
        note = f"{sentence_case(vote.reason)}.\n{note}" if vote.reason else note
    else:
        note = translate("It did not vote; its motives alone gave a {yes} chance of an aye.", yes=yes)
    return Tip(
        view.state_name(vote.state), choice, rows, note, view.flag(vote.state), (translate("total"), signed(vote.utility, 2))
    )


def verdict_title(ruling: RulingView) -> str:
    """Return the result of a vote in a few words."""
    if ruling.refused is not None:
        return translate("Inadmissible: {why}", why=translate_term(ruling.refused))
    words = translate(VERDICT_WORDS[ruling.verdict])
    if ruling.claim is None or ruling.verdict in ("withdrawn", "none"):
        return words
    return translate("Claim upheld") if ruling.passed else translate("Claim rejected: {why}", why=words.lower())


def verdict(ui: Ui, view: View, ruling: RulingView, box: Box) -> None:
    """Draw the result, its article and its consequence for the appellant."""
    c = ui.colours
    colour = c.good if ruling.passed else c.bad
    ui.box((box.x, box.y - 2, box.w, 42), mix_colours(c.panel, colour, 0.18), 6, colour)
    ui.icon("circle-check" if ruling.passed else "circle-x", box.x + 12, box.y + 9, 20, colour)
    wide = ui.text(box.x + 42, box.y + 5, verdict_title(ruling), 18, colour, "bold")
    if ruling.article != ITS_OWN_RULES:  # the scenario cites no article
        ui.text(box.x + 56 + wide, box.y + 9, translate_citation(ruling.article), 14, c.second)
    ui.paragraph(Box(box.x, box.y + 46, box.w - 170, 40), follows(view, ruling), 13, c.second)


def follows(view: View, ruling: RulingView) -> str:
    """Return the consequence of a ruling, preceded by any single unexpected no vote."""
    turned = [
        vote.state
        for vote in ruling.votes
        if vote.choice == "no" and vote.chosen_by == "judgement" and vote.probability >= EXPECTED
    ]
    told = translate("Nobody had expected a nay from {state}.", state=view.state_name(turned[0])) if len(turned) == 1 else ""
    return " ".join(filter(None, (told, outcome(view, ruling))))


def outcome(view: View, ruling: RulingView) -> str:
    """What follows from a ruling, in a sentence."""
    state = view.state_name(ruling.target) if ruling.target else ""
    if ruling.claim is not None and ruling.verdict != "none":
        if ruling.passed:
            return translate("The charter now allows troops. Next, the council votes on sending them.")
        return translate("The charter still rules out these troops. Next, the council turns to lesser help.")
    if ruling.passed and kinds.INSTRUMENTS.index(ruling.instrument) in kinds.TROOPS:
        return translate("Members are asked for troops, which move once mobilised.")
    if ruling.passed:
        return translate("It takes effect today.")
    if not ruling.is_last:
        return translate("Next, the council votes on a lesser measure.")
    if state and ruling.crisis:
        return translate("{state} gets no help: its resentment grows and the alliance loses credibility.", state=state)
    return translate("Nothing changes.")


def ballots(view: View, ruling: RulingView) -> list[VoteReason]:
    """The votes of a ruling in the order of the scenario's states."""
    return sorted(ruling.votes, key=lambda vote: view.game.names.state(vote.state))
