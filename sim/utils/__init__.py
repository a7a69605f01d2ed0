"""Helpers that know nothing of the model: files, caches, processes, languages, country names, users' tables and intervals."""
