# yaml-language-server: $schema=../scenario.schema.json
# What every answer about this world addresses, gravest first.

questions:
  union: {title: "The Union ends", expression: "flag(union-ended)"}
  garrisons: {title: "The Union's garrisons fight each other", expression: "flag(garrisons-fought)"}
  marshals: {title: "The army rules the Union at the end", expression: "present(UNI) and (flag(marshals) or fact(junta))"}
  ukraine: {title: "Ukraine is in the Union at the end", expression: "member(UKR, USS)"}
  alliance: {title: "An alliance of four or more lasts", expression: "fact(working-alliance)"}
