"""The chronicle has a sentence for every kind of event, and says it of a whole run without a gap."""

import json

import numpy as np
import pytest

from sim.narration.rulings import flip_of, reasons, terms_of
from sim.narration.sentences import WORDS, as_values, line, sentence
from sim.narration.templates import split_template
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.vocab.events import EVENTS, LANES
from sim.rules.world.records import record
from sim.rules.world.tables.log import CHRONICLE, RULING_VOTES
from sim.scenario.build import build
from sim.scenario.load import load


@pytest.fixture(scope="module")
def lived():
    start = build(load("tests/worlds/six.yaml"))
    events, rulings = Run(start, 1).finish()
    return start, events, rulings


def test_every_kind_of_event_has_a_lane_and_sentences_of_known_words():
    assert {kind.lane for kind in EVENTS} == set(LANES)
    for kind in EVENTS[1:]:
        assert all(kind.sentences) and (not kind.detail or kind.detail in kinds.DETAILS)
        words = {field for template in kind.sentences for segment in split_template(template) for field in segment.defaults}
        assert words <= WORDS.keys(), f"{kind.name}: sim.narration.sentences.WORDS lacks a word"


def test_a_sentence_leaves_out_what_is_not_known_and_takes_the_first_that_is_whole(lived):
    start, _, _ = lived
    event = np.zeros(1, record(CHRONICLE))[0]
    event.kind, event.who, event.whom, event.organisation, event.detail, event.value = kinds.E_CRISIS_OPENED, 0, -1, 0, 3, 0.4
    state, other = start.names.text("states", 0), start.names.text("states", 1)
    assert sentence(event, start.names) == f"Unrest breaks out in {state}"
    event.whom, event.detail = 1, kinds.AGGRESSION
    assert sentence(event, start.names) == f"{other} attacks {state}"
    event.kind, event.detail = kinds.E_PRESSURE, kinds.GAS_CUT
    assert sentence(event, start.names, of_hundred=True) == f"{state} on {other}: gas cut (strength 40)"
    event.kind, event.value, group = kinds.E_RENEWED, 5.0, start.names.called(0, 730000)
    assert sentence(event, start.names) == f"{state} renews the treaty of {group}"
    event.who = -1
    assert sentence(event, start.names) == f"The treaty of {group} is extended for 5 more years"


@pytest.mark.parametrize("kind", range(1, len(kinds.EVENT_KINDS)))
def test_a_sentence_can_be_said_of_nobody_and_of_somebody(lived, kind):
    start, _, _ = lived
    event, russian = np.zeros(1, record(CHRONICLE))[0], start.names.in_language("ru", {})
    event.kind, event.day, event.who, event.whom, event.organisation = kind, 730000, -1, -1, -1
    assert line(event, start.names).startswith("1999-") and "{" not in line(event, russian)
    event.who, event.whom, event.organisation, event.detail, event.value = 0, 1, 0, 1, 0.5
    for said in (line(event, start.names), line(event, russian)):
        assert "{" not in said and said == said.strip()


def test_a_whole_run_is_told_in_order_and_as_json(lived):
    start, events, _ = lived
    assert len(events) > 20
    assert list(events["serial"]) == list(range(1, len(events) + 1))
    assert np.all(np.diff(events["day"]) >= 0)
    for event in events:
        assert json.loads(json.dumps(as_values(event, start.names)))["text"]


def test_reasons_add_up_to_the_utility(lived):
    start, _, rulings = lived
    voted = [ruling for ruling in rulings if ruling.ruling.yes > 0]
    assert voted
    for ruling in voted:
        for reason in reasons(ruling, start.names):
            if reason.utility:
                assert sum(value for _, value in reason.terms) == pytest.approx(reason.utility, abs=1e-9)


def test_the_flip_is_the_strongest_motive_of_the_votes_own_way():
    vote = np.zeros(1, record(RULING_VOTES))[0]
    vote["term_habit"], vote["term_solidarity"], vote["term_cost"], vote["utility"] = 2.0, 1.0, -0.5, 2.5
    assert flip_of(terms_of(vote), float(vote["utility"])) == "even odds with solidarity at -1.50 instead of +1.00"
    vote["term_solidarity"], vote["term_cost"], vote["utility"] = 0.0, 0.0, 2.0
    assert flip_of(terms_of(vote), float(vote["utility"])) == "no single motive decides"


def test_a_message_of_the_author_is_told_in_his_words():
    start = build(load("tests/worlds/six.yaml"))
    event = np.zeros(1, record(CHRONICLE))[0]
    event.kind, event.day, event.subject = kinds.E_MESSAGE, 730000, start.names.event("drift")
    assert line(event, start.names).endswith("Voices in Celia ask what the Pact is for.")
    event.subject = start.names.event("batken")
    assert line(event, start.names).endswith("A message from the author"), "an event without messages"
