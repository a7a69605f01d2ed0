"""Tables as scholars have them become worlds that are clean and run; what is wrong with one is told by row, with a remedy."""

import re
from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.cli import main
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.models.schema import Scenario
from sim.utils.countries.known_states import known_states

# As the Correlates of War write them: state system with capabilities, dyads with similarity and trade, alliances by member.
STATES = """\
stateabb,ccode,statenme,styear,stmonth,stday,endyear,endmonth,endday,year,tpop,milper,gdp_billions
GMY,255,Germany,1990,10,3,2016,12,31,1990,79433,545,1772
GMY,255,Germany,1990,10,3,2016,12,31,2000,82211,221,1948
POL,290,Poland,1918,11,11,2016,12,31,1990,38111,313,66
POL,290,Poland,1918,11,11,2016,12,31,2000,38258,191,172
CZE,315,Czechoslovakia,1918,10,28,1992,12,31,1990,15662,198,48
CZR,316,Czech Republic,1993,1,1,2016,12,31,2000,10255,53,62
RUS,365,Russia,1816,1,1,2016,12,31,1990,148292,3400,517
RUS,365,Russia,1816,1,1,2016,12,31,2000,146597,1427,260
"""
PAIRS = """\
ccode1,ccode2,year,s3un,flow1,flow2,conttype
255,290,1990,0.2,3000,3000,1
255,290,2000,0.9,14000,14000,1
290,365,1990,0.7,2000,2000,1
290,365,2000,-0.4,2500,2100,1
255,365,2000,0.1,9000,9000,0
2,200,2000,0.9,1,1,0
"""
ALLIANCES = """\
version4id,ccode,mem_st_day,mem_st_month,mem_st_year,mem_end_day,mem_end_month,mem_end_year,defense,neutrality,nonaggression
3180,255,5,5,1955,,,,1,0,0
3180,290,12,3,1999,,,,1,0,0
3180,316,12,3,1999,,,,1,0,0
4111,255,9,11,1990,,,,0,1,1
4111,365,9,11,1990,,,,0,1,1
2,2,2,9,1947,,,,1,0,0
"""
ATOP = """\
atopid,member,yrent,moent,yrexit,moexit,defense,offense,neutral,nonagg,consul
3180,255,1955,5,0,0,1,0,0,0,1
3180,290,1999,3,0,0,1,0,0,0,1
3180,316,1999,3,0,0,1,0,0,0,1
4111,255,1990,11,0,0,0,0,1,1,1
4111,365,1990,11,0,0,0,0,1,1,1
"""
PLAIN = "iso3;name;capital;population;gdp\nDEU;Germany;Berlin;83000000;3,8e12\nPOL;Poland;Łódź;38.000.000;600.000.000.000\n"


def made(folder: Path, *options: str, states: str | bytes = STATES, **others: str) -> int:
    """The exit code of `new` with tables."""
    for name, text in {"states": states, **others}.items():
        (folder / f"{name}.csv").write_bytes(text if isinstance(text, bytes) else text.encode())
        options = (*options, f"--{name}", str(folder / f"{name}.csv"))
    return main(["new", "world", "--into", str(folder), *options])


def world(folder: Path, *options: str, **tables: str | bytes) -> Scenario:
    """The world that comes of tables."""
    assert made(folder, *options, **tables) == 0  # type: ignore[arg-type]
    return load(folder / "world").scenario


@pytest.mark.parametrize("alliances", [ALLIANCES, ATOP], ids=["COW", "ATOP"])
def test_the_tables_of_the_field_make_a_world_that_is_clean_and_runs(alliances, tmp_path, capsys):
    found = world(tmp_path, "--span", "1995:2005", pairs=PAIRS, alliances=alliances)
    assert [one.render() for one in report(tmp_path / "world").findings] == []
    assert [*found.states] == ["DEU", "POL", "CZE", "RUS"]  # Czechoslovakia was gone
    assert found.states["POL"].active_military == {"1990": 313000, "2000": 191000}
    assert found.states["DEU"].gdp == {"1990": 1772e9, "2000": 1948e9}
    assert found.states["DEU"].neighbours == ["POL"]
    assert found.pairs["DEU-POL"].dependence_back == {"1990": 0.091, "2000": 0.163}
    first = found.organisations[found.focus]
    assert first.name["en"] == ("NATO" if alliances is ATOP else "Alliance 3180")
    assert [*first.members] == ["DEU"]
    assert str(found.events["POL-in-Alliance-3180"].at) == ("1999-03-12" if alliances is ALLIANCES else "1999-03-01")
    other = found.organisations["Alliance-4111"]
    assert other.charter.peace and [*other.members] == ["DEU", "RUS"]
    run = Run(build(load(tmp_path / "world")), 1)
    events, _ = run.finish()
    assert run.fault is None and len(events) > 0
    told = capsys.readouterr().err
    assert "CZE" not in told.partition("left out")[0].partition("GeoNames")[0]
    assert "the present-day capital" in told and "CSK: did not exist from 1995" in told


@pytest.mark.parametrize(
    "written",
    [
        PLAIN.encode("utf-8-sig"),
        PLAIN.encode("utf-16"),
        PLAIN.replace("Łódź", "Poznan").encode("cp1252"),
        PLAIN.replace("\n", "\r\n").replace(";", " ; ").encode(),
        PLAIN.replace("3,8e12", "3.8e12")
        .replace("38.000.000", "38 000 000")
        .replace("600.000.000.000", "6e11")
        .replace(";", "\t")
        .encode(),
        b"My states\n\n" + PLAIN.encode() + b";;;;\n;;;;\n",
    ],
    ids=["byte-order mark", "UTF-16", "code page", "blanks", "tabs", "title and empty rows"],
)
def test_a_table_reads_the_same_however_it_was_saved(written, tmp_path):
    found = world(tmp_path, states=written)
    assert [(one.population, one.gdp) for one in found.states.values()] == [(83e6, 3.8e12), (38e6, 6e11)]
    assert found.states["POL"].capital.name["en"] in ("Łódź", "Poznan")
    assert (found.states["POL"].capital.latitude, [*found.organisations[found.focus].members]) == (52.23, ["DEU", "POL"])


def test_states_that_never_were_need_a_place_and_nothing_else(tmp_path):
    found = world(
        tmp_path,
        states="name,lat,lon\nNorland,55,37\nOstia,44.5,52\n",
        pairs="country1,country2,affinity,land border\nNorland,Ostia,-0.5,yes\n",
        alliances="alliance,state,joined,left\nThe Compact,Norland,,\nThe Compact,Ostia,15.3.2003,\n",
    )
    assert [*found.states] == ["Norland", "Ostia"] and found.states["Ostia"].neighbours == ["Norland"]
    assert found.states["Ostia"].population.source == "assumed: no table gives it"
    assert found.disputes["border-Norland-Ostia"].between == ("Norland", "Ostia")
    assert (found.focus, str(found.events["Ostia-in-The-Compact"].at)) == ("The-Compact", "2003-03-15")


BAD = {
    "unknown code": ({"states": "iso3\nKGX\n"}, r"states.csv:2:1: .*row 2, .*\"KGX\"", "KGZ"),
    "a word": ({"states": "iso3,population\nKGZ,6 million\n"}, r"row 2, .*\"6 million\" is not a number", "digits"),
    "units": ({"states": "iso3,gdp\nKGZ,7700\n"}, r"row 2, column \"gdp\": \"7700\" cannot be the gdp", "gdp_millions"),
    "percent": ({"states": "iso3,stability\nKGZ,35\n"}, r"row 2, .*\"35\" cannot be the stability", "0.35"),
    "two meanings": ({"states": "iso3,gdp_billions\nKGZ,1.234\nPOL,2.000\n"}, r"row 2, .*1.234 may be 1234 or 1.234", "write"),
    "a code of two": ({"states": "code,gdp\nAUS,\nSLV,\n"}, r"\"AUS\" is Australia in .* and Austria", "iso3"),
    "no header": ({"states": "DEU,83000000\nPOL,38000000\n"}, r"no column heading is recognised.* \"DEU,83", "names the columns"),
    "a spreadsheet": ({"states": b"PK\x03\x04rest"}, r"a workbook that is damaged", "save it as CSV"),
    "empty": ({"states": ""}, "the file is empty", "the first row names the columns"),
    "no states": ({"states": "population,gdp\n1,2\n"}, "no column names the states", "`iso3`"),
    "years in columns": (
        {"states": "Country Name,Country Code,1990,1991\nPoland,POL,38110782,38246193\n"},
        "the years 1990 to 1991 are in separate columns", "one row for each state and year",
    ),
    "twice": ({"states": "iso3,gdp,GDP\nDEU,1,2\n"}, r'two columns are called "GDP"', "rename"),
    "latitude": ({"states": "id,lat,lon\nNOR1,155,37\n"}, r"row 2, column \"lat\": \"155\" is not a valid latitude", "degrees"),
    "no pairs": ({"pairs": "ccode,affinity\n255,1\n"}, "no columns name two states", "ccode1 and ccode2"),
    "pair unknown": ({"pairs": "iso1,iso2,affinity\nDEU,PLO,1\n"}, r'row 2, column "iso2": no state is called "PLO"', "POL"),
    "pair of one": ({"pairs": "iso1,iso2,affinity\nDEU,POL,1\nPOL,POL,1\n"}, "row 3, .*POL is paired with itself", "delete"),
    "affinity": ({"pairs": "iso1,iso2,affinity\nDEU,POL,7\n"}, r'row 2, .*"7" cannot be the affinity', "from -1 to 1"),
    "no member": ({"alliances": "alliance,since\nNATO,1949\n"}, "cannot determine alliance membership", "one row per member"),
    "no alliance": ({"alliances": "alliance,iso3,since\nNATO,DEU,1955\n,POL,1999\n"}, "row 3, .*names no alliance", "each row"),
    "which day": (
        {"alliances": "alliance,iso3,since\nNATO,DEU,5/6/1955\nNATO,POL,3/12/1999\n"},
        "row 2, .*5/6/1955 may begin with the day or with the month", "1992-05-15",
    ),
    "backwards": (
        {"alliances": "alliance,iso3,since,until\nNATO,DEU,1955,1950\nNATO,POL,1999,\n"},
        "row 2: the membership ends on 1950", "swap",
    ),
    "nobody": ({"alliances": "alliance,ccode\nRio,2\nRio,20\n"}, "no alliance has two states", "--span"),
}  # fmt: skip


@pytest.mark.parametrize("slip", BAD)
def test_a_bad_table_is_told_by_file_and_row_with_what_to_do(slip, tmp_path, capsys):
    tables, told, remedy = BAD[slip]
    assert made(tmp_path, **tables) == 1
    said = capsys.readouterr().err
    assert re.search(told, said), said
    assert remedy in said and f"{next(iter(tables))}.csv" in said and said.count("error:") == 1, said
    assert not (tmp_path / "world").exists()


def test_tables_need_those_of_states_and_years_are_written_plainly(tmp_path, capsys):
    (tmp_path / "pairs.csv").write_text(PAIRS, encoding="utf-8")
    assert main(["new", "world", "--into", str(tmp_path), "--pairs", str(tmp_path / "pairs.csv")]) == 2
    assert made(tmp_path, "--span", "2000-2005") == 1
    assert "write it as 1990:2000" in capsys.readouterr().err
    assert main(["new", "world", "--into", str(tmp_path), "--states", str(tmp_path / "nothing.csv")]) == 1
    assert "nothing.csv: No such file" in capsys.readouterr().err


def test_every_known_state_has_a_capital_and_neighbours_that_know_it():
    states = known_states()
    assert len(states) > 200
    for id, state in states.items():
        assert -90 <= state.latitude <= 90 and -180 <= state.longitude <= 180 and state.capital
        assert all(id in states[other].borders for other in state.borders), id


def test_what_a_scenario_has_no_room_for_is_made_coarser_and_told(tmp_path, capsys, monkeypatch):
    """All pairs of the world in all years would fill a file many times."""
    monkeypatch.setattr("sim.authoring.table_import.pairs.ROOM", 12)
    found = world(tmp_path, "--span", "1995:2005", pairs=PAIRS)
    said = capsys.readouterr().err
    assert "their time series are simplified to one number each" in said and "are set to 0" in said
    assert [*found.pairs] == ["DEU-POL"] and found.pairs["DEU-POL"].affinity == 0.55


def test_a_state_whose_code_is_a_word_of_conditions_may_have_unrest(tmp_path):
    world(tmp_path, states="iso3\nAND\nFRA\n")
    assert [one.render() for one in report(tmp_path / "world").findings] == []


def test_the_author_may_choose_the_alliance_that_the_world_is_about(tmp_path, capsys):
    alliances = "alliance,ccode,defense\nBig,255,1\nBig,290,1\nBig,220,1\nSmall,255,1\nSmall,290,1\n"
    states = "iso3\nDEU\nPOL\nFRA\n"
    assert made(tmp_path, "--focus", "smal", states=states, alliances=alliances) == 1
    assert 'did you mean "Small"?' in capsys.readouterr().err
    assert world(tmp_path, "--focus", "small", states=states, alliances=alliances).focus == "Small"


def test_default_indices_are_reported(tmp_path, capsys):
    assert made(tmp_path, states="iso3,democracy,stability,readiness,opinion\nDEU,0.9,0.9,0.5,0.6\nPOL,0.8,,0.5,\n") == 0
    notes = re.findall(r"the default .*", "".join(capsys.readouterr()))
    assert notes == ["the default stability, opinion (POL)"]
