# expect: extends_a_number.yaml:5:10: error: extends must be the name of a scenario or a list of names, not the number 5 [wrong-type]
format: 2
id: broken
title: Broken
extends: 5
