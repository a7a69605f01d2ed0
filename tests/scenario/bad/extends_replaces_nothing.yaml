# expect: extends_replaces_nothing.yaml:6:11: error: no replacement is given for "events.raid" [empty-replacement]
format: 2
id: broken
title: Broken
extends: parents/small.yaml
replace: [events.raid]
