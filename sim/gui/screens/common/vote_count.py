"""The words for a vote that has been held: its title, verdict and consequences, and each ballot's motives."""

from sim.gui.i18n import translate, translate_term
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.screens.common.icons import motive_label, signed
from sim.narration.names import sentence_case
from sim.narration.positions.motives import icon_of
from sim.narration.refusals import Ground
from sim.narration.ruling_view import RulingView
from sim.narration.rulings import VoteReason
from sim.rules.vocab.number_format import percent

UNSAID = "circle-help"
"""The icon for an undisclosed motive."""
GROUND_WORDS = {
    Ground.CHARTER: "Ruled out", Ground.TOO_LATE: "Too late", Ground.ABSENCE: "No quorum", Ground.VETO: "Vetoed",
    Ground.OBJECTION: "Vetoed", Ground.OUTVOTED: "Too few votes", Ground.TOO_FEW_AYES: "Too few votes",
    Ground.UNPAID: "Agreed, but nobody pays", Ground.WITHDRAWN: "Not put to the vote",
    Ground.WITHDRAWN_UNPAID: "Not put to the vote", Ground.STAYED_HOME: "Nobody came",
    Ground.OVERTAKEN: "Over before they came", Ground.CALLED_OFF: "Called off",
}  # fmt: skip
"""The label for each ground of a refusal. Under consensus, every member's no is a veto."""
DECIDER_WORDS = {"judgement": "by its motives", "person": "by its player", "policy": "by its goals", "script": "by the scenario"}


def title_of(ruling: RulingView) -> str:
    """Return the title of the motion."""
    return sentence_case(ruling.motion)


def undisclosed_motive(vote: VoteReason) -> float:
    """Return the minimum undisclosed motive, in logits, that explains a vote against the sum of known motives; else 0."""
    against = (vote.choice == "no" and vote.utility > 0.0) or (vote.choice == "yes" and vote.utility < 0.0)
    return -vote.utility if against and vote.chosen_by == "judgement" else 0.0


def ballot_tip(title: str, flag: str, vote: VoteReason) -> Tip:
    """Return a vote as the sum of its motives."""
    rows = [
        TipRow(motive_label(name), signed(value, 2), None, icon_of(name)) for name, value in vote.terms if abs(value) >= 0.005
    ]
    by, choice = translate(DECIDER_WORDS.get(vote.chosen_by, "by nobody")), translate_term(vote.choice)
    yes, rest = percent(vote.probability), undisclosed_motive(vote)
    if rest:
        rows.append(TipRow(translate("unknown motives"), translate("{by} or more", by=signed(rest, 2)), None, UNSAID))
        note = translate("Its known motives gave a {yes} chance of an aye. Unknown motives outweighed them.", yes=yes)
        return Tip(title, choice, rows, note, flag)
    if vote.choice not in ("absent", "barred"):
        note = translate("Chance of an aye: {yes}. Decided {by}.", yes=yes, by=by)
        note = f"{sentence_case(vote.reason)}.\n{note}" if vote.reason else note
    else:
        note = translate("It did not vote; its motives alone gave a {yes} chance of an aye.", yes=yes)
    return Tip(title, choice, rows, note, flag, (translate("total"), signed(vote.utility, 2)))


def verdict_label(ruling: RulingView) -> str:
    """Return how a motion was adopted, or the ground on which it failed."""
    if ruling.ground is not None:
        return translate(GROUND_WORDS[ruling.ground])
    return translate("Adopted" if ruling.verdict == "adopted" else "Adopted by willing members")


def verdict_title(ruling: RulingView) -> str:
    """Return the result of a vote in a few words."""
    if ruling.refused is not None:
        return translate("Inadmissible: {why}", why=translate_term(ruling.refused))
    words = verdict_label(ruling)
    if ruling.claim is None or ruling.verdict in ("withdrawn", "none"):
        return words
    return translate("Claim upheld") if ruling.passed else translate("Claim rejected: {why}", why=words.lower())
