# yaml-language-server: $schema=scenario.schema.json
# TITLE, with one more crisis. Everything that is not set here is inherited or derived.
#   article4 batch NAME             who asks, how each state votes, what comes, and how it ends
#   article4 compare NAME --ballot  the same under consensus and under a majority
#   article4 watch NAME             one history; `article4 play NAME` seats you in it
format: 9
extends: PARENT
start: START  # the recorded course until here
play: TARGET
events:
  NAME-attack: {at: DAY, crisis: {CRISIS}}
