# yaml-language-server: $schema=../scenario.schema.json
# Elections that were lost, and a president in his own cellar. The winner asks the neighbours for help, and is the state as far as
# they are
# concerned; the incumbent holds the locations. So help goes against the palace.

events:

  abidjan-2010:
    title: "Two presidents in Abidjan"
    at: 2010-12-02
    do:
      - choice:
          state: CIV
          title: "You have lost. Do you go?"
          text: "So says the commission. The constitutional council says that you have won. It is chaired by a friend."
          options:
            go:
              title: "Concede"
              narrative: "the incumbent in Abidjan conceded a disputed presidential election"
              weight: "0.3 + stability(CIV)"
              do: [{shift: {legitimacy: CIV, by: 0.15}}]
            stay:
              title: "Be sworn in all the same"
              narrative: >-
                the incumbent in Abidjan had himself sworn in, although the electoral commission had declared him the loser
              weight: 4
              do: [{shift: {legitimacy: CIV, by: -0.25}}]
    source: "alliances.yaml cote_divoire_2010"
  abidjan-siege:
    title: "One president in the palace, the other in the Golf Hotel"
    narrative: "the loser of an election in Côte d'Ivoire refused to leave, and besieged the winner in a hotel"
    on: {what: option_chosen, state: CIV, crisis: abidjan-2010}
    if: "chosen(abidjan-2010) == 'stay'"
    crisis:
      kind: unrest
      target: CIV
      against: government
      aim: power
      intensity: {value: 0.6, range: [0.5, 0.7]}
      external: 0.1
      clarity: 0.7
      until: 2011-04-11
      ends: government_fallen
      holders: 12000
      loyalty: 0.6
      men: 9000
      troops: militia
      cause: 0.7
      places:
        plateau: {kind: government_quarter, name: "The Plateau", at: [-4.02, 5.33]}
        television: {kind: television, name: "Television in Cocody", at: [-3.99, 5.36]}
        abobo: {kind: town, name: "Abobo", at: [-4.02, 5.42], status: contested, inhabitants: 1000000}
        duekoue: {kind: town, name: "Duékoué", at: [-7.35, 6.74], status: contested, inhabitants: 70000}
    source: >-
      alliances.yaml cote_divoire_2010: suspended after 4 days, force threatened on 24 December and never sent; French and United
      Nations helicopters ended it
  abidjan-siege-chair:
    title: "The palace in Abidjan loses its chair"
    in_article: false
    after: abidjan-siege
    delay: 5
    do: [propose: {organisation: ECOWAS, by: NGA, measure: suspension, about: CIV}]
    source: "alliances.yaml cote_divoire_2010"
  abidjan-siege-back:
    title: "The winner moves in"
    narrative: "the winner of the election took office in Abidjan"
    at: 2011-05-21
    if: "status(CIV, ECOWAS) == 'suspended'"
    do: [return: {organisation: ECOWAS, state: CIV}]
    source: "background"

  banjul-2016:
    title: "Yahya Jammeh has lost, and has said so on television"
    presumes: "recorded_leader(GMB)"
    plain_title: "The president of The Gambia has lost, and has said so on television"
    at: 2016-12-09
    do:
      - choice:
          state: GMB
          title: "Did you mean it?"
          text: >-
            You have congratulated the winner. The army salutes whoever stands in the palace. The winner has gone to Dakar, to be
            on the safe side.
          options:
            go:
              title: "Go, and farm"
              narrative: "Yahya Jammeh kept his word and stepped down after losing the Gambian election"
              weight: 0.6
              do: [{shift: {legitimacy: GMB, by: 0.15}}]
            stay:
              title: "Annul the election"
              narrative: "Yahya Jammeh annulled the Gambian election that he had already conceded"
              weight: 4
              do: [{shift: {legitimacy: GMB, by: -0.25}}]
    source: "alliances.yaml gambia_2016"
  banjul-siege:
    title: "A president is sworn in at his embassy"
    narrative: "the Gambia's elected president was sworn in abroad, because the loser refused to leave"
    on: {what: option_chosen, state: GMB, crisis: banjul-2016}
    if: "chosen(banjul-2016) == 'stay'"
    crisis:
      kind: unrest
      target: GMB
      against: government
      aim: power
      intensity: {value: 0.6, range: [0.5, 0.7]}
      clarity: 0.95
      external: 0.0
      holders: 900
      loyalty: 0.2   # the chief of staff said that his soldiers would serve tea
      men: 300
      troops: police
      cause: 0.8
      places:
        state-house-banjul: {kind: capital, name: "State House", inhabitants: 30000}
        yundum: {kind: airport, name: "Yundum airport", at: [-16.65, 13.34]}
    source: "alliances.yaml gambia_2016: asked for troops; 7,000 men after 14 days"
  jammeh-stays:   # nobody has come: what is settled then leaves him where he is
    title: "The loser keeps State House, and the winner gets three ministries"
    narrative: "the loser of the Gambian election stayed in power"
    on: {what: crisis_settled, state: GMB, crisis: banjul-siege}
    if: "granted(banjul-siege) < 'peacekeepers'"
    do: [shift: {affinity: [GMB, SEN], by: -0.1}]
    source: "judgement: as in Nairobi and Harare in 2008"
  jammeh-leaves:   # he went by a deal, with troops in the country: to stay, even in his village, was refused him
    title: "The loser flies out, and his cars follow"
    narrative: "the loser of the Gambian election flew into exile"
    on: {what: crisis_decided, state: GMB, crisis: banjul-siege}
    if: "not fired(jammeh-stays) and outcome(banjul-siege) != 'held'"
    do:
      - shift: {affinity: [GMB, SEN], by: 0.3}
      - shift: {credibility: ECOWAS, by: 0.05}
    source: >-
      http://www.younewsng.com/2017/01/21/drama-tension-as-jammeh-agrees-to-step-down/ and
      http://www.sanews.gov.za/world/former-president-jammeh-agrees-step-down: two days of talks, 21 January 2017

  niger-2023:
    title: "The guard locks the president of Niger into his own cellar"
    narrative: "Niger's presidential guard imprisoned the president and seized power"
    at: 2023-07-26
    if: "stability(NER) < 0.65"
    crisis:
      kind: unrest
      target: NER
      against: government
      aim: power
      intensity: {value: 0.6, range: [0.5, 0.7]}
      clarity: 0.8
      external: 0.0
      holders: 8000
      loyalty: 0.7
      men: 300
      troops: police
      cause: 0.6
      places:
        presidency: {kind: capital, name: "The presidency", inhabitants: 1300000}
        niamey-airport: {kind: airport, name: "Niamey airport", at: [2.17, 13.48]}
        agadez: {kind: town, name: "Agadez", at: [7.98, 16.97], inhabitants: 120000}
    do:
      - set: {flag: soldiers-in-niamey, to: true}
      - leader: {state: NER, how: ousted, stability: -0.05, regime: military, born: 1964, name: Abdourahamane Tchiani}
      - propose: {organisation: ECOWAS, by: NGA, measure: trade_ban, about: NER}
    source: "background: an ultimatum of a week on 30 July, a force activated on 10 August and never sent"
  niger-neighbours:
    title: "Bamako and Ouagadougou: who attacks Niger attacks us"
    narrative: "Mali and Burkina Faso warned that they would defend Niger's junta"
    after: niger-2023
    delay: 5
    if: "flag(soldiers-in-bamako) and flag(soldiers-in-ouagadougou)"
    do:
      - shift: {affinity: [MLI, NER], by: 0.3}
      - shift: {affinity: [BFA, NER], by: 0.3}
      - shift: {opinion: [NGA, ECOWAS], by: -0.15}
      - message: {text: "The senate at Abuja counts the kilometres of border, and advises against."}
    source: "background: joint statement of 31 July, the senate on 5 August"
  niger-suspended:
    title: "Niger loses its chair"
    in_article: false
    after: niger-2023
    delay: 27
    if: "flag(soldiers-in-niamey)"
    do: [propose: {organisation: ECOWAS, by: NGA, measure: suspension, about: NER}]
    source: "background"
  bazoum-freed:
    title: "The president of Niger comes up from the cellar"
    narrative: "Niger's president was freed"
    on: {what: government_fallen, state: NER, crisis: niger-2023}
    do:
      - set: {flag: soldiers-in-niamey, to: false}
      - shift: {affinity: [MLI, NGA], by: -0.4}
      - shift: {affinity: [BFA, NGA], by: -0.4}
    source: "judgement: what it would have cost"
