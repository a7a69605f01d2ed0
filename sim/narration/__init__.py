"""What happened, in words: the chronicle, explanations of decisions, and summaries of charters."""
