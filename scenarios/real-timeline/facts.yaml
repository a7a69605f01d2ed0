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
  nato:
    condition: "members(NATO) >= 2"
    wording: [NATO's Partnership, NATO promises, NATO promised, NATO ends]
  # An exercise is planned only in a full member that has not turned from the alliance, turned west or fought Russia.
  host-arm:
    condition: >-
      status(ARM, CSTO) == 'member' and loyalty(ARM) > -0.5 and orientation(ARM) < 0.5 and not disputed(ARM, RUS)
      and not at_war(ARM, RUS)
  host-blr:
    condition: >-
      status(BLR, CSTO) == 'member' and loyalty(BLR) > -0.5 and orientation(BLR) < 0.5 and not disputed(BLR, RUS)
      and not at_war(BLR, RUS)
  host-kaz:
    condition: >-
      status(KAZ, CSTO) == 'member' and loyalty(KAZ) > -0.5 and orientation(KAZ) < 0.5 and not disputed(KAZ, RUS)
      and not at_war(KAZ, RUS)
  host-kgz:
    condition: >-
      status(KGZ, CSTO) == 'member' and loyalty(KGZ) > -0.5 and orientation(KGZ) < 0.5 and not disputed(KGZ, RUS)
      and not at_war(KGZ, RUS)
  host-tjk:
    condition: >-
      status(TJK, CSTO) == 'member' and loyalty(TJK) > -0.5 and orientation(TJK) < 0.5 and not disputed(TJK, RUS)
      and not at_war(TJK, RUS)
