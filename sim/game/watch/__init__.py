"""A history without players, told crisis by crisis, and the what-ifs that a spectator can ask of it."""
