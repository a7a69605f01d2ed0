"""Forms of the first release still work, warn once and name their replacement."""

import subprocess
import sys
import warnings

import pytest

from sim.agents.old_charter import DERIVED, RENAMED
from sim.cli import main
from sim.cli.old_forms import SOURCES, modernise
from sim.gui.settings import load_settings
from sim.model import AllianceModel, OrderRefused, State
from sim.rules.world.uncertainty import UNCERTAIN
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.utils import deprecation

pytestmark = [pytest.mark.extended, pytest.mark.filterwarnings("ignore:.* is deprecated:DeprecationWarning")]
CHARTER = "organisations.CSTO.charter"


@pytest.fixture(autouse=True)
def _no_earlier_warnings(monkeypatch):
    monkeypatch.setattr(deprecation, "_warned", set())


@pytest.fixture
def model():
    return AllianceModel("real-timeline", rng=1)


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("run tutorial --uncertain", "run tutorial --uncertain=coding"),
        ("run --uncertain tutorial", "run --uncertain=coding tutorial"),
        ("batch tutorial --uncertain --quiet", "batch tutorial --uncertain=coding --quiet"),
        ("why-not real-timeline --uncertain osh_2010", "why-not real-timeline --uncertain=coding osh_2010"),
        ("run tutorial --uncertain coding,parameters", None),
        ("run tutorial --uncertain everything", None),
        ("explain tutorial --uncertain parametres", None),
        ("run -- --uncertain", None),
    ],
)
def test_only_a_bare_uncertain_is_given_a_value(line, expected):
    assert modernise(line.split()) == (expected or line).split()
    assert tuple(UNCERTAIN) == SOURCES


def test_the_command_line_warns_in_one_line_and_gives_the_same_run(capsys):
    assert main(["run", "tutorial", "--json", "--uncertain", "coding"]) == 0
    current = capsys.readouterr()
    assert main(["run", "tutorial", "--json", "--uncertain"]) == 0
    old = capsys.readouterr()
    assert old.out == current.out
    assert old.err == "warning: `--uncertain` without a value is deprecated: use `--uncertain coding`\n"


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (["consideration_days=5"], ["days=5"]),
        (["exclusivity=none"], ["other_alliances=free"]),
        (["council.use_of_force.rule=simple_majority"], ["votes.use_of_force=majority"]),
        (["council.aid.majority=0.75", "council.aid.rule=qualified_majority"], ["votes.aid=3/4"]),
        (["request_needed=false"], ["needs=[]"]),
        (["base_consent=true", "base_consent=false"], []),
    ],
)
def test_old_set_paths_give_the_same_world_as_their_replacements(old, new):
    from sim.scenario.build import build

    with pytest.warns(DeprecationWarning, match=CHARTER):
        first = build(load("real-timeline", [f"{CHARTER}.{text}" for text in old]))
    assert first.space.digest() == build(load("real-timeline", [f"{CHARTER}.{text}" for text in new])).space.digest()


def test_old_set_paths_reach_cases_and_amendments():
    charter = load("real-timeline", [f"{CHARTER}.scope=[external, internal]"]).scenario.organisations["CSTO"].charter
    assert "peacekeepers" in charter.in_case_of["revolt"].may
    head = "events.ballot_2010.do.0.amend"
    scenario = load("ballot-2010", [f"{head}.set.consideration_days=4", f"{head}.council.aid.rule=unanimity"]).scenario
    change = scenario.events["ballot_2010"].do[0].amend.set
    assert (change.days, change.votes["aid"].rule) == (4, "unanimity")


@pytest.mark.parametrize("text", ["exclusivity=most", "council.aid.rool=ballot", "consideration_days.x=1", "council=3"])
def test_an_invalid_old_set_path_gives_one_error(text):
    with pytest.raises(ScenarioError) as raised:
        load("real-timeline", [f"{CHARTER}.{text}"])
    assert [fault.source_line for fault in raised.value.faults] == [f"{CHARTER}.{text}"]


def test_a_renamed_charter_attribute_reaches_the_world_and_warns_once(model):
    charter = model.focus.charter
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        charter.consideration_days = 9
        assert charter.consideration_days == charter.days == 9
    assert [(str(warning.message), warning.filename) for warning in caught] == [
        ("`Charter.consideration_days` is deprecated: use `Charter.days`", __file__)
    ]
    assert all(getattr(charter, old) == getattr(charter, new) for old, new in RENAMED.items())
    model.edit("charters", ("CSTO",), "notice_months", 3)
    assert charter.exit_months == 3


def test_derived_attributes_read_as_in_the_first_release(model):
    expected = {
        "exclusivity": "directed_against_a_member", "request_needed": True, "observers_known": False, "partners_known": False,
        "consultation": True, "collective_defence": True, "instruments": 0b10011110, "stability_threats": False,
        "scope_internal": False, "border_incidents_excluded": True, "members_attack_excluded": True,
        "treaty_territory_only": True, "mandate_off_territory": True, "suspension_known": False, "breaches_to_expel": 0,
    }  # fmt: skip
    assert {name: getattr(model.focus.charter, name) for name in expected} == expected


def test_assigning_the_current_value_changes_no_law(model):
    charter, world = model.focus.charter, model.space.world
    before = [table.tobytes() for table in (world.charters, world.powers, world.rungs)]
    for field in DERIVED:
        setattr(charter, field.name, getattr(charter, field.name))
    assert [table.tobytes() for table in (world.charters, world.powers, world.rungs)] == before


@pytest.mark.parametrize(("name", "value"), [("exclusivity", "strict"), ("request_needed", False), ("partners_known", True)])
def test_a_derived_attribute_can_be_assigned(model, name, value):
    setattr(model.focus.charter, name, value)
    assert getattr(model.focus.charter, name) == value and len(model.orders) == 1
    with pytest.raises(OrderRefused):
        setattr(model.focus.charter, name, 7)


@pytest.mark.parametrize(
    "name",
    ["consultation", "collective_defence", "stability_threats", "scope_internal", "border_incidents_excluded",
     "members_attack_excluded", "treaty_territory_only", "mandate_off_territory", "suspension_known"],
)  # fmt: skip
def test_a_flag_of_the_case_law_can_be_switched_and_replayed(model, name):
    from sim.rules.engine.replay import replay

    charter = model.focus.charter
    value = not getattr(charter, name)
    setattr(charter, name, value)
    assert getattr(charter, name) == value
    assert all(event.text for event in model.chronicle)
    assert replay(model.start, 1, model.orders, until=model.day).digest() == model.digest()


def test_instruments_can_be_assigned(model):
    model.focus.charter.instruments = 0b110
    assert (model.focus.charter.instruments, model.focus.charter.collective_defence) == (0b110, False)


def test_assigning_an_unknown_attribute_raises_with_a_suggestion(model):
    state, charter = model.state("KAZ"), model.focus.charter
    with pytest.raises(AttributeError, match="did you mean 'stability'"):
        state.stabilty = 0.2
    for view in (model.focus, state.seat(), state.towards("RUS"), charter, charter.procedure("aid")):
        with pytest.raises(AttributeError, match="no attribute 'wealth_of_mine'"):
            view.wealth_of_mine = 1


def test_mesa_attributes_private_names_and_subclasses_stay_assignable(model):
    class Learner(State):
        pass

    state, learner = model.state("KAZ"), Learner(model, 0)
    state.pos, state._memory, learner.memory = (1, 2), [], []
    assert (state.pos, state._memory, learner.memory) == ((1, 2), [], [])


def test_old_imports_warn_in_a_plain_script():
    lines = ["from sim.agents import State", "from sim.model import seed_of", "from sim.order_log import Orders, replay"]
    done = subprocess.run([sys.executable, "-c", "\n".join(lines)], capture_output=True, text=True, check=True)
    for new in ("sim.model.State", "sim.agents.model.seed_of", "sim.rules.orders.order_log", "sim.rules.engine.replay.replay"):
        assert done.stderr.replace("`", "").count(f"use {new}\n") == 1


@pytest.mark.parametrize(("text", "volume"), [('{"sound": false}', 0.0), ('{"sound": true}', 0.6), ('{"volume": 0.3}', 0.3)])
def test_the_old_sound_switch_becomes_a_volume(text, volume, tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    (tmp_path / "settings.json").write_text(text, encoding="utf-8")
    settings = load_settings()
    settings.scale = 1.0
    assert settings.volume == volume
