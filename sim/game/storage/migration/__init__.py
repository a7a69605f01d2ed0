"""Convert saves of earlier formats and layouts. The rest of the game knows only the current ones."""
