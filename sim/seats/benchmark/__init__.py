"""The benchmark of game-playing programs: fixed suites of starts and seeds, with paired scores."""
