# expect: format_0.yaml:2:9: error: format 0 is older than this version, which reads formats 1 to 9 [unknown-format]
format: 0
id: broken
title: Broken
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
organisations:
  PACT:
    name: The Pact
    charter: {scope: [external], instruments: [statement]}
