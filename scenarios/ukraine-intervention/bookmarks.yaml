# yaml-language-server: $schema=../scenario.schema.json
# Where a game starts: Kazakhstan, on the first day of the war next door.

bookmarks:
  behind-the-war:
    day: 2022-02-24
    until: 2024-01-31
    evening: 2026-12-31
    title: "Behind the War"
    summary: "The front is elsewhere. The coffins are not."
    briefing: >-
      Five weeks ago your ally's soldiers guarded your power stations and went home on time. This morning they are in Ukraine.
      Moscow has not asked you for anything yet. It has asked when you would be at home.
    picture: drones
    difficulty: hard
    places:
      Petropavl: [69.14, 54.87]
      Atyrau: [51.88, 47.11]
      Uralsk: [51.37, 51.23]
    seats:
      KAZ:
        summary: "They came when you called. Now the phone rings."
        goals:
          soldiers:
            title: "No soldier of yours in their war"
            text: "You send no guards to Ukraine and no contingent to Russia."
            condition: 'not flag(guards_KAZ) and troops_sent(KAZ, RUS) < 1'
            at: 2024-01-31
            always: true
            won: "Your army spent the war on exercises, at home."
            lost: "Your soldiers went. The word used was \"guards\"."
            headline: "Nobody went"
            missed: "They were called guards"
          shops:
            title: "The alliance stays out of the war"
            text: "The council grants no troops for Belgorod or against partisans, and at most one ally sends guards."
            condition: >-
              granted(belgorod_2023) < "peacekeepers" and granted(partisans_2022) < "peacekeepers" and variable(guards_abroad) < 2
            at: 2024-01-31
            won: "It remained Moscow's war, and never became the alliance's."
            lost: "The war has the alliance's name on it, and yours is in the alliance's."
          ally:
            title: "An ally, and not an offender"
            text: "You are a full member, and Russia's grievance is below 0.06."
            condition: 'status(KAZ, CSTO) == "member" and grievance(RUS, KAZ) < 0.06'
            at: 2024-01-31
            won: "Moscow still sends a card at New Year."
            lost: "Moscow's television has begun to discuss your northern provinces."
