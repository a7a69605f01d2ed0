"""What the commands that run batches share."""
