"""The user-facing exceptions of a benchmark."""


class BenchmarkError(Exception):
    """A benchmark cannot start or continue. The message gives the cause and the remedy."""


class AgentError(BenchmarkError):
    """The agent raised an exception, returned no move id or ran out of time. The message names the game, day and question."""
