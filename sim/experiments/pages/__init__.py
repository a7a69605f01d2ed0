"""The parts of the HTML report: the answer in pictures, and the folded tables below it."""
