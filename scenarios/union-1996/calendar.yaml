# yaml-language-server: $schema=../scenario.schema.json
# The objectors, the views at home and the asks are invented. Every line is the narrator's.
calendar:
  state: KAZ
  opens: 1996-06-03
  office: 66
  independence: 72
  rival: {name: "Moscow's old guard"}
  brigade:
    unit: kazakh-brigade
    share: 0.4
    wear: 0.3
    leaves: [{shift: {back_pay: steppe-army, by: 2}}]
    rests: [{shift: {back_pay: steppe-army, by: -2}}]
  crisis:
    event: northern-rising
    title: "The north rises in October 1997"
    label: "Your north"
    supposed: "If the north rose today"
    ruling: "send the rapid reaction force"
    measure: force
    until: 1997-11-28
  acts:
    - appeal:
        event: tajik-war
        label: "Tavildara"
        title: "Tajikistan is losing its war"
        text: "The opposition has come down from the mountains. The government asks for soldiers."
        objectors: {KGZ: "Its subsidy would pay for it", UZB: "Its subsidy would pay for it"}
        bills: [-10, -2, 11]
        tours: [short, short, long]
      visits: [1996-09-16]
    - appeal:
        event: tavush-war
        label: "Tavush"
        title: "Baku crosses the border"
        text: "Azerbaijani troops are in Armenia's north. Armenia has left the Union, but not the treaty."
        preview: "Shells are falling on Armenia's northern villages."
        objectors: {TJK: "Its subsidy would pay for it", KGZ: "Its subsidy would pay for it", UZB: "Its subsidy would pay for it"}
        bills: [-10, -2, 11]
        tours: [short, short, long]
      visits: [1997-03-03]
    - appeal:
        event: batken-raid
        label: "Batken"
        title: "Raiders are in Batken"
        text: "They have come over the passes and taken hostages. Kyrgyzstan asks for soldiers."
        preview: "Armed bands are gathering south of Kyrgyzstan, and wait for the thaw."
        objectors: {UZB: "Wants to go in alone"}
        bills: [-10, -2, 11]
        tours: [short, short, long]
      visits: [1997-09-15]
  allies:
    RUS: {lean: -0.8}
    ARM: {lean: -0.9}
    KGZ: {lean: -2.9}
    TJK: {lean: -2.1}
    UZB: {lean: 0.2}
  asks:
    baikonur:
      holder: RUS
      title: "Give Russia Baikonur"
      narrative: "to cede Baikonur to Russia"
      text: "Russia wants the cosmodrome without rent."
      bill: {independence: 11}
      kept: "A Russian flag flies over your steppe."
    two-passports:
      holder: RUS
      title: "Allow Russian passports"
      narrative: "to allow dual citizenship"
      text: "Russia wants dual citizenship for your north."
      bill: {office: 8}
      kept: "The queues at the consulates go round the block."
    armenian-grain:
      holder: ARM
      title: "Send Armenia grain"
      narrative: "to send Armenia grain on credit"
      text: "Armenia is under blockade and short of bread."
      bill: {office: 4}
      kept: "Your own farmers are paid in promises."
    armenian-oil:
      holder: ARM
      title: "Keep your oil from Baku"
      narrative: "to keep its oil out of Baku's pipeline"
      text: "Armenia wants no Kazakh oil in Baku's pipeline."
      bill: {independence: 6}
      kept: "Your oil has one way out, and it is Russia's."
    beijing:
      holder: KGZ
      title: "Fly to Beijing with Bishkek"
      narrative: "to settle its border on China's terms"
      text: "Kyrgyzstan wants company when it signs China's border treaty. China pays in advance."
      bill: {independence: 7}
      kept: "You cede two valleys, and the 40th Army is paid."
      do: [{shift: {back_pay: steppe-army, by: -3}}]
    kyrgyz-coal:
      holder: KGZ
      title: "Give Kyrgyzstan coal"
      narrative: "to trade coal for Kyrgyz water"
      text: "Kyrgyzstan wants coal for its water."
      bill: {office: 5}
      kept: "Karaganda's miners work for nothing this month."
    tajik-refugees:
      holder: TJK
      title: "Take Tajik refugees"
      narrative: "to take in Tajik refugees"
      text: "Tajikistan cannot feed its camps."
      bill: {office: 5}
      kept: "The trains arrive in the south, and so do the complaints."
    tajik-debt:
      holder: TJK
      title: "Guarantee Tajikistan's debt"
      narrative: "to guarantee Tajikistan's debt"
      text: "Tajikistan needs a second signature."
      bill: {independence: 5}
      kept: "Your signature stands under somebody else's debt."
    uzbek-villages:
      holder: UZB
      title: "Cede Uzbekistan two villages"
      narrative: "to cede two border villages"
      text: "Uzbekistan wants the border straightened."
      bill: {office: 7}
      kept: "The villagers learn of it from a new fence."
    uzbek-gas:
      holder: UZB
      title: "Buy only Uzbek gas"
      narrative: "to buy its gas from Uzbekistan alone"
      text: "Uzbekistan wants your south on its pipeline."
      bill: {independence: 5}
      kept: "Tashkent can now turn off your stoves."
