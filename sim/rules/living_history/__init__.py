"""Living history: states decide on attacks, governments fall and are succeeded, and recorded events depend on their causes.

These compiled functions combine law, judgement and dynamics. They run only in scenarios with `history: living`. See
`docs/living-history.md`.
"""
