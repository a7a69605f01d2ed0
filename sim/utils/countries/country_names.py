"""Recognise states by name, and the territories and groups of countries that statistical tables list among them.

Official names come from ISO 3166 (pycountry) and everyday ones in several languages from the Unicode CLDR (Babel). Matching is
exact apart from case, accents, word order and abbreviations: a near miss, such as Niger for Nigeria, is never accepted.
"""

import re
from functools import cache

import pycountry
from babel import Locale

from sim.utils.countries.known_states import EARLIER_NAMES, known_states
from sim.utils.recognised_words import recognised
from sim.utils.tables.table import plain

LANGUAGES = ("en", "ru", "de", "fr", "es")
OTHER_NAMES = {
    "ARE": "UAE", "BFA": "Upper Volta", "BIH": "Bosnia", "BLR": "Byelorussia",
    "CIV": "Ivory Coast", "COD": "Democratic Republic of the Congo|DR Congo|DRC|Congo (DRC)|Congo (Zaire)",
    "CPV": "Cape Verde", "DDR": "East Germany|GDR", "EGY": "Egypt, Arab Rep.",
    "DEU": "German Federal Republic|Prussia|Germany (Prussia)", "FSM": "Micronesia, Fed. Sts.",
    "GBR": "UK|Great Britain|Britain", "KGZ": "Kirghizia", "KHM": "Kampuchea",
    "KOR": "Republic of Korea", "LAO": "Lao PDR|Lao People's DR", "LKA": "Ceylon", "MDA": "Moldavia",
    "MKD": "Macedonia|Macedonia, FYR|TFYR of Macedonia", "MMR": "Burma", "PRK": "DPRK|DPR Korea|Korea, People's Republic of",
    "PSE": "West Bank and Gaza|Palestine/West Bank", "ROU": "Rumania", "RVN": "South Vietnam",
    "RUS": "USSR|Former USSR", "SDN": "North Sudan", "SRB": "Serbia and Montenegro|Former Yugoslavia", "SWZ": "Swaziland",
    "TLS": "East Timor", "TUR": "Turkey|Ottoman Empire", "TZA": "U.R. of Tanzania: Mainland",
    "USA": "US|USA", "VEN": "Venezuela, RB", "VNM": "North Vietnam|Democratic Republic of Vietnam", "WRT": "Wuerttemburg",
    "YAR": "North Yemen", "YMD": "South Yemen|People's Democratic Republic of Yemen",
}  # fmt: skip
"""Historical and colloquial names, and the World Bank's and Maddison's spellings, that neither library has."""
WORLD_BANK_GROUPS = frozenset({
    "afe", "afw", "arb", "ceb", "chi", "css", "eap", "ear", "eas", "eca", "ecs", "emu", "euu", "fcs", "hic", "hpc", "ibd",
    "ibt", "ida", "idb", "idx", "inx", "lac", "lcn", "ldc", "lic", "lmc", "lmy", "lte", "mea", "mic", "mna", "nac", "oed",
    "oss", "pre", "pss", "pst", "sas", "ssa", "ssf", "sst", "tea", "tec", "tla", "tmn", "tsa", "tss", "umc", "wld",
})  # fmt: skip
_GROUP_NAME = re.compile(
    r"^world$|income|european union|euro area|oecd|asia\b|europe\b|saharan|latin america|arab world|^former "
)
_ABBREVIATIONS = {
    "st": "saint", "rep": "republic", "dem": "democratic", "fed": "federal", "n": "north", "s": "south", "is": "islands",
    "eq": "equatorial", "herz": "herzegovina", "barb": "barbuda", "vin": "vincent", "gren": "grenadines",
}  # fmt: skip
_SHARED = frozenset({"congo", "korea", "yemen", "germany", "vietnam", "china", "sudan", "guinea", "palestine", "samoa"})
"""Names whose addition in brackets may change which state is meant."""


def state_named(name: str) -> str | None:
    """Return the id of the reference state with a name, or None. `Iran (Persia)` and `Burma/Myanmar` are understood."""
    id = _ids_by_name().get(name_key(name))
    if id is None:
        first, *others = re.split(r"[(/]", name)
        parts = {_ids_by_name().get(name_key(part)) for part in (first, *others)} - {None}
        id = _ids_by_name().get(name_key(first)) if len(parts) == 1 and name_key(first) not in _SHARED else None
    return id if id in known_states() else None


def is_not_a_state(cell: str) -> bool:
    """Return whether a code or name is that of a dependent territory or a group of countries."""
    if cell.casefold() in WORLD_BANK_GROUPS or _GROUP_NAME.search(cell.casefold()):
        return True
    country = pycountry.countries.get(alpha_3=cell) or pycountry.countries.get(alpha_2=cell)
    id = country.alpha_3 if country else _ids_by_name().get(name_key(cell))
    return id is not None and id not in known_states()


def name_key(name: str) -> str:
    """Normalise a name so that `Korea, Rep.` equals `Republic of Korea`."""
    words = plain(re.sub("[.'\u2019]", "", re.sub(r"\.(?=\w\w)", " ", name))).split("_")
    return " ".join(sorted(_ABBREVIATIONS.get(word, word) for word in words if word not in ("the", "of", "and")))


@cache
def _ids_by_name() -> dict[str, str]:
    """Return the codes of states and territories by normalised name. Later sources override earlier ones."""
    names: list[tuple[str, str]] = []
    for language in reversed(LANGUAGES):
        territories = Locale(language).territories
        names += [(territories[one.alpha_2], one.alpha_3) for one in pycountry.countries if one.alpha_2 in territories]
    for field in ("official_name", "common_name", "name"):
        names += [(getattr(one, field), one.alpha_3) for one in pycountry.countries if hasattr(one, field)]
    names += [(state.name, id) for id, state in known_states().items()]
    names += [(name, id) for id, (_, _, name) in EARLIER_NAMES.items()]
    names += [(name, id) for id, others in OTHER_NAMES.items() for name in others.split("|")]
    names += [(entry[4:], entry[:3]) for entry in recognised("state names")]
    # A plain "Korea" in a table of today means the South; the kingdom is reached by its code.
    return {name_key(name): id for name, id in names} | {"korea": "KOR"}
