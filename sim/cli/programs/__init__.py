"""Commands for programs that play the game."""
