# yaml-language-server: $schema=../scenario.schema.json
# Who did what to whom, and where. Who asks, who agrees and who goes is decided in the run. Men, places and how they stood on the
# first
# day are rounded background; where a war has a documented end, it keeps it as long as the answer was that of history.

actors:
  NPFL:
    name: "National Patriotic Front"
    sponsor: LBY
    men: 9000
    troops: militia
    cause: 0.7
    source: "alliances.yaml liberia_1990; some hundred men at Christmas 1989, a multiple by summer (background)"
  RUF:
    name: "Revolutionary United Front"
    sponsor: LBY
    men: 4000
    troops: militia
    cause: 0.6
    source: "alliances.yaml sierra_leone_1991"
  BISSAU-ARMY:
    name: "Army of Brigadier Mané"
    men: 5000
    troops: conscripts
    cause: 0.7
    source: "alliances.yaml guinea_bissau_1998"
  NEW-FORCES: {name: "Forces Nouvelles", men: 7000, troops: militia, cause: 0.65, source: "background"}
  LURD: {name: "Liberians United", men: 4000, troops: militia, cause: 0.7, source: "alliances.yaml liberia_2003"}
  BOKO-HARAM: {name: "Boko Haram", men: 7000, troops: militia, cause: 0.85, source: "background"}
  DESERT:
    name: "Fighters of the north"
    men: 4000
    troops: militia
    cause: 0.75
    source: "alliances.yaml mali_2012_north: three groups, counted as one"
  JNIM:
    name: "Jihadists of the Sahel"
    men: 6000
    troops: militia
    cause: 0.85
    source: "background: several groups, counted as one"

events:

  liberia-1990:
    title: "Rebels stand before Monrovia"
    narrative: "Liberian rebels reached the outskirts of Monrovia"
    at: 1990-07-14
    crisis:
      kind: insurgency
      target: LBR
      by: NPFL
      aim: power
      intensity: {value: 0.8, range: [0.7, 0.9]}
      external: 0.6
      clarity: 0.6
      until: 1997-07-19
      ends: settled
      unless: "granted(liberia-1990) < 'peacekeepers' and days_since(liberia-1990) > 45"
      holders: 3000
      loyalty: 0.4
      places:
        monrovia: {kind: capital, name: Monrovia, status: contested, inhabitants: 600000}
        freeport: {kind: port, name: "The Freeport", at: [-10.79, 6.35], status: contested}
        robertsfield: {kind: airport, name: "Robertsfield", at: [-10.36, 6.23], status: lost}
        buchanan: {kind: port, name: Buchanan, at: [-10.05, 5.88], status: lost, inhabitants: 25000}
        gbarnga: {kind: town, name: Gbarnga, at: [-9.47, 7.0], status: lost, inhabitants: 30000}
    source: >-
      alliances.yaml liberia_1990: the letter of 14 July; decided on 7 August; 3,500 men. Elections of 19 July 1997 (background)
  liberia-1990-doe:
    title: "The president is caught at the port"
    at: 1990-09-09
    if: "crisis_open(liberia-1990)"
    do:
      - leader_exit: {state: LBR, how: ousted, stability: -0.03}
      - message: {text: "He had driven to the port to complain. The other side had been told."}
    source: "background"
  taylor-in-the-mansion:
    # article4: ignore[unguarded-leader] here he is the rebels' chief, and not yet the president
    title: "Charles Taylor moves in without an election"
    narrative: "Charles Taylor took power in Liberia without an election"
    on: {what: government_fallen, state: LBR, crisis: liberia-1990}
    do:
      - shift: {affinity: [LBR, NGA], by: -0.4}
      - shift: {affinity: [LBR, BFA], by: 0.4}
      - shift: {stability: SLE, by: -0.05}
    source: "judgement: what was feared in Freetown and Abuja"

  sierra-leone-1991:
    title: "A corporal with a camera crosses into Sierra Leone"
    narrative: "rebels crossed from Liberia into Sierra Leone"
    at: 1991-03-23
    crisis:
      kind: insurgency
      target: SLE
      by: RUF
      aim: power
      intensity: {value: 0.45, range: [0.35, 0.6]}
      external: 0.7
      clarity: 0.6
      until: 2002-01-18
      ends: settled
      unless: "stability(SLE) > 0.75"
      places:
        freetown: {kind: capital, name: Freetown, status: held, inhabitants: 700000}
        kono: {kind: valley, name: "Diamonds of Kono", at: [-10.97, 8.64], worth: 0.25, status: contested}
        bo: {kind: city, name: Bo, at: [-11.74, 7.96], status: held, inhabitants: 80000}
        kailahun: {kind: town, name: "Kailahun", at: [-10.57, 8.28], status: lost, inhabitants: 15000}
    source: "alliances.yaml sierra_leone_1991; declared over on 18 January 2002 (background)"

  freetown-1997:
    title: "Freetown falls to its own army; the president telephones from Conakry"
    narrative: "Sierra Leone's army seized Freetown, and the president fled to Guinea"
    at: 1997-05-25
    if: "stability(SLE) < 0.5"
    crisis:
      kind: insurgency
      target: SLE
      against: government
      aim: power
      intensity: {value: 0.75, range: [0.65, 0.85]}
      external: 0.5
      clarity: 0.9
      holders: 6000
      loyalty: 0.5
      men: 2500
      troops: militia
      cause: 0.6
      places:
        state-house: {kind: capital, name: "State House", inhabitants: 700000}
        lungi: {kind: airport, name: "Lungi airport", at: [-13.2, 8.62], status: contested}
        kenema: {kind: city, name: Kenema, at: [-11.19, 7.88], inhabitants: 80000}
    do: [leader: {state: SLE, how: ousted, stability: -0.08, regime: military, born: 1960, name: Johnny Paul Koroma}]
    source: "background: the target is the elected government, which asks from exile; the side that holds the places is the junta"
  kabbah-returns:
    title: "The president is back in State House"
    narrative: "Sierra Leone's elected president returned to Freetown"
    on: {what: government_fallen, state: SLE, crisis: freetown-1997}
    do:
      - shift: {stability: SLE, by: 0.08}
      - shift: {affinity: [SLE, NGA], by: 0.1}
      - shift: {credibility: ECOWAS, by: 0.05}
      - message: {text: "A military government has sent its soldiers to put an elected president back into office."}
    source: "background: 10 March 1998"

  bissau-1998:
    title: "A brigadier is dismissed, and takes the army with him"
    narrative: "a dismissed brigadier led the army of Guinea-Bissau into revolt"
    at: 1998-06-07
    if: "stability(GNB) < 0.6"
    crisis:
      kind: insurgency
      target: GNB
      by: BISSAU-ARMY
      aim: power
      intensity: {value: 0.6, range: [0.5, 0.7]}
      external: 0.2
      clarity: 0.7
      until: 1999-05-07
      ends: government_fallen
      unless: "granted(bissau-1998) >= 'force'"
      holders: 1500
      places:
        bissau: {kind: capital, name: Bissau, status: contested, inhabitants: 250000}
        bra: {kind: barracks, name: "Barracks of Brá", at: [-15.64, 11.88], status: lost}
        bissalanca: {kind: airport, name: "Bissalanca", at: [-15.65, 11.89], status: lost}
        bafata: {kind: town, name: Bafatá, at: [-14.66, 12.17], inhabitants: 20000}
    source: >-
      alliances.yaml guinea_bissau_1998: 600 men after 147 days, while Senegal and Guinea fought for the president; he fell all
      the same

  guinea-2000:
    title: "Raids from two wars next door reach Guinea"
    narrative: "raids from the wars next door reached Guinea"
    at: 2000-09-06
    crisis: {kind: insurgency, target: GIN, aggressor: LBR, aim: raid, intensity: 0.45, external: 0.9, clarity: 0.6}
    source: "alliances.yaml guinea_2000: 1,676 men were decided on, and never sent"

  ivory-coast-2002:
    title: "A mutiny at breakfast, and half a country by the weekend"
    narrative: "mutineers seized the north of Côte d'Ivoire"
    at: 2002-09-19
    if: "stability(CIV) < 0.6"
    crisis:
      kind: insurgency
      target: CIV
      by: NEW-FORCES
      aim: land
      intensity: {value: 0.6, range: [0.45, 0.7]}
      external: 0.4
      clarity: 0.5
      until: 2007-03-04
      ends: settled
      unless: "stability(CIV) > 0.75"
      places:
        abidjan: {kind: capital, name: Abidjan, at: [-4.01, 5.32], kept: true, inhabitants: 3000000}
        bouake: {kind: city, name: Bouaké, at: [-5.03, 7.69], status: lost, inhabitants: 500000}
        korhogo: {kind: city, name: Korhogo, at: [-5.63, 9.46], status: lost, inhabitants: 150000}
        man: {kind: town, name: "Man", at: [-7.55, 7.41], status: contested, inhabitants: 100000}
        yamoussoukro: {kind: road, name: "Road to Yamoussoukro", at: [-5.28, 7.1], status: contested}
    source: "background: Abidjan blamed Ouagadougou; peace of 4 March 2007"

  monrovia-2003:
    title: "Mortars on Monrovia, and a president with an arrest warrant"
    narrative: "rebels began to shell Monrovia"
    at: 2003-06-05
    if: "stability(LBR) < 0.5"
    crisis:
      kind: insurgency
      target: LBR
      by: LURD
      aim: power
      intensity: {value: 0.8, range: [0.65, 0.9]}
      external: 0.6
      clarity: 0.7
      until: 2003-08-18
      ends: settled
      unless: "granted(monrovia-2003) < 'peacekeepers' and days_since(monrovia-2003) > 45"
      holders: 5000
      loyalty: 0.4
      places:
        mansion: {kind: capital, name: "Executive Mansion", inhabitants: 900000}
        bridges: {kind: bridge, name: "The two bridges", at: [-10.79, 6.33], status: contested}
        free-port: {kind: port, name: "The Freeport", at: [-10.79, 6.35], status: lost}
    source: "alliances.yaml liberia_2003: decided after 17 days, 3,600 men; peace of Accra on 18 August (background)"
  taylor-leaves:
    title: "Charles Taylor boards a Nigerian aeroplane"
    presumes: "fired(taylor-1997) and recorded_leader(LBR)"
    plain_title: "The president of Liberia boards a Nigerian aeroplane"
    on: {what: deployment_arrived, state: NGA, other: LBR}
    if: 'days_since(monrovia-2003) < 400 and (crisis_open(monrovia-2003) or outcome(monrovia-2003) == "settled")'
    do:
      - leader_exit: {state: LBR, how: resigned}
      - message: {text: "'God willing, I will be back.' He came back once, in handcuffs."}
    source: "background: 11 August 2003"

  boko-haram:
    title: "Boko Haram holds towns in the north-east of Nigeria"
    narrative: "Boko Haram seized towns in the north-east of Nigeria"
    at: 2013-05-14
    crisis:
      kind: insurgency
      target: NGA
      by: BOKO-HARAM
      aim: land
      intensity: {value: 0.5, range: [0.4, 0.6]}
      external: 0.2
      clarity: 0.8
      until: 2016-12-24
      ends: held
      places:
        maiduguri: {kind: city, name: "Maiduguri", at: [13.15, 11.85], kept: true, inhabitants: 1000000}
        baga: {kind: town, name: "Baga", at: [13.82, 13.1], status: contested, inhabitants: 10000}
        gwoza: {kind: town, name: "Gwoza", at: [13.69, 11.08], status: contested, inhabitants: 40000}
        sambisa: {kind: valley, name: "Sambisa forest", at: [13.4, 11.2], status: lost}
    do: [war_effort: {state: NGA, engaged: 0.35}]
    source: >-
      background: state of emergency of 14 May 2013; the camp in the forest fell on 24 December 2016, the war went on in smaller
      pieces

  mali-north:
    title: "Two thirds of Mali fall in three days"
    narrative: "Islamist rebels held the north of Mali, and threatened the rest"
    at: 2012-09-01
    if: "stability(MLI) < 0.6"
    crisis:
      kind: insurgency
      target: MLI
      by: DESERT
      aim: land
      intensity: {value: 0.7, range: [0.6, 0.8]}
      external: 0.4
      clarity: 0.8
      until: 2015-06-20
      ends: settled
      places:
        timbuktu: {kind: city, name: "Timbuktu", at: [-3.0, 16.77], status: lost, inhabitants: 50000}
        gao: {kind: city, name: "Gao", at: [-0.05, 16.27], status: lost, inhabitants: 80000}
        kidal: {kind: town, name: "Kidal", at: [1.41, 18.44], status: lost, inhabitants: 25000}
        konna: {kind: road, name: "Road through Konna", at: [-3.89, 14.94], status: contested}
        bamako: {kind: capital, name: Bamako, kept: true, behind: konna, inhabitants: 2000000}
    source: >-
      alliances.yaml mali_2012_north: dated by the request of 1 September; the towns had fallen in April; 6,300 men. Peace of 20
      June 2015 (background)
  serval-2013:
    title: "France is there before breakfast"
    narrative: "France intervened in Mali on its own"
    at: 2013-01-11
    if: "crisis_open(mali-north) and affinity(MLI, FRA) > 0.1"
    do:
      - shift: {credibility: ECOWAS, by: -0.05}
      - shift: {affinity: [MLI, FRA], by: 0.1}
      - message: {text: "The Community's force was planned for September. The French came in January, and were cheered."}
    source: "alliances.yaml mali_2012_north, answer outside"

  mali-centre:
    title: "The war comes down the river to the centre of Mali"
    narrative: "the war in Mali spread to the centre of the country"
    at: 2018-06-01
    crisis: {kind: insurgency, target: MLI, by: JNIM, aim: land, intensity: 0.5, external: 0.3, clarity: 0.7}
    do: [war_effort: {state: MLI, engaged: 0.4}]
    source: "background"
  burkina-north:
    title: "Burkina Faso loses its roads, then its villages"
    narrative: "insurgents began to overrun the north of Burkina Faso"
    at: 2019-01-01
    crisis: {kind: insurgency, target: BFA, by: JNIM, aim: land, intensity: 0.48, external: 0.25, clarity: 0.7}
    do: [war_effort: {state: BFA, engaged: 0.4}]
    source: "background"
