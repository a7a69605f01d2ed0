# yaml-language-server: $schema=../../../scenario.schema.json
# An eighth draw (lists.md): twenty-four fights, coded as those of drawn_seventh.yaml after the rules for crowds and risings had
# been made
# again after what all earlier ones showed, and before any of them was run. Their outcomes are in record/drawn_eighth.yaml.
# Numbers are
# background: no page was looked up for them.
#
# New are `modest` (what people asked for on that day could be granted by a government that stays), `aged_ruler` (seventy or
# older, or
# known to be ill), and how democratic a state was in the year before (V-Dem's electoral index as a model remembers it).
states:
  AR1:
    name: {en: Argentina in 2001}
    capital: {name: Buenos Aires, at: [-58.4, -34.6]}
    population: 37000000
    gdp: 269000000000
    active_military: 70000
    democracy: 0.85
    stability: 0.65
    readiness: 0.22
  EC7:
    name: {en: Ecuador in 1997}
    capital: {name: Quito, at: [-78.5, -0.2]}
    population: 11800000
    gdp: 28000000000
    active_military: 57000
    democracy: 0.7
    stability: 0.5
    readiness: 0.26
  GT5:
    name: {en: Guatemala in 2015}
    capital: {name: Guatemala City, at: [-90.5, 14.6]}
    population: 16000000
    gdp: 62000000000
    active_military: 17300
    democracy: 0.6
    stability: 0.65
    readiness: 0.17
  IR6:
    name: {en: Iran in 1963}
    capital: {name: Tehran, at: [51.4, 35.7]}
    population: 23000000
    gdp: 5000000000
    active_military: 200000
    democracy: 0.12
    stability: 0.5
    readiness: 0.38
  CIV:
    name: {en: Ivory Coast}
    capital: {name: Abidjan, at: [-4.0, 5.3]}
    population: 16500000
    gdp: 10700000000
    active_military: 13900
    democracy: 0.25
    stability: 0.35
    readiness: 0.2
  NG0:
    name: {en: Nigeria in 2020}
    capital: {name: Abuja, at: [7.5, 9.05]}
    population: 206000000
    gdp: 432000000000
    active_military: 143000
    democracy: 0.5
    stability: 0.5
    readiness: 0.18
  PE0:
    name: {en: Peru in 2020}
    capital: {name: Lima, at: [-77.0, -12.0]}
    population: 33000000
    gdp: 202000000000
    active_military: 81000
    democracy: 0.78
    stability: 0.5
    readiness: 0.21
  TH3:
    name: {en: Thailand in 1973}
    capital: {name: Bangkok, at: [100.5, 13.8]}
    population: 39000000
    gdp: 10800000000
    active_military: 180000
    democracy: 0.1
    stability: 0.5
    readiness: 0.33
  AR5:
    name: {en: Argentina in 1975}
    capital: {name: Buenos Aires, at: [-58.4, -34.6]}
    population: 26000000
    gdp: 52000000000
    active_military: 133000
    stability: 0.35
    readiness: 0.25
  TC0:
    name: {en: Chad in 1990}
    capital: {name: "N'Djamena", at: [15.0, 12.1]}
    population: 6000000
    gdp: 1700000000
    active_military: 17000
    stability: 0.35
    readiness: 0.4
  ET7:
    name: {en: Ethiopia in 2007}
    capital: {name: Addis Ababa, at: [38.7, 9.0]}
    population: 78000000
    gdp: 19700000000
    active_military: 138000
    stability: 0.5
    readiness: 0.25
    party_army: 1991-05-28
  IQ6:
    name: {en: Iraq in 1961}
    capital: {name: Baghdad, at: [44.4, 33.3]}
    population: 7000000
    gdp: 1700000000
    active_military: 70000
    stability: 0.35
    readiness: 0.45
  MKD:
    name: {en: Macedonia}
    capital: {name: Skopje, at: [21.4, 42.0]}
    population: 2030000
    gdp: 3700000000
    active_military: 16000
    stability: 0.65
    readiness: 0.25
  UNK:
    name: {en: Kosovo under the United Nations}
    capital: {name: Pristina, at: [21.15, 42.65]}
    population: 1700000
    gdp: 2000000000
    active_military: 100
    stability: 0.35
    readiness: 0.2
  NI1:
    name: {en: Nicaragua in 1981}
    capital: {name: Managua, at: [-86.3, 12.1]}
    population: 3300000
    gdp: 2500000000
    active_military: 39000
    stability: 0.35
    readiness: 0.4
    party_army: 1979-07-19
  HND:
    name: {en: Honduras}
    capital: {name: Tegucigalpa, at: [-87.2, 14.1]}
    population: 3800000
    gdp: 2800000000
    active_military: 14500
    stability: 0.5
    readiness: 0.25
  PK7:
    name: {en: Pakistan in 2007}
    capital: {name: Islamabad, at: [73.1, 33.7]}
    population: 160000000
    gdp: 152000000000
    active_military: 619000
    stability: 0.5
    readiness: 0.33
  RH2:
    name: {en: Rhodesia in 1972}
    capital: {name: Salisbury, at: [31.0, -17.8]}
    population: 5600000
    gdp: 2700000000
    active_military: 4700
    stability: 0.5
    readiness: 0.28
    party_army: 1965-11-11
  ZMB:
    name: {en: Zambia}
    capital: {name: Lusaka, at: [28.3, -15.4]}
    population: 4500000
    gdp: 1900000000
    active_military: 6000
    stability: 0.65
    readiness: 0.25
  FJI:
    name: {en: Fiji}
    capital: {name: Suva, at: [178.4, -18.1]}
    population: 720000
    gdp: 1200000000
    active_military: 2600
    stability: 0.65
    readiness: 0.21
  KE2:
    name: {en: Kenya in 1982}
    capital: {name: Nairobi, at: [36.8, -1.3]}
    population: 17500000
    gdp: 6400000000
    active_military: 16000
    stability: 0.65
    readiness: 0.35
  RWA:
    name: {en: Rwanda}
    capital: {name: Kigali, at: [30.05, -1.95]}
    population: 4000000
    gdp: 290000000
    active_military: 3700
    stability: 0.5
    readiness: 0.25
  MY1:
    name: {en: Burma in 2001}
    capital: {name: Rangoon, at: [96.2, 16.8]}
    population: 46000000
    gdp: 6500000000
    active_military: 344000
    stability: 0.5
    readiness: 0.3
  VE6:
    name: {en: Venezuela in 1966}
    capital: {name: Caracas, at: [-66.9, 10.5]}
    population: 9300000
    gdp: 8500000000
    active_military: 35000
    stability: 0.5
    readiness: 0.25
  GUY:
    name: {en: Guyana}
    capital: {name: Georgetown, at: [-58.15, 6.8]}
    population: 650000
    gdp: 230000000
    active_military: 500
    stability: 0.5
    readiness: 0.2

actors:
  ERP: {name: {en: People's Revolutionary Army}, men: 150, source: "background: some hundred to two hundred in the hills"}
  MPS:
    name: {en: Patriotic Salvation Movement}
    sponsor: LB7
    base: SDN
    men: 2000
    source: "background: some two thousand, armed by Libya, with camps in Darfur"
  ONLF:
    name: {en: Ogaden National Liberation Front}
    sponsor: ERI
    homeland: true
    men: 1500
    source: "background: one to two thousand"
  barzani:
    name: {en: Kurds of Mustafa Barzani}
    homeland: true
    men: 5000
    source: "background: some hundreds of his own, and thousands of tribesmen"
  UCK:
    name: {en: National Liberation Army}
    base: UNK
    homeland: true
    men: 1000
    source: "background: some hundreds to two thousand"
  contras:
    name: {en: Nicaraguan Democratic Force}
    sponsor: USA
    base: HND
    men: 1000
    source: "background: a thousand at first"
  TNSM: {name: {en: Fazlullah's men}, men: 4500, source: "background: some four and a half thousand"}
  ZANLA:
    name: {en: Zimbabwe African National Liberation Army}
    sponsor: CHN
    base: ZMB
    men: 300
    source: "background: some hundreds"

events:
  kurdistan_1961:
    title: {en: "Iraq's air force bombs Barzan"}
    at: 1961-09-11
    crisis:
      kind: insurgency
      target: IQ6
      by: barzani
      aim: land
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      places:
        barzan: {kind: valley, at: [44.05, 36.9], status: lost}
        zakho: {kind: town, at: [42.7, 37.15], status: contested}
        rawanduz: {kind: pass, at: [44.5, 36.6], status: contested}
        sulaymaniyah: {kind: city, at: [45.4, 35.55], status: held}
    source: "background"

  tehran_1963:
    title: {en: "Tehran and Qom rise for an arrested ayatollah"}
    at: 1963-06-05
    crisis: {kind: unrest, target: IR6, modest: true, intensity: 0.5, external: 0.0, clarity: 0.7}
    source: "background: thousands, the army shoots, dozens to hundreds dead in two days"

  ankoko_1966:
    title: {en: "Venezuelans occupy the island of Ankoko"}
    at: 1966-10-14
    crisis:
      kind: aggression
      target: GUY
      by: VE6
      intensity: 0.15
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 50
      holders: 5
      places: {ankoko: {kind: villages, at: [-61.1, 6.7], status: lost, people: 0.0}}
    source: "background: some dozens, no shot"

  centenary_1972:
    title: {en: "A farm is attacked at Centenary in Rhodesia"}
    at: 1972-12-21
    crisis:
      kind: insurgency
      target: RH2
      by: ZANLA
      aim: power
      intensity: 0.25
      external: 0.5
      clarity: 0.7
      places:
        zambezi-valley: {kind: valley, at: [31.0, -16.2], status: contested}
        centenary: {kind: villages, at: [31.1, -16.7], status: contested}
        umtali: {kind: town, at: [32.65, -18.95], status: held}
        salisbury: {kind: capital, status: held}
    source: "background"

  kigali_1973:
    title: {en: "The chief of staff deposes the president of Rwanda"}
    at: 1973-07-05
    crisis: {kind: coup, target: RWA, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  bangkok_1973:
    title: {en: "Students of Thammasat ask for thirteen who were arrested"}
    at: 1973-10-09
    crisis: {kind: unrest, target: TH3, modest: true, intensity: 0.15, external: 0.0, clarity: 0.7, men: 20000, troops: crowd}
    source: "background: two thousand on the first day, tens of thousands on the third"

  tucuman_1975:
    title: {en: "Argentina's army goes into the hills of Tucuman"}
    at: 1975-02-09
    crisis:
      kind: insurgency
      target: AR5
      by: ERP
      aim: power
      intensity: 0.25
      external: 0.1
      clarity: 0.7
      places:
        aconquija: {kind: valley, at: [-65.7, -27.2], status: contested}
        famailla: {kind: town, at: [-65.4, -27.05], status: held}
        tucuman: {kind: city, at: [-65.2, -26.8], status: held}
        buenos-aires: {kind: capital, status: held}
    source: "background"

  non_mak_mun_1980:
    title: {en: "Vietnamese cross into Thailand at Non Mak Mun"}
    at: 1980-06-23
    crisis: {kind: border_clash, target: THA, by: VNM, intensity: 0.4, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: some hundred dead in three days"

  rio_coco_1981:
    title: {en: "Raids from Honduras along the Rio Coco"}
    at: 1981-12-21
    crisis:
      kind: insurgency
      target: NI1
      by: contras
      aim: power
      intensity: 0.3
      external: 0.6
      clarity: 0.7
      places:
        rio-coco: {kind: valley, at: [-84.5, 14.75], status: contested}
        jalapa: {kind: town, at: [-86.1, 13.9], status: held}
        puerto-cabezas: {kind: port, at: [-83.4, 14.0], status: held}
        managua: {kind: capital, status: held}
    source: "background: dozens dead"

  nairobi_1982:
    title: {en: "Kenya's airmen are on the radio"}
    at: 1982-08-01
    crisis: {kind: coup, target: KE2, intensity: 0.5, external: 0.0, clarity: 0.7, holders: 2000}
    source: "background: most of the air force, hundreds dead"

  three_villages_1984:
    title: {en: "Thai soldiers occupy three villages on the border of Laos"}
    at: 1984-06-06
    crisis:
      kind: aggression
      target: LAO
      by: THA
      intensity: 0.25
      external: 1.0
      clarity: 0.7
      delimited: false
      men: 500
      holders: 50
      places:
        ban-mai: {kind: villages, at: [101.1, 17.9], status: lost}
        ban-klang: {kind: villages, at: [101.1, 17.95], status: lost}
        ban-sawang: {kind: villages, at: [101.15, 17.9], status: lost}
    source: "background: hardly a shot"

  suva_1987:
    title: {en: "Masked soldiers lead Fiji's parliament to a lorry"}
    at: 1987-05-14
    crisis: {kind: coup, target: FJI, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  tine_1990:
    title: {en: "Idriss Deby comes over the border of Darfur"}
    at: 1990-11-10
    crisis:
      kind: insurgency
      target: TC0
      by: MPS
      aim: power
      intensity: 0.5
      external: 0.6
      clarity: 0.7
      places:
        tine: {kind: crossing, at: [22.8, 15.05], status: contested}
        iriba: {kind: town, at: [22.25, 15.1], status: contested}
        abeche: {kind: city, at: [20.8, 13.8], status: held}
        ndjamena: {kind: capital, status: held}
    source: "background"

  bangkok_1991:
    title: {en: "Thailand's prime minister is arrested in his aircraft"}
    at: 1991-02-23
    crisis: {kind: coup, target: THA, intensity: 0.15, external: 0.0, clarity: 0.7}
    source: "background: no shot"

  quito_1997:
    title: {en: "Ecuador strikes against its president"}
    at: 1997-02-05
    crisis: {kind: unrest, target: EC7, minority: true, intensity: 0.25,
             external: 0.0, clarity: 0.7, men: 50000, troops: crowd, united: true}
    source: "background: tens of thousands in Quito, called by parties, unions and indigenous peoples; gas"

  abidjan_2000:
    title: {en: "General Guei stops the count of the vote in Ivory Coast"}
    at: 2000-10-24
    crisis: {kind: unrest, target: CIV, intensity: 0.3, external: 0.0, clarity: 0.7, men: 30000, troops: crowd}
    source: >-
      background: tens of thousands, called by one party; dozens dead. The capital by law is Yamoussoukro, where nobody governed

  mae_sai_2001:
    title: {en: "Burmese and Thais shell each other at Mae Sai"}
    at: 2001-02-09
    crisis: {kind: border_clash, target: THA, by: MY1, intensity: 0.3, external: 1.0, clarity: 0.7, delimited: false}
    source: "background: dozens dead by some counts"

  tetovo_2001:
    title: {en: "Shots above Tetovo"}
    at: 2001-03-14
    crisis:
      kind: insurgency
      target: MKD
      by: UCK
      aim: land
      intensity: 0.3
      external: 0.3
      clarity: 0.7
      places:
        shar: {kind: valley, at: [20.9, 42.05], status: lost}
        tanusevci: {kind: villages, at: [21.4, 42.23], status: lost}
        tetovo: {kind: city, at: [20.97, 42.0], status: contested}
        kumanovo: {kind: town, at: [21.7, 42.13], status: held}
    source: "background: few dead"

  buenos_aires_2001:
    title: {en: "Buenos Aires bangs its pots against a state of siege"}
    at: 2001-12-19
    crisis: {kind: unrest, target: AR1, minority: true, intensity: 0.3, external: 0.0, clarity: 0.7}
    source: "background: thousands, shops looted, dozens dead in two days; nobody had called for it"

  abole_2007:
    title: {en: "An oil camp is attacked in the Ogaden"}
    at: 2007-04-24
    crisis:
      kind: insurgency
      target: ET7
      by: ONLF
      aim: land
      intensity: 0.4
      external: 0.3
      clarity: 0.7
      places:
        abole: {kind: depot, at: [43.4, 8.95], status: contested}
        fik: {kind: villages, at: [42.3, 8.15], status: contested}
        degehabur: {kind: town, at: [43.55, 8.2], status: held}
        jijiga: {kind: city, at: [42.8, 9.35], status: held}
    source: "background: 74 dead"

  swat_2007:
    title: {en: "Pakistan sends troops into the Swat valley"}
    at: 2007-10-24
    crisis:
      kind: insurgency
      target: PK7
      by: TNSM
      aim: land
      intensity: 0.4
      external: 0.1
      clarity: 0.7
      places:
        imam-dheri: {kind: valley, at: [72.35, 34.85], status: lost}
        matta: {kind: town, at: [72.4, 34.95], status: lost}
        mingora: {kind: city, at: [72.36, 34.77], status: contested}
    source: "background"

  guatemala_2015:
    title: {en: "Guatemala's square fills on a Saturday over stolen customs"}
    at: 2015-04-25
    crisis: {kind: unrest, target: GT5, minority: true, intensity: 0.15, external: 0.0, clarity: 0.7, men: 15000, troops: crowd}
    source: "background: ten to thirty thousand, called by nobody but neighbours; no stone thrown"

  lagos_2020:
    title: {en: "Nigeria marches against a police squad"}
    at: 2020-10-08
    crisis: {kind: unrest, target: NG0, modest: true, aged_ruler: true, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands; gas, some dead within days"

  lima_2020:
    title: {en: "Peru's parliament removes a president and swears in its own speaker"}
    at: 2020-11-10
    crisis: {kind: unrest, target: PE0, intensity: 0.25, external: 0.0, clarity: 0.7}
    source: "background: thousands; gas"
