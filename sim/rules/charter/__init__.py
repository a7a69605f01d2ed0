"""The organisation's law, one module per article, and the council procedure that applies it."""
