"""What is shown as the reasons of a vote speaks for that vote, or what is missing has a name."""

from gui.games import stage_on

from sim.gui.screens.voting.vote_count import UNSAID, undisclosed_motive, vote_tip
from sim.report.rulings import VoteReason

TERMS = (("solidarity", 2.0), ("cost", -0.9), ("legality", 0.4), ("habit", 0.3))


def vote(choice: str, utility: float, chosen_by: str = "judgement") -> VoteReason:
    """A vote of Armenia for the reasons above."""
    return VoteReason("ARM", choice, chosen_by, 0.86, utility, TERMS, "")


def test_a_vote_against_all_reasons_names_what_is_missing(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    view = stage_on("2022-01-06", size=(1280, 720)).app.top.view
    told = vote_tip(view, vote("no", 1.8))
    assert told.rows[-1].icon == UNSAID and "−1.80" in told.rows[-1].value, "with it the sum is no aye any more"
    assert "Unknown motives" in told.note
    for usual in (vote("yes", 1.8), vote("no", -0.4), vote("abstain", 1.8), vote("no", 1.8, "person")):
        assert undisclosed_motive(usual) == 0.0 and vote_tip(view, usual).total is not None
    view.app.close()
