format: 8
extends: real-timeline
start: 2021-03-01
events:
  election: {at: 2021-05-07, do: [leader: {state: RUS, name: A liberal, character: liberal}]}
  thaw: {at: 2022-01-01, if: "hardness(RUS) < 0 and turn(RUS) > 0 and loyalty(RUS) < 0", do: [message: {text: A thaw begins.}]}
questions:
  soft: {title: Russia stays liberal, expression: "hardness(RUS) < 0"}
