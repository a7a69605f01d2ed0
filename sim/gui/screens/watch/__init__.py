"""Watching a history in the council scene, crisis by crisis."""
