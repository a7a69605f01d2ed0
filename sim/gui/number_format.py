"""Format numbers in the interface language, using Babel's Unicode CLDR data."""

from sim.gui.i18n import chosen
from sim.utils.language import translation


def format_number(value: float, decimals: int = 0) -> str:
    """Format a number with thousands separators and the given number of decimals."""
    return translation.format_number(value, chosen["language"], decimals)


def exact(value: float) -> str:
    """Format a number without padding its decimals."""
    return format_number(value, len(f"{value:g}".partition(".")[2]))
