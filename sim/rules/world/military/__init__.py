"""Where troops stand and how they arrive."""
