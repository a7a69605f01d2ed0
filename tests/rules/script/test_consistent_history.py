"""A run does not contradict itself: outcomes bind the script, victors govern, enemies part, and invitations are answered."""

from datetime import date

import pytest
from script_world import BASE, faults

from sim.authoring.checks.check import report
from sim.cli import main
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds, theatre
from sim.rules.world.parameters import PARAMETERS
from sim.scenario.build import build
from sim.scenario.load import load, load_text

SEEDS = range(1, 9)


class History:
    """One run of the script tests' scenario with the given events, or of a built scenario."""

    def __init__(self, events, seed=1, base=BASE, until=date(2001, 12, 31)):
        self.start = build(load_text(base + events, "test.yaml")) if isinstance(events, str) else events
        run = Run(self.start, seed)
        self.rows = [row.copy() for step in run.live(until.toordinal()) for row in step[0]]
        self.world, self.names = run.space.world, self.start.names

    def of(self, *wanted):
        return [row for row in self.rows if row.kind in wanted]

    def fired(self, event):
        return int(self.world.events["fired"][self.names.event(event)])

    def outcome(self, event):
        return theatre.OUTCOMES[self.world.events["outcome"][self.names.event(event)]]

    def status(self, state):
        return kinds.SEAT_STATUSES[self.world.seats["status"][self.names.organisation("PACT"), self.names.state(state)]]


def attack(by, target, more="kind: aggression, intensity: 0.8"):
    return f"  war: {{at: 2000-02-01, crisis: {{target: {target}, by: {by}, until: 2000-06-01, ends: frozen_line, {more}}}}}\n"


def follower(name, day, outcome):
    return f"  {name}: {{at: {day}, requires: \"outcome(war) == '{outcome}'\", do: [shift: {{variable: count, by: 1}}]}}\n"


def test_outcome_is_none_until_the_last_day_and_stays_afterwards():
    days = {"before": "2000-01-15", "during": "2000-05-31", "last": "2000-06-01", "later": "2001-06-01"}
    events = "".join(follower(f"{name}-{end}", day, end) for name, day in days.items() for end in ("none", "frozen_line"))
    history = History(attack("FEN", "CEL") + events)
    assert [history.fired(f"{name}-none") for name in days] == [1, 1, 0, 0]
    assert [history.fired(f"{name}-frozen_line") for name in days] == [0, 0, 1, 1]


def test_outcome_follows_a_ceasefire_instead_of_the_recorded_end():
    peace = "  peace: {at: 2000-03-01, do: [ceasefire: {between: [FEN, CEL], ends: settled}]}\n"
    wait = "  waits: {when: \"outcome(war) == 'settled'\", do: [shift: {variable: count, by: 1}]}\n"
    history = History(attack("FEN", "CEL") + peace + wait + follower("recorded", "2000-06-01", "frozen_line"))
    assert (history.fired("waits"), history.fired("recorded")) == (1, 0)


@pytest.mark.parametrize(("condition", "message"), [("> 'held'", "outcomes have no order"), ("== 'helt'", "held")])
def test_bad_comparison_of_an_outcome_is_an_error(condition, message):
    (error,) = faults(
        attack("FEN", "CEL") + f'  then: {{when: "outcome(war) {condition}", do: [set: {{flag: calm, to: true}}]}}\n'
    )
    assert message in error


@pytest.mark.parametrize(
    ("war", "statuses"),
    [
        (attack("ARD", "CEL"), ("member", "member", "left")),
        (attack("BOR", "CEL"), ("member", "member", "frozen")),
        (attack("BOR", "ARD"), ("member", "frozen", "member")),
        (attack("BOR", "CEL", "kind: border_clash, intensity: 0.6"), ("member",) * 3),
        (attack("BOR", "CEL", "kind: aggression, intensity: 0.3"), ("member",) * 3),
        (attack("BOR", "CEL", "kind: aggression, intensity: 0.8, treaty_territory: false, delimited: false"), ("member",) * 3),
        (attack("FEN", "CEL"), ("member",) * 3),
    ],
)
def test_only_an_invasion_by_a_member_costs_a_seat(war, statuses):
    history = History(war, until=date(2000, 5, 1))
    assert tuple(map(history.status, ("ARD", "BOR", "CEL"))) == statuses
    assert len(history.of(kinds.E_RUPTURE)) == (statuses != ("member",) * 3)


UNASKED = BASE.replace("needs: request", "needs: nothing").replace("revolt: [consultation, statement, aid]", "revolt: force")
UNASKED = UNASKED.replace("use_of_force: consensus", "use_of_force: {rule: majority, veto: [BOR]}").replace(
    "events:\n", "parameters: {appeal_habit: {value: LOWEST, source: test}}\nevents:\n"
)


@pytest.mark.extended
@pytest.mark.parametrize("target", ["ARD", "BOR"])
def test_no_troops_go_unasked_to_the_leading_power_or_against_a_veto(target):
    base = UNASKED.replace("LOWEST", str(next(one.low for one in PARAMETERS if one.name == "appeal_habit")))
    riot = f"  riot: {{at: 2000-02-01, crisis: {{kind: unrest, target: {target}, intensity: 0.5}}}}\n"
    histories = [History(riot, seed, base, date(2000, 3, 1)) for seed in range(1, 21)]
    unasked = [history for history in histories if not history.of(kinds.E_APPEAL)]
    assert len(unasked) >= 10
    assert not any(history.of(kinds.E_MOBILISED) for history in unasked)


def rising(name, day, more="", sponsor="FEN"):
    return f"  {name}: {{at: {day}, crisis: {{kind: insurgency, target: CEL, aggressor: {sponsor}, intensity: 0.6{more}}}}}\n"


@pytest.mark.parametrize(("ends", "again"), [("government_fallen", 0), ("held", 1)])
def test_rebels_rise_again_only_if_they_did_not_win(ends, again):
    first = rising("first", "2000-02-01", f", until: 2000-06-01, ends: {ends}")
    history = History(first + rising("again", "2001-02-01") + rising("others", "2001-02-02", sponsor="BOR"))
    assert (history.fired("again"), history.fired("others")) == (again, 1)


def test_victory_ends_the_other_uprisings_of_the_victors():
    earlier = rising("earlier", "2000-01-10", ", until: 2001-06-01, ends: held")
    won = rising("won", "2000-02-01", ", until: 2000-06-01, ends: government_fallen")
    assert History(earlier + won, until=date(2000, 6, 3)).outcome("earlier") == "settled"


def test_rebels_can_rise_again_once_their_own_government_has_fallen():
    won = rising("won", "2000-02-01", ", until: 2000-06-01, ends: government_fallen")
    riot = "  riot: {at: 2000-09-01, crisis: {kind: unrest, target: CEL, until: 2000-09-09, ends: government_fallen}}\n"
    assert History(won + riot + rising("again", "2001-02-01")).fired("again") == 1


def test_nobody_signs_a_treaty_before_it_exists():
    start = build(load("preserved-ussr"))
    for seed in SEEDS:
        history = History(start, seed, until=date(1992, 5, 16))
        assert {date.fromordinal(row.day) for row in history.of(kinds.E_SIGNED)} == {date(1992, 5, 15)}


INVITED = "  asked: {at: 2000-02-01, do: [invite: {organisation: PACT, state: FEN}]}\n"
WILLING = BASE.replace("ARD-FEN: {affinity: -0.3,", "ARD-FEN: {affinity: 1.0, dependence_back: 1.0,")


@pytest.mark.parametrize(
    ("base", "usual"),
    [
        (BASE, kinds.E_INVITATION_DECLINED),
        (WILLING, kinds.E_INVITATION_ACCEPTED),
        (WILLING.replace("      open_to: everyone\n", "      open_to: nobody\n"), kinds.E_INVITATION_BARRED),
    ],
    ids=["declined", "accepted", "barred"],
)
def test_every_invitation_gets_one_answer(base, usual):
    answers = (kinds.E_INVITATION_ACCEPTED, kinds.E_INVITATION_DECLINED, kinds.E_INVITATION_BARRED)
    logged = [History(INVITED, seed, base, date(2000, 2, 5)).of(*answers) for seed in SEEDS]
    assert all(len(rows) == 1 for rows in logged)
    assert sum(rows[0].kind == usual for rows in logged) > len(SEEDS) / 2


@pytest.mark.parametrize(("state", "text"), [("FEN", "the probability that FEN accepts"), ("BOR", "already member")])
def test_explain_gives_the_answer_to_an_invitation(tmp_path, capsys, state, text):
    (tmp_path / "world.yaml").write_text(BASE + INVITED.replace("FEN", state), encoding="utf-8")
    assert main(["explain", str(tmp_path / "world.yaml"), "asked"]) == 0
    assert text in capsys.readouterr().out


OPEN_WAR = attack(
    "FEN", "CEL", "kind: aggression, unless: \"granted(war) >= 'peacekeepers'\", places: {ridge: {kind: town, piece: hills}}"
)
DATED = BASE.replace("{name: The Hills}", "{name: The Hills, control: {2000-06-01: FEN}}")


@pytest.mark.parametrize(
    ("text", "warnings"),
    [
        (BASE + OPEN_WAR + "  then: {after: war, delay: 30, do: [leader: {state: CEL}]}\n", 1),
        (BASE + OPEN_WAR + "  then: {at: 2001-01-01, requires: fired(war), do: [occupy: {piece: hills, by: FEN}]}\n", 1),
        (BASE + OPEN_WAR + "  then: {at: 2000-06-01, do: [war_effort: {state: CEL, engaged: 0}]}\n", 1),
        (DATED + OPEN_WAR, 1),
        (
            BASE + OPEN_WAR + "  then: {after: war, requires: \"outcome(war) == 'held'\", do: [leader: {state: CEL}]}\n",
            0,
        ),
        (BASE + OPEN_WAR + "  then: {after: war, delay: 30, do: [leader: {state: BOR}]}\n", 0),
        (BASE + attack("FEN", "CEL") + "  then: {after: war, delay: 30, do: [leader: {state: CEL}]}\n", 0),
    ],
    ids=["leader", "land", "war-effort", "map", "guarded", "other-state", "fixed-end"],
)
def test_check_warns_when_a_script_can_contradict_an_outcome(tmp_path, text, warnings):
    (tmp_path / "world.yaml").write_text(text, encoding="utf-8")
    faults_found = [one.fault for one in report(tmp_path / "world.yaml").findings]
    assert not [fault for fault in faults_found if fault.severity == "error" or fault.key == "pass-failed"]
    assert sum(fault.key == "presumed-outcome" for fault in faults_found) == warnings


@pytest.mark.extended
def test_armenia_gives_up_karabakh_only_if_it_lost_the_war():
    start, outcomes = build(load("karabakh-2020-article-4")), set()
    presume_defeat = ("karabakh_2020_ends", "karabakh_peacekeepers_2020", "syunik_2021", "karabakh_2023", "karabakh_2023_ends")
    for seed in range(100, 130):
        history = History(start, seed, until=date(2024, 1, 1))
        outcomes.add(history.outcome("karabakh_2020"))
        if history.outcome("karabakh_2020") in ("held", "settled"):
            assert not any(map(history.fired, presume_defeat))
            assert history.fired("karabakh_2020_ends_otherwise") == 1
    assert {"held", "territory_lost"} <= outcomes
