"""Arranging text, tables and help pages for a given width. Nothing here prints."""
