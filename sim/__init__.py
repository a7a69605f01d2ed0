"""Article 4: a wargame of collective security."""

from sim import _aliases

__version__ = "0.7.0"


_aliases.install()
