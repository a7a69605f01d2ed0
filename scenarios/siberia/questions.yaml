# yaml-language-server: $schema=../scenario.schema.json
# What every answer about this world addresses, gravest first.

questions:
  alliance: {title: "Siberia keeps its alliance", expression: "in_force(CSTO) and members(CSTO) >= 3 and member(SIB, CSTO)"}
  blocs: {title: "The great powers clash", expression: "flag(bloc-war)"}
  manchuria: {title: "Siberia loses Manchuria", expression: "flag(manchuria-lost)"}
  defection: {title: "An ally joins the Confederation", expression: "member(DOM, SAC) or member(CUB, SAC) or member(NIC, SAC)"}
  costa-rica: {title: "Costa Rica joins the alliance", expression: "member(CRI, CSTO)"}
