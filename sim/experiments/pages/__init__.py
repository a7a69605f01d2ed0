"""The pages that `article4 report` writes: the answer in pictures, the folded tables below it, and their exports."""
