"""A state's name works wherever its id does, and in the preserved Union the Union's usual names mean the Union."""

import pytest

from sim.cli import main
from sim.experiments.drivers.agents import entries_of, with_agents
from sim.experiments.drivers.options import OptionError, with_state_ids
from sim.game.core.setup import start_of
from sim.game.session import Game
from sim.game.turns.table import Table
from sim.model import AllianceModel, State
from sim.scenario.load import examine_text
from sim.scenario.merging.extends import read_text_with_parents
from sim.scenario.merging.resolve import resolve
from sim.seats.session import SeatError, SeatSession
from sim.utils.countries.country_names import state_named
from sim.utils.countries.state_lookup import state_id

pytestmark = pytest.mark.extended

UNION = "format: 7\nextends: preserved-ussr\n"


class Own(State):
    pass


@pytest.fixture(scope="module")
def start():
    return start_of("tutorial", (), "scripted", False)


def test_an_id_comes_first_and_a_shared_name_is_refused():
    names = {"A": ["B"], "B": ["Twin"], "C": ["Twin"]}
    assert [state_id(word, names) for word in ("B", "a", "nowhere")] == ["B", "A", "nowhere"]
    with pytest.raises(ValueError, match="write B or C"):
        state_id("twin", names)


@pytest.mark.parametrize("word", ["Soviet Union", "USSR", "the U.S.S.R.", "Union of Sovereign States", "Советский Союз"])
def test_the_usual_names_mean_the_union_where_there_is_one(word):
    assert state_id(word, {"RUS": ["Russia"], "UNI": ["The Union presidency"]}) == "UNI"


def test_elsewhere_russia_continues_the_soviet_union():
    assert state_id("USSR", {"RUS": ["Russia"]}) == state_named("Soviet Union") == "RUS"


def test_a_file_names_the_union_in_either_order_of_a_pair():
    written, layers = read_text_with_parents(UNION + "play: Soviet Union\npairs: {KAZ-USSR: {affinity: 0.123}}\n", "mine.yaml")
    assert layers[-1].written.data["play"] == "UNI"
    assert written.value(("pairs", "UNI-KAZ", "affinity")) == 0.123
    assert not layers[-1].written.warnings


def test_where_the_union_cannot_stand_the_file_loads_with_a_warning():
    lines = """disputes: {river: {between: [USSR, CHN], severity: 2}}
organisations: {CSTO: {members: {Soviet Union: {opinion: 0.5}}}}
pairs: {UNI-USSR: {affinity: 0.1}}
events: {war: {at: 2005-05-01, crisis: {kind: aggression, target: USSR, by: CHN}}}
"""
    examined = examine_text(UNION + lines, "mine.yaml", ["disputes.river.between=[CHN, USSR]"])
    assert examined.loaded is not None, examined.faults
    assert examined.loaded.scenario.events["war"].crisis.target == "RUS"
    assert sum("is read as Russia" in fault.message for fault in examined.faults) == 5


@pytest.mark.parametrize(
    "command",
    ["explain tutorial {}", "shot tutorial --as {0} --panel state:{0} --text", "show scenario tutorial --why states.{}.gdp"],
)
def test_a_command_prints_for_a_name_what_it_prints_for_the_id(command, capsys):
    printed = []
    for word in ("VAL", "Valden"):
        assert main(command.format(word).split()) == 0
        printed.append(capsys.readouterr().out.replace("states.Valden", "states.VAL"))
    assert printed[0] == printed[1]


def test_agents_and_outcomes_take_names(start):
    assert [entry.state for entry in entries_of("United States, Guinea-Bissau=a.py:B")] == ["United States", "Guinea-Bissau"]
    assert with_agents(start, {"Valden": Own})[1] == with_agents(start, {"VAL": Own})[1]
    with pytest.raises(OptionError, match="two classes are given for VAL"):
        with_agents(start, {"Valden": Own, "VAL": State})
    outcomes = ["member_Valden", "member_VAL", "attacks_by_eskaria", "member_Nowhere", "wars"]
    assert with_state_ids(outcomes, [start]) == ("member_VAL", "attacks_by_ESK", "member_Nowhere", "wars")
    assert resolve("tutorial").why("states.Valden.gdp") == resolve("tutorial").why("states.VAL.gdp")


def test_the_model_takes_names_and_logs_ids():
    model = AllianceModel("tutorial", state_class={"Valden": Own}, policies={"Brenna": lambda *_: None})
    assert isinstance(model.state("VAL"), Own)
    assert model.state("Valden") is model.state("VAL")
    assert [*model.policies] == ["BRE"]
    model.edit("states", ("Valden",), "stability", 0.3)
    assert model.orders.entries[-1]["row"] == ["VAL"]
    with pytest.raises(ValueError, match="among the states"):
        model.state("Nowhere")


def test_a_game_takes_names_and_stores_ids():
    table = Table.start("tutorial", "Valden")
    assert table.game.setup.governors == {"VAL": "person"}
    assert table.score("Valden") == table.score("VAL")
    assert table.game.meters("Valden") == table.game.meters("VAL")
    assert SeatSession(table).view("Valden").seat == "VAL"
    with pytest.raises(SeatError):
        SeatSession(table, names="masked").view("Valden")
    with pytest.raises(ValueError, match="VAL is given twice"):
        Game.start("tutorial", governors={"VAL": "person", "Valden": "judgement"})


def test_an_environment_calls_its_agents_by_id():
    env = pytest.importorskip("sim.seats.article4_v1").raw_env("tutorial", "Valden", "first-day")
    assert env.possible_agents == ["VAL"]
    env.reset(seed=1)
    assert env.observation_space("VAL").contains(env.observe("VAL"))
