"""Text from web pages, chats and spreadsheets loads, or gets a message that names the real cause."""

import pytest

from sim.rules.orders.order_log import Orders
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load_text
from sim.scenario.models.suggestions import remedy_for_day
from sim.scenario.reader.strict_yaml import read_text


@pytest.mark.parametrize(
    ("text", "place", "words"),
    [
        ("a:\xa01\nb: 2\n", (1, 3), "no-break space"),
        ("a:\n  b: 1\n  c:\xa02\n  d: 3\n", (3, 5), "no-break space"),
        ("a:\xa01\n\n# note\nb: 2\n", (1, 3), "no-break space"),
        ("```yaml\na: 1\n```\n", (1, 1), "code fence"),
    ],
)
def test_a_syntax_error_is_located_at_the_pasted_character(text, place, words):
    with pytest.raises(ScenarioError) as refused:
        read_text(text, "file")
    assert refused.value.faults[0].place[1:] == place and words in refused.value.faults[0].message


@pytest.mark.extended
def test_a_no_break_space_in_a_condition_is_named():
    event = "{title: A, when: 'year\xa0> 2000', do: [{leader: {state: RUS}}]}"
    with pytest.raises(ScenarioError, match="no-break space"):
        load_text(f"format: 2\nid: a\ntitle: A\nextends: real-timeline\nevents: {{a: {event}}}\n")


def test_a_date_with_slashes_gets_each_possible_reading():
    assert remedy_for_day("04/05/2000") == "write 2000-05-04 or 2000-04-05, whichever is meant"
    assert remedy_for_day("31/01/2024") == remedy_for_day("1/31/2024") == "write 2024-01-31"


def test_an_order_log_may_begin_with_a_byte_order_mark():
    assert Orders.from_json("\ufeff" + Orders("x").to_json()) == Orders("x")


def test_a_repeated_key_in_an_order_log_is_refused():
    with pytest.raises(ValueError, match="'orders' is given twice"):
        Orders.from_json('{"format": 1, "scenario": "", "orders": [7], "orders": []}')
