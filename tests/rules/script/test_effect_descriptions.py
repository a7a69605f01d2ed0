"""What an answer to a scripted choice changes, in words: every effect has some, with the right sign, and told to who decides."""

import re

import pytest
from script_world import Play
from test_effects import GOOD, RIOT

from sim.narration.choices import scripted_choice
from sim.scenario.models.effects import PLAIN_EFFECTS

LESS = "\u2212"
"""A true minus."""
SILENT = {"message", "poll"}
"""Effects that change nothing in the world."""


def told(effects: str, state: str = "CEL", rest: str = "") -> tuple[str, ...]:
    """What a government reads of an option with these effects."""
    options = f"{{a: {{title: A, do: [{effects}]}}, b: {{title: B, do: [{{shift: {{stability: {state}, by: 0.1}}}}]}}}}"
    ask = f"  ask: {{at: 2000-01-03, do: [{{choice: {{state: {state}, title: Well, options: {options}}}}}]}}\n"
    play = Play(RIOT + ask + rest)
    return scripted_choice(play.space, play.setting, play.start.names, play.start.names.event("ask")).answers[0].effects


@pytest.mark.parametrize("key", [body.key for body in PLAIN_EFFECTS])
def test_every_effect_has_words_without_an_id(key):
    written = re.sub(r", (days|vacancy): \d+", "", GOOD[key]).replace("calm", "alarm")
    found = told(f"{{{key}: {written}}}", rest="words: {alarm: the alarm is raised}\n")
    assert bool(found) == (key not in SILENT)
    for text in found:
        assert text == text.strip() and "{" not in text and "_" not in text, text
        assert not re.search(r"\b(ARD|BOR|CEL|FEN|GAR|riot|[a-z]+-in-cel|[a-z]+-brigade)\b", text), text


def test_every_quantity_is_told_from_the_side_of_who_decides():
    assert told("{shift: {affinity: [CEL, ARD], by: -0.1}}, {shift: {affinity: [BOR, CEL], by: 0.05}}") == (
        f"ties: Ardia {LESS}10, Borland +5",
    )
    assert told("{shift: {grievance: [BOR, CEL], by: 0.1}}") == ("resentment of you: Borland +10",)
    assert told("{shift: {grievance: [CEL, BOR], by: 0.1}}") == ("your resentment: Borland +10",)
    assert told("{shift: {debt: [ARD, FEN], by: 0.1}}") == ("favours owed: Ardia to Fenland +10",)
    both = "{shift: {stability: CEL, by: -0.005}}, {shift: {stability: ARD, by: 0.02}}"
    assert told(both) == (f"stability: you {LESS}0.5, Ardia +2",)
    assert told("{set: {readiness: CEL, to: 0.6}}") == ("forces ready to move to 60",)
    assert told("{shift: {treasury: CEL, by: 40}}") == ("treasury +40 million USD",)
    assert told("{pressure: {kind: gas_cut, from: ARD, on: CEL, strength: 0.5}}") == ("less gas from Ardia (50 of 100)",)
    assert told("{leave: {organisation: PACT, state: CEL}}") == ("you leave PACT",)
    assert told("{leave: {organisation: PACT, state: BOR}}") == ("Borland leaves PACT",)


def test_the_authors_own_numbers_are_told_where_he_has_words_for_them():
    own = "{shift: {variable: count, by: 1}}, {shift: {variable: price, by: 0.5}}, {set: {flag: calm, to: false}}"
    assert told(own) == ()
    words = "words: {count: guards abroad, calm: the streets are calm}\n"
    assert told(own, rest=words) == ("guards abroad +1", "no longer: the streets are calm")


def test_an_event_without_a_choice_is_refused():
    play = Play(RIOT)
    with pytest.raises(ValueError, match="riot offers no choice"):
        scripted_choice(play.space, play.setting, play.start.names, play.start.names.event("riot"))
