"""Format simulation results as text: the chronicle, explanations of decisions, and summaries of charters."""
