# expect: extends_removes_and_gives.yaml:6:10: error: "events.raid" is removed here and given in extends_removes_and_gives.yaml line 7 [removed-and-given]
format: 2
id: broken
title: Broken
extends: parents/small.yaml
remove: [events.raid]
events: {raid: {at: 2000-03-01}}
