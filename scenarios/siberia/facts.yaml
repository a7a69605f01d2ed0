# yaml-language-server: $schema=../scenario.schema.json
# What the texts and events take for granted. `article4 check` warns of a text that uses a fact's wording without ensuring it.

facts:
  alliance:
    condition: "in_force(CSTO) and members(CSTO) >= 2"
    wording:
      [the alliance, the allies, your allies, "Nicaragua's allies", the organisation, the joint force, the rapid reaction force]
    except: [the draft, The drafters, The treaty is on the table, wants the treaty to cover]
  # `member` also holds for a frozen state, which supplies, hosts and commands nothing.
  siberia-active:
    condition: "member(SIB, CSTO) and status(SIB, CSTO) != 'frozen'"
  cuba-active:
    condition: "member(CUB, CSTO) and status(CUB, CSTO) != 'frozen'"
  nicaragua-active:
    condition: "member(NIC, CSTO) and status(NIC, CSTO) != 'frozen'"
  dominican-active:
    condition: "member(DOM, CSTO) and status(DOM, CSTO) != 'frozen'"
  confederation:   # Brazil acts for it
    condition: "member(BRA, SAC) and members(SAC) >= 2"
  league:
    condition: "members(LON) >= 2"
  outsider:
    condition: "not member(me, CSTO) and status(me, CSTO) != 'signatory' and status(me, CSTO) != 'applicant'"
    wording: [you stay outside, Members of the treaty are served first]
  siberia-leads:
    condition: "member(me, CSTO) and member(SIB, CSTO)"
    wording: [the convoy timetable, "Say again, Krasnoyarsk", fireworks over the Yenisei again]
  siberian-oil:   # a condition cannot compare states, so their populations tell which ally is asked
    condition: >-
      population(me) == population(CUB) and supply(cuba-oil) > 0
      or population(me) == population(NIC) and supply(nicaragua-oil) > 0
      or population(me) == population(DOM) and supply(dominican-oil) > 0
    wording: [may stop the oil, on longer errands, Your oil comes 35 days, An extra tanker, need for the convoy]
  canal-traffic:
    condition: "not flag(canal-closed) and assigned(cuba-oil) + assigned(dominican-oil) > 0"
    wording: [Siberian ships leave the canal, Siberian hulls in the canal, A pilot in the Panama Canal, Siberian tankers pass]
  one-party:
    condition: "not flag(cuba-opened) and not overthrown(CUB) and regime(CUB) == 'party'"
    wording: [the Party]
    except: [the draft]
  free-nicoya:
    condition: "present(NCY)"
    wording: ["Nicoya's commanders", Nicoya is gathering, over Nicoya, bands from Nicoya]
  imperial-claim:   # tribute settles the dispute too, but makes no friends
    condition: "disputed(IMC, SIB) or affinity(IMC, SIB) < 0"
  china-beaten:   # it has lost land, its government or a fiftieth of its army
    condition: "lost_land(IMC) or overthrown(IMC) or soldiers_lost(IMC) > active_military(IMC) / 50"
