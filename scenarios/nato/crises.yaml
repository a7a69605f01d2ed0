# yaml-language-server: $schema=../scenario.schema.json
# Crises over enlargement and in the council. Who asks, who breaks the silence and who sends whom is decided in the run.

events:

  imia-1996:
    title: "Two goats, two flags and two navies on a rock in the Aegean"
    narrative: "the Greek and Turkish navies faced each other over the islets of Imia"
    at: 1996-01-30
    crisis:
      kind: border_clash
      target: GRC
      aggressor: TUR
      intensity: 0.2
      external: 1.0
      clarity: 0.4
      delimited: false
      fire: 0.01
      until: 1996-02-01
      ends: settled
    source: "alliances.yaml imia_1996"

  bosnia:
    title: "War in Bosnia"
    narrative: "war broke out in Bosnia"
    at: 1992-04-06
    crisis:
      kind: aggression
      target: BIH
      aggressor: SRB
      intensity: 0.7
      external: 0.7
      clarity: 0.5
      delimited: true
      until: 1995-12-20
      ends: frozen_line
      men: 120000
      holders: 200000
      places:
        sarajevo: {kind: capital, status: contested, kept: true, inhabitants: 400000}
        srebrenica: {kind: town, name: Srebrenica, at: [19.3, 44.1], status: contested, inhabitants: 40000}
        mostar: {kind: city, name: Mostar, at: [17.81, 43.34], status: contested, inhabitants: 100000}
        banja-luka: {kind: city, name: "Banja Luka", at: [17.19, 44.77], status: lost, inhabitants: 180000}
    source: "background: Dayton, signed on 14 December 1995; on the 20th the force took over"
  dayton:
    title: "Dayton: a peace, and nobody there to keep it"
    narrative: "a peace for Bosnia was agreed at Dayton"
    at: 1995-11-21
    if: "crisis_open(bosnia)"
    do: [offer_peacekeepers: {organisation: NATO, crisis: bosnia}, intensify: {of: bosnia, by: -0.5}]
    source: "background: 60,000 men from December 1995"

  kosovo:
    title: "Villages burn in Kosovo"
    narrative: "Serbian forces began to burn villages in Kosovo"
    at: 1998-02-28
    crisis:
      kind: aggression
      target: XKX
      aggressor: SRB
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.7
      delimited: true
      until: 1999-06-10
      ends: held
      unless: "granted(kosovo) < 'peacekeepers' and days_since(kosovo) > 420"
      holders: 9000
      loyalty: 0.8
      men: 40000
      places:
        pristina: {kind: capital, status: contested, inhabitants: 200000}
        prizren: {kind: city, name: Prizren, at: [20.74, 42.21], status: contested, inhabitants: 120000}
        peja: {kind: city, name: Peja, at: [20.29, 42.66], status: contested, inhabitants: 80000}
    source: "background"
  kosovo-march:
    title: "The envoys leave Belgrade, and the ambassadors order sandwiches"
    narrative: "talks with Belgrade failed, and the United States proposed the use of force"
    at: 1999-03-22
    if: "crisis_open(kosovo)"
    do: [propose: {organisation: NATO, by: USA, measure: force, crisis: kosovo, text: "Without a word from New York"}]
    source: "background: 78 days from 24 March 1999, with Greece unhappy and in silence"

  september-2001:
    title: "A clear morning in New York"
    narrative: "terrorists based in Afghanistan attacked New York and Washington"
    at: 2001-09-11
    crisis:
      kind: aggression
      target: USA
      aggressor: AFG
      aim: raid
      intensity: 0.6
      external: 0.9
      clarity: 0.9
      delimited: true
      men: 19
      holders: 20000
      until: 2001-10-08
      ends: held
      places:
        towers: {kind: city, name: "Two towers in New York", at: [-74.01, 40.71], status: contested, inhabitants: 50000}
        pentagon: {kind: government_quarter, name: "The Pentagon", at: [-77.06, 38.87], status: contested}
    source: "alliances.yaml usa_2001_nato: Article 5 for the first time, on the next day"
  october-2001:
    title: "The United States go to war in Afghanistan"
    narrative: "the United States went to war in Afghanistan"
    at: 2001-10-07
    if: "crisis_open(september-2001)"
    do: [end_crisis: {of: september-2001}]
    source: "background"
  next-morning:
    title: "The ambassadors remember that there is an Article 5"
    in_article: false
    at: 2001-09-12
    if: "crisis_open(september-2001)"
    do: [propose: {organisation: NATO, by: CAN, measure: defence, crisis: september-2001, text: "An attack on one"}]
    source: "background: proposed by the Canadian ambassador and the secretary general"
  invoked:
    title: "Article 5"
    narrative: "the allies invoked Article 5"
    on: {what: vote_passed, organisation: NATO, measure: defence}
    once: false
    if: "variable(article-five) == 0 or days_since(september-2001) > 60"   # one attack, however often it is voted on
    do: [shift: {variable: article-five, by: 1}]

  turkey-2003:
    title: "Turkey would like missiles against missiles, in case of a war that half of its allies do not want"
    narrative: "the approach of war in Iraq left Turkey exposed to missiles"
    at: 2003-02-10
    if: "fact(turkish-ally)"
    crisis:
      kind: pressure
      target: TUR
      aggressor: IRQ
      intensity: 0.35
      external: 1.0
      clarity: 0.5
      until: 2003-05-03
      decay: 0
    do:
      - shift: {grievance: [FRA, USA], by: 0.3}
      - shift: {grievance: [DEU, USA], by: 0.25}
    source: >-
      alliances.yaml turkey_2003: Belgium, France and Germany broke the silence; it was decided after nine days, in a room without
      France

  turkey-2003-batteries:
    title: "Ankara asks under Article 4"
    in_article: false
    after: turkey-2003
    delay: 1
    if: "fact(turkish-ally)"
    do: [propose: {organisation: NATO, by: TUR, measure: force, crisis: turkey-2003, text: "Patriots and early warning"}]
    source: "as turkey-2003"
  tallinn-2007:
    title: "A bronze soldier moves, and Estonia's banks stop"
    narrative: "cyberattacks hit Estonia after it had moved a Soviet war memorial"
    at: 2007-04-27
    if: "member(EST, NATO)"
    crisis: {kind: pressure, target: EST, aggressor: RUS, intensity: 0.15, external: 0.7, clarity: 0.4, until: 2007-05-20}
    source: "alliances.yaml estonia_2007"

  east-2014:
    title: "Crimea changes its flag, and everybody to the east of Berlin looks at the map"
    narrative: "Russia's seizure of Crimea alarmed the eastern allies"
    at: 2014-03-03
    if: "member(POL, NATO)"
    crisis:
      kind: pressure
      target: POL
      aggressor: RUS
      intensity: 0.35
      external: 1.0
      clarity: 0.8
      until: 2022-02-23
      decay: 0
    source: "alliances.yaml poland_2014"

  east-2014-brigades:
    title: "Warsaw would like to see uniforms"
    in_article: false
    after: east-2014
    delay: 4
    if: "granted(east-2014) < 'peacekeepers'"
    do:
      - propose: {organisation: NATO, by: POL, measure: force, crisis: east-2014, text: "Aeroplanes and battalions for the east"}
    source: "as east-2014"

  ankara-2016:
    title: "A night of tanks on the bridge of Istanbul"
    narrative: "part of Turkey's army attempted a coup"
    at: 2016-07-15
    crisis:
      kind: insurgency
      target: TUR
      aim: power
      intensity: 0.4
      clarity: 0.7
      external: 0.0
      men: 8000
      fire: 1.0
      until: 2016-07-17
      ends: held
      places:
        bosphorus: {kind: bridge, name: "Bosphorus Bridge", at: [29.03, 41.05], status: contested, people: 0.6}
        ataturk: {kind: airport, name: "Atatürk Airport", at: [28.82, 40.98], status: contested}
        state-television: {kind: television, name: "State television", status: contested}
        parliament: {kind: government_quarter, name: "Parliament and palace", status: contested, kept: true}
    source: "alliances.yaml turkey_2016; places from general knowledge"

  east-2022:
    title: "Columns towards Kyiv"
    narrative: "Russia's invasion of Ukraine brought war to the alliance's borders"
    at: 2022-02-24
    if: "member(POL, NATO)"
    crisis:
      kind: pressure
      target: POL
      aggressor: RUS
      intensity: 0.6
      external: 1.0
      clarity: 0.95
      until: 2024-12-31
      decay: 0
    do: [shift: {cohesion: NATO, by: 0.1}, war_effort: {state: RUS, engaged: 0.6}]
    source: "alliances.yaml east_2022: eight members asked for a meeting under Article 4"
  east-2022-brigades:
    title: "Eight ask for a meeting before breakfast"
    in_article: false
    after: east-2022
    delay: 1
    do: [propose: {organisation: NATO, by: POL, measure: force, crisis: east-2022, text: "Forty thousand"}]
    source: "as east-2022"
  przewodow-2022:
    title: "Something falls on a Polish farm"
    narrative: "a missile fell on a Polish farm"
    at: 2022-11-15
    if: "member(POL, NATO)"
    crisis: {kind: pressure, target: POL, aggressor: RUS, intensity: 0.1, external: 0.5, clarity: 0.3, until: 2022-11-18}
    source: "alliances.yaml przewodow_2022: it was a stray missile of the defenders, so that the case is none of Article 5"

  earthquake-2023:
    title: "The ground moves in southern Turkey"
    narrative: "an earthquake devastated southern Turkey"
    at: 2023-02-06
    crisis: {kind: disaster, target: TUR, intensity: 0.9, clarity: 1.0, external: 0.0, decay: 0.1}
    source: "alliances.yaml turkey_2023"
