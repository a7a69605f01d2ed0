format: 6
extends: real-timeline
start: 2023-03-01
play: Russia
voting: 2/3
parameters: {appeal_habit: -5, appeal_need: 0, appeal_patron: 6}  # Belarus seldom asks the council
events:
  war: {at: 2023-05-01, crisis: {kind: aggression, target: Belarus, by: Poland, men: 60000}}
