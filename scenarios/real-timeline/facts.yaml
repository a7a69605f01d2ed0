# yaml-language-server: $schema=../scenario.schema.json
# What the texts take for granted. `article4 check` warns of a text that uses a fact's wording without ensuring the fact.

facts:
  alliance:   # its signatories already speak of it while they ratify
    condition: "members(CSTO) >= 2 or not in_force(CSTO)"
    wording: [the CSTO, The members, the alliance, the allies, its allies, the council]
    except: [outside the CSTO, have to ratify the amendments]
  allies:
    condition: >-
      member(me, CSTO) and members(CSTO) >= 2 or not in_force(CSTO) and (member(me, CSTO) or status(me, CSTO) == 'signatory')
    wording:
      [your allies, our allies, your alliance, your ally, other allies, vote in the council, ask the council, call the council]
  armenian-ally:
    condition: "member(ARM, CSTO)"
    wording: ["Armenia, your ally", Armenia is your ally, your ally Armenia]
  belarusian-ally:
    condition: "member(BLR, CSTO)"
    wording: ["Belarus, your ally", "Belarus, an actual ally"]
  russian-ally:
    condition: "member(RUS, CSTO)"
    wording: [Russia is your ally, your ally wants back, "Your ally, or your customers"]
  chair:
    condition: "chairs(me, CSTO)"
    wording: [you chair the alliance]
