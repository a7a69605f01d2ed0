"""The kinds of question, one in each module. `listing` has them in the order of a day."""
