"""Tools for scenario authors: checks, new scenarios, the JSON Schema, the reference, packing, upgrading and table import."""
