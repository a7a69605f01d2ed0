"""The scene's view of a fight: its front, its forces, who is coming, and the race between them."""
