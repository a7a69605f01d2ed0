# expect: root_is_a_list.yaml:2:1: error: a scenario is a mapping, such as `id: my-scenario` [wrong-type]
- a
- b
