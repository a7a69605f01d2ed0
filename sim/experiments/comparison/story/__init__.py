"""The story of a comparison: two histories, who reacts, and what the model cannot tell."""
