"""The simulation's vocabulary (names and enumerations), and the arithmetic that compiled functions may use."""
