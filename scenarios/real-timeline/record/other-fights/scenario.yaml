# yaml-language-server: $schema=../../../scenario.schema.json
# Sixteen fights elsewhere, as anybody could have described them on their first day. Their outcomes are in record/decisions.yaml;
# README.md says how they were chosen and coded. Written before the first of them was run, by a model that knew their ends.
format: 9
id: other-fights
title: {en: "Fights that no rule was set against"}
summary:
  en: "Wars, border clashes, risings, crowds and coups of other regions, 1948 to 2020, to see whether they end here as they did."
include:
  [later.yaml, drawn.yaml, drawn_again.yaml, drawn_third.yaml, drawn_fourth.yaml, drawn_fifth.yaml, drawn_sixth.yaml,
   drawn_seventh.yaml, drawn_eighth.yaml, drawn_ninth.yaml, drawn_tenth.yaml]
span: {from: 1948-01-01, to: 2021-12-31}
focus: NOBODY
organisations:
  NOBODY:
    name: {en: "an alliance without members"}
    charter: {ladder: [consultation]}
    source: "nobody is asked for help here: only the fights count"

# Stability in five steps, by the five years before: 0.8 nobody disputes the government, 0.65 firm, 0.5 uneasy or fought in a
# remote
# part, 0.35 shaken by a war, a coup or a rising, 0.2 fought in most of the country. Readiness as in CODING.md: 0.15 plus 0.05 for
# each
# percent of the product that is spent on forces, up to 0.45. Forces, people and product: general knowledge, rounded.
states:
  CHN:
    name: {en: China}
    capital: {name: Beijing, at: [116.4, 39.9]}
    population: 660000000
    gdp: 47000000000
    active_military: 2700000
    democracy: 0.07
    stability: 0.5
    readiness: 0.4
    party_army: 1949-10-01
  IND:
    name: {en: India}
    capital: {name: New Delhi, at: [77.2, 28.6]}
    population: {1962: 460000000, 1999: 1040000000}
    gdp: {1962: 42000000000, 1999: 460000000000}
    active_military: {1962: 550000, 1965: 870000, 1999: 1170000}
    stability: {1962: 0.65, 1965: 0.5}
    readiness: {1962: 0.25, 1965: 0.33, 1999: 0.3}
  PAK:
    name: {en: Pakistan}
    capital: {name: Islamabad, at: [73.1, 33.7]}
    population: {1962: 50000000, 1999: 150000000}
    gdp: {1962: 4000000000, 1999: 63000000000}
    active_military: {1962: 250000, 1999: 590000}
    democracy: 0.15
    stability: 0.5
    readiness: 0.4
  IRQ:
    name: {en: Iraq}
    capital: {name: Baghdad, at: [44.4, 33.3]}
    population: 17000000
    gdp: 60000000000
    active_military: 1000000
    stability: 0.35
    readiness: 0.45
  KWT:
    name: {en: Kuwait}
    capital: {name: Kuwait City, at: [48.0, 29.4]}
    population: 2000000
    gdp: 18000000000
    active_military: 20000
    stability: 0.65
    readiness: 0.45
  ERI:
    name: {en: Eritrea}
    capital: {name: Asmara, at: [38.9, 15.3]}
    population: 2200000
    gdp: 600000000
    active_military: 55000
    stability: 0.5
    readiness: 0.45
    party_army: 1993-05-24
  YEM:
    name: {en: Yemen}
    capital: {name: Sanaa, at: [44.2, 15.4]}
    population: 15000000
    gdp: 4300000000
    active_military: {1996: 40000, 2004: 66700}
    stability: {1996: 0.35, 2004: 0.5}
    readiness: 0.45
  PER:
    name: {en: Peru}
    capital: {name: Lima, at: [-77.0, -12.0]}
    population: 24000000
    gdp: 53000000000
    active_military: 115000
    stability: 0.35
    readiness: 0.25
  ECU:
    name: {en: Ecuador}
    capital: {name: Quito, at: [-78.5, -0.2]}
    population: 11000000
    gdp: 24000000000
    active_military: 57000
    democracy: 0.62
    stability: 0.5
    readiness: 0.3
  NIC:
    name: {en: Nicaragua}
    capital: {name: Managua, at: [-86.3, 12.1]}
    population: 3100000
    gdp: 2100000000
    active_military: {1980: 10000, 2018: 12000}
    democracy: 0.28
    stability: {1980: 0.2, 2018: 0.65}
    readiness: {1980: 0.3, 2018: 0.18}
    party_army: 1979-07-19
  SLV:
    name: {en: El Salvador}
    capital: {name: San Salvador, at: [-89.2, 13.7]}
    population: 4600000
    gdp: 3500000000
    active_military: 16500
    stability: {1980: 0.35, 1981: 0.2}
    readiness: 0.3
  CUB:
    name: {en: Cuba}
    capital: {name: Havana, at: [-82.4, 23.1]}
    population: 9700000
    gdp: 20000000000
    active_military: 200000
    stability: 0.65
    readiness: 0.45
    party_army: 1959-01-01
  MAR:
    name: {en: Morocco}
    capital: {name: Rabat, at: [-6.8, 34.0]}
    population: 17500000
    gdp: 9600000000
    active_military: 73000
    stability: 0.35
    readiness: 0.38
  DZA:
    name: {en: Algeria}
    capital: {name: Algiers, at: [3.1, 36.8]}
    population: 17000000
    gdp: 17700000000
    active_military: 63000
    democracy: 0.1
    stability: 0.65
    readiness: 0.25
    party_army: 1962-07-05
  LKA:
    name: {en: Sri Lanka}
    capital: {name: Colombo, at: [79.9, 6.9]}
    population: 19900000
    gdp: 28000000000
    active_military: {1988: 48000, 1995: 150900}
    stability: 0.35
    readiness: 0.3
  PHL:
    name: {en: Philippines}
    capital: {name: Manila, at: [121.0, 14.6]}
    population: 105000000
    gdp: 328000000000
    active_military: 125000
    democracy: {1986: 0.2, 2001: 0.5}
    stability: 0.5
    readiness: 0.21
  KOR:
    name: {en: South Korea}
    capital: {name: Seoul, at: [127.0, 37.6]}
    population: 38000000
    gdp: 65000000000
    active_military: 600000
    democracy: {1960: 0.25, 1980: 0.1}
    stability: {1960: 0.5, 1961: 0.35, 1981: 0.35, 2010: 0.8}
    readiness: 0.45
  USA:
    name: {en: United States}
    capital: {name: Washington, at: [-77.0, 38.9]}
    population: 257000000
    gdp: 6500000000000
    active_military: 1800000
    democracy: 0.85
    stability: 0.8
    readiness: 0.4
    great_power: true
  EGY:
    name: {en: Egypt}
    capital: {name: Cairo, at: [31.2, 30.0]}
    population: 84000000
    gdp: 219000000000
    active_military: 440000
    democracy: 0.2
    stability: 0.5
    readiness: 0.25
  ESP:
    name: {en: Spain}
    capital: {name: Madrid, at: [-3.7, 40.4]}
    population: 37700000
    gdp: 202000000000
    active_military: 340000
    stability: 0.5
    readiness: 0.26

actors:
  FSLN:
    name: {en: Sandinista National Liberation Front}
    sponsor: CUB
    men: 5000
    source: >-
      country-data.com, Nicaragua, Sandinista Guerrilla Movement: 2,000 to 3,000, and several thousand in militias; trained in
      Cuba
  FMLN:
    name: {en: Farabundo Marti National Liberation Front}
    sponsor: CUB
    men: 4000
    source: "Wikipedia, Final offensive of 1981 (El Salvador): 2,500 to 5,000"
  POLISARIO:
    name: {en: Polisario Front}
    sponsor: DZA
    base: DZA
    homeland: true
    men: 5000
    source: "Wikipedia, Western Sahara War: 5,000 in 1976; supported by Algeria"
  LTTE:
    name: {en: Liberation Tigers of Tamil Eelam}
    homeland: true
    men: 8000
    source: "en.academic.ru, Sri Lankan Civil War: 8,000 in 2006 without auxiliaries"
  maute:
    name: {en: Maute group and Abu Sayyaf}
    men: 500
    source: "Philippine Star, 1 June 2017: 500, as the secretary of defence said"

# `men` and `holders` are given where a source counts them. How determined anybody was is left to the rules everywhere: that is
# what a
# forecast has to guess. Places are named where those of the kind (roads, a pass, the capital) would be others than those fought
# over;
# their worth and cover come from their kind. Intensity is on the scale at the top of crises.yaml.
events:
  himalaya_1962:
    title: {en: "China attacks India along the Himalaya"}
    at: 1962-10-20
    crisis:
      kind: aggression
      target: IND
      by: CHN
      intensity: 0.65
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 80000
      holders: 22000
      places:
        aksai-chin: {kind: valley, at: [79.0, 35.0], status: contested, people: 0.0}
        chushul: {kind: pass, at: [78.7, 33.6], status: held}
        tawang: {kind: town, at: [91.9, 27.6], status: contested}
        se-la: {kind: pass, at: [92.1, 27.5], status: held, behind: tawang}
        walong: {kind: valley, at: [97.0, 28.1], status: held}
    source: "Wikipedia, Sino-Indian War: 80,000 and 22,000"

  kutch_1965:
    title: {en: "Pakistan and India fight over the Rann of Kutch"}
    at: 1965-04-09
    crisis: {kind: border_clash, target: IND, by: PAK, intensity: 0.45, external: 1.0, clarity: 0.7, delimited: false}
    source: "L. Abid Ali, The Rann of Kutch and its Aftermath, South Asian Studies 24 (2009): small contingents of both armies"

  sahara_1976:
    title: {en: "Morocco and the Polisario Front fight over Western Sahara"}
    at: 1976-02-27
    crisis:
      kind: insurgency
      target: MAR
      by: POLISARIO
      aim: land
      intensity: 0.6
      external: 0.6
      clarity: 0.7
      delimited: false
      holders: 30000
      places:
        laayoune: {kind: city, at: [-13.2, 27.2], status: held}
        bou-craa: {kind: depot, at: [-12.9, 26.3], status: held}
        smara: {kind: town, at: [-11.7, 26.7], status: contested}
        guelta-zemmur: {kind: valley, at: [-12.3, 25.1], status: contested}
        tifariti: {kind: villages, at: [-10.6, 26.1], status: lost}
    source: >-
      Wikipedia, Western Sahara War: 30,000 Moroccans in 1976; the day is that on which the Sahrawi republic was proclaimed

  nicaragua_1979:
    title: {en: "The Sandinistas' last offensive"}
    at: 1979-05-29
    crisis:
      kind: insurgency
      target: NIC
      by: FSLN
      aim: power
      intensity: 0.75
      external: 0.4
      clarity: 0.7
      holders: 10000
      places:
        esteli: {kind: town, at: [-86.4, 13.1], status: contested}
        leon: {kind: city, at: [-86.9, 12.4], status: contested}
        masaya: {kind: town, at: [-86.1, 12.0], status: held}
        penas-blancas: {kind: crossing, at: [-85.6, 11.2], status: contested}
        managua: {kind: capital, status: held}
    source: >-
      issuhub.com, Native Mesoamericans in the Modern Era: a National Guard of 7,000, with reservists some 10,000 (background)

  gwangju_1980:
    title: {en: "Gwangju rises against martial law"}
    at: 1980-05-18
    crisis:
      kind: unrest
      target: KOR
      intensity: 0.6
      external: 0.0
      clarity: 0.7
      holders: 5000
      places: {gwangju: {kind: city, at: [126.9, 35.2]}, province-hall: {kind: government_quarter, at: [126.9, 35.1]}}
    source: "Time, 9 June 1980: several thousand troops at first"

  salvador_1981:
    title: {en: "General offensive of the guerrillas in El Salvador"}
    at: 1981-01-10
    crisis:
      kind: insurgency
      target: SLV
      by: FMLN
      aim: power
      intensity: 0.65
      external: 0.5
      clarity: 0.7
      holders: 16500
      places:
        morazan: {kind: valley, at: [-88.1, 13.8], status: contested}
        chalatenango: {kind: valley, at: [-88.9, 14.0], status: contested}
        santa-ana: {kind: city, at: [-89.6, 14.0], status: held}
        usulutan: {kind: bridge, at: [-88.4, 13.3], status: held}
        san-salvador: {kind: capital, status: held}
    source: "Wikipedia, Final offensive of 1981 (El Salvador): 13,000 to 20,000 soldiers"

  madrid_1981:
    title: {en: "Civil guards seize the Congress in Madrid"}
    at: 1981-02-23
    crisis: {kind: coup, target: ESP, intensity: 0.35, external: 0.0, clarity: 0.7, holders: 2000}
    source: "Wikipedia, 1981 Spanish coup attempt: 200 civil guards in Madrid, 1,800 men and tanks in Valencia"

  kuwait_1990:
    title: {en: "Iraq invades Kuwait"}
    at: 1990-08-02
    crisis:
      kind: aggression
      target: KWT
      by: IRQ
      intensity: 0.9
      external: 1.0
      clarity: 0.7
      delimited: true
      men: 88000
      holders: 16000
      places:
        abdali: {kind: crossing, at: [47.7, 30.0], status: lost}
        jahra: {kind: town, at: [47.7, 29.3], status: contested}
        airport: {kind: airport, at: [48.0, 29.2], status: held}
        kuwait-city: {kind: capital, status: contested}
        ahmadi: {kind: port, at: [48.1, 29.1], status: held}
    source: >-
      piglix.com, Invasion of Kuwait: 88,000 and an army of 16,000; the outskirts of the capital were reached in hours
      (indepthinfo.com)

  los_angeles_1992:
    title: {en: "Riots in Los Angeles"}
    at: 1992-04-29
    crisis:
      kind: unrest
      target: USA
      aim: raid
      intensity: 0.5
      external: 0.0
      clarity: 0.7
      holders: 10000
      places: {south-central: {kind: city, at: [-118.3, 34.0]}, koreatown: {kind: city, at: [-118.3, 34.1]}}
    source: "wikisum.wiki, 1992 Los Angeles riots: more than 10,000 police, guardsmen and soldiers"

  cenepa_1995:
    title: {en: "Peru and Ecuador fight over the upper Cenepa"}
    at: 1995-01-26
    crisis: {kind: border_clash, target: ECU, by: PER, intensity: 0.5, external: 1.0,
             clarity: 0.7, delimited: false, men: 2000, holders: 3000}
    source: "en-academic.com, Cenepa War: 2,000 and 3,000"

  hanish_1995:
    title: {en: "Eritreans land on Greater Hanish"}
    at: 1995-12-15
    crisis:
      kind: aggression
      target: YEM
      by: ERI
      intensity: 0.3
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 500
      holders: 200
      places: {greater-hanish: {kind: villages, at: [42.7, 13.7], people: 0.1}}
    source: "Wikipedia, Hanish Islands conflict: 500 and about 200"

  kargil_1999:
    title: {en: "Pakistani troops hold the heights above Kargil"}
    at: 1999-05-03
    crisis:
      kind: aggression
      target: IND
      by: PAK
      intensity: 0.6
      external: 0.7
      clarity: 0.7
      delimited: false
      men: 5000
      holders: 30000
      places:
        tololing: {kind: pass, at: [75.8, 34.5], status: lost}
        tiger-hill: {kind: pass, at: [75.7, 34.5], status: lost}
        batalik: {kind: valley, at: [76.3, 34.7], status: lost}
        road-to-leh: {kind: road, at: [75.8, 34.4], status: contested}
        kargil: {kind: town, at: [76.1, 34.6], status: held}
    source: "Wikipedia, Kargil War: 5,000 and 30,000"

  islamabad_1999:
    title: {en: "The army takes Islamabad"}
    at: 1999-10-12
    crisis: {kind: coup, target: PAK, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "BBC News, 23 August 2007, How the 1999 Pakistan coup unfolded: a brigade, and nobody resisted"

  sri_lanka_2006:
    title: {en: "War between Sri Lanka and the Tamil Tigers begins again"}
    at: 2006-07-26
    crisis:
      kind: insurgency
      target: LKA
      by: LTTE
      aim: land
      intensity: 0.65
      external: 0.1
      clarity: 0.7
      holders: 50000
      places:
        jaffna: {kind: city, at: [80.0, 9.7], status: held}
        elephant-pass: {kind: pass, at: [80.4, 9.5], status: lost}
        kilinochchi: {kind: town, at: [80.4, 9.4], status: lost}
        mullaitivu: {kind: port, at: [80.8, 9.3], status: lost}
        sampur: {kind: villages, at: [81.3, 8.5], status: contested}
    source: >-
      defencecolumn.blogspot.com, 7 January 2009: 50,000 soldiers at the front; South Asian Outlook, March 2009: who held what

  cairo_2011:
    title: {en: "Egypt's day of anger"}
    at: 2011-01-25
    crisis: {kind: unrest, target: EGY, aged_ruler: true, intensity: 0.7, external: 0.0, clarity: 0.7, men: 50000, troops: crowd}
    source: "jurist.org, Protests and Revolution: tens of thousands in the capital on the first day"

  marawi_2017:
    title: {en: "Gunmen of the Islamic State take the streets of Marawi"}
    at: 2017-05-23
    crisis:
      kind: insurgency
      target: PHL
      by: maute
      aim: land
      intensity: 0.45
      external: 0.3
      clarity: 0.7
      holders: 3000
      places:
        marawi: {kind: city, at: [124.3, 8.0], status: contested, people: 1.0}
        camp-ranao: {kind: barracks, at: [124.3, 8.0], status: held}
    source: "Philippine Star, 1 June 2017; the size of the first task force by background"
