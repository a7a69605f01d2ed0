# expect: no_states.yaml:7:9: error: states must be a mapping, not empty [wrong-length]
format: 2
id: broken
title: {en: "Broken"}
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
states: {}
organisations:
  PACT:
    name: {en: "The Pact"}
    charter:
      ladder: [statement]
