"""Article 4: a wargame of collective security."""

from sim import _aliases

__version__ = "0.8.0.dev0"


_aliases.install()
