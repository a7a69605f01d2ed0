"""The land of a scenario: the atlas, a scenario's own borders, who holds each piece, and where bases lie."""
