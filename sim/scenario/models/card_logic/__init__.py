"""What a card waits for and sets off: its guards, the history that they read, and its hidden events."""
