"""How states decide: random-utility logit models whose terms are stored as the reasons for each decision."""
