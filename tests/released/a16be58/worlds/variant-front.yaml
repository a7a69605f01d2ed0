format: 7
extends: real-timeline
start: 2023-03-01
play: Kazakhstan
parameters: {advance_speed: 20, fortification: 1.5}
states:
  KAZ:
    front_towns:
      gate: {name: Gate, at: [80.4, 44.2], inhabitants: 12000, terrain: rugged}
      midway: {name: Midway, at: [78.3, 43.6], inhabitants: 150000, airfield: true}
      ferry: {name: Ferry, at: [79.4, 43.9]}
    approaches:
      CHN: [{km: 8, via: [gate, midway]}, {km: 20, via: [ferry]}]
events:
  war: {at: 2023-05-01, crisis: {kind: aggression, target: Kazakhstan, by: China, men: 60000}}
