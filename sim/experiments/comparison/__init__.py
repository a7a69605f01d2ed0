"""Compare scenarios run by run, and explain the result: what was changed, what that changes, and through which events."""
