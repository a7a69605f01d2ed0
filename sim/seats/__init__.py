"""Seats for programs: the game as a PettingZoo environment, as JSON lines and as an MCP server."""
