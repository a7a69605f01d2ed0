"""What every command that writes results knows about a folder: which kind of results it holds, and how to set them aside."""
