"""A history without players, shown crisis by crisis, and the what-ifs that a spectator can ask of it."""
