"""The historical record: its coding rule, its parsed rows, and the replay of recorded history."""
