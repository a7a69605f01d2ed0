# yaml-language-server: $schema=../scenario.schema.json
# Three acts. Every summit is invented, and every line is the narrator's.
calendar:
  state: KAZ
  opens: 1996-05-20
  tokens: {title: "Months of pay", one: "a month's pay", count: 6, share: 0.15, icon: coins}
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
          force: {station: KAZ, men: 3000}
          ties: 1
  acts:
    - steps:
        - summit: {day: 1996-05-20, title: "The Kremlin summit"}
        - appeal:
            event: tavildara_1996
            label: "Tavildara"
            title: "Tajikistan is losing its war"
            text: "The opposition has come down from the mountains. The government has sent a telegram, in triplicate."
        - summit: {day: 1997-01-20, title: "The Alma-Ata summit"}
        - appeal:
            event: tavush_1997
            label: "Tavush"
            title: "Baku crosses the border"
            text: "Armenia has left the Union, but has remembered the treaty. It asks for soldiers."
            objectors: {UZB: "Wants no war with Baku"}
        - summit: {day: 1997-06-09, title: "The Yerevan summit"}
      crises:
        - event: saryagash_1997
          label: "Chimkent"
          title: "Uzbekistan will fight for Chimkent"
          text: "Nobody marked that border, since it was only administrative. Tashkent will use any veto that it has."
        - event: khorgos_1997
          label: "Khorgos"
          title: "China will cross at Khorgos"
          text: "It has found a map of 1881. Your allies would rather study the map than fight."
        - event: north_1997
          label: "Kokchetav"
          title: "The north will rise in 1997"
          text: "The Cossacks have uniforms, an ataman and a flag. After the harvest they will have time."
    - steps:
        - summit: {day: 1998-04-27, title: "The Tashkent summit"}
        - appeal:
            event: termez_1998
            label: "Termez"
            title: "An army crosses the Friendship Bridge"
            text: "The Afghans are in Termez. Uzbekistan has discovered that it believes in the alliance."
            objectors: {ARM: "Has a front of its own"}
        - summit: {day: 1999-04-05, title: "The Novo-Ogaryovo summit"}
        - appeal:
            event: batken_1999
            label: "Batken"
            title: "Raiders are in Batken"
            text: "They have taken four geologists and a general. Kyrgyzstan asks for soldiers."
            objectors: {UZB: "Wants to go in alone"}
      crises:
        - event: caspian_2000
          label: "Aktau"
          title: "Turkmenistan will fight for Aktau"
          text: "The Caspian shore was nobody's until it had oil. Ashkhabad has no seat at this table."
        - event: bakhty_2000
          label: "Bakhty"
          title: "China will cross at Bakhty"
          text: "It wants the Uyghurs who fled to you. Your allies regard that as a bilateral matter."
        - event: raid_2000
          label: "Chimkent"
          title: "Rebels will raid Chimkent"
          text: "Islamist bands have wintered well. They will come when the passes open."
    - steps:
        - appeal:
            event: panj_2001
            label: "The Panj"
            title: "An army crosses the Panj"
            text: "The border guards were last paid in March. Tajikistan asks for soldiers."
            objectors: {UZB: "Wants Dushanbe weak"}
        - summit: {day: 2003-10-06, title: "The Dushanbe summit"}
        - appeal:
            event: dagestan_2004
            label: "Dagestan"
            title: "Rebels march into Dagestan"
            text: "Russia does not need help. It would merely like to see who offers some."
            objectors: {KGZ: "Will not fight fellow Muslims", TJK: "Will not fight fellow Muslims"}
      crises:
        - event: shardara_2005
          label: "Shardara"
          title: "Uzbekistan will fight for Shardara"
          text: "The plan gives the dam's water to both of you. Tashkent sits at this table, and will oppose help."
        - event: dostyk_2005
          label: "Dostyk"
          title: "China will cross at Dostyk"
          text: "It wants the pipeline, and the land under it. Your allies advise patience."
        - event: irtysh_2005
          label: "The Irtysh"
          title: "The Irtysh will rise in 2005"
          text: "The smelters have new owners, who have bought the Cossacks new rifles."
