"""Map the three-letter state codes of scenarios to two-letter flag codes."""

from datetime import date

TWO_LETTERS = {
    "RUS": "ru", "ARM": "am", "BLR": "by", "KAZ": "kz", "KGZ": "kg", "TJK": "tj", "UZB": "uz", "AZE": "az", "GEO": "ge",
    "TKM": "tm", "UKR": "ua", "MDA": "md", "AFG": "af", "TUR": "tr", "CHN": "cn", "IRN": "ir", "USA": "us", "LTU": "lt",
    "LVA": "lv", "EST": "ee", "MNG": "mn", "PAK": "pk", "IND": "in", "CUB": "cu", "NIC": "ni", "SRB": "rs", "SYR": "sy",
    "AGO": "ao", "ETH": "et", "MOZ": "mz", "COD": "cd", "CAF": "cf", "MLI": "ml", "BFA": "bf", "NER": "ne", "VEN": "ve",
    "DOM": "do", "HND": "hn", "GTM": "gt", "SLV": "sv", "HTI": "ht", "JAM": "jm", "BHS": "bs", "PAN": "pa", "CRI": "cr",
    "BLZ": "bz", "VNM": "vn", "PRK": "kp", "FRA": "fr", "GBR": "gb", "DEU": "de", "POL": "pl", "ROU": "ro", "SVK": "sk",
    "HUN": "hu", "BGR": "bg", "FIN": "fi", "SWE": "se", "NOR": "no", "SUN": "su", "SIB": "sib", "SSR": "sib", "SIR": "sib",
    "BEN": "bj", "CPV": "cv", "CIV": "ci", "GMB": "gm", "GHA": "gh", "GIN": "gn", "GNB": "gw", "LBR": "lr", "MRT": "mr",
    "NGA": "ng", "SEN": "sn", "SLE": "sl", "TGO": "tg", "LBY": "ly", "DZA": "dz", "MAR": "ma",
    "ARG": "ar", "BOL": "bo", "BRA": "br", "CHL": "cl", "COL": "co", "ECU": "ec", "MEX": "mx", "PRY": "py", "PER": "pe",
    "URY": "uy", "ERI": "er", "SSD": "ss",
    "ITA": "it", "CAN": "ca", "ESP": "es", "PRT": "pt", "NLD": "nl", "BEL": "be", "LUX": "lu", "DNK": "dk", "ISL": "is",
    "GRC": "gr", "CZE": "cz", "SVN": "si", "HRV": "hr", "ALB": "al", "MKD": "mk", "MNE": "me", "XKX": "xk", "BIH": "ba",
    "IRQ": "iq",
    "AND": "ad", "ARE": "ae", "ATG": "ag", "AUS": "au", "AUT": "at", "BDI": "bi", "BGD": "bd", "BHR": "bh", "BRB": "bb",
    "BRN": "bn", "BTN": "bt", "BWA": "bw", "CHE": "ch", "CMR": "cm", "COG": "cg", "COM": "km", "CYP": "cy", "DJI": "dj",
    "DMA": "dm", "EGY": "eg", "ESH": "eh", "FJI": "fj", "FSM": "fm", "GAB": "ga", "GNQ": "gq", "GRD": "gd", "GUY": "gy",
    "IDN": "id", "IRL": "ie", "ISR": "il", "JOR": "jo", "JPN": "jp", "KEN": "ke", "KHM": "kh", "KIR": "ki", "KNA": "kn",
    "KOR": "kr", "KWT": "kw", "LAO": "la", "LBN": "lb", "LCA": "lc", "LIE": "li", "LKA": "lk", "LSO": "ls", "MCO": "mc",
    "MDG": "mg", "MDV": "mv", "MHL": "mh", "MLT": "mt", "MMR": "mm", "MUS": "mu", "MWI": "mw", "MYS": "my", "NAM": "na",
    "NPL": "np", "NRU": "nr", "NZL": "nz", "OMN": "om", "PHL": "ph", "PLW": "pw", "PNG": "pg", "PSE": "ps", "QAT": "qa",
    "RWA": "rw", "SAU": "sa", "SDN": "sd", "SGP": "sg", "SLB": "sb", "SMR": "sm", "SOM": "so", "STP": "st", "SUR": "sr",
    "SWZ": "sz", "SYC": "sc", "TCD": "td", "THA": "th", "TLS": "tl", "TON": "to", "TTO": "tt", "TUN": "tn", "TUV": "tv",
    "TWN": "tw", "TZA": "tz", "UGA": "ug", "VAT": "va", "VCT": "vc", "VUT": "vu", "WSM": "ws", "YEM": "ye", "ZAF": "za",
    "ZMB": "zm", "ZWE": "zw",
}  # fmt: skip


FORMER = {"BLR": (date(1995, 6, 7), "by-1991"), "GEO": (date(2004, 1, 14), "ge-1990")}
"""Earlier flags, with the date on which they were replaced (by a decree in Belarus and a law in Georgia)."""


def flag_code(state: str, own: str = "", day: date | None = None) -> str:
    """Return the source of a state's flag: the author's SVG (`own`), the name of a shipped flag, or letters for a plain shield.

    If `day` is given, return the flag in use on that date.
    """
    until, former = FORMER.get(state, (None, ""))
    if not own and day is not None and until is not None and day < until:
        return former
    return own or TWO_LETTERS.get(state, state.upper())
