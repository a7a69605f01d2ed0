"""The council scene: a map, the members at their table, a card and a tally. It draws a `Stage`, whoever has built it."""
