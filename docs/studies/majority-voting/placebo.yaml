format: 9
id: placebo
title: Majority voting on sanctions
extends: real-timeline
remove: [expect]
events:
  majority:
    title: The council decides on sanctions by majority
    at: 1992-05-16
    do:
      - amend: {organisation: CSTO, set: {votes: {sanctions: {rule: majority}}}}
