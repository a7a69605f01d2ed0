"""The definitions of the tables in the state buffer and in the static data."""
