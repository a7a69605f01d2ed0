"""Opening the window from the command line."""
