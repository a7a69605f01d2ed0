"""The article of an invasion that an author has added tells its course, and names the leaders of its day."""

import re
from functools import cache

import pytest
from game.article.test_article_claims import paragraphs

from sim.game.article.compose import compose
from sim.game.article.timeline import timeline_of_run
from sim.narration.front_captures import CAPTURES
from sim.rules.vocab import kinds
from sim.scenario.load import load_text
from sim.scenario.record.late_start import build_at_start

pytestmark = pytest.mark.extended

INVASION = """\
format: 9
extends: real-timeline
start: 2023-03-01
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}
"""
COURSE = (*CAPTURES, kinds.E_WAVE_ARRIVED, kinds.E_HELP_BOUGHT, kinds.E_CAVEAT_BOUGHT, kinds.E_ALLY_KEPT, kinds.E_ALLY_UNPAID)


@cache
def articles():
    start = build_at_start(load_text(INVASION))
    timelines = [timeline_of_run(start, seed) for seed in range(1, 13)]
    return [(one, [claim for paragraph in paragraphs(compose(one)) for claim in paragraph.claims]) for one in timelines]


def test_it_has_the_towns_waves_and_prices():
    told = set()
    for timeline, claims in articles():
        war = next(row.subject for row in timeline.rows if row.kind == kinds.E_CRISIS_OPENED and row.detail == kinds.AGGRESSION)
        course = [row for row in timeline.rows if row.kind in COURSE and row.subject == war]
        assert {int(row.serial) for row in course} <= {serial for claim in claims for serial in claim.events}
        told |= {int(row.kind) for row in course}
    assert told >= {*CAPTURES, kinds.E_WAVE_ARRIVED, kinds.E_ALLY_KEPT}
    assert any("Afghanistan captured Panj" in claim.text for _, claims in articles() for claim in claims)


def test_an_advance_of_several_days_has_no_date():
    advances = []
    for timeline, claims in articles():
        days = {int(row.serial): int(row.day) for row in timeline.rows if row.kind in CAPTURES}
        advances += [claim.text for claim in claims if len({days[serial] for serial in claim.events if serial in days}) > 1]
    assert advances and not [text for text in advances if re.search(r"\d|later|next day", text)]


def test_a_late_start_has_the_leaders_of_its_day():
    text = " ".join(claim.text for _, claims in articles() for claim in claims)
    assert "Emomali Rahmon" in text and "Nabiyev" not in text and "Mojaddedi" not in text
