"""Fit the weights of the decision model to the historical record, and report how well the record constrains them."""
