"""Tables in the layouts of published datasets give the right states, dates, borders and alliances. The rows are invented."""

from datetime import date

import pytest
import yaml

from sim.authoring.checks.check import report
from sim.authoring.table_import.world import Tables, files_of
from sim.cli import main
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.utils.countries.country_names import state_named

FOUR = "iso3\nRUS\nARM\nKAZ\nUZB\n"


@pytest.fixture
def generate(tmp_path):
    """Return a function from tables to the scenario's sections, with the full notes under `notes`."""

    def generate(span, **tables):
        for kind, text in tables.items():
            (tmp_path / f"{kind}.csv").write_bytes(text if isinstance(text, bytes) else text.encode())
        files, notes = files_of("w", Tables(**{kind: tmp_path / f"{kind}.csv" for kind in tables}), span)
        parts = [yaml.safe_load(text) for name, text in files.items() if name.endswith(".yaml")]
        return {key: value for part in parts for key, value in part.items()} | {"notes": notes.full_text()}

    return generate


def changes(scenario):
    return [(event["at"], event["title"]) for event in scenario["events"].values() if "at" in event]


def test_a_state_list_gives_the_states_of_the_span(generate):
    scenario = generate(
        "1992:2020",
        states="stateabb,ccode,statenme,styear,stmonth,stday,endyear,endmonth,endday,version\r"
        "RUS,365,Russia,1816,1,1,2011,12,31,1\rKOR,730,Korea,1887,1,1,1905,11,17,1\rXYZ,999,Nowhere,1816,1,1,1820,1,1,1\r"
        "CZE,315,Czechoslovakia,1945,5,1,1992,12,31,1\rCZR,316,Czech Republic,1993,1,1,2011,12,31,1\r"
        "SLO,317,Slovakia,1993,1,1,2011,12,31,1\r",
    )
    assert {id: state.get("appears") for id, state in scenario["states"].items()} == {
        "RUS": None,
        "CZE": None,
        "SVK": "1993-01-01",
    }
    for note in (
        "CZE stands for Czechoslovakia",
        "Nowhere (row 4)",
        "KRE: did not exist",
        "columns not used: version",
        "today's",
    ):
        assert note in scenario["notes"]


def test_a_capabilities_panel_says_when_states_exist(generate):
    years = {245: (1870, 1871), 365: (1991, 1992, 1993, 1994), 531: (1993, 1994), 345: (1991, 1992, 1993, 1994)}
    rows = "".join(f"{code},{year},50,9000,1000000\n" for code, some in years.items() for year in some)
    states = generate("1992:2000", states="ccode,year,milper,tpop,milex\n" + rows)["states"]
    assert {id: state.get("appears") for id, state in states.items()} == {"RUS": None, "ERI": "1993-05-24", "SRB": None}
    assert (states["SRB"]["name"], states["SRB"]["population"], states["SRB"]["gdp"]["value"]) == ("Yugoslavia", 9e6, 4e10)


def test_a_state_has_its_name_at_the_end_of_the_span(generate):
    for span, name in (("1960:1989", "Soviet Union"), ("1985:1993", "Russia")):
        scenario = generate(span, states="ccode,statenme,styear\n365,Russia,1816\n")
        assert scenario["states"]["RUS"]["name"] == name
    assert "Soviet Union to Russia" in scenario["notes"]


def test_a_sparse_panel_of_the_author_loses_no_living_state(generate):
    scenario = generate("2005:2010", states="iso3,year,stability\nRUS,2000,0.5\nARM,2001,0.5\nDDR,1989,0.5\n")
    assert [*scenario["states"]] == ["RUS", "ARM"]


def test_a_state_in_the_authors_panel_appears_when_it_did_unless_it_has_earlier_rows(generate):
    states = generate("1990:2000", states="iso3,year,stability\nSVK,1995,0.5\nUKR,1990,0.5\n")["states"]
    assert (states["SVK"]["appears"], states["UKR"].get("appears")) == ("1993-01-01", None)


def test_a_row_of_units_scales_its_columns(generate):
    state = generate("2000:2002", states="iso3,population,stability\n,(thousands),%\nARM,3000,55\n")["states"]["ARM"]
    assert (state["population"], state["stability"]) == (3e6, 0.55)


@pytest.mark.parametrize("header", ["", "statenumber\tstateid\tcountryname\tstart\tend\n"])
def test_the_gleditsch_ward_list(header, generate):
    rows = [
        "437\tCDI\tCôte d'Ivoire\t07:08:1960",
        "678\tYEM\tYemen (Arab Republic of Yemen)\t30:10:1918",
        "970\tKBI\tKiribati\t12:07:1979",
    ]
    text = header + "".join(f"{row}\t31:12:2017\n" for row in rows) + "563\tTRA\tTransvaal\t01:01:1852\t30:05:1910\n"
    states = generate("2000:2020", states=text.encode("cp1252"))["states"]
    assert [*states] == ["CIV", "YEM", "KIR"] and states["CIV"]["name"] == "Côte d'Ivoire"


def test_v_dem_has_units_that_are_not_states_and_years_before_independence(generate):
    scenario = generate(
        "1990:1995",
        states="country_name,country_text_id,year,COWcode,v2x_polyarchy,v2x_polyarchy_sd\nArmenia,ARM,1990,NA,0.3,0\n"
        "Armenia,ARM,1992,371,0.5,0\nPalestine/Gaza,PSG,1992,NA,0.1,0\nHong Kong,HKG,1992,NA,0.2,0\nPoland,POL,1992,290,0.8,0\n",
    )
    assert [*scenario["states"]] == ["ARM", "POL"]
    assert (scenario["states"]["ARM"]["appears"], scenario["states"]["ARM"]["democracy"]) == ("1991-12-26", 0.5)
    assert "Palestine/Gaza (row 4), Hong Kong (row 5)" in scenario["notes"]


WORLD_BANK = {
    "download": '\ufeff"Data Source","World Development Indicators",\n\n"Last Updated Date","2024-01-01",\n\n'
    '"Country Name","Country Code","Indicator Name","Indicator Code","2000","2001","2002",\n'
    '"Aruba","ABW","Population, total","SP.POP.TOTL","90000","91000","",\n'
    '"World","WLD","Population, total","SP.POP.TOTL","6e9","6e9","",\n'
    '"Korea, Rep.","KOR","Population, total","SP.POP.TOTL","47000000","48000000","",\n'
    '"Korea, Rep.","KOR","Population (% of world)","SP.POP.ZS","1","1","",\n',
    "DataBank": "Series Name,Series Code,Country Name,Country Code,2000 [YR2000],2001 [YR2001],2002 [YR2002]\n"
    '"Population, total",SP.POP.TOTL,"Korea, Rep.",KOR,47000000,48000000,..\n,,,,,,\n'
    "Data from database: World Development Indicators,,,,,,\nLast Updated: 01/01/2024,,,,,,\n",
    "DataBank by year": 'Time,Time Code,Country Name,Country Code,"Population, total [SP.POP.TOTL]"\n'
    '2000,YR2000,"Korea, Rep.",KOR,47000000\n2001,YR2001,"Korea, Rep.",KOR,48000000\n',
    "R": 'country,iso2c,iso3c,year,SP.POP.TOTL\n"Korea, Rep.",KR,KOR,2001,48000000\n"Korea, Rep.",KR,KOR,2000,47000000\n'
    "Euro area,XC,EMU,2000,300000000\n",
    "long": "iso3,indicator,year,value\nKOR,population,2000,47000000\nKOR,population,2001,48000000\n",
}


@pytest.mark.parametrize("form", WORLD_BANK)
def test_the_world_bank_layouts(form, generate):
    states = generate("2000:2002", states=WORLD_BANK[form])["states"]
    assert {id: state["population"] for id, state in states.items()} == {"KOR": {2000: 47e6, 2001: 48e6}}


def test_maddison_counts_thousands_and_lists_the_ussr_beside_russia(generate):
    scenario = generate(
        "1980:1985",
        states="countrycode,country,year,gdppc,pop\nITA,Italy,1,1400,7000\nITA,Italy,1980,20000,56000\n"
        "RUS,Russian Federation,1980,12000,139000\nSUN,Former USSR,1980,10000,266000\nARM,Armenia,1980,9000,3100\n",
    )
    found = {id: (state["name"], state["population"], state["gdp"]) for id, state in scenario["states"].items()}
    assert found == {"ITA": ("Italy", 56e6, 1.12e12), "RUS": ("Soviet Union", 266e6, 2.66e12)}
    assert "constant prices" in scenario["notes"] and "thousands" in scenario["notes"]


def test_usual_names_are_recognised_and_near_misses_are_not():
    names = {
        "Russian Federation": "RUS", "Kyrgyz Republic": "KGZ", "Korea, Dem. People's Rep.": "PRK", "Congo, Dem. Rep.": "COD",
        "Congo, Rep.": "COG", "Congo": "COG", "Iran, Islamic Rep.": "IRN", "Gambia, The": "GMB", "Turkiye": "TUR", "U.S.": "USA",
        "St. Kitts and Nevis": "KNA", "Burma/Myanmar": "MMR", "Казахстан": "KAZ", "Viet Nam": "VNM", "Slovak Republic": "SVK",
        "D.R. of the Congo": "COD", "Bolivia (Plurinational State of)": "BOL", "Niger": "NER", "Nigera": None,
        "China (Taipei)": None,
    }  # fmt: skip
    assert {name: state_named(name) for name in names} == names


@pytest.mark.parametrize(
    ("table", "ids"),
    [
        ("iso,country\n051,Armenia\n100,Bulgaria\n", ["ARM", "BGR"]),
        ("code,country\n51,Armenia\n100,Bulgaria\n", ["ARM", "BGR"]),
        ("code\n51\n100\n365\n", ["JAM", "COL", "RUS"]),
        ("id,name\n1,Armenia\n2,Bulgaria\n", ["ARM", "BGR"]),
        ("id,name\n1,Armenia\n2,United States\n20,Bulgaria\n", ["ARM", "USA", "BGR"]),
        ("iso3,ends\nRUS,\nXYZ,1871\n", ["RUS"]),
        ("iso2\nNA\nAM\n", ["NAM", "ARM"]),
        ("iso3,name\nKGX,Kyrgyzstan\n", ["KGZ"]),
        ("Страна;Население, млн\nРоссия;146,2\nАрмения;3\n", ["RUS", "ARM"]),
        ("name,lat,lon\nСибирь,55,83\n北国,50,120\n", ["Sibir", "state-3"]),
    ],
)
def test_codes_are_read_in_the_right_system(table, ids, generate):
    assert [*generate("2000:2002", states=table)["states"]] == ids


@pytest.mark.parametrize(
    ("tables", "message"),
    [
        ({"states": "code\n51\n100\n"}, "Jamaica in the Correlates of War and Armenia in ISO"),
        ({"states": "ccode,country\n51,Armenia\n"}, "Jamaica in the Correlates of War, but the row names Armenia"),
        ({"states": "iso3,population\nRUS,146000\nARM,3000\n"}, "too small.*\n.*population_thousands"),
        ({"states": "ccode,tpop\n371,3000000\n"}, "too large"),
        ({"states": "iso3,gdp\nUSA,10250000\n"}, "too small.*\n.*gdp_millions"),
        ({"states": "iso3,troops\nRUS,1000\nPOL,190\n"}, "too small"),
        ({"states": "iso3,stability\nRUS,0.5\nRUS,0.6\n"}, "row 3.*another value for RUS"),
        ({"states": FOUR, "alliances": "alliance,iso3,defense\nT,RUS,maybe\nT,ARM,1\n"}, "row 2.*neither yes nor no"),
    ],
)
def test_what_is_ambiguous_is_refused(tables, message, generate):
    with pytest.raises(ScenarioError, match=message):
        generate("2000:2002", **tables)


def test_borders_are_those_of_the_span(generate):
    pairs = "statelno,statehno,conttype,begin,end\n365,705,1,199112,201612\n365,640,1,181601,199112\n365,640,4,199112,201612\n"
    for span, neighbours in (("1992:2020", ["KAZ"]), ("1960:1989", ["TUR"])):
        assert generate(span, states="ccode\n365\n705\n640\n", pairs=pairs)["states"]["RUS"]["neighbours"] == neighbours
    assert generate("1960:1989", states="ccode\n260\n265\n")["states"]["DDR"]["neighbours"] == ["DEU"]


def test_alliances_keep_their_names_promises_and_years(generate):
    scenario = generate(
        "1992:2015",
        states=FOUR,
        alliances="alliance;iso3;start_year;end_year;defense;leader\nОДКБ;RUS;1990;;TRUE;\nОДКБ;ARM;1990;;TRUE;x\n"
        "ОДКБ;KAZ;1950;1960;TRUE;\nСНГ;KAZ;1990;;FALSE;\nСНГ;UZB;1990;2012;FALSE;\n",
    )
    found = {
        id: (one["name"], [*one["members"]], one["leading"], "defence" in one["charter"]["ladder"])
        for id, one in scenario["organisations"].items()
    }
    assert found == {"ODKB": ("ОДКБ", ["RUS", "ARM"], "ARM", True), "SNG": ("СНГ", ["KAZ", "UZB"], "UZB", False)}
    assert changes(scenario) == [("2012-12-31", "Uzbekistan leaves СНГ")]


def test_the_strongest_member_leads_and_the_guess_is_reported(generate):
    scenario = generate("1992:2000", states="ccode\n211\n2\n200\n", alliances="version4id,ccode\n227,211\n227,2\n227,200\n")
    assert scenario["organisations"]["Alliance-227"]["leading"] == "USA" and "USA of NATO" in scenario["notes"]


def test_an_amended_treaty_is_one_membership(generate):
    rows = "7,365,1990,1,1,2002,10,7\n7,365,2002,10,7,0,0,0\n7,371,1990,1,1,0,0,0\n7,8152,1990,1,1,0,0,0\n"
    scenario = generate("1992:2010", states=FOUR, alliances="atopid,member,yrent,moent,dayent,yrexit,moexit,dayexit\n" + rows)
    assert changes(scenario) == [] and "codes of no known state: 8152" in scenario["notes"]


def test_a_member_joins_and_leaves_twice_in_a_run(tmp_path):
    (tmp_path / "s.csv").write_text(FOUR)
    (tmp_path / "a.csv").write_text(
        "alliance,iso3,since,until\nT,RUS,1992-05-15,\nT,ARM,1992-05-15,\nT,UZB,1992-05-15,1992-07-02\nT,UZB,1992-10-16,1992-12-19\n"
    )
    tables = ["--states", str(tmp_path / "s.csv"), "--alliances", str(tmp_path / "a.csv")]
    assert main(["new", str(tmp_path / "w"), "--span", "1992:1993", *tables]) == 0
    assert [one.render() for one in report(tmp_path / "w").findings] == []
    loaded = load(tmp_path / "w")
    days = [event.at for id, event in loaded.scenario.events.items() if id.startswith("UZB")]
    assert days == [date(1992, 5, 15), date(1992, 7, 2), date(1992, 10, 16), date(1992, 12, 19)]
    run = Run(build(loaded), 1)
    run.finish()
    assert run.fault is None
    assert "members leave on the table's dates" in (tmp_path / "w" / "import-notes.txt").read_text()


def panel(heading, *series):
    """Return a table from (labels, years, values) triples."""
    return heading + "\n" + "".join(f"{labels},{year},{values}\n" for labels, years, values in series for year in years)


def test_a_union_has_the_sum_of_its_parts_until_they_leave(generate):
    years = range(1980, 2001, 5)
    people = {"Russia": "140,1000", "Ukraine": "50,500", "Czechia": "10,2000", "Slovakia": "5,1000", "Germany": "79,9000"}
    table = panel("country,year,pop,gdp_per_capita", *((name, years, values) for name, values in people.items()))
    scenario = generate("1980:1989", states=table)
    found = {state["name"]: (state["population"], state["gdp"]) for state in scenario["states"].values()}
    assert found == {"Soviet Union": (190e6, 165e9), "Czechoslovakia": (15e6, 25e9), "West Germany": (79e6, 711e9)}
    assert "UKR; the table has none for ARM" in scenario["notes"] and "may include the German Democratic" in scenario["notes"]
    states = generate("1985:2000", states=table)["states"]
    assert states["RUS"]["population"] == {1985: 190e6, 1991: 190e6, 1992: 140e6, 2000: 140e6}
    assert states["CZE"]["population"] == {1985: 15e6, 1992: 15e6, 1993: 10e6, 2000: 10e6}
    assert generate("1993:2000", states=table)["states"]["RUS"]["population"] == 140e6


@pytest.mark.parametrize(
    ("people", "expected"),
    [({"Russia": 260, "Ukraine": 50}, 260e6), ({"USSR": 260, "Russia": 140, "Ukraine": 50}, 260e6), ({"Russia": 140}, 140e6)],
)
def test_a_union_is_not_counted_twice_and_missing_parts_are_noted(people, expected, generate):
    rows = ((name, range(1980, 1983), value) for name, value in (people | {"Poland": 36}).items())
    scenario = generate("1980:1982", states=panel("country,year,population", *rows))
    assert scenario["states"]["RUS"]["population"] == expected
    assert ("Russia alone" in scenario["notes"]) == (expected == 140e6)


def test_polity_has_its_own_numbers_and_two_rows_where_they_change(generate):
    table = panel(
        "ccode,country,year,polity",
        ("626,Sudan-North", range(2011, 2014), -4),
        ("625,Sudan", range(2008, 2012), -2),
        ("341,Kosovo", range(2008, 2014), 8),
    )
    states = generate("2011:2013", states=table)["states"]
    assert {id: state["democracy"] for id, state in states.items()} == {"SDN": 0.3, "XKX": 0.9}


@pytest.mark.parametrize(("years", "exists"), [(range(1945, 1991), False), ((1945, 1990), False), (range(1985, 2001), True)])
def test_a_state_outlives_its_end_only_if_its_rows_do(years, exists, generate):
    table = panel("country,year,democracy", ("East Germany", years, 0.2), ("Poland", (1990, 2000), 0.8))
    assert ("DDR" in generate("1992:2000", states=table)["states"]) == exists


@pytest.mark.parametrize("values", ["3100.0,6200,45", "3.1,6.2,45000", '"3,100","6,200,000",45', "3.100,6200000000,0.045"])
def test_units_are_inferred_from_the_size_of_the_states(values, generate):
    table = panel(
        "country,year,population,gdp,troops", *((name, range(2000, 2003), values) for name in ("Armenia", "Somaliland"))
    )
    scenario = generate("2000:2002", states=table)
    assert [scenario["states"]["ARM"][name] for name in ("population", "gdp", "active_military")] == [3.1e6, 6.2e9, 45e3]
    assert "judging by the size" in scenario["notes"] and "Somaliland (rows 5-7)" in scenario["notes"]


@pytest.mark.parametrize(
    ("column", "other", "message"),
    [
        ("population", ("Armenia", 1500), "keep one of rows 2, 5"),
        ("population", ("Kazakstan", 15000), "Kazakhstan"),
        ("population", ("Poland", 38), "cannot be the population"),
        ("population_millions", ("Poland", 38000), "cannot be the population"),
    ],
)
def test_a_panel_that_contradicts_itself_is_refused(column, other, message, generate):
    rows = ((name, range(2000, 2003), value) for name, value in (("Armenia", 3100), other))
    with pytest.raises(ScenarioError, match=message):
        generate("2000:2002", states=panel(f"country,year,{column}", *rows))
