# yaml-language-server: $schema=../scenario.schema.json
# Three acts. Every summit is invented, and every line is the narrator's.
calendar:
  state: SIB
  opens: 2011-05-02
  tokens: {title: "Convoys at home", one: "one convoy", count: 6, share: 0.15, icon: ship}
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
      plain: "In Cuba"
      any_order: true
      steps:
        alert: {label: "On alert", title: "Keep the force on alert", force: {readiness: 0.95}, ties: 1}
        station: {label: "In Siberia", title: "Base the force in Siberia", force: {station: SIB}, ties: 1}
  acts:
    - steps:
        - summit: {day: 2011-05-02, title: "The Krasnoyarsk summit"}
        - appeal:
            event: rivas_2011
            label: "Rivas"
            title: "Nicoya marches on Rivas"
            text: "Smugglers with a flag, and three thousand rifles. Nicaragua asks for the force, and your ships to feed it."
            objectors: {DOM: "Trades with the isthmus"}
            days: 45
        - summit: {day: 2012-03-05, title: "The Santo Domingo summit"}
        - appeal:
            event: barahona_2012
            label: "Barahona"
            title: "Cartels hold the coast"
            text: "Their boats land by daylight now. The Dominicans ask for soldiers."
            objectors: {CUB: "Calls it police work"}
            days: 45
      crises:
        - event: songhua_2013
          label: "Harbin"
          title: "China will fight for the Songhua"
          text: "The river has moved, and China says that the border has too. Ships from Cuba could still save Harbin."
          days: 120
        - event: manchuria_2013
          label: "Qiqihar"
          title: "Manchuria will rise in 2013"
          text: "Its grain goes north and its oil overseas, and it has noticed. Towns will fall before a ship arrives."
          days: 120
        - event: daqing_2013
          label: "Daqing"
          title: "China will march on Daqing"
          text: "The Emperor wants your oil. The treaty covers this, and each convoy at home can fetch 800 men."
          days: 120
    - steps:
        - summit: {day: 2014-03-03, title: "The Nueva Gerona summit"}
        - appeal:
            event: batabano_2014
            label: "Batabanó"
            title: "Marines land in Cuba"
            text: "The East Caribbeans have come for a port that Cuba barely holds. It asks for the force."
            objectors: {DOM: "Trades with the islands"}
            days: 45
        - summit: {day: 2015-03-02, title: "The Managua summit"}
        - appeal:
            event: esteli_2015
            label: "Estelí"
            title: "The Contras are back"
            text: "They are the sons of the first ones, with the same rifles. Nicaragua asks for soldiers."
            objectors: {DOM: "Calls it a civil war"}
            days: 45
      crises:
        - event: khingan_2016
          label: "Khingan"
          title: "China will fight for the Khingan"
          text: "No surveyor has been in those passes since 1983. Each side's map shows them as its own."
          days: 120
        - event: chita_2016
          label: "Chita"
          title: "Armed bands will march on Chita"
          text: "They live on the railway, and they have counted the guards."
          days: 120
        - event: kamchatka_2016
          label: "Kamchatka"
          title: "Australia will land in Kamchatka"
          text: "It wants the last submarines. Your allies live within range of its fleet."
          days: 120
    - steps:
        - summit: {day: 2017-03-06, title: "The Irkutsk summit"}
        - appeal:
            event: san_juan_2017
            label: "San Juan"
            title: "Costa Rica crosses the San Juan"
            text: "It has Brazilian boats and an old grievance. Nicaragua asks for the force."
            objectors: {DOM: "Trades with Costa Rica"}
            days: 45
        - summit: {day: 2019-03-04, title: "The León summit"}
        - appeal:
            event: higuey_2019
            label: "Higüey"
            title: "Marines land at Higüey"
            text: "The East Caribbeans say that they are chasing pirates. The Dominicans ask for the force."
            objectors: {NIC: "Wants the force at home"}
            days: 45
      crises:
        - event: nen_2020
          label: "Qiqihar"
          title: "China will fight for the Nen"
          text: "The marshes have dried, and both sides have sown them."
          days: 120
        - event: harbin_2020
          label: "Harbin"
          title: "Harbin will rise in 2020"
          text: "A generation has grown up that does not remember being rescued."
          days: 120
        - event: last_war_2020
          label: "Daqing"
          title: "The Emperor will make his last war"
          text: "He is old, and would like to be buried in Manchuria."
          days: 120
