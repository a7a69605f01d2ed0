"""Forecasts for the years after the historical record."""
