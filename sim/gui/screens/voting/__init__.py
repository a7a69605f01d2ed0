"""The panels on diplomacy and on past votes."""
