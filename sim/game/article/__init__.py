"""The encyclopedia article of a run or a game: its history as prose and tables, and the HTML page."""
