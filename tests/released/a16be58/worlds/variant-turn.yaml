format: 7
extends: real-timeline
start: 2023-03-01
events:
  quarrel: {at: 2023-05-01, do: [{shift: {legitimacy: Armenia, by: -0.2}}]}
