"""Playing in the council scene: each question with its answers, and what happens between two questions."""
