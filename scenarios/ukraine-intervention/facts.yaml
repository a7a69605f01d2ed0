# yaml-language-server: $schema=../scenario.schema.json
# What the texts take for granted. `article4 check` warns of a text that uses a fact's wording without ensuring the fact.

facts:
  alliance:
    condition: "in_force(CSTO) and members(CSTO) >= 2"
    wording: [the CSTO, The members, the alliance, the allies, its allies, the council]
  allies:
    condition: "member(me, CSTO) and members(CSTO) >= 2"
    wording:
      [your allies, our allies, your alliance, your ally, other allies, vote in the council, ask the council, call the council]
  war:
    condition: "crisis_open(invasion_2022)"
    wording: [behind its front, into its war, out of the war, open the northern front]
