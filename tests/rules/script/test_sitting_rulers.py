"""A character can be given to the ruler in office, and a line that means a successor still installs one."""

import pytest
from script_world import BASE, FIRST, Play, do

from sim.rules.vocab import history
from sim.scenario.load import examine_text, load_text
from sim.scenario.models.effects import bodies

HAWK = "leader: {state: CEL, character: hawk}"
NAMED = BASE.replace("stability: 0.35,", "stability: 0.35, government: {leader: Ann Old},")


def keys(events, base=NAMED):
    return [body.key for body in bodies(load_text(base + events, "a").scenario.events["act"].do)]


@pytest.mark.extended
@pytest.mark.parametrize("effect", [HAWK, "character: {state: CEL, to: hawk}"])
def test_the_ruler_stays(effect):
    play = do(f"{{{effect}}}")
    government, before = play.world.governments[2], Play("  x: {at: 2001-01-01, do: [poll: {state: ARD, organisation: PACT}]}\n")
    assert government.character == history.HAWK and government.on_course == 0 and government.character_since == FIRST + 1
    assert play.state("CEL").leader_since == FIRST and government.leader_born == before.world.governments[2].leader_born
    assert "leader turned" in play.told() and "leader changed" not in play.told()


@pytest.mark.parametrize(("event", "key"), [
    (f"title: Old turns hard, do: [{HAWK}]", "character"),
    ("do: [leader: {state: CEL, name: Ann Old, character: hawk}]", "character"),
    (f"do: [choice: {{state: CEL, title: T, options: {{a: {{title: A}}, b: {{title: Be hard, do: [{HAWK}]}}}}}}]", "character"),
    ("do: [leader: {state: CEL, name: Bob New, character: hawk}]", "leader"),
    ("do: [leader: {state: CEL, how: resigned, character: hawk}]", "leader"),
    ("do: [leader: {state: CEL, regime: military, character: hawk}]", "leader"),
    ("do: [leader: {state: CEL, born: 1950, character: hawk}]", "leader"),
    (f"title: A hawk wins the election, do: [{HAWK}]", "leader"), (f"title: The generals take power, do: [{HAWK}]", "leader"),
    (f"crisis: {{kind: coup, target: CEL}}, do: [{HAWK}]", "leader"),
    (f"do: [leader_exit: {{state: CEL, how: died}}, {HAWK}]", "leader"),
])  # fmt: skip
def test_an_event_means_the_ruler_or_a_successor(event, key):
    assert keys(f"  act: {{at: 2001-01-01, {event}}}\n")[-1] == key


@pytest.mark.parametrize(("earlier", "trigger", "key"), [
    ("at: 2000-12-20, crisis: {kind: coup, target: CEL}", "at: 2001-01-01", "leader"),
    ("at: 2000-02-01, crisis: {kind: coup, target: CEL}", "after: first", "leader"),
    ("at: 2000-02-01, do: [leader_exit: {state: CEL, how: died}]", "at: 2001-01-01", "leader"),
    ("at: 2000-02-01, crisis: {kind: coup, target: CEL}", "at: 2001-01-01", "character"),
    ("at: 2000-12-20, crisis: {kind: coup, target: BOR}", "at: 2001-01-01", "character"),
])  # fmt: skip
def test_after_a_coup_or_in_a_vacancy_it_means_a_successor(earlier, trigger, key):
    assert keys(f"  first: {{{earlier}}}\n  act: {{{trigger}, do: [{HAWK}]}}\n") == [key]


def test_a_government_has_its_character_from_the_first_day():
    scenario = load_text(NAMED.replace("leader: Ann Old", "character: liberal").removesuffix("events:\n"), "a").scenario
    event = scenario.events["CEL-character"]
    assert event.at == scenario.first_day and event.do[0].body().to == "liberal"


@pytest.mark.parametrize(("born", "hint"), [(54, "write 1947"), (2060, "year of birth"), (1846, "year of birth"), (1946, None)])
def test_an_impossible_year_of_birth_is_reported(born, hint):
    events = f"  act: {{at: 2001-01-01, do: [leader: {{state: CEL, born: {born}}}]}}\n"
    examined = examine_text(NAMED.replace("leader: Ann Old", f"born: {born}") + events, "a")
    hints = [one.suggestion for one in examined.refusals if one.key == "impossible-birth"]
    assert len(hints) == (2 if hint else 0) and (not hint or hint in hints[1])
