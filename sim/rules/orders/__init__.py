"""The API for changing a world from outside: orders and edits, with their legal checks and costs."""
