# expect: extends_unknown.yaml:5:10: error: extends: there is no scenario "real-timelin", shipped, installed or in this folder [unknown-scenario]
format: 2
id: broken
title: Broken
extends: real-timelin
