"""A reference list of states, to complete tables that give only a code or a name.

The data is in `states.csv`, one row per state. Numbers and abbreviations are those of the Correlates of War (State System
Membership v2016). Ids are from ISO 3166 or, for former states, ISO 3166-3 or the abbreviation. Present-day capitals, land borders
and rounded populations are from GeoNames (CC BY 4.0). The years of independence, and all data on former states, were written for
this project from general knowledge; they are used only where a table has nothing better.
"""

import csv
import importlib.resources
from datetime import date
from functools import cache
from typing import NamedTuple

from sim.utils.tables.cells import day
from sim.utils.tables.table import plain

Period = tuple[date, date]
"""A first and a last day. `date.min` and `date.max` leave an end open."""
ALWAYS: Period = (date.min, date.max)


class KnownState(NamedTuple):
    """A state in the reference list."""

    id: str
    number: str
    """The Correlates of War number, or "" if it has none."""
    abbreviation: str
    name: str
    capital: str
    latitude: float
    longitude: float
    borders: tuple[str, ...]
    """The ids of the states with a common land border today or, for a former state, at its end."""
    population: int = 0
    """Today or, for a former state, at its end."""
    periods: tuple[Period, ...] = (ALWAYS,)
    """When it was independent."""


OTHER_NUMBERS = {"260": "DEU", "340": "SRB"}
"""Numbers of West Germany and, in Gleditsch and Ward's list, of Serbia, which the reference list has under another number."""
GLEDITSCH_WARD = {"678": "YEM", "970": "KIR", "971": "NRU", "972": "TON", "973": "TUV"}
"""The numbers that mean another state in Gleditsch and Ward's list than in the Correlates of War."""
POLITY = {
    "341": "XKX", "342": "SRB", "347": "SRB", "348": "MNE", "364": "RUS", "525": "SSD", "529": "ETH", "626": "SDN",
    "769": "PAK", "818": "VNM",
}  # fmt: skip
"""Likewise for Polity, which gives a state a new number when its territory changes."""
CONTINUED_BY = {"CSK": "CZE", "YAR": "YEM"}
"""Former states, and the successor that has the same capital."""
FORMER_UNIONS = {"sun": "RUS", "yug": "SRB"}
"""ISO 3166-3 codes of unions that the Correlates of War treat as the same state as their largest successor."""
EARLIER_NAMES = {
    "RUS": (1922, 1991, "Soviet Union"),
    "SRB": (1918, 2002, "Yugoslavia"),
    "DEU": (1949, 1989, "West Germany"),
    "COD": (1971, 1996, "Zaire"),
    "VAT": (1, 1870, "Papal States"),
}
"""The first and last year in which a state had another name, and that name."""


@cache
def known_states() -> dict[str, KnownState]:
    """Return the reference states by id."""
    text = importlib.resources.files("sim.utils.countries").joinpath("states.csv").read_text(encoding="utf-8")
    return {
        row["id"]: KnownState(
            row["id"], row["cow"], row["abbreviation"], row["name"], row["capital"], float(row["latitude"]),
            float(row["longitude"]), tuple(row["borders"].split()), int(row["population"]),
            tuple(_period(one) for one in row["exists"].split()) or (ALWAYS,),
        )
        for row in csv.DictReader(text.splitlines())
    }  # fmt: skip


def _period(text: str) -> Period:
    """Parse `FIRST..LAST`, where either end may be empty."""
    first, _, last = text.partition("..")
    return day(first) if first else date.min, day(last, last=True) if last else date.max


def name_in(id: str, year: int) -> str:
    """Return the name of a reference state in a year."""
    first, last, name = EARLIER_NAMES.get(id, (0, 0, ""))
    return name if first <= year <= last else known_states()[id].name


@cache
def ids_by(system: str) -> dict[str, str]:
    """Return the ids of the reference states by their lower-case code.

    Args:
        system: `number` or `abbreviation` (Correlates of War), `gw` (Gleditsch and Ward), `polity`, `id`, `iso2` or
            `iso_number` (ISO 3166), or `name`.
    """
    states = known_states()
    if system == "gw":
        return ids_by("number") | GLEDITSCH_WARD
    if system == "polity":
        return ids_by("number") | POLITY
    if system in ("iso2", "iso_number"):
        import pycountry  # deferred: slow to load, and most tables have other codes

        field, others = ("alpha_2", {"xk": "XKX", "uk": "GBR", "el": "GRC"}) if system == "iso2" else ("numeric", {})
        countries = (country for country in pycountry.countries if country.alpha_3 in states)
        return {plain(getattr(country, field)).lstrip("0"): country.alpha_3 for country in countries} | others
    ids = {str(getattr(state, system)).casefold(): state.id for state in states.values()}
    ids.pop("", None)
    earlier_codes = {
        "number": OTHER_NUMBERS,
        "abbreviation": {"gfr": "DEU", "ser": "SRB"},
        "id": {**FORMER_UNIONS, "rom": "ROU", "zar": "COD", "tmp": "TLS", "ksv": "XKX", "vdr": "RVN", "zzb": "ZAN"},
    }
    return ids | earlier_codes.get(system, {})
