"""Words for the positions of states: their motives, and the one reason for each vote."""
