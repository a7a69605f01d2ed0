"""The headings and quantities of a table of states."""

from sim.authoring.table_import.columns import YEAR, NumericColumn
from sim.utils.recognised_words import recognised

CODES = (
    "ccode", "cowcode", "cown", "cow", "ccodecow", "gwcode", "gwno", "gwn", "statenumber", "statenum",
    "iso3", "iso3c", "iso_a3", "iso_alpha3", "alpha_3", "iso3_code", "iso", "iso_code", "country_text_id", "wb_code",
    "stateabb", "cowc", "statabb", "abb", "gwc", "stateid", "scode",
    "iso2", "iso2c", "iso_a2", "alpha_2", "iso3n", "iso_n3", "iso_numeric", "m49", "un_code",
    "id", "code", "country_code", "state_code", *recognised("code"),
)  # fmt: skip
"""Headings of a state code column, most reliable first."""
NAMES = (
    "name", "state_name", "statenme", "country_name", "country", "cntry_name", "state", "land", "entity", "location",
    "country_or_area", "cname", *recognised("name"),
)  # fmt: skip
BEGINS = (
    [("styear", "stmonth", "stday"), ("start_year", "start_month", "start_day")],
    ("appears", "independence", "begins", "start_date", "stdate", "start"),
)
ENDS = ([("endyear", "endmonth", "endday")], ("ends", "end_date", "end"))
MEMBER_SINCE = ("member_since", "joined", "accession", "member_from", "acceded", "date_of_membership", "membership")
MEMBER_UNTIL = ("member_until", "left", "withdrawal", "withdrew", "member_to")
PLACE = {
    "name": ("capital", "capital_name", "capname", "capital_city", *recognised("capital")),
    "latitude": ("latitude", "lat", "caplat", "capital_latitude", "capital_lat", *recognised("latitude")),
    "longitude": ("longitude", "lon", "long", "lng", "caplong", "capital_longitude", "capital_lon", *recognised("longitude")),
}
INDICATORS = ("indicator_code", "series_code", "indicator", "indicator_name", "series_name", "variable")
"""Headings of a column that says which quantity a row holds, as in World Bank downloads."""
_REAL_GDP = ("rgdpe", "rgdpo", "rgdpna", "realgdp", "rgdp")
QUANTITIES = {
    "population": NumericColumn(
        {"population": 1, "pop": 1, "total_population": 1, "tpop": 1e3, "sp_pop_totl": 1, "e_wb_pop": 1,
         "poptotal": 1e3, "tpopulation1july": 1e3, "population_historical": 1, "wdi_pop": 1}
        | dict.fromkeys(recognised("population"), 1), 1_000, 3e9, True,
    ),
    "gdp": NumericColumn(
        {"gdp": 1, "ny_gdp_mktp_cd": 1, "gross_domestic_product": 1, **dict.fromkeys(recognised("gdp"), 1),
         "ny_gdp_mktp_kd": 1, "real_gdp": 1, **dict.fromkeys(_REAL_GDP, 1e6)}, 1e6, 1e15, True,
    ),
    "gdp_per_capita": NumericColumn(
        {"gdp_per_capita": 1, "ny_gdp_pcap_cd": 1, "gdppc": 1, "cgdppc": 1, "rgdpnapc": 1, "ny_gdp_pcap_kd": 1,
         "rgdppc": 1, "gdppercap": 1}, 10, 1e6, True,
    ),
    "active_military": NumericColumn(
        {"active_military": 1, "milper": 1e3, "armed_forces": 1, "military_personnel": 1, "troops": 1, "forces": 1, "soldiers": 1,
         "ms_mil_totl_p1": 1, "armed_forces_personnel": 1, **dict.fromkeys(recognised("active military"), 1)}, 0, 5e7, True,
    ),
    "military_spending": NumericColumn({"milex": 1e3}, 0, 1e13, True),
    "democracy": NumericColumn({"democracy": 1, "v2x_polyarchy": 1, "polyarchy": 1}, 0, 1),
    "polity": NumericColumn(
        {"polity2": 1, "e_polity2": 1, "polity": 1}, -10, 10, turned=lambda score: round((score + 10) / 20, 3)
    ),
    "stability": NumericColumn({"stability": 1}, 0, 1),
    "readiness": NumericColumn({"readiness": 1}, 0, 1),
    "opinion": NumericColumn({"opinion": 1}, 0, 1),
}  # fmt: skip
CONSTANT_PRICES = (
    *_REAL_GDP, "real_gdp", "ny_gdp_mktp_kd", "ny_gdp_pcap_kd", "gdppc", "cgdppc", "rgdpnapc", "rgdppc", "gdppercap",
)  # fmt: skip
QUANTITY_HEADINGS = frozenset(name for quantity in QUANTITIES.values() for name in quantity.headings)
HEADINGS = (
    *CODES, *NAMES, *YEAR, *(name for parts in (*BEGINS[0], *ENDS[0]) for name in parts), *BEGINS[1], *ENDS[1], *MEMBER_SINCE,
    *MEMBER_UNTIL, *(name for names in PLACE.values() for name in names), *sorted(QUANTITY_HEADINGS), *INDICATORS, "value",
)  # fmt: skip
