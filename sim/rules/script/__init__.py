"""The scenario script: op-codes, condition evaluation, effects and event scheduling."""
