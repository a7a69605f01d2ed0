"""A question in the few words of the council scene: its matter, where the members stand, and what each answer does."""
