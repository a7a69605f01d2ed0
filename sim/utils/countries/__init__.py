"""The names and codes of real countries, by which tables and maps are matched to states."""
