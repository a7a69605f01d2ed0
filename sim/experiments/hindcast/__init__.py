"""Hindcasting: forecast each documented crisis from its first day and score the forecasts against the historical record."""
