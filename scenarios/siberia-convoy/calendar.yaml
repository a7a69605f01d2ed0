# yaml-language-server: $schema=../scenario.schema.json
# The objectors, the views at home and the asks are invented. Every line is the narrator's.
calendar:
  state: SIB
  opens: 2012-02-06
  office: 66
  independence: 78
  rival: {name: "The Confederation", state: BRA}
  brigade:
    unit: brigade-1
    share: 0.15
    wear: 0.3
    leaves: [{set: {supply: tour-stores, to: 1}}]
    returns: [{set: {supply: tour-stores, to: 0}}]
  crisis:
    event: songhua-2013
    title: "China attacks in September 2013"
    label: "Manchuria"
    supposed: "If China attacked today"
    ruling: "send the rapid reaction force"
    measure: force
    until: 2013-11-15
  acts:
    - appeal:
        event: border-rebels
        label: "Rivas"
        title: "Rebels march on Rivas"
        text: "Nicaragua asks for your brigade. It would take the convoy that stocks your own front."
        objectors: {CUB: "Fears for its oil convoy", DOM: "Trades with Costa Rica"}
        bills: [-10, -3, 10]
        tours: [short, short, long]
        days: 60
      visits: [2012-05-14]
    - appeal:
        event: coast-cartels
        label: "The coast"
        title: "Cartels hold the coast"
        text: "Their boats land by daylight, and the police have been bought. The Dominicans ask for soldiers."
        preview: "Cocaine boats are landing on the Dominican coast, and the police look away."
        objectors: {CUB: "Calls it police work", NIC: "Fears new rebels at home"}
        bills: [-10, -3, 10]
        tours: [short, short, long]
        days: 60
      visits: [2012-10-01]
    - appeal:
        event: cuban-hurricane
        label: "The storm"
        title: "A hurricane has hit Cuba"
        text: "The harvest is flat and the roads are gone. Cuba asks for every pair of hands."
        preview: "The storm season is late this year, and Cuba's dykes are old."
        objectors: {NIC: "Fears for its oil convoy", DOM: "Sells sugar against Cuba"}
        bills: [-10, -3, 10]
        tours: [short, short, long]
        days: 60
      visits: [2013-05-06]
  allies:
    CUB: {lean: 4.5}
    DOM: {lean: 5.8}
    NIC: {lean: 5.3}
  asks:
    cuban-general:
      holder: CUB
      title: "Give Cuba the command"
      narrative: "to put the joint force under a Cuban general"
      text: "Cuba wants its own general over the joint force."
      bill: {independence: 7}
      kept: "Your brigade now takes its orders in Spanish."
    cuban-sugar:
      holder: CUB
      title: "Overpay for Cuban sugar"
      narrative: "to buy Cuban sugar at twice the price"
      text: "Cuba wants the old price for its sugar."
      bill: {office: 5}
      kept: "Tea is sweeter in Krasnoyarsk, and everything else is dearer."
    dominican-trade:
      holder: DOM
      title: "Let Dominicans trade south"
      narrative: "to let the Dominicans trade with the Confederation"
      text: "The Dominicans want to sell to the Confederation."
      bill: {independence: 5}
      kept: "Brazilian ships tie up beside yours."
    dominican-debt:
      holder: DOM
      title: "Forgive the Dominican debt"
      narrative: "to write off the Dominican oil debt"
      text: "The Dominicans cannot pay for last year's oil."
      bill: {office: 6}
      kept: "The planners ask whose oil it was."
    nicaraguan-claim:
      holder: NIC
      title: "Back Nicaragua's river claim"
      narrative: "to back Nicaragua's claim to the San Juan"
      text: "Nicaragua wants your word on its border."
      bill: {independence: 6}
      kept: "Its quarrel is now yours."
    nicaraguan-rails:
      holder: NIC
      title: "Give Nicaragua rails"
      narrative: "to give Nicaragua rails for its railway"
      text: "Nicaragua wants a railway between its two coasts."
      bill: {office: 5}
      kept: "The line to Yakutsk must wait another year."
