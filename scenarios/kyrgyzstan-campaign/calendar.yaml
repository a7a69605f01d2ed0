# yaml-language-server: $schema=../scenario.schema.json
# Three acts. The summits have their recorded days and places; every line is the narrator's.
calendar:
  state: KGZ
  opens: 2009-06-14
  tokens: {title: "Battalions at home", one: "one battalion", count: 6, share: 0.15}
  plates:
    covers:
      title: "What is covered"
      plain: "Invasions"
      any_order: true
      steps:
        border-wars: {label: "Border wars", title: "Cover border wars too", covers: [border, quarrel], ties: 1}
        rebels: {label: "Rebels", title: "Cover rebels too", covers: [revolt, terror], ties: 1}
    voting:
      title: "Who decides"
      plain: "Any can veto"
      steps:
        all-but-one: {label: "All but one", title: "One “no” is not enough",
          set: {dissent: 1, votes: {use_of_force: {binds: all}}}}
        majority: {label: "Majority", title: "Let the majority decide", voting: ballot}
    force:
      title: "Where the joint force stands"
      plain: "At home"
      any_order: true
      steps:
        alert: {label: "On alert", title: "Keep the force on alert", force: {readiness: 0.95}, ties: 1}
        station:
          label: "With you"
          title: "A smaller force, based with you"
          force: {station: KGZ, men: 3000}
          ties: 1
  acts:
    - steps:
        - summit: {day: 2009-06-14, title: "The Moscow summit"}
        - appeal:
            event: panj_2009
            label: "The Panj"
            title: "An army crosses the Panj"
            text: "Afghan commanders have brought their men over the river. Tajikistan asks for soldiers."
            days: 20
        - summit: {day: 2009-07-31, title: "The Cholpon-Ata summit"}
        - appeal:
            event: syunik_2009
            label: "Syunik"
            title: "Azerbaijan strikes at Syunik"
            text: "The guns have moved from Karabakh to Armenia itself. Yerevan asks for soldiers."
            objectors: {KAZ: "Ships its oil through Baku", BLR: "Sells arms to Baku"}
      crises:
        - event: bishkek_2010
          label: "Bishkek"
          title: "Bishkek will rise in April"
          text: "Electricity has doubled in price, and the opposition is collecting guns."
          recorded: true
        - event: vorukh_2010
          label: "Batken"
          title: "Tajikistan will fight for Batken"
          text: "It wants the road to its enclave of Vorukh, and it sits at this table."
        - event: osh_2010
          label: "Osh"
          title: "Uzbekistan will march on Osh"
          text: "It says that it must protect the Uzbeks there. Few allies care to cross Tashkent."
    - steps:
        - summit: {day: 2011-12-20, title: "The Kremlin summit"}
        - appeal:
            event: khorog_2012
            label: "Khorog"
            title: "The Pamirs rise"
            text: "Old commanders hold Khorog against the government. Tajikistan asks for soldiers."
            recorded: true
        - summit: {day: 2013-09-23, title: "The Sochi summit"}
        - appeal:
            event: saryagash_2013
            label: "Saryagash"
            title: "Uzbek troops take a canal"
            text: "The quarrel over water has become a war. Kazakhstan asks for soldiers."
            objectors: {TJK: "Fears for its own railways", BLR: "Wants no war in Asia"}
      crises:
        - event: ak_sai_2014
          label: "Ak-Sai"
          title: "Tajikistan will shell Ak-Sai"
          text: "You are building a road through land that it calls its own."
          recorded: true
        - event: irkeshtam_2014
          label: "Alay"
          title: "China will cross at Irkeshtam"
          text: "It says that Uyghur fighters hide in your mountains. Your allies fear that war."
        - event: raid_2014
          label: "Batken"
          title: "Rebels will raid Batken"
          text: "The fighters of 1999 are back from Afghanistan. They will come when the passes open."
    - steps:
        - summit: {day: 2017-11-30, title: "The Minsk summit"}
        - appeal:
            event: vayots_dzor_2018
            label: "Areni"
            title: "Azerbaijan cuts Armenia's road south"
            text: "Troops from Nakhchivan are in the vineyards of Areni. Yerevan asks for soldiers."
            objectors: {KAZ: "Ships its oil through Baku", BLR: "Sells arms to Baku"}
        - summit: {day: 2019-11-28, title: "The Bishkek summit"}
        - appeal:
            event: minsk_2020
            label: "Minsk"
            title: "Minsk is in the streets"
            text: "Nobody believes the election's result. Belarus asks for soldiers against the crowds."
            objectors: {ARM: "Had a revolution of its own"}
            recorded: true
      crises:
        - event: bishkek_2020
          label: "Bishkek"
          title: "Bishkek will rise after the election"
          text: "Votes are being bought by the village, and the losers have fighters of their own."
          recorded: true
        - event: torugart_2021
          label: "Naryn"
          title: "China will cross at Torugart"
          text: "It wants a debt repaid in land. Your allies fear that war."
        - event: batken_2022
          label: "Batken"
          title: "Tajikistan will invade Batken"
          text: "This time it is bringing tanks and rockets, and it still sits at this table."
          recorded: true
