format: 9
id: majority
title: Majority voting on force
extends: real-timeline
remove: [expect]
events:
  majority:
    title: The council decides on the use of force by majority
    at: 1992-05-16
    do:
      - amend: {organisation: CSTO, set: {votes: {use_of_force: {rule: majority}}}}
