"""Number formatting for display."""


def percent(share: float, digits: int = 0) -> str:
    """Format a share as a percentage with a space before the sign: 0.4 becomes "40 %"."""
    return f"{100.0 * share:.{digits}f} %"
