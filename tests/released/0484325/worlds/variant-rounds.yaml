format: 8
extends: real-timeline
start: 2023-03-01
play: TJK
parameters: {war_stake: 20, war_wave: 0.7, patron_price: 0.2}
events:
  war: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}
