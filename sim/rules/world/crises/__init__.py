"""Queries and operations on an open crisis that several parts of the model share."""
