"""What a state can do with the lift, budgets, garrisons and clauses that a scenario declares."""
