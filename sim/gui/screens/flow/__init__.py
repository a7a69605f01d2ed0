"""The top-level screens and the navigation between them, from the main menu to the ending."""
