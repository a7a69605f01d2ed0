"""The screens of games with random answers agree with their run and with each other."""

import random
import re

import pytest
from gui.scene import blank_maps, seated  # noqa: F401
from gui.scene_checks import SENDS, SENT, contradictions, fight_contradictions, labels

from sim.game.session import Game
from sim.game.turns.questions import PASS
from sim.gui.screens.flow.featured_starts import featured_starts, tutorial_start
from sim.gui.screens.watch.beats import DEPLOYMENT, OUTCOME, ROLL_CALL
from sim.scenario.models.bookmarks import ADDED_CRISIS

pytestmark = pytest.mark.extended
SHORT = [(one.world.id, one.state, one.bookmark) for one in (tutorial_start(), *featured_starts())]
LONG = [
    ("real-timeline", "RUS", "bloody-january"), ("real-timeline", "ARM", "six-signatures"), ("siberia", "SIB", "an-ocean-away"),
    ("preserved-ussr", "UNI", "the-union-that-stayed"), ("afghan-border-2021", "RUS", ADDED_CRISIS),
]  # fmt: skip
BOOKKEEPING = re.compile(r"[{}]|[a-z]_[a-z0-9]|\b(None|nan|True|False)$|what is going on|before there was|troops hold it")
BALLOTS = {"vote:yes": "Yes", "vote:no": "No", "vote:abstain": "Abstains"}


def play(world, seat, bookmark, seed, most=25):
    """Return a game's story, and each round with the answer that led to it. Only the first frames are drawn."""
    stage, screen = seated(Game.start(world, seed, {seat: "person"}, bookmark=bookmark))
    dice, rounds = random.Random(seed), [("", screen.round)]
    while (prompt := rounds[-1][1].prompt) is not None and len(rounds) < most:
        screen.table.play(answer := dice.choice([tile.id for tile in prompt.pages[0].tiles if not tile.caption.whom] or [PASS]))
        rounds.append((answer, screen.rounds.prepare(answer, stage.ui.theme.palette_name)))
    stage.app.close()
    return screen.rounds.narration.story, rounds


@pytest.mark.parametrize("start", SHORT + LONG, ids="-".join)
def test_no_screen_contradicts_the_run_or_the_player(start):
    seat = start[1]
    for seed in range(1, 7 if start in SHORT else 3):
        story, rounds = play(*start, seed)
        assert contradictions(story, [beat for _, shown in rounds for beat in shown.beats]) == [], seed
        pages = [page for _, shown in rounds if shown.prompt for page in shown.prompt.pages]
        for prompt in (shown.prompt for _, shown in rounds if shown.prompt and shown.prompt.plans):
            assert not [*fight_contradictions(story, prompt.pages[0].stage.war.days[-1], prompt.question.turn.subject)], seed
        texts = [effect.text for page in pages for tile in page.tiles for effect in tile.caption.effects]
        assert texts and not [*filter(BOOKKEEPING.search, [*texts, *(page.stage.card.text for page in pages)])], seed
        for shown in (shown for _, shown in rounds if shown.prompt and start in LONG):
            days = [beat.day for beat in shown.beats if any("→" in block.result for block in beat.stage.aftermath)]
            assert all(day >= shown.prompt.question.day.toordinal() - 1 for day in days), "a beat shows later meters"
        for answer, shown in rounds if start in SHORT else ():
            votes = [beat for beat in shown.beats if beat.name == ROLL_CALL]
            if answer in BALLOTS:
                assert {labels(vote)[seat] for vote in votes} == {BALLOTS[answer]}, seed
                has_sent = answer == "vote:yes" and votes[-1].stage.card.title.startswith("Troops for")
                after = [beat for beat in shown.beats if beat.name in (DEPLOYMENT, OUTCOME) and beat.crisis == votes[0].crisis]
                assert {labels(beat).get(seat) in (*SENDS, *SENT) for beat in after} == {has_sent}, seed
