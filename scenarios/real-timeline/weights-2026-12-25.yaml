# yaml-language-server: $schema=../scenario.schema.json
# Weights of the judgement: `article4 calibrate`, 2026-12-25.
# A range is one standard deviation to each side; `--uncertain parameters` draws from it.
# What is missing here keeps its default: no forecast hangs on it.

parameters:
  # Answers: 56 crises of the world's own record, 208 occasions of others.
  # On what was left out the log score is 0.495 (as believed: 0.496), on the others 1.65 (as believed: 1.58).
  # No fit forecast what it had not seen better than the believed values: they stay, and the record adds how far each may
  # lie from its value. Only where reason gives no size is the value the record's.
  weight_material_aid:
    value: 0.35
    range: [0.231, 0.469]
    source: "judgement, kept 2026-12-25: the record alone says 0.247 to 0.7"
  weight_peacekeepers: {value: 0.55, range: [0.413, 0.687], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  weight_collective_defence: {value: 1, range: [0.785, 1.21], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  vote_habit: {value: 0.5, range: [-0.291, 1.29], source: "judgement, kept 2026-12-25: the record alone says -1 to 1.88"}
  vote_habit_rung: {value: 1.6, range: [0.46, 2.74], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  vote_solidarity: {value: 1.6, range: [0.71, 2.49], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  vote_shared_threat: {value: 1.5, range: [0.694, 2.31], source: "judgement, kept 2026-12-25: the record alone says 0 to 3.92"}
  vote_ties_to_aggressor: {value: 3.629, range: [1.68, 5.57], source: "calibrated 2026-12-25: the record alone cannot tell"}
  vote_cost: {value: 0.9, range: [0.244, 1.56], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  vote_overstretch: {value: 3.277, range: [1.85, 4.7], source: "calibrated 2026-12-25: the record alone cannot tell"}
  vote_legality_unweighed:
    value: 0.3
    range: [0.0825, 0.517]
    source: "judgement, kept 2026-12-25: the record alone cannot tell"
  vote_legality: {value: 2.5, range: [1.45, 3.55], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  legality_undelimited: {value: 0.9948, range: [0.531, 1.46], source: "calibrated 2026-12-25: the record alone cannot tell"}
  vote_abstain_band: {value: 2.4, range: [1.83, 2.97], source: "judgement, kept 2026-12-25: the record alone says 1.05 to 5"}
  vote_plainly: {value: 1.7, range: [0.842, 2.56], source: "judgement, kept 2026-12-25: the record alone says 0 to 3.12"}
  distance_scale:
    value: 2500
    range: [1.1e+03, 3.9e+03]
    source: "judgement, kept 2026-12-25: the record alone says 500 to 4.21e+03"
  appeal_habit: {value: -2.2, range: [-3.34, -1.06], source: "judgement, kept 2026-12-25: the record alone says -2.34 to 2"}
  appeal_need: {value: 7, range: [5.23, 8.77], source: "judgement, kept 2026-12-25: the record alone says 0.36 to 7.86"}
  appeal_modesty: {value: 2, range: [0.974, 3.03], source: "judgement, kept 2026-12-25: the record alone says 0 to 3.78"}
  appeal_credibility: {value: 1.5, range: [0.387, 2.61], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  appeal_pride: {value: 5.5, range: [3.98, 7.02], source: "judgement, kept 2026-12-25: the record alone says 0 to 4.32"}
  appeal_off_territory: {value: 4.5, range: [3, 6], source: "judgement, kept 2026-12-25: the record alone says 0 to 6.45"}
  appeal_between_members: {value: 2, range: [1.05, 2.95], source: "judgement, kept 2026-12-25: the record alone says 0 to 1.92"}
  appeal_confession: {value: 3, range: [2.24, 3.76], source: "judgement, kept 2026-12-25: the record alone says 1.6 to 6.48"}
  appeal_outside: {value: 0, range: [0, 0.57], source: "judgement, kept 2026-12-25: the record alone says 0 to 2.07"}
  appeal_client: {value: 0, range: [0, 0.63], source: "judgement, kept 2026-12-25: the record alone says 0 to 1.29"}
  appeal_nonstate: {value: 0.6, range: [0.0225, 1.18], source: "judgement, kept 2026-12-25: the record alone says 0 to 1.34"}
  sought_defence_intensity:
    value: 0.55
    range: [0.45, 0.65]
    source: "judgement, kept 2026-12-25: the record alone says 0.32 to 0.845"
  sought_force_intensity:
    value: 0.55
    range: [0.485, 0.615]
    source: "judgement, kept 2026-12-25: the record alone says 0.403 to 0.642"
  voice_habit: {value: -0.6, range: [-1.08, -0.117], source: "judgement, kept 2026-12-25: the record alone says -2 to 0.095"}
  voice_intensity: {value: 1, range: [0.191, 1.81], source: "judgement, kept 2026-12-25: the record alone says 0 to 3.54"}
  voice_quarrel: {value: 1, range: [0.341, 1.66], source: "judgement, kept 2026-12-25: the record alone says 0 to 2.36"}
  voice_home_affair: {value: 0.4, range: [0, 1.03], source: "judgement, kept 2026-12-25: the record alone says 0 to 2.92"}
  voice_terror: {value: 0.5, range: [-0.354, 1.35], source: "judgement, kept 2026-12-25: the record alone says -1.34 to 3.01"}
  voice_ties: {value: 1, range: [0.0996, 1.9], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  censure_habit: {value: 0, range: [-0.789, 0.789], source: "judgement, kept 2026-12-25: the record alone says -3 to 1.72"}
  censure_clarity: {value: 1, range: [0.15, 1.85], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  voice_restraint: {value: 1, range: [0.398, 1.6], source: "judgement, kept 2026-12-25: the record alone says 0 to 1.7"}
  aid_enough: {value: 0.5, range: [0.311, 0.689], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  pay_habit: {value: -1.5, range: [-2.41, -0.587], source: "judgement, kept 2026-12-25: the record alone says -5.23 to 0.84"}
  pay_threat: {value: 1, range: [0.122, 1.88], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  withdraw_doubt: {value: 0.1, range: [0, 0.289], source: "judgement, kept 2026-12-25: the record alone says 0 to 0.36"}
  # Membership: how a state stood after 2 and 4 years, 272 times.
  # On what was left out the log score is 0.00773 (as believed: 0.00773).
  # No fit forecast what it had not seen better than the believed values: they stay, and the record adds how far each may
  # lie from its value. Only where reason gives no size is the value the record's.
  renew_habit: {value: -0.8817, range: [-1.94, 0.179], source: "calibrated 2026-12-25: the record alone says -3 to 0.92"}
  renew_resolve: {value: 1, range: [0.506, 1.49], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  tie_dependence: {value: 3.2, range: [1.34, 5.06], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  tie_affinity: {value: 4.009, range: [2.26, 5.76], source: "calibrated 2026-12-25: the record alone cannot tell"}
  tie_threat: {value: 1.5, range: [0.0416, 2.96], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  tie_opinion: {value: 1.5, range: [0.0226, 2.98], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  tie_base: {value: 0.8, range: [0, 1.77], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  welcome_affinity: {value: 0.2, range: [-0.278, 0.678], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  even_handed: {value: 0.3, range: [0.0562, 0.544], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  tie_enemy_within: {value: 5.379, range: [2.93, 7.83], source: "calibrated 2026-12-25: the record alone cannot tell"}
  tie_grievance: {value: 4.5, range: [2.04, 6.96], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  tie_grievance_leading: {value: 2.5, range: [0.585, 4.42], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  tie_patron: {value: 3, range: [1.04, 4.96], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  standing_span: {value: 3, range: [1.81, 4.19], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  tie_size: {value: 2.601, range: [1.4, 3.81], source: "calibrated 2026-12-25: the record alone cannot tell"}
  exit_slope: {value: 1.601, range: [0.933, 2.27], source: "calibrated 2026-12-25: the record alone cannot tell"}
  freeze_grievance: {value: 0.4417, range: [0.296, 0.587], source: "calibrated 2026-12-25: the record alone says 0.1 to 0.827"}
  freeze_rate: {value: 41.77, range: [23.1, 60.4], source: "calibrated 2026-12-25: the record alone cannot tell"}
  apply_rate: {value: 0.02, range: [0.005, 0.0796], source: "judgement, kept 2026-12-25: the record alone says 0.005 to 0.314"}
  apply_slope: {value: 1.4, range: [0.497, 2.3], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  apply_threshold: {value: 2.8, range: [0.579, 5.02], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
  invite_threshold: {value: 1, range: [-0.706, 2.71], source: "judgement, kept 2026-12-25: the record alone says -2 to 4.2"}
  invite_need: {value: 3.461, range: [2.08, 4.85], source: "calibrated 2026-12-25: the record alone cannot tell"}
  move_pause_days: {value: 540, range: [68, 1.01e+03], source: "judgement, kept 2026-12-25: the record alone cannot tell"}
