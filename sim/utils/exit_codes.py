"""The exit code that the entry point needs before it has loaded any command."""

INTERRUPTED = 130
"""The command was stopped with Ctrl-C (128 + SIGINT)."""
