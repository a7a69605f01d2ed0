# yaml-language-server: $schema=../scenario.schema.json
# The objectors, the views at home and the asks are invented. Every line is the narrator's.
calendar:
  state: RUS
  opens: 2021-07-06
  office: 68
  independence: 76
  rival: {name: "The West"}
  brigade: {unit: russian-brigade, share: 0.4, wear: 0.3}
  crisis:
    event: valuyki_2022
    title: "Kyiv strikes back in November 2022"
    label: "Your border"
    supposed: "If Kyiv struck today"
    ruling: "call it an attack on Russia"
    measure: force
    until: 2022-12-26
  acts:
    - appeal:
        event: tajik_afghan_2021
        label: "The Panj"
        title: "Gunmen cross the Panj"
        text: "The Afghan army has fled, and armed bands are over the river. Tajikistan asks for soldiers."
        objectors: {KGZ: "Has not forgotten Batken", KAZ: "Sells grain to Kabul", BLR: "Wants no Afghan war"}
        bills: [-9, -1, 12]
        tours: [short, short, long]
      visits: [2021-11-15]
    - appeal:
        event: kazakhstan_2022
        label: "Almaty"
        title: "Almaty is burning"
        text: "Its government blames foreign gangs and asks for troops. The evidence is thin."
        preview: "Fuel prices are about to double in Kazakhstan, and its police are nervous."
        objectors: {KGZ: "Its people back the crowds", TJK: "Wants the force kept south", ARM: "Got nothing in 2020"}
        bills: [-9, -1, 12]
        tours: [short, short, long]
      visits: [2022-06-20]
    - appeal:
        event: armenia_sept_2022
        label: "Syunik"
        title: "Baku attacks Armenia"
        text: "Azerbaijani troops are inside Armenia itself. It asks for the soldiers that the treaty promises."
        preview: "You have invaded Ukraine. Now Azerbaijan moves guns to Armenia's border."
        objectors: {BLR: "Sells arms to Baku", KAZ: "Ships its oil through Baku"}
        bills: [-9, -1, 12]
        tours: [short, short, long]
      visits: [2022-10-24]
  allies:
    ARM: {lean: 3.0}
    BLR: {lean: 1.7}
    KAZ: {lean: 2.6}
    KGZ: {lean: 3.5}
    TJK: {lean: 1.9}
  asks:
    armenian-gas:
      holder: ARM
      title: "Cut Armenia's gas price"
      narrative: "to sell Armenia gas below cost"
      text: "Armenia cannot pay this winter's bill."
      bill: {office: 5}
      kept: "Your own regions ask for the same price."
    armenian-arms:
      holder: ARM
      title: "Stop arming Baku"
      narrative: "to stop its arms sales to Azerbaijan"
      text: "Armenia wants a say in your arms sales."
      bill: {independence: 6}
      kept: "Yerevan now reads your export licences."
    belarus-loan:
      holder: BLR
      title: "Forgive Belarus's loan"
      narrative: "to write off a loan to Belarus"
      text: "Belarus cannot repay, and says so."
      bill: {office: 6}
      kept: "The finance ministry leaks the sum."
    belarus-roadmaps:
      holder: BLR
      title: "Shelve the union with Belarus"
      narrative: "to shelve its plans for a union with Belarus"
      text: "Belarus wants the merger forgotten."
      bill: {independence: 5}
      kept: "Twenty years of road maps go into a drawer."
    kazakh-pipe:
      holder: KAZ
      title: "Let Kazakh oil bypass you"
      narrative: "to let Kazakh oil bypass its pipelines"
      text: "Kazakhstan wants a second way to the sea."
      bill: {independence: 7}
      kept: "You have lost your hand on that tap."
    kazakh-north:
      holder: KAZ
      title: "Disown claims on Kazakhstan"
      narrative: "to disown its nationalists' claims on Kazakhstan"
      text: "Kazakhstan wants your deputies silenced."
      bill: {office: 4}
      kept: "The nationalists call it treason, on your own channels."
    kyrgyz-migrants:
      holder: KGZ
      title: "Pardon Kyrgyz migrants"
      narrative: "to pardon Kyrgyz migrants"
      text: "Kyrgyzstan wants its workers off your blacklist."
      bill: {office: 6}
      kept: "Moscow's mayor is not pleased."
    kyrgyz-railway:
      holder: KGZ
      title: "Allow a Kyrgyz line to China"
      narrative: "to accept a railway from China through Kyrgyzstan"
      text: "Kyrgyzstan wants a railway that avoids you."
      bill: {independence: 4}
      kept: "The surveyors are Chinese."
    tajik-base:
      holder: TJK
      title: "Pay rent to Tajikistan"
      narrative: "to pay rent for its base in Tajikistan"
      text: "Tajikistan wants rent for your base."
      bill: {independence: 5}
      kept: "Your other hosts ask for a copy of the contract."
    tajik-permits:
      holder: TJK
      title: "Give Tajiks work permits"
      narrative: "to give Tajik workers free permits"
      text: "Tajikistan lives on wages earned in Russia."
      bill: {office: 5}
      kept: "The queues shorten, and the talk shows notice."
