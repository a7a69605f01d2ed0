"""Translating text: messages, catalogues, grammar, and the letters that fonts can draw."""
