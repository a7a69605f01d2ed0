"""Every claim of an article can be traced to the events, the final state or the texts of its run."""

import calendar
import re
from collections import Counter
from dataclasses import replace
from datetime import date
from functools import cache

import pytest

from sim.game.article.compose import compose
from sim.game.article.narratives import Narratives
from sim.game.article.timeline import timeline_of_game, timeline_of_run
from sim.game.article.words import long_date, month_date, say
from sim.game.core.setup import start_of
from sim.game.review.alternatives import leave_to_ministers
from sim.game.session import Game
from sim.gui.article_file import article_page
from sim.rules.vocab import kinds
from sim.scenario.evaluate import read_out
from sim.utils.language.translation import list_names, names_in

pytestmark = pytest.mark.extended

RUNS = [("real-timeline", 3), ("siberia", 3), ("preserved-ussr", 2), ("preserved-ussr", 5)]
DATE = re.compile(rf"\b(?:(\d\d?) )?({'|'.join(calendar.month_name[1:])})(?: (\d{{4}}))?\b")


@cache
def timeline_of(world, seed, language="en"):
    timeline = timeline_of_run(start_of(world, (), "scripted", False), seed)
    return timeline.in_language(language, dict(names_in(language)))


def section(article, anchor):
    every = [one for top in article.sections for one in (top, *top.sections)]
    return next((one for one in every if one.anchor == anchor), None)


def paragraphs(article):
    return [paragraph for period in section(article, "history").sections for paragraph in period.paragraphs]


def without_authors_words(text, first, narratives):
    """Remove the narrative of the first cited event or choice, which the scenario's author vouches for."""
    read = {kinds.E_HAPPENED: narratives.of_event, kinds.E_CHOSEN: narratives.of_choice}.get(int(first.kind))
    for part in re.split(r"\{\w+\}", read(first)) if read and not text.endswith("did the same.") else ():
        assert part.casefold() in text.casefold()
        text = re.sub(re.escape(part), "", text, count=1, flags=re.I)
    return text


@pytest.mark.parametrize(("world", "seed"), RUNS)
def test_the_dates_states_and_numbers_of_each_sentence_are_those_of_its_events(world, seed):
    timeline = timeline_of(world, seed)
    by_serial, checked = {int(row.serial): row for row in timeline.rows}, Counter()
    narratives = Narratives(timeline)
    opened = {int(row.subject): row for row in timeline.rows if row.kind == kinds.E_CRISIS_OPENED}
    for claim in (claim for paragraph in paragraphs(compose(timeline)) for claim in paragraph.claims):
        assert claim.events, claim.text
        rows = [by_serial[serial] for serial in claim.events]
        text, first = without_authors_words(claim.text, rows[0], narratives), rows[0]
        when = date.fromordinal(timeline.last_day if "still unresolved" in text else int(first.day))
        for day, month, year in DATE.findall(text):
            assert (int(day or when.day), month, int(year or when.year)) == (when.day, f"{when:%B}", when.year), claim.text
            checked["dates"] += 1
        if first.kind in (kinds.E_OUTCOME, kinds.E_MOBILISED, kinds.E_EXERCISE):
            allowed = {round(float(row.value)) for row in rows} | {date.fromordinal(int(row.day)).year for row in rows}
            allowed |= {len(rows), round(sum(float(row.value) for row in rows if row.kind == kinds.E_ARRIVED))}
            arrivals = [row for row in rows if row.kind == kinds.E_ARRIVED]  # a state may send its troops in several parts
            allowed |= {round(sum(float(row.value) for row in arrivals if row.who == one.who)) for one in arrivals}
            for figure in re.findall(r"\d[\d,]*\d|\d", DATE.sub("", text)):
                assert int(figure.replace(",", "")) in allowed, claim.text
                checked["numbers"] += 1
        if first.kind in (kinds.E_OUTCOME, kinds.E_MOBILISED, kinds.E_DEAL, kinds.E_LEFT, kinds.E_JOINED, kinds.E_NO_APPEAL):
            about = [*rows, *([opened[int(first.subject)]] if first.kind == kinds.E_OUTCOME else [])]
            own = {timeline.state(row[side], int(first.day)) for row in about for side in ("who", "whom") if row[side] >= 0}
            own |= {timeline.names.called(int(first.organisation), int(first.day))} if first.organisation >= 0 else set()
            for name in sorted(own, key=len, reverse=True):
                text = re.sub(re.escape(name.removeprefix("The ")), "", text, flags=re.I)
            assert not [state for state in range(len(timeline.names.states)) if timeline.state(state) in text], claim.text
            checked["states"] += 1
    assert checked["dates"] > 10 and checked["numbers"] and checked["states"]


@pytest.mark.parametrize(("world", "seed"), RUNS)
def test_nothing_important_is_missing_and_nothing_routine_is_told(world, seed):
    timeline = timeline_of(world, seed)
    article = compose(timeline)
    cited = {serial for paragraph in paragraphs(article) for claim in paragraph.claims for serial in claim.events}
    assert {int(row.serial) for row in timeline.own(kinds.E_APPEAL, kinds.E_ARRIVED)} <= cited
    assert not cited & {int(row.serial) for row in timeline.rows if row.kind in (kinds.E_POLL, kinds.E_SESSION, kinds.E_CHAIR)}
    statuses = timeline.world.seats["status"][timeline.focus]
    seated = {timeline.state(state) for state, status in enumerate(statuses) if status in (*kinds.IN, kinds.SUSPENDED)}
    seated -= {"The Union presidency"}
    if timeline.world.organisations["in_force"][timeline.focus] <= timeline.last_day and seated:
        assert {row.cells[0].text for row in section(article, "members").rows} == seated
    forces = {int(row.subject) for row in timeline.own(kinds.E_ARRIVED) if row.value >= 1}
    assert len(section(article, "operations").rows if forces else ()) == len(forces)


@pytest.mark.parametrize("language", ["en", "ru"])
@pytest.mark.parametrize(("world", "seed"), RUNS)
def test_every_link_has_its_target_and_no_template_shows(world, seed, language):
    page = article_page(timeline_of(world, seed), language)
    ids = re.findall(r' id="([^"]+)"', page)
    assert len(ids) == len(set(ids)) and set(re.findall(r'href="#?([^"]+)"', page)) <= set(ids)
    assert not re.search(r"[{}|]|\.\.|&lt;|None\b\.", re.sub(r"<style.*</style>|<[^>]+>", "", page, flags=re.S))
    assert f'<html lang="{language}">' in page and "<svg" in page


def test_russian_sentences_agree_with_their_counts_and_names():
    sentences = [say("ru", "forces", state="Украина", year=2014, troops=n, n=n, count=n) for n in (21, 22, 14)]
    assert [re.findall(r"\d\d ((?:раз|чел)\w*)", one) for one in sentences] == [
        ["раз", "человек"],
        ["раза", "человека"],
        ["раз", "человек"],
    ]
    assert "прибыл на Украину в 2014 году" in sentences[0]
    frozen = [say("ru", "is frozen", states=states) for states in ("Армения", "Казахстан", list_names(("Куба", "Сибирь"), "ru"))]
    assert [one.removesuffix(" своё участие.") for one in frozen] == [
        "Армения заморозила",
        "Казахстан заморозил",
        "Куба и Сибирь заморозили",
    ]
    day = date(2022, 5, 6).toordinal()
    assert (long_date("ru", day), month_date("ru", day), month_date("ru", day, False)) == (
        "6 мая 2022 года",
        "мае 2022 года",
        "мае",
    )


def test_an_inflected_name_links_to_its_member():
    assert re.search(r'<a href="#state-\d+">(Армению|Таджикистану|Казахстане)</a>', article_page(timeline_of(*RUNS[0]), "ru"))


def test_a_named_ending_is_in_the_lead_and_the_infobox():
    timeline = timeline_of(*RUNS[0])
    ending = timeline.scenario.endings[read_out(start_of(RUNS[0][0], (), "scripted", False), timeline.world).ending]
    article = compose(timeline)
    assert [claim.text for claim in article.lead[-1].claims] == [(ending.narrative or ending.text)["en"]]
    assert dict(article.infobox)["Outcome"].text == ending.title["en"]


def test_a_game_from_a_bookmark_has_the_record_as_its_past_without_invented_ballots():
    game = Game.start("real-timeline", 3, {"ARM": "person"}, bookmark="bloody-january")
    leave_to_ministers(game, date(2022, 3, 1))
    digest, timeline = game.digest(), timeline_of_game(game)
    article = compose(timeline)
    assert game.digest() == digest and [int(row.serial) for row in timeline.rows] == list(range(1, len(timeline.rows) + 1))
    assert dict(article.infobox)["Founded"].text == "20 April 1994"
    assert dict(article.infobox)["Former members"].text == "Azerbaijan, Georgia"
    assert dict(article.infobox)["Suspended"].text == "Uzbekistan" and dict(article.infobox)["Members"].text.startswith("6: ")
    assert "Bordyuzha" in section(article, "secretaries").rows[0].cells[0].text
    days = {int(row.serial): int(row.day) for row in timeline.rows}
    past = [claim.text for one in paragraphs(article) for claim in one.claims if days[claim.events[0]] < game.first_day]
    assert len(past) > 50 and not [text for text in past if re.search(r"blocked the request|vot\w+ against|by \d+ votes?", text)]
    assert any("replayed" in note for note in article.notes) and "Outcome" not in dict(article.infobox)

    game.beginning.start = replace(game.beginning.start, space=game.beginning.start.space.fork())
    game.beginning.start.space.world.now["chronicle_written"] += 1  # as if it had been saved under other rules
    late = timeline_of_game(game)
    assert late.first_day == game.first_day and any("does not reproduce" in note for note in compose(late).notes)
