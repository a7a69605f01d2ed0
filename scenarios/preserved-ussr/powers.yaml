# yaml-language-server: $schema=../scenario.schema.json
# NATO, China and Turkey. NATO's enlargement keeps its real dates, which the map shows; force used by Moscow adds to its reach.

templates:
  # Smaller wars are left to the alliance and to the garrison on the spot.
  invaded:
    title: "The Union's army marches to defend an invaded republic"
    narrative: "the Union's army marched to defend the invaded republic"
    on: {what: crisis_opened, state: victim, kind: aggression}
    once: false
    if: >-
      fact(union) and fact(union-army) and commands(UNI, moscow-district) and member(victim, USS) and any(states, great_power(it)
      and not member(it, USS) and at_war(it, victim))
    do: [{send_troops: {from: UNI, to: victim}}]

events:

  nato_1999:
    title: "NATO expands into Central Europe"
    narrative: "NATO expanded into Central Europe"
    at: 1999-03-12
    if: "fact(nato)"
    do:
      - shift: {variable: nato_weight, by: 0.12}
      - shift: {affinity: [RUS, USA], by: -0.12, lasting: true}
      - shift: {grievance: [RUS, USA], by: 0.10}
  nato_2004:
    title: "NATO takes in seven more, three of them once Soviet republics"
    narrative: "NATO admitted seven more states, three of them former Soviet republics"
    at: 2004-03-29
    if: "fact(nato)"
    presumes: "not fired(western-sanctions)"
    plain_title: "NATO expands further east"
    do:
      - shift: {variable: nato_weight, by: 0.18}
      - shift: {affinity: [RUS, USA], by: -0.15, lasting: true}
      - shift: {grievance: [RUS, USA], by: 0.10}
  ranks_close:
    title: "As NATO comes nearer, the allies join their air defences"
    narrative: "the allies answered NATO's advance by joining their air defences"
    when: >-
      variable(nato_weight) > 0.5 and fact(alliance) and members(CSTO) >= 4 and fact(nato) and not member(RUS, NATO)
      and turn(RUS) < 0.5
    do:
      - shift: {air_defence: CSTO, by: 0.10}
      - shift: {cohesion: CSTO, by: 0.03}
      - shift: {opinion: [RUS, USS], by: 0.03}
  ukraine-courted:
    title: "Alarmed by Moscow, NATO makes Ukraine a partner"
    narrative: "NATO, alarmed by Moscow, made Ukraine a partner"
    hazard: 0.3
    when: >-
      variable(nato_weight) > 0.65 and chosen(warheads) == 'disarm' and not member(UKR, USS) and not member(UKR, CSTO)
      and fact(nato) and not member(UKR, NATO) and not member(RUS, NATO) and loyalty(UKR) < 0.5 and turn(UKR) > -0.5
    do:
      - partner: {organisation: NATO, state: UKR}
      - shift: {grievance: [RUS, UKR], by: 0.15}
      - shift: {variable: crimean-unrest, by: 0.1}

  western-sanctions:
    title: "The West answers the Kremlin's war with sanctions, and the republics ask who is next"
    narrative: "the West answered the Kremlin's war with sanctions, and the republics asked who would be next"
    on: {what: crisis_opened, other: UNI, kind: aggression}
    once: false
    if: "fact(presidency)"
    do:
      - set: {flag: western-loans, to: false}
      - shift: {affinity: [UNI, USA], by: -0.6, lasting: true}
      - shift: {affinity: [RUS, USA], by: -0.25}
      - shift: {variable: goodwill, by: -0.1}
      - shift: {variable: nato_weight, by: 0.15}

  union-defends-RUS: {like: invaded, with: {victim: RUS}}
  union-defends-BLR: {like: invaded, with: {victim: BLR}}
  union-defends-KAZ: {like: invaded, with: {victim: KAZ}}
  union-defends-KGZ: {like: invaded, with: {victim: KGZ}}
  union-defends-TJK: {like: invaded, with: {victim: TJK}}
  union-defends-UZB: {like: invaded, with: {victim: UZB}}
  union-defends-TKM: {like: invaded, with: {victim: TKM}}
  union-defends-AZE: {like: invaded, with: {victim: AZE}}
  union-defends-UKR: {like: invaded, with: {victim: UKR}}

  # Each forum follows its founder's money. The ids keep the years of the real foundings.
  shanghai_2001:
    title: "China follows its loans with a forum, and founds the Shanghai Cooperation Organisation with Russia"
    in_article: false
    hazard: 0.15
    when: >-
      affinity(RUS, CHN) > 0.2 and (chosen(china-offers-KAZ) == 'take' or chosen(china-offers-KGZ) == 'take' or
      chosen(china-offers-UZB) == 'take') and not at_war(RUS, CHN)
    do:
      - create: {organisation: SCO}
      - in_force: {organisation: SCO}
      - join: {organisation: SCO, state: RUS}
      - join: {organisation: SCO, state: CHN}
      - invite: {organisation: SCO, state: KAZ}
      - invite: {organisation: SCO, state: KGZ}
      - invite: {organisation: SCO, state: TJK}
      - invite: {organisation: SCO, state: UZB}
  turkic_council_2009:
    title: "Turkey invites the republics of the steppe and the Caspian to a Turkic Council"
    in_article: false
    hazard: 0.1
    when: "year >= 2000 and (chosen(turkey-offers-AZE) == 'take' or chosen(turkey-offers-KAZ) == 'take')"
    do:
      - create: {organisation: TURKIC}
      - in_force: {organisation: TURKIC}
      - join: {organisation: TURKIC, state: TUR}
      - invite: {organisation: TURKIC, state: KAZ}
      - invite: {organisation: TURKIC, state: KGZ}
      - invite: {organisation: TURKIC, state: AZE}

  china-offers:
    for: [KAZ, KGZ, UZB, TKM]
    title: "{it} receives an offer of credit from Beijing"
    hazard: 0.08
    when: "year >= 1999 and not disputed(it, CHN) and not at_war(it, CHN)"
    once: false
    cooldown: 3600
    do:
      - choice:
          state: it
          title: "An offer from Beijing"
          text: >-
            China would build in two years the railway that Moscow has been planning for twenty. It asks for gas and minerals in
            return.
          days: 14
          recorded: take   # the source's smaller members balance Moscow with China
          options:
            take:
              title: "Take the credit"
              narrative: "{state} took Chinese credit for a railway, in return for gas and minerals"
              text: "The railway is built, and Moscow matters less."
              weight: "(0.7 + affinity(it, CHN) + 1.5 * grievance(it, RUS)) * (1 - 0.8 * loyalty(it))"
              do:
                - shift: {affinity: [it, CHN], by: 0.1, lasting: true}
                - shift: {dependence: [it, RUS], by: -0.05, lasting: true}
                - shift: {opinion: [it, USS], by: -0.04}
                - shift: {legitimacy: it, by: 0.04}
            decline:
              title: "Wait for Moscow"
              narrative: "{state} turned down Chinese credit out of loyalty to Moscow"
              text: "Russia owes you a favour."
              weight: "(0.5 + affinity(it, RUS) + 0.5 * dependence(it, RUS)) * (1 + 0.8 * loyalty(it))"
              do: [{shift: {debt: [RUS, it], by: 0.1}}]

  turkey-offers:
    for: [AZE, KAZ, UZB]
    title: "{it} receives an offer of schools and arms from Ankara"
    hazard: 0.08
    when: "year >= 1993 and not disputed(it, TUR) and not at_war(it, TUR)"
    once: false
    cooldown: 4500
    do:
      - choice:
          state: it
          title: "An offer from Ankara"
          text: >-
            Turkey would train your officers and send schoolbooks in the Latin alphabet. In twenty years their readers will vote.
          days: 14
          options:
            take:
              title: "Accept"
              narrative: "{state} accepted Turkish schoolbooks and military instructors"
              text: "Better officers, who think less of Moscow."
              weight: "(0.6 + affinity(it, TUR) + 1.5 * grievance(it, RUS)) * (1 - 0.8 * loyalty(it))"
              do:
                - shift: {affinity: [it, TUR], by: 0.1, lasting: true}
                - shift: {readiness: it, by: 0.04}
                - shift: {opinion: [it, USS], by: -0.04}
            decline:
              title: "Decline with thanks"
              narrative: "{state} declined Turkey's offer of schools and arms"
              text: "Russia owes you a favour."
              weight: "(0.5 + affinity(it, RUS) + 0.5 * dependence(it, RUS)) * (1 + 0.8 * loyalty(it))"
              do: [{shift: {debt: [RUS, it], by: 0.1}}]
