"""A scenario whose map draws a union gets the article of that union."""

from dataclasses import replace
from functools import cache

import pytest

from sim.game.article.compose import compose
from sim.game.article.timeline import timeline_of_run
from sim.game.core.setup import start_of
from sim.gui.article_map import BESIDE_UNION, UNION, WASTELAND, article_map
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended

STANDS = ("taxes=concede", "oath=divide", "presidency=rotation", "russia-alone=stay")
FALLS = ("taxes=stop", "defiance=yield", "oath=one", "rouble=own", "presidency=rotation", "russia-alone=leave", "empty-till=wait")


@cache
def timeline_of(choices, world="preserved-ussr"):
    return timeline_of_run(start_of(world, tuple(f"choices.{one}" for one in choices), "scripted", False), 2)


def history(article):
    return article.sections[0].sections


def sentences(article):
    return [claim.text for period in history(article) for one in period.paragraphs for claim in one.claims]


def test_the_article_is_about_the_union_whose_presidency_is_no_member():
    timeline = timeline_of(STANDS)
    article = compose(timeline)
    facts = {label: claim.text for label, claim in article.infobox}
    assert article.title == "Union of Sovereign States" and facts["Founded"] == "9 December 1991"
    assert "Russia" in facts["Members"] and "presidency" not in " ".join(facts.values())
    garrisons = next(one for one in article.sections if one.anchor == "garrisons")
    obeys = {row.cells[0].text: row.cells[-1].text for row in garrisons.rows}
    world, place = timeline.world, timeline.names.garrisons.index("rocket-forces")
    assert obeys["Strategic Rocket Forces"] == timeline.state(world.garrisons["commander"][place])
    assert not [text for text in sentences(article) if "the statement" in text]
    assert compose(replace(timeline, about="CSTO")).title == "Collective Security Treaty Organization"


def test_a_dissolved_union_has_its_last_day_and_an_aftermath():
    timeline = timeline_of(FALLS)
    article, last = compose(timeline), timeline.own(kinds.E_LEFT)[-1]
    facts = dict(article.infobox)
    assert "Members" not in facts and facts["Dissolved"].events == (last["serial"],)
    assert f"was a union of eight states that lasted until {facts['Dissolved'].text}" in article.lead[1].claims[0].text
    *_, final, aftermath = history(article)
    assert "issolution" in final.title and aftermath.title == "Aftermath"


def test_republics_in_the_same_situation_share_a_sentence():
    timeline = timeline_of(FALLS)
    told = sentences(compose(timeline))
    events = {place for place, name in enumerate(timeline.names.events) if name.endswith("-mutiny")}
    mutinies = [row for row in timeline.rows if row["kind"] == kinds.E_HAPPENED and row["subject"] in events]
    assert 0 < sum("blocked the railway" in text for text in told) < len(mutinies)
    assert any(text.endswith("did the same.") for text in told)


def test_garrisons_that_return_on_one_day_share_a_sentence():
    timeline = timeline_of(("taxes=concede", "oath=divide", "presidency=election", "russia-alone=stay", "new-treaty=army"))
    taken = [text for text in sentences(compose(timeline)) if "presidency took command of" in text]
    assert len(taken) == 1 and "troops that had obeyed Russia, Belarus" in taken[0]


def test_the_map_has_the_colours_of_the_union_and_the_wastelands():
    union = timeline_of(STANDS)
    for timeline, fill, label in (
        (union, UNION, "Members"),
        (replace(union, about="NATO"), BESIDE_UNION, "Union of Sovereign States"),
        (timeline_of((), "siberia"), WASTELAND, "Wasteland"),
    ):
        figure = article_map(timeline)
        assert (fill, label) in figure.keys and f'fill="{fill}"' in figure.svg
