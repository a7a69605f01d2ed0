# yaml-language-server: $schema=../scenario.schema.json
# The objectors, the views at home and the asks are invented. Every line is the narrator's.
calendar:
  state: ARM
  opens: 2021-04-28
  office: 64
  independence: 74
  rival: {name: "Baku", state: AZE}
  brigade: {unit: armenian-brigade, share: 0.4, wear: 0.3}
  crisis:
    event: armenia_sept_2022
    title: "Baku attacks in September 2022"
    label: "Your war"
    supposed: "If Baku attacked today"
    ruling: "call it aggression"
    measure: force
    until: 2022-10-31
  acts:
    - appeal:
        event: kyrgyz_tajik_2021
        label: "Batken"
        title: "Two allies are at war"
        text: "Tajik troops have crossed into Batken over a water intake. Kyrgyzstan asks for soldiers."
        objectors: {TJK: "It is the other side"}
        bills: [-9, 1, 14]
        tours: [short, short, long]
      visits: [2021-06-14]
    - appeal:
        event: tajik_afghan_2021
        label: "The Panj"
        title: "Gunmen cross the Panj"
        text: "The Afghan army has fled, and armed bands are over the river. Tajikistan asks for soldiers."
        preview: "The Taliban are nearing the Panj. Tajikistan will soon ask for troops."
        objectors: {KGZ: "Has not forgotten Batken", KAZ: "Sells grain to Kabul", BLR: "Wants no Afghan war"}
        bills: [-9, 1, 14]
        tours: [short, short, long]
      visits: [2021-11-15]
    - appeal:
        event: kazakhstan_2022
        label: "Almaty"
        title: "Almaty is burning"
        text: "Its government blames foreign gangs and asks for troops. The evidence is thin."
        preview: "Fuel prices are about to double in Kazakhstan, and its police are nervous."
        objectors: {KGZ: "Its people back the crowds", TJK: "Wants the force kept south", BLR: "Wants the force kept west"}
        bills: [-9, 1, 14]
        tours: [short, short, long]
      visits: [2022-08-22]
  allies:
    RUS: {lean: 1.3}
    BLR: {lean: 0.9}
    KAZ: {lean: 1.1}
    KGZ: {lean: 0.5}
    TJK: {lean: 0.5}
  asks:
    meghri-road:
      holder: RUS
      title: "Give Russia the Meghri road"
      narrative: "to let Russian guards hold the Meghri road"
      text: "Russia wants its border guards on the road to Iran."
      bill: {independence: 12}
      kept: "Russian guards now check passports in your south."
    air-defence:
      holder: RUS
      title: "Give Russia your radars"
      narrative: "to put its air defence under Russian command"
      text: "Russia wants your air defence under its command."
      bill: {independence: 8}
      kept: "A Russian major sits at your radar screen."
    exiles:
      holder: BLR
      title: "Expel Belarus's exiles"
      narrative: "to expel Belarusian exiles"
      text: "Belarus wants its opposition out of Yerevan."
      bill: {office: 7}
      kept: "The exiles leave for Tbilisi, and your students march."
    tractors:
      holder: BLR
      title: "Buy Belarus's tractors"
      narrative: "to buy Belarusian tractors on credit"
      text: "Belarus has tractors that nobody else will buy."
      bill: {independence: 4}
      kept: "The tractors arrive, and so does the loan."
    railways:
      holder: KAZ
      title: "Lease Kazakhstan a gold mine"
      narrative: "to lease out a gold mine"
      text: "A Kazakh company wants your richest seam."
      bill: {independence: 7}
      kept: "The lease runs for thirty years."
    kazakh-wheat:
      holder: KAZ
      title: "Buy Kazakh wheat"
      narrative: "to buy Kazakh wheat above the market price"
      text: "Kazakhstan has wheat to sell, at its own price."
      bill: {office: 4}
      kept: "Bread costs more in Yerevan."
    drones:
      holder: KGZ
      title: "Give Kyrgyzstan drones"
      narrative: "to give away some of its drones"
      text: "Kyrgyzstan wants eyes over its border."
      bill: {office: 6}
      kept: "Your generals learn of it from the newspapers."
    kyrgyz-customs:
      holder: KGZ
      title: "Yield Kyrgyzstan your quota"
      narrative: "to yield a share of the customs revenue"
      text: "Kyrgyzstan wants a larger share of the common customs."
      bill: {independence: 4}
      kept: "The formula is changed, and cannot be changed back."
    tajik-dam:
      holder: TJK
      title: "Back Tajikistan's dam"
      narrative: "to guarantee a loan for a Tajik dam"
      text: "Tajikistan needs a guarantor for the Rogun dam."
      bill: {independence: 6}
      kept: "Your signature stands under somebody else's debt."
    tajik-critic:
      holder: TJK
      title: "Hand over a Tajik critic"
      narrative: "to extradite a Tajik journalist"
      text: "Tajikistan wants a journalist who has fled to Yerevan."
      bill: {office: 5}
      kept: "The aircraft leaves at night. The story is out by morning."
