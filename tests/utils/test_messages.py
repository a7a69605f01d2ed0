"""A `Message` is an English string that keeps its template and arguments."""

import copy
import json
import pickle

import pytest

from sim.utils.language.messages import Message, join_messages


def test_message_equals_its_english_text():
    message = Message("it costs {:,.1f} {}", 1200, "million USD")
    assert message == "it costs 1,200.0 million USD"
    assert json.dumps(message) == '"it costs 1,200.0 million USD"'
    assert (message.template, message.arguments) == ("it costs {} {}", ("1,200.0", "million USD"))


@pytest.mark.parametrize("clone", [copy.deepcopy, lambda message: pickle.loads(pickle.dumps(message))])
def test_nested_message_with_braces_survives_copying(clone):
    message = clone(join_messages("; ", [Message("lobby {}", "{odd"), "ask for less"]))
    assert message == "lobby {odd; ask for less"
    assert message.arguments[0].template == "lobby {}"


def test_template_is_filled_later():
    assert Message("{:g} days").fill(14.0) == "14 days"


def test_wrong_number_of_arguments_is_an_error():
    with pytest.raises(ValueError, match="zip"):
        Message("{} and {}", "one")
