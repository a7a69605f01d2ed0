# expect: extends_two_triggers.yaml:6:17: error: events.raid: an event needs exactly one of `at`, `after`, `on`, `when`, `hazard` (`hazard` may have a `when`) [bad-value]
format: 2
id: broken
title: Broken
extends: parents/small.yaml
events: {raid: {when: fired(riots)}}
