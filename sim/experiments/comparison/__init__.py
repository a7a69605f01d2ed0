"""Explain a comparison to a reader: what was changed, what that changes, and through which events."""
