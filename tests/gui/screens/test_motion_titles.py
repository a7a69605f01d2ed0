"""A motion has one name, whatever it asks: on every screen that tells of it, and in the chronicle."""

import numpy as np
import pytest
from gui.games import stage_on

from sim.game.briefs.votes import vote_brief
from sim.gui.screens.common import vote_count
from sim.gui.screens.hud.open_matters import open_matters
from sim.narration.motions import describe_motion, motion_descriptions
from sim.narration.names import sentence_case
from sim.narration.ruling_view import decided
from sim.narration.sentences import sentence
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.rules.world.records import record
from sim.rules.world.tables.log import CHRONICLE, RULING_VOTES, RULINGS

ASKED = {
    "Suspension of Russia": (kinds.MEMBERSHIP, 0, kinds.SUSPENDED),
    "Expulsion of Russia": (kinds.MEMBERSHIP, 0, kinds.EXPELLED),
    "Admission of Russia": (kinds.MEMBERSHIP, 0, kinds.MEMBER),
    "Observer status for Russia": (kinds.MEMBERSHIP, 0, kinds.OBSERVER),
    "Recognition of what Russia asks for": (kinds.RECOGNITION, 0, -1),
    "Procedure of Russia": (kinds.PROCEDURE, 0, -1),
    "Peacekeepers for Russia": (kinds.USE_OF_FORCE, kinds.PEACEKEEPERS, -1),
    "Material aid for Russia": (kinds.AID, kinds.MATERIAL_AID, -1),
    "Statement for Russia": (kinds.DECLARATION, kinds.STATEMENT, -1),
    "Trade ban on Russia": (kinds.SANCTIONS, kinds.BAN_ON_TRADE, -1),
    "Expulsion of": (kinds.SUSPENDING, kinds.EXPULSION, -1),
    "102nd base": (kinds.FOREIGN_BASE, 0, 0),
    "Amendment: ": (kinds.AMENDMENT, 0, 3),
}
"""What is asked of the council by matter, instrument and subject, and how each title begins."""


@pytest.fixture(scope="module")
def stage(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ARTICLE4_HOME", str(tmp_path_factory.mktemp("home")))
        made = stage_on("2022-01-06", size=(1600, 1000), reduced_motion=True)
        yield made
        made.app.close()


def test_every_matter_is_asked():
    assert {matter for matter, _, _ in ASKED.values()} == set(range(len(kinds.MATTERS)))


@pytest.mark.parametrize("title", ASKED)
def test_a_motion_has_one_name_on_all_screens_and_in_the_chronicle(stage, title):
    view = stage.app.top.view
    game, names = view.game, view.game.names
    serial = view.motions()[0]
    place = int(view.snapshot.open_rows("proposals")[0])
    matter, instrument, subject = ASKED[title]
    row = game.space.world.proposals[place]
    row.matter, row.instrument, row.subject, row.target = matter, instrument, subject, names.state("RUS")
    row.value, row.crisis = 1.0, 0
    game._moved()
    whole = sentence_case(view.motion(serial).words)
    assert whole.startswith(title) and vote_brief(view.seen.council, serial).title == whole
    assert next(open_matters(view)).text == whole

    ruling = Ruling(np.zeros(1, record(RULINGS))[0], np.zeros(len(names.states), record(RULING_VOTES)))
    for field in ("serial", "organisation", "matter", "instrument", "target", "subject", "value"):
        ruling.ruling[field] = row[field]
    ruling.ruling.day = ruling.ruling.asked_on = 738000
    assert vote_count.title_of(decided(ruling, names)) == whole
    event = np.zeros(1, record(CHRONICLE))[0]
    event.kind, event.day, event.subject, event.detail, event.value = kinds.E_PASSED, 738000, serial, instrument, 5
    event.who, event.whom, event.organisation = row.target, row.proposer, row.organisation
    deed = (
        "issues a statement in support of Russia" if instrument == kinds.STATEMENT else f"approves {describe_motion(row, names)}"
    )
    assert sentence(event, names, motion_descriptions([ruling], names)) == f"The CSTO {deed} (5 in favour)"
    event.kind, event.who, event.whom, event.value = kinds.E_PROPOSAL_OPENED, row.proposer, row.target, matter
    assert "membership" not in sentence(event, names) and "the motion" not in sentence(event, names)
