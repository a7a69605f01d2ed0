"""Commands for the authors and translators of scenarios."""
