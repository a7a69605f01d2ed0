"""The model: the tables of a world, and the compiled functions that change them from day to day."""
