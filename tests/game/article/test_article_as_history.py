"""The article reads as history: a premise, causes before effects, the player's decisions, and true superlatives."""

import re
from dataclasses import replace
from functools import cache
from itertools import pairwise

import pytest
from game.article.test_article_claims import RUNS, paragraphs, section, timeline_of

from sim.game.article.compose import compose
from sim.game.article.narratives import Narratives
from sim.game.article.timeline import timeline_of_game
from sim.game.core.setup import start_of
from sim.game.turns.baselines import RandomPlayer
from sim.game.turns.table import Table
from sim.rules.vocab import kinds
from sim.scenario.models.effects import choice_in

pytestmark = pytest.mark.extended


@cache
def article_of(world, seed):
    return compose(timeline_of(world, seed))


def claims(article):
    return [claim for paragraph in paragraphs(article) for claim in paragraph.claims]


def played(world, seat, moves):
    """Return the timeline after some random moves from the scenario's first bookmark."""
    table, player = (
        Table.start(world, seat, next(iter(start_of(world, (), "scripted", False).scenario.bookmarks))),
        RandomPlayer(1),
    )
    for _ in range(moves):
        if table.question is not None:
            table.play(player(table))
    return timeline_of_game(table.game)


@pytest.mark.parametrize(("world", "seed"), RUNS)
def test_it_opens_with_the_premise_and_has_no_log_lines(world, seed):
    article = article_of(world, seed)
    assert article.lead[0].claims[0].text == timeline_of(world, seed).scenario.premise["en"]
    assert not [claim.text for claim in claims(article) if re.search(r"decides:|“|exercise in|^\d", claim.text)]
    assert section(article, "decisions") is None


@pytest.mark.parametrize(("world", "seed"), RUNS)
def test_an_event_is_told_after_the_one_that_set_it_off(world, seed):
    timeline, told = timeline_of(world, seed), []
    by_serial, narratives = {int(row.serial): row for row in timeline.rows}, Narratives(timeline)
    for claim in claims(article_of(world, seed)):
        if (row := by_serial[claim.events[0]]).kind in (kinds.E_HAPPENED, kinds.E_CHOSEN):
            cause = narratives.trigger(int(row.subject))
            told.append((int(row.subject), cause, int(row.serial)))
    for place, (_, cause, serial) in enumerate(told):
        places = [at for at, (event, _, earlier) in enumerate(told) if event == cause and earlier < serial]
        assert not places or places[0] < place


@pytest.mark.parametrize(("world", "seed"), RUNS)
def test_no_conflict_on_the_page_is_deadlier_than_the_deadliest(world, seed):
    timeline, article = timeline_of(world, seed), article_of(world, seed)
    dead = {int(row.serial): float(row.value) for row in timeline.rows if row.kind == kinds.E_OUTCOME}
    (lead,) = (claim for paragraph in article.lead for claim in paragraph.claims if "deadliest" in claim.text)
    worst = max(dead.get(serial, 0.0) for serial in lead.events)
    assert f"with {worst:,.0f} dead" in lead.text
    assert all(dead.get(serial, 0.0) <= worst for claim in claims(article) for serial in claim.events)


@pytest.mark.parametrize("world", ["siberia", "preserved-ussr", "real-timeline"])
def test_every_option_has_a_narrative(world):
    choices = {name: choice_in(event.do) for name, event in start_of(world, (), "scripted", False).scenario.events.items()}
    assert not [
        (name, key) for name, choice in choices.items() if choice for key, one in choice.options.items() if not one.narrative
    ]


def test_a_players_cards_are_told_with_the_leaders_name():
    timeline = played("siberia", "SIB", 6)
    texts, first = [claim.text for claim in claims(compose(timeline))], timeline.answers[0]
    narrative = (first.entry.works if first.has_worked else first.entry.fails).narrative["en"]
    assert "Aman Tuleyev" in texts[0] and "proposed a treaty" in texts[0]
    assert texts[1].endswith(narrative.format(leader="Tuleyev") + ".")


def test_a_calendars_pledges_say_what_was_promised():
    timeline = played("kyrgyzstan-2000", "KGZ", 30)
    cited = {claim.events[0]: claim.text for claim in claims(compose(timeline)) if claim.events}
    asks, pledges = [*timeline.scenario.calendar.asks.values()], [row for row in timeline.rows if row.kind == kinds.E_PLEDGED]
    assert pledges and all(asks[row.subject].narrative["en"] in cited[int(row.serial)] for row in pledges)


@pytest.mark.parametrize(("world", "seed"), [*RUNS, ("siberia", 21), ("preserved-ussr", 22)])
def test_each_period_has_a_title_and_no_fact_is_told_twice(world, seed):
    article = article_of(world, seed)
    assert all(": " in one.title for one in article.sections[0].sections if one.anchor.startswith("period-"))
    text = " ".join(claim.text for claim in claims(article))
    for fault in (
        r"provide that a Cuban general", r"passed to Azerbaijan\. Azerbaijan took", r"let it go\. \w+ left the Union",
        r"Tatarstan broke away", r"Costa Rica ratified the treaty", r"stalemate[^.]*\. [^.]*took Karabakh",
        r"provid\w+ that [^.]* in \w+ \d{4}\.", r"(cut|raised) the subsidies to", r"the Confederation for a statement",
        r"government of [^.]* fell[^.]*\. [^.]* was overthrown",
    ):  # fmt: skip
        assert not re.search(fault, text)
    assert not [one for one in paragraphs(article) if one.heading and "Sudan" in one.heading.text]


def test_a_proposal_is_followed_by_its_result():
    texts = [claim.text for run in (*RUNS, ("preserved-ussr", 22)) for claim in claims(article_of(*run))]
    results = [after for before, after in pairwise(texts) if "proposed a single Union bank" in before]
    assert results and all(re.search("the proposal|a single bank took over", one) for one in results)


def test_a_players_orders_of_one_kind_share_a_sentence():
    timeline = timeline_of("preserved-ussr", 22)
    cuts = {int(row.serial) for row in timeline.rows if row.kind == kinds.E_TRANSFER_CUT}
    for period in (periods := compose(replace(timeline, players=("UNI",))).sections[0].sections):
        assert sum(not cuts.isdisjoint(claim.events) for one in period.paragraphs for claim in one.claims) <= 1
    assert any("cut the subsidies" in claim.text for period in periods for one in period.paragraphs for claim in one.claims)


@pytest.mark.parametrize("world", ["siberia", "preserved-ussr"])
def test_every_ending_of_a_campaign_has_a_narrative(world):
    assert all(one.narrative for one in start_of(world, (), "scripted", False).scenario.endings.values())
