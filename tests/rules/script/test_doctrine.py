"""Who cannot attack does not, and the event that tells of it falls away: no army, troops kept at home, a group that is gone."""

import pytest
from rules.script.script_world import BASE, FIRST, Play

from sim.authoring.checks.check import report
from sim.authoring.checks.why_not import trace_event
from sim.cli.event_conditions import conclusion
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended  # with an empty cache, these rules take long to compile

GROUP = "actors: {BAND: {name: The Band, men: 500, sponsor: FEN%s}}\n"
ATTACKS = (
    # the army of FEN, whether its doctrine keeps it at home, the attack, whether it happens
    (150_000, False, "crisis: {kind: aggression, target: CEL, by: FEN, intensity: 0.8}", True),
    (150_000, True, "crisis: {kind: aggression, target: CEL, by: FEN, intensity: 0.3}", False),
    (150_000, True, "crisis: {kind: border_clash, target: CEL, by: FEN, intensity: 0.4}", True),
    (150_000, True, "crisis: {kind: border_clash, target: CEL, by: FEN, intensity: 0.9}", False),
    (150_000, True, "do: [{leader: {state: FEN}}, {war: {from: FEN, on: CEL}}]", False),
    (0, False, "crisis: {kind: border_clash, target: CEL, by: FEN, intensity: 0.2}", False),
    (0, True, "crisis: {kind: pressure, target: CEL, by: FEN}", True),
    (0, True, "crisis: {kind: aggression, target: CEL, by: BAND}", True),
    (0, True, "do: [{war: {from: FEN, on: CEL}}, {war: {from: ARD, on: CEL}}]", True),
)


def warnings_of(text: str, tmp_path) -> list[str]:
    """What `check` says of crises that cannot begin."""
    (tmp_path / "world.yaml").write_text(text, encoding="utf-8")
    return [one.fault.message for one in report(tmp_path / "world.yaml").findings if one.fault.key == "crisis-cannot-begin"]


@pytest.mark.parametrize(("army", "at_home", "attack", "happens"), ATTACKS)
def test_an_attack_that_cannot_be_made_is_not_told(army, at_home, attack, happens):
    play = Play(f"  act: {{at: 2000-01-02, {attack}}}\n  then: {{after: act, do: [{{leader: {{state: BOR}}}}]}}\n" + GROUP % "")
    play.state("FEN").active_military = army
    play.world.states["at_home_since"][play.start.names.state("FEN")] = FIRST if at_home else 0
    play.fire(FIRST + 1)
    assert len(play.crises()) == play.event("act").fired == play.event("then").fired == int(happens)
    assert play.event("act").fell_away == int(not happens)
    assert (kinds.E_HAPPENED in play.world.chronicle["kind"]) == happens


def test_a_group_that_is_gone_rises_no_more_and_a_state_that_the_event_brings_may_be_attacked():
    rising = "  act: {at: 2000-01-02, crisis: {kind: insurgency, target: CEL, by: BAND}}\n"
    born = "  born: {at: 2000-01-02, do: [{appear: {state: GAR}}, {war: {from: ARD, on: GAR}}]}\n"
    play = Play(rising + born + GROUP % ", since: 2003-01-01")
    play.fire(FIRST + 1)
    assert (play.event("act").fired, play.event("born").fired, len(play.crises())) == (0, 1, 1)
    assert "its crisis could not begin" in conclusion(trace_event(play.start, "act", 1))[0]


def test_check_tells_beforehand_who_cannot_attack(tmp_path):
    world = BASE.replace("active_military: 150000,", "active_military: 150000, troops_at_home: 2002-01-01,")
    events = """\
  early: {at: 2001-01-01, crisis: {kind: aggression, target: CEL, by: FEN}}
  guards: {at: 2003-01-01, crisis: {kind: border_clash, target: CEL, by: FEN, intensity: 0.4}}
  late: {at: 2003-01-01, do: [{war: {from: FEN, on: CEL}}]}
  unarmed: {at: 2003-01-01, crisis: {kind: border_clash, target: CEL, by: BOR}}
  rising: {at: 2001-01-01, crisis: {kind: insurgency, target: CEL, by: BAND, until: 2002-01-01, ends: settled}}
  again: {at: 2003-01-01, crisis: {kind: insurgency, target: CEL, by: BAND}}
  much-later: {at: 2007-01-01, crisis: {kind: terror, target: CEL, by: BAND}}
"""
    text = world.replace("active_military: 70000", "active_military: 0") + events + GROUP % ", until: 2006-01-01"
    said = (
        "FEN keeps its troops at home from 2002-01-01",
        "BOR has no army",
        "BAND no longer exists once rising",
        "BAND no longer exists from",
    )
    found = warnings_of(text, tmp_path)
    assert len(found) == len(said) and all(one in message for one, message in zip(said, found, strict=True))
