# expect: extends_removes_what_is_not_there.yaml:6:10: error: there is no "events.rade" to remove: looked for it in parents/small.yaml line 12 [empty-removal]
format: 2
id: broken
title: Broken
extends: parents/small.yaml
remove: [events.rade]
