# yaml-language-server: $schema=scenario.schema.json
# TITLE, with one thing changed. Everything that is not set here is inherited.
#   article4 check NAME                     report every error with its location
#   article4 show scenario NAME --why PATH  show where a value comes from
format: 5
id: NAME
title: What if the council voted by ballot
extends: PARENT

# Mappings are merged key by key; a number, a text or a list is replaced as a whole.
organisations:
  FOCUS:
    charter:
      votes:
        aid: 2/3

# To delete an inherited entry: remove: [events.SOME-EVENT]

events:
  NAME-turning-point:
    at: DAY
    do:
      - session: {organisation: FOCUS}
      - message: {text: An extraordinary session is called.}

expect:
  NAME-happens: {title: The council meets out of turn, share: fired(NAME-turning-point), at_least: 1, runs: 20}
