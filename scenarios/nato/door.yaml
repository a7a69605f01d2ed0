# yaml-language-server: $schema=../scenario.schema.json
# Enlargement. Whom the summits invited is a fact; who applies, who says no and who ratifies in how many months is not. What one
# ally
# holds against an applicant is written here, because it decides whether that ally objects. Between summits the treaty
# is open to any European state that is invited, and no state is invited.

templates:
  shut:
    do: [amend: {organisation: NATO, set: {open_to: nobody}}]
    title: "The chairs are counted"
    in_article: false
  guest:
    do: [invite: {organisation: NATO, state: it}]
    if: "not member(it, NATO)"

events:

  madrid-1997:
    title: "Madrid: three chairs are brought in"
    narrative: "a summit at Madrid opened the alliance to three new members"
    at: 1997-07-08
    do: [amend: {organisation: NATO, set: {open_to: everyone}}]
    source: "background"
  madrid-poland: {like: guest, with: {it: POL}, at: 1997-07-09, title: "Poland is asked in", in_article: false}
  madrid-czechs: {like: guest, with: {it: CZE}, at: 1997-07-09, title: "The Czechs are asked in", in_article: false}
  madrid-hungary: {like: guest, with: {it: HUN}, at: 1997-07-09, title: "Hungary is asked in", in_article: false}

  prague-2002:
    title: "Prague: seven chairs, three of them Baltic"
    narrative: "a summit at Prague opened the alliance to seven more states, three of them Baltic"
    at: 2002-11-21
    do: [amend: {organisation: NATO, set: {open_to: everyone}}]
    source: "background"
  prague-guests:
    for: [EST, LVA, LTU, SVK, SVN, ROU, BGR]
    title: "{it} is asked in"
    in_article: false
    at: 2002-11-22
    if: "not member(it, NATO)"
    do: [invite: {organisation: NATO, state: it}]

  bucharest-2008:
    title: "Bucharest: a promise without a date, and a quarrel about a name"
    at: 2008-04-02
    do:
      - amend: {organisation: NATO, set: {open_to: everyone}}
      - message: {text: "Ukraine and Georgia will be members. Nobody says in which century."}
      - choice:
          state: GRC
          title: "Whose name is it?"
          presumes: "fact(greek-ally)"
          text: >-
            A neighbour calls itself Macedonia, as your northern province does. It would like to come in under that name. There is
            an airport called after Alexander, and an election coming.
          days: 1
          options:
            object:
              title: "Clear your throat"
              narrative: "Greece blocked Macedonia's invitation at the Bucharest summit because of its name"
              text: "They may come in when they are called something else."
              weight: 5
              do: [{shift: {affinity: [GRC, MKD], by: -0.1}}]
            swallow:
              title: "Say nothing"
              narrative: "Greece let Macedonia's invitation pass at the Bucharest summit, despite the quarrel over its name"
              text: "Until the bus from Skopje arrives."
              weight: 1
              do: [{shift: {legitimacy: GRC, by: -0.1}}]
    source: "background: Greece objected"
  bucharest-guests:
    for: [ALB, HRV]
    title: "{it} is asked in"
    in_article: false
    at: 2008-04-03
    if: "not member(it, NATO)"
    do: [invite: {organisation: NATO, state: it}]
  bucharest-macedonia:
    like: guest
    with: {it: MKD}
    at: 2008-04-04
    if: "chosen(bucharest-2008) == 'swallow'"
    title: "Macedonia is asked in, and Greece says nothing"
    in_article: false

  montenegro-2015:
    title: "A chair for Montenegro"
    in_article: false
    at: 2015-12-02
    if: "not member(MNE, NATO)"
    do: [amend: {organisation: NATO, set: {open_to: everyone}}]
    source: "background"
  montenegro-asked: {like: guest, with: {it: MNE}, at: 2015-12-03, title: "Montenegro is asked in", in_article: false}

  prespa-2018:
    title: "On a lake, one word is added to a name"
    narrative: "Macedonia agreed with Greece to change its name"
    at: 2018-06-17
    do:
      - shift: {affinity: [GRC, MKD], by: 0.3}
    source: "background"
  brussels-2018:
    title: "Brussels: one chair, and a cake with a long name"
    in_article: false
    at: 2018-07-10
    do: [{amend: {organisation: NATO, set: {open_to: everyone}}}]
  macedonia-again:
    like: guest
    with: {it: MKD}
    at: 2018-07-11
    title: "North Macedonia is asked in, with its first name"
    in_article: false

  north-2022:
    title: "Two countries that were never in anything would like to come in"
    narrative: "Finland and Sweden gave up their neutrality and applied to join, over Turkish objections"
    at: 2022-05-18
    do:
      - shift: {affinity: [TUR, SWE], by: -0.3}
      - message: {text: "All clap but one. Ankara has a list of people in Stockholm whom it would like to meet."}
    source: "background"
  madrid-2022:
    title: "Three ministers, one sheet of paper, and a fighter aircraft that nobody mentions"
    at: 2022-06-28
    do:
      - choice:
          state: TUR
          title: "What is your silence worth?"
          presumes: "fact(turkish-ally)"
          text: >-
            They offer a paper about terrorism. Washington may sell you aeroplanes again, if Congress is in the mood. You need
            only go on clearing your throat, and you have an election next year.
          days: 3
          options:
            both:
              title: "Silence for both"
              narrative: "Turkey dropped its objection to both Finland and Sweden"
              text: "You will be thanked by everybody, once."
              weight: 1
              do: [{shift: {affinity: [TUR, USA], by: 0.1}}]
            one:
              title: "Silence for the Finns"
              narrative: "Turkey dropped its objection to Finland, but kept Sweden waiting"
              text: "The Swedes may sign more papers."
              weight: 5
              do: [{shift: {affinity: [TUR, USA], by: 0.02}}]
            none:
              title: "Clear your throat again"
              narrative: "Turkey went on blocking both Finland and Sweden"
              text: "It is good for the polls."
              weight: 1
              do: [{shift: {affinity: [TUR, USA], by: -0.1}}]
    source: "background: Finland was in on 4 April 2023, Sweden on 7 March 2024"
  july-2022:
    title: "The door is open for a week"
    in_article: false
    at: 2022-07-04
    do: [{amend: {organisation: NATO, set: {open_to: everyone}}}]
  july-2022-over: {like: shut, at: 2022-07-12}
  finland-asked:
    like: guest
    with: {it: FIN}
    at: 2022-07-05
    if: "chosen(madrid-2022) != 'none' and not member(it, NATO)"
    title: "Finland is asked in"
    in_article: false
  sweden-asked:
    like: guest
    with: {it: SWE}
    at: 2022-07-05
    if: "chosen(madrid-2022) == 'both' and not member(it, NATO)"
    title: "Sweden is asked in"
    in_article: false
  vilnius-2023:
    title: "Vilnius: Ankara finds its pen"
    narrative: "Turkey dropped its objections at a summit in Vilnius"
    at: 2023-07-10
    if: "not member(SWE, NATO) and fact(turkish-ally)"
    do:
      - shift: {affinity: [TUR, SWE], by: 0.2}
      - shift: {affinity: [TUR, USA], by: 0.1}
    source: "background"
  july-2023:
    title: "The door is open for a week"
    in_article: false
    at: 2023-07-19
    do: [{amend: {organisation: NATO, set: {open_to: everyone}}}]
  july-2023-over: {like: shut, at: 2023-07-27}
  sweden-at-last: {like: guest, with: {it: SWE}, at: 2023-07-20, title: "Sweden is asked in, at last", in_article: false}
  finland-at-last: {like: guest, with: {it: FIN}, at: 2023-07-20, title: "Finland is asked in, at last", in_article: false}

  madrid-1997-over: {like: shut, at: 1997-07-16}
  prague-2002-over: {like: shut, at: 2002-11-29}
  bucharest-2008-over: {like: shut, at: 2008-04-10}
  montenegro-2015-over: {like: shut, at: 2015-12-10}
  brussels-2018-over: {like: shut, at: 2018-07-18}
