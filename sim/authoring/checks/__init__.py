"""Static and dynamic checks of a scenario beyond whether it loads, and tools for scenario authors."""
