# Text of membership cards on who would help a member and a non-member (`sim/game/cards/membership_feedback.py`): numbers only
# where they differ.
attacked: "If {feared} attacks, soldiers come in {war_in} of 100 cases with a seat there, in {war_out} without."
rising: "If your own cities rise, soldiers come in {home_in} of 100 cases with it, in {home_out} without."
nobody: "Soldiers do not hang on it: if {feared} attacks, hardly anybody comes, with a seat there or without."
either: "It hardly changes who comes: if {feared} attacks, soldiers in some {war_in} of 100 cases either way."
