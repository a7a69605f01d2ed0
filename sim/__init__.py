"""Article 4: a wargame of collective security."""

__version__ = "0.8.0.dev0"
