"""What is shown as the reasons of a vote speaks for that vote, or what is missing has a name."""

from sim.gui.screens.common.vote_count import UNSAID, ballot_tip, undisclosed_motive
from sim.narration.rulings import VoteReason

TERMS = (("solidarity", 2.0), ("cost", -0.9), ("legality", 0.4), ("habit", 0.3))


def vote(choice: str, utility: float, chosen_by: str = "judgement") -> VoteReason:
    """A vote of Armenia for the reasons above."""
    return VoteReason("ARM", choice, chosen_by, 0.86, utility, TERMS, "")


def test_a_vote_against_all_reasons_names_what_is_missing():
    told = ballot_tip("Armenia", "ARM", vote("no", 1.8))
    assert told.rows[-1].icon == UNSAID and "−1.80" in told.rows[-1].value, "with it the sum is no aye any more"
    assert "Unknown motives" in told.note
    for usual in (vote("yes", 1.8), vote("no", -0.4), vote("abstain", 1.8), vote("no", 1.8, "person")):
        assert undisclosed_motive(usual) == 0.0 and ballot_tip("Armenia", "ARM", usual).total is not None
