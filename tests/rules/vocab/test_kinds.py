"""Every vocabulary is a tuple of different names, and each name has its number."""

import pytest

from sim.rules.vocab import kinds

TUPLES = {name: found for name in dir(kinds) if name.isupper() and isinstance(found := getattr(kinds, name), tuple)}
VOCABULARIES = [name for name, found in TUPLES.items() if all(isinstance(word, str) for word in found)]


@pytest.mark.parametrize("name", VOCABULARIES)
def test_names_are_different(name):
    words = getattr(kinds, name)
    assert len(set(words)) == len(words)
    assert all(word and word == word.strip() for word in words)


def test_the_numbers_stand_in_the_order_of_the_names():
    assert kinds.CRISIS_KINDS[kinds.UNREST] == "unrest"
    assert kinds.INSTRUMENTS[kinds.RAPID_REACTION_FORCE] == "rapid_reaction_force"
    assert kinds.REASONS[kinds.BORDER_INCIDENT] == "border incident"
    assert kinds.EVENT_KINDS[kinds.E_MISSION_REPORTED] == "mission reported"
    assert kinds.VOTE_TERMS[kinds.T_PROMISES] == "promises" and kinds.T_PROMISES == 16
    assert kinds.SEAT_STATUSES[kinds.EXPELLED] == "expelled"
    assert kinds.DECISION_KINDS[kinds.EDIT] == "edit"
